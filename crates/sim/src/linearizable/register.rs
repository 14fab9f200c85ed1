//! The sequential model of a register, for checking histories of reads and writes.

use super::Model;

/// A register that holds one value, for histories of reads and writes.
#[derive(Copy, Clone, Debug)]
pub struct Register<V> {
    /// The initial value.
    pub initial_value: V,
}

/// An operation on a register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RegisterCall<V> {
    /// Reads the value.
    Read,
    /// Writes this value.
    Write(V),
}

impl<V: Clone + Ord> Model for Register<V> {
    type State = V;
    type Call = RegisterCall<V>;
    /// The value that a read returned; `None` for a write.
    type Answer = Option<V>;

    fn initial_state(&self) -> V {
        self.initial_value.clone()
    }

    fn step(&self, state: &V, call: &RegisterCall<V>) -> (V, Option<V>) {
        match call {
            RegisterCall::Read => (state.clone(), Some(state.clone())),
            RegisterCall::Write(value) => (value.clone(), None),
        }
    }

    fn could_cause(&self, call: &RegisterCall<V>, answer: &Option<V>) -> bool {
        matches!(call, RegisterCall::Write(value) if answer.as_ref() == Some(value))
    }

    fn is_read_only(&self, call: &RegisterCall<V>) -> bool {
        matches!(call, RegisterCall::Read)
    }
}
