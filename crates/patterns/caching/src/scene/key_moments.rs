//! The order in which the scene shows the causes of each chapter's key moment.

use lesson::telling::KeyMoment;

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // The database has $30; the cache drops its $40; the stale period ends on the timeline.
    KeyMoment::new("sale-begins", &["database", "cache", "timeline"]),
    // The database has $30; the cache holds $40; Ben sees $40.
    KeyMoment::new("ben-opens", &["database", "cache", "server-B, shopper-B, speech-B*"]),
];
