//! The order in which the scene shows the causes of each chapter's key moment.

use lesson::telling::KeyMoment;

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // The leader has Elm St; Follower C has Oak St; Ana sees Oak St.
    KeyMoment::new("ana-reloads", &["node-A", "node-C", "phone-Ana, Ana, speech-Ana"]),
    // Ana's session is at 2; Follower C is at 1; the read waits.
    KeyMoment::new("read-waits-for-write", &["phone-Ana", "node-C", "inset"]),
    // The log of epoch 2; Node A loses its crown and Elm St; the saved change is lost.
    KeyMoment::new("old-leader-forgets", &["node-B", "node-A", "inset"]),
];
