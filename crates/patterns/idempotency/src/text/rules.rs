//! The reason for each rule of the algorithm.

/// The id of each line that can be switched off, and why the line is needed.
pub(crate) const RULES: &[(&str, &str)] = &[
    ("retry", "Networks lose requests, and only the sender can make up for that."),
    ("same-key", "The key is all that tells a retry from a new purchase."),
    ("replay", "A retry needs the first request's result, not a second charge."),
    ("in-progress", "A duplicate can arrive before the first request has stored its reply."),
    ("atomic", "A crash between two separate writes leaves a charge without its key."),
    ("outbox", "A message that is only in memory is lost in a crash, although the charge is not."),
    ("ship-once", "The outbox resends until it gets an ACK, so an order can arrive twice."),
];
