//! The texts that a chapter shows when the reader switches off a rule.

use lesson::telling::RuleOffText;

pub(crate) static RULES_OFF: &[RuleOffText] = &[
    RuleOffText {
        line: "first-heartbeat",
        title: "The monitor ignores unheard services",
        text: "The monitor now starts to watch a service only when its first heartbeat arrives. \
               From then on, nothing differs. But a service that crashes before that heartbeat is \
               never missed, so its clients get no failover.",
    },
    RuleOffText {
        line: "newer-only",
        title: "The monitor counts repeated heartbeats",
        text: "The monitor now takes a repeated or outdated heartbeat as a new sign of life. That \
               matters only if the network duplicates or reorders heartbeats: they then distort \
               the measured gaps, and can hide a crash for longer.",
    },
    RuleOffText {
        line: "skip-outage",
        title: "The monitor learns an outage as a normal gap",
        text: "When a service that counted as dead is heard again, the monitor now records the \
               whole silence as a normal gap. A limit learned from the gaps then grows, so the \
               next crash is noticed later. A fixed timeout does not change.",
    },
    RuleOffText {
        line: "sigma-floor",
        title: "The monitor’s curve can get too narrow",
        text: "The curve of expected gaps no longer has a minimum width. That matters only after \
               many steady heartbeats: the curve then gets so narrow that a tiny delay looks like \
               a crash.",
    },
    RuleOffText {
        line: "true-tail",
        title: "The monitor computes φ with a rounding error",
        text: "The monitor now uses a formula that rounds very small chances to zero. In a long \
               silence, its suspicion level φ therefore jumps from about 16 to infinity. A lower \
               threshold, such as 8, is reached before that, so its failover is unchanged.",
    },
    RuleOffText {
        line: "own-pause",
        title: "The monitor overlooks its own pauses",
        text: "The monitor now counts the time of its own pause as silence of the services. That \
               matters only if the monitor itself pauses: when it resumes, it can declare healthy \
               services dead.",
    },
    RuleOffText {
        line: "two-thresholds",
        title: "The monitor acts on a mere alert",
        text: "The monitor now treats a service as dead as soon as it alerts the on-call engineer. \
               That handles a crash sooner, but can replace a service that is only slow. A monitor \
               with a timeout raises no such early alert, so it acts as before.",
    },
    RuleOffText {
        line: "repeat-orders",
        title: "The monitor sends each order only once",
        text: "The monitor no longer repeats an order to move clients or to replace a service. \
               That is enough while every order arrives. If one is lost, clients can be left \
               without answers, or a service without its restart.",
    },
    RuleOffText {
        line: "latest-order",
        title: "The gateway obeys outdated orders",
        text: "The gateway now carries out the monitor’s orders as they arrive, even older ones. \
               That matters only if one order overtakes another: a late failover then takes the \
               clients away from a service that has recovered.",
    },
    RuleOffText {
        line: "ready-first",
        title: "The gateway does not wait for the standby",
        text: "The gateway now sends clients to the standby before that has said it is ready. With \
               a healthy standby, this saves an instant. If the standby is down or misses the \
               order, those clients get no answers, even after a false alarm.",
    },
    RuleOffText {
        line: "shuffled-round",
        title: "A member pings others purely at random",
        text: "A member now draws each target anew instead of going through a shuffled list. By \
               chance, a member can go unchecked for long, so nothing limits the time until its \
               crash is found.",
    },
    RuleOffText {
        line: "look-again",
        title: "No member pings the dead",
        text: "Members no longer ping those that they list as dead. That matters after a long \
               network split: each side has declared the other dead, so the two never meet again.",
    },
    RuleOffText {
        line: "ask-others",
        title: "A member asks no others to ping for it",
        text: "If a ping gets no reply, its sender no longer asks other members to try. One lost \
               message or one broken connection is then enough to accuse a healthy member.",
    },
    RuleOffText {
        line: "spread-news",
        title: "Members pass on no news",
        text: "Pings and replies no longer carry news about other members. Each member has to find \
               a crash by its own pings, so the whole group learns of it much later.",
    },
    RuleOffText {
        line: "tell-the-suspect",
        title: "A suspect is not told first",
        text: "A message to a suspect no longer always mentions the suspicion. The suspect hears \
               of it only as ordinary news. If that comes too late, a live member cannot object \
               and is declared dead.",
    },
    RuleOffText {
        line: "later-wins",
        title: "Old news can clear a suspect",
        text: "A member now drops a suspicion on hearing that the suspect is alive, even if that \
               news is older than the suspicion. Late news can then make a crashed member look \
               alive again.",
    },
    RuleOffText {
        line: "time-to-refute",
        title: "A silent member is declared dead at once",
        text: "A member that misses one round of pings now counts as dead, with no time to object. \
               That finds a crash sooner, but also removes a member that is only slow or paused.",
    },
    RuleOffText {
        line: "blame-no-other",
        title: "A member overlooks its own pauses",
        text: "A member now counts the time of its own pause as silence of the others. If it \
               pauses while it waits for a message, it can accuse a healthy member when it \
               resumes.",
    },
    RuleOffText {
        line: "own-incarnation",
        title: "Members object on a suspect’s behalf",
        text: "A member that hears from a suspect now raises that suspect’s counter of objections \
               (its incarnation) itself. Members can then count differently, so the highest number \
               no longer marks the suspect’s own latest word.",
    },
    RuleOffText {
        line: "refute",
        title: "A suspect never objects",
        text: "A member that hears that it is suspected now stays quiet. That changes nothing for \
               a crashed member. But one that was only slow or paused is declared dead too.",
    },
    RuleOffText {
        line: "new-instance",
        title: "A member returns under its old number",
        text: "A member that restarts or was declared dead now keeps its old instance number. Dead \
               is final for an instance, so members that list it as dead never let it in again.",
    },
];
