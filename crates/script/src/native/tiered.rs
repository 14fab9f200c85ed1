//! An engine that starts in the interpreter and then switches to machine code. Compiling takes
//! longer than a link's run or most failing tests, so only a longer load pays for it. If wasmtime
//! cannot start, the engine warns once and stays in the interpreter.

use std::sync::Once;

use super::compiled::{self, Compiled};
use super::interpreted::Interpreted;
use crate::{Engine, Operation, OperationResult};

/// Number of steps that a thread interprets first. They take about as long as compiling does.
const INTERPRETED_STEPS: u64 = 3_000_000;

/// Returns the number of steps that a new thread should interpret.
pub(super) fn default_steps() -> u64 {
    if compiled::is_ready() { 0 } else { INTERPRETED_STEPS }
}

pub struct TieredEngine {
    tier: Tier,
    /// Number of steps until the switch.
    steps_left: u64,
}

enum Tier {
    Interpreted(Box<Interpreted>),
    Compiled(Compiled),
}

impl TieredEngine {
    /// Creates an engine that switches before the first operation after `steps` steps. Returns
    /// `None` if no engine is loaded.
    pub fn new(steps: u64) -> Option<Self> {
        if steps == 0
            && let Some(compiled) = compile_or_warn()
        {
            return Some(Self { tier: Tier::Compiled(compiled), steps_left: 0 });
        }
        Some(Self { tier: Tier::Interpreted(Box::new(Interpreted::new()?)), steps_left: steps })
    }

    pub fn is_compiled(&self) -> bool {
        matches!(self.tier, Tier::Compiled(_))
    }

    /// Moves to machine code. The memory is the whole state, because `run` sets every global.
    fn switch(&mut self) {
        let Tier::Interpreted(interpreted) = &self.tier else { return };
        match compile_or_warn() {
            Some(mut compiled) => {
                compiled.set_memory(interpreted.memory());
                self.tier = Tier::Compiled(compiled);
            }
            None => self.steps_left = u64::MAX,
        }
    }
}

impl Engine for TieredEngine {
    fn reset(&mut self) {
        match &mut self.tier {
            Tier::Interpreted(interpreted) => interpreted.reset(),
            Tier::Compiled(_) => *self = Self::new(0).expect("the module had an instance before"),
        }
    }

    fn run(&mut self, operation: Operation, node: u32, input: &str, fuel: u32) -> OperationResult {
        if self.steps_left == 0 {
            self.switch();
        }
        let exit = match &mut self.tier {
            Tier::Interpreted(interpreted) => interpreted.run(operation, node, input, fuel),
            Tier::Compiled(compiled) => compiled.run(operation, node, input, fuel),
        };
        let steps = i64::from(fuel).abs_diff(exit.remaining_fuel.into());
        self.steps_left = self.steps_left.saturating_sub(steps);
        exit
    }
}

fn compile_or_warn() -> Option<Compiled> {
    static WARNING: Once = Once::new();
    let warn = |why: &String| {
        eprintln!(
            "patternscope: wasmtime cannot start, so code is tested more slowly, with the same \
             results: {why}"
        );
    };
    Compiled::new().inspect_err(|why| WARNING.call_once(|| warn(why))).ok()
}
