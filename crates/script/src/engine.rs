//! The interface between this crate and a WebAssembly host.

/// The first argument of the engine's `run` export.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    /// Creates the JavaScript runtime.
    Init = 0,
    /// Runs the top level for a node, and saves that node's memory image.
    Load = 1,
    /// Runs a handler, starting from a node's memory image.
    Call = 2,
    /// Describes the trap that ended the previous operation.
    ExplainTrap = 3,
}

/// The end of an [`Operation`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperationResult {
    /// The text that the engine wrote, or `None` after a trap.
    pub output: Option<String>,
    /// The value of the exported global `fuel`. It is negative if the steps ran out.
    pub remaining_fuel: i32,
}

/// An instance of `engine.wasm`.
pub trait Engine {
    /// Replaces the instance with a new one, so that no program can affect the next.
    fn reset(&mut self);

    /// Copies `input` to the address that the export `buffer` returns, and calls the export
    /// `run(operation, node, input length, fuel)`. That returns the length of the output, which is
    /// at the same address.
    fn run(&mut self, operation: Operation, node: u32, input: &str, fuel: u32) -> OperationResult;
}
