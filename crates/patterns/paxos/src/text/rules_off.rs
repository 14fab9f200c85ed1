//! The texts that a chapter shows when the reader switches off a rule.

use lesson::telling::RuleOffText;

pub(crate) static RULES_OFF: &[RuleOffText] = &[
    RuleOffText {
        line: "adopt",
        title: "A robot ignores reported colors",
        text: "A robot proposes its own color, whatever the promises report. That does harm only \
               if the other color is accepted before those promises: if it is chosen, the robot \
               can get a second color chosen.",
    },
    RuleOffText {
        line: "highest",
        title: "A robot adopts the lowest reported ballot",
        text: "A robot takes the color of the lowest reported ballot instead of the highest. That \
               matters only if its promises report two different colors: it may then revive a \
               failed color over the chosen one.",
    },
    RuleOffText {
        line: "this-ballot",
        title: "A robot counts replies to old ballots",
        text: "A late reply to an earlier ballot now counts, if the robot is waiting for that kind \
               of reply again. Such an old promise can hide a color that was chosen since. Replies \
               that arrive on time are not affected.",
    },
    RuleOffText {
        line: "count-once",
        title: "An acceptor's reply can count twice",
        text: "A robot counts messages instead of acceptors. That does harm only if the network \
               duplicates a message: one acceptor then fills two places, and the quorum can miss a \
               chosen color.",
    },
    RuleOffText {
        line: "check-prepare",
        title: "An acceptor rejects no Prepare",
        text: "An acceptor promises any ballot, even one below its last promise. That does harm \
               only if a lower Prepare arrives after a higher one: it reopens a closed ballot, so \
               both colors can be chosen.",
    },
    RuleOffText {
        line: "check-accept",
        title: "An acceptor rejects no Accept",
        text: "An acceptor takes a color even if it has promised a higher ballot. That does harm \
               if a late Accept completes a quorum after the other robot has heard “no color”: \
               both colors can then be chosen.",
    },
    RuleOffText {
        line: "raise-promise",
        title: "Accepting a color closes no lower ballot",
        text: "Only a Prepare now raises an acceptor's promise. That does harm only if an acceptor \
               misses a ballot's Prepare, accepts its color, and then gets a lower ballot's \
               Accept, which overwrites that color.",
    },
    RuleOffText {
        line: "save-promise",
        title: "An acceptor forgets its promise in a crash",
        text: "An acceptor does not restore its promise from disk. That does harm only if it \
               crashes and restarts: it may then accept a ballot that it had closed, so both \
               colors can be chosen.",
    },
    RuleOffText {
        line: "save-accepted",
        title: "An acceptor forgets its vote in a crash",
        text: "An acceptor does not restore its accepted color from disk. That does harm only if \
               it crashes and restarts: it then reports no color, so a robot can miss the chosen \
               one.",
    },
    RuleOffText {
        line: "save-ballot",
        title: "A robot forgets its ballots in a crash",
        text: "A robot keeps its ballot number only in memory. That does harm only if it crashes, \
               restarts and proposes again: it may then use one number for two different colors.",
    },
];
