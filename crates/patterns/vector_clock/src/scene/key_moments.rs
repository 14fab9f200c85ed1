//! The order in which the scene shows the causes of a move, and of each chapter's key moment.

use lesson::telling::{AnimationOrder, KeyMoment};

/// The heart reaches the server before its count rises. The inset's counts rise with it.
pub(crate) const CHANGE_ORDER: AnimationOrder =
    AnimationOrder { cause_keys: "tap-*", simultaneous_keys: "inset", effect_keys: "" };

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // Server 1 takes the later count; B's like is overwritten; both phones show 1.
    KeyMoment::new("lost-like", &["server-1", "inset", "phone-*, user-*, speech-*"]),
    // The maximum of S1; of S2; the sum and Server 2; its phone. Then the ACK leaves.
    KeyMoment::new(
        "maximum",
        &[
            "inset/*-S1, inset/like-0, inset/Received, inset/Its own, inset/Max of each",
            "inset/*-S*, inset/like-*",
            "inset/arrow, inset/result, +server-*",
            "+phone-*",
        ],
    )
    .in_any_run(),
    // The totals are added, with D's like in both; Server 2 counts 4; its phone shows 4.
    KeyMoment::new("counted-twice", &["inset", "server-2", "phone-2, speech-2"]),
];
