//! The order in which the scene shows the causes of each chapter's key moment.

use lesson::telling::KeyMoment;

pub(crate) const KEY_MOMENTS: &[KeyMoment] = &[
    // Service 2 still serves its clients; its silence reaches the timeout. Then the orders leave.
    KeyMoment::new("declared-dead", &["service-2, client-2", "monitor"]),
    // The bar meets the line at φ = 8 and turns red. Then the orders leave.
    KeyMoment::new(
        "sure-enough",
        &["monitor/bell-*/silence, monitor/bell-*/reach, monitor/bell-*/failover, \
           monitor/headline, +monitor/row-*, monitor/failover, inset"],
    )
    .in_any_run(),
    // One service has crashed; one is paused; the monitor sees the same silence from both.
    KeyMoment::new("same-silence", &["service-2", "service-3", "monitor"]),
];
