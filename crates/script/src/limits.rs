//! The limits on a program. The files in this crate's `guest` folder hold those that only the
//! engine enforces: memory, call depth, effects, and the size of a state or message.

/// Maximum size of a program's source, in bytes.
pub const SOURCE_BYTES_MAX: usize = 16 * 1024;

/// Maximum number of nodes that run a program.
pub const NODES_MAX: usize = 9;

/// Maximum number of engine steps for one handler, or for the top level.
pub const STEPS_PER_CALL_MAX: u32 = 2_000_000;

/// Half of the engine steps that a challenge's whole test may use. The caller sets that limit, and
/// enforces it with [`steps_used`](crate::steps_used).
pub const TEST_STEPS: u64 = 5_000_000_000;
