//! The order in which the scene shows the causes of each chapter's key moment.

use lesson::telling::KeyMoment;

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // Packer 1 has been silent for 2 s; the partition changes owner; its chute leads to Packer 2.
    KeyMoment::new("silence", &["packer-1, inset", "broker", "chute-*, former-*, packer-2"]),
    // The zombie commits; the broker rejects; the extra parcel has already shipped.
    KeyMoment::new("resumes", &["packer-1", "broker, rejected", "dock, Ana, speech*"]),
];
