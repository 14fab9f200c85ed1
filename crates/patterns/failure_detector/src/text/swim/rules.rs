//! The explanations, shown to learners, of why SWIM needs each of its rules.

pub const RULES: &[(&str, &str)] = &[
    (
        "shuffled-round",
        "Chance may forget a member for long. A shuffled list sets an upper limit to the time \
         until a crash is found (SWIM 2002, section 4.3).",
    ),
    (
        "look-again",
        "No member pings the dead, so two halves of a group would never meet again. The SWIM paper \
         leaves this open; memberlist and Serf have similar ways back.",
    ),
    (
        "ask-others",
        "One connection may be broken while three others work (SWIM 2002, section 3.1).",
    ),
    (
        "spread-news",
        "News that travels on pings and acks costs no extra message, and the time it takes grows \
         only with the logarithm of the group (SWIM 2002, section 4.1).",
    ),
    (
        "tell-the-suspect",
        "Only the suspect can clear itself, so it has to hear of the suspicion first. Lifeguard \
         calls this the buddy system (2017).",
    ),
    (
        "later-wins",
        "News arrives late and in any order. With one order for all news, every list ends up the \
         same (SWIM 2002, section 4.2).",
    ),
    (
        "time-to-refute",
        "A slow member looks like a crashed one, so it gets time to answer before the news is \
         final (SWIM 2002, section 4.2).",
    ),
    (
        "blame-no-other",
        "The member that accuses others is often the slow one itself. Lifeguard was built for this \
         case (Dadgar, Phillips and Currey 2017).",
    ),
    (
        "own-incarnation",
        "If others could count for a member, two of them could count differently, and the newest \
         news would no longer be the truest (SWIM 2002, section 4.2).",
    ),
    ("refute", "Suspicion is better than a verdict only if the accused can answer."),
    (
        "new-instance",
        "Dead is final for an instance, so a member that returns under its old number is never let \
         in again.",
    ),
];
