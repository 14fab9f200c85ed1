//! The texts that a chapter shows when the reader switches off a rule.

use lesson::telling::RuleOffText;

pub(crate) static RULES_OFF: &[RuleOffText] = &[
    RuleOffText {
        line: "merge-clock",
        title: "A server ignores the sender’s event counts",
        text: "Each server also counts events, in a vector clock that is not drawn. It no longer \
               merges the sender’s clock into that one, so sending and receiving look unrelated. \
               That misleads anyone who orders events, but the likes do not depend on it.",
    },
    RuleOffText {
        line: "count-events",
        title: "A server does not count its events",
        text: "Each server also has a vector clock that counts all its events, and is not drawn. \
               That clock now stays at zero, so it cannot say which event came first. The likes \
               do not depend on it.",
    },
    RuleOffText {
        line: "own-entry",
        title: "All servers count likes in the same entry",
        text: "Each copy normally notes how many likes every server has counted, in one entry per \
               server. Now all use the entry of Server 1. Copies with different likes can then \
               look equal, and a server ignores a copy that looks equal.",
    },
    RuleOffText {
        line: "count-apart",
        title: "A server keeps no count of removed likes",
        text: "A server now subtracts a removed like instead of counting removals separately. A \
               merge keeps the larger number, so an older copy can bring that like back. This \
               matters only if a user takes a like back.",
    },
    RuleOffText {
        line: "send-again",
        title: "A server never resends its copy",
        text: "A server now sends its copy only when it is told to, and expects no acknowledgment \
               (ACK). That is enough while every like is sent and arrives. If a copy is lost, its \
               receiver stays behind.",
    },
    RuleOffText {
        line: "by-entry",
        title: "A server compares copies only by their sums",
        text: "Each copy notes how many likes every server has counted, and a receiver now \
               compares only the sum. Two copies with equally many but different likes then look \
               the same, so the receiver ignores the other copy.",
    },
    RuleOffText {
        line: "keep-larger",
        title: "A received copy replaces the server’s own",
        text: "If a received copy has anything new, a server now takes it whole instead of merging \
               the two. That erases every like that only its own copy had. Its tally of the \
               likes from each server, the version vector, can then go down.",
    },
    RuleOffText {
        line: "ack-this-state",
        title: "A server trusts an outdated acknowledgment",
        text: "A server now takes any acknowledgment (ACK) as proof that its neighbor is up to \
               date. A like counted while an ACK was due may then never be passed on. This matters \
               only where servers resend their copies until they are acknowledged.",
    },
    RuleOffText {
        line: "new-entry",
        title: "A server reuses its entry after a disk loss",
        text: "A server that has lost its disk now counts from zero in its old entry. Other \
               servers may still hold a higher number there, so its new likes look old and are \
               ignored. This matters only after such a restart.",
    },
    RuleOffText {
        line: "show-in-order",
        title: "A server shows each comment as it arrives",
        text: "A reply no longer waits for the comment that it answers. If the reply overtakes \
               that comment in the network, users see the answer before the question. This matters \
               only when users write comments, and never changes the likes.",
    },
];
