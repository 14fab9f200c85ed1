//! The order in which the scene shows the causes of each chapter's key moment.

use lesson::telling::KeyMoment;

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // Ana rolls back; her customers leave the boat; Ben's count still includes them.
    KeyMoment::new("card-declined", &["view-A", "harbor", "view-B"]),
    // Ana has committed; the row has a newer version; Ben is aborted.
    KeyMoment::new("ana-commits", &["view-A", "database", "view-B"]),
    // Both commit; the arrows form a cycle; 8 tickets for 6 seats.
    KeyMoment::new("both-finish", &["view-A, view-B", "order", "harbor"]),
];
