//! The limits on an imported log: file size, events, executions, hosts and field names. Also has
//! the error for a file that is too large. Vector clocks are hidden if there are too many hosts.
//!
//! An execution is one recorded run within a log. `entry.rs` limits the length of an event's text.

/// Maximum size of a log, in bytes.
pub const BYTES_MAX: u64 = 20 * 1024 * 1024;
/// Maximum number of events in one execution. Later ones are left out.
pub const EVENTS_MAX: usize = 50_000;
/// Maximum number of rows, spans or matches that are read. All must be read to find the earliest
/// events, so this only guards memory against a file of tiny records.
pub(super) const RECORDS_MAX: usize = 1_000_000;
/// Maximum number of items that are read from a list inside one record.
pub(super) const ITEMS_MAX: usize = 2 * EVENTS_MAX;
/// Maximum number of hosts in one execution. A log with more is refused.
pub const HOSTS_MAX: usize = 10_000;
/// Maximum number of distinct field names. Further fields are left out.
pub(super) const FIELDS_MAX: usize = 200;
/// Maximum number of hosts for which vector clocks are shown beside the events.
pub const CLOCK_HOSTS_MAX: usize = 64;
/// Maximum number of executions in one log. Later ones are left out.
pub(super) const EXECUTIONS_MAX: usize = 1_000;

/// Returns the message for a file that is too large to read, or `None` if it is small enough.
pub fn size_error(name: &str, bytes: u64) -> Option<String> {
    let size = |bytes: u64| bytes.div_ceil(1024 * 1024);
    (bytes > BYTES_MAX).then(|| {
        format!(
            "{name} has {} MB, but the limit is {} MB. Cut out the part that matters, \
             then open that.",
            size(bytes),
            size(BYTES_MAX),
        )
    })
}
