//! The thread's engine, with the memory images and cached results of one program.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use crate::cache::Cache;
use crate::wire::{self, Answer, Outcome};
use crate::{
    Diagnosis, Engine, Error, ErrorKind, HandlerInput, HandlerOutput, Operation, Outline, Program,
    limits,
};

/// Fuel for the engine's own operations, which run no code of the program.
const AMPLE_FUEL: u32 = 1 << 30;

/// Steps that are charged for a call on top of those that the engine counted, so that the total
/// also bounds the number of calls. The smallest call then costs about 5,000 steps.
const CALL_OVERHEAD: u32 = 2_750;

/// The index of the first watched node's image, as in `guest/memory.h`.
const WATCHED_IMAGES: usize = 10;

/// Fuel for a watched program, whose proxies make it slower.
const WATCH_FUEL: u32 = 10 * limits::STEPS_PER_CALL_MAX;

thread_local! {
    static RUNTIME: RefCell<Option<Runtime>> = const { RefCell::new(None) };
    static STEPS_USED: Cell<u64> = const { Cell::new(0) };
}

/// Makes `engine` run the programs of this thread.
pub fn install(engine: Box<dyn Engine>) {
    let (outlines, watched, cache) = Default::default();
    RUNTIME.set(Some(Runtime { engine, program: None, outlines, watched, cache }));
}

/// Returns whether this thread can run programs.
pub fn is_installed() -> bool {
    #[cfg(not(target_arch = "wasm32"))]
    if RUNTIME.with_borrow(Option::is_none) {
        crate::native::install_on_this_thread();
    }
    RUNTIME.with_borrow(Option::is_some)
}

/// Returns the number of engine steps that handlers have used on this thread. Cached calls count
/// too, so the difference across a run does not depend on earlier runs. It can depend on the C
/// compiler that built the engine.
pub fn steps_used() -> u64 {
    STEPS_USED.get()
}

/// Calls `work` with this thread's runtime, switched to `program`.
pub(crate) fn with<T>(
    program: &Program,
    work: impl FnOnce(&mut Runtime) -> Result<T, Error>,
) -> Result<T, Error> {
    let missing = || Error::new(ErrorKind::NoEngine, "The JavaScript engine is not loaded.");
    if !is_installed() {
        return Err(missing());
    }
    RUNTIME.with_borrow_mut(|runtime| {
        let runtime = runtime.as_mut().ok_or_else(missing)?;
        runtime.switch_to(program)?;
        work(runtime)
    })
}

pub(crate) struct Runtime {
    engine: Box<dyn Engine>,
    program: Option<Program>,
    /// The result of the top level for each node that has run it.
    outlines: Vec<Option<Result<Rc<Outline>, Error>>>,
    /// Whether the top level succeeded, for each node that has run it under watch.
    watched: [Option<bool>; limits::NODES_MAX],
    cache: Cache,
}

impl Runtime {
    fn switch_to(&mut self, program: &Program) -> Result<(), Error> {
        if self.program.as_ref() != Some(program) {
            self.program = None;
            self.outlines = vec![None; program.node_count()];
            (self.watched, self.cache) = Default::default();
            self.engine.reset();
            if self.engine.run(Operation::Init, 0, "", AMPLE_FUEL).output.as_deref() != Some("") {
                let message = "The JavaScript engine did not start.";
                return Err(Error::new(ErrorKind::NoEngine, message));
            }
        }
        // Keep the caller's copy, so that the next comparison is one of pointers.
        self.program = Some(program.clone());
        Ok(())
    }

    pub(crate) fn outline(&mut self, node: usize) -> Result<Rc<Outline>, Error> {
        if let Some(known) = &self.outlines[node] {
            return known.clone();
        }
        let outline = self.load(node).map(Rc::new);
        self.outlines[node].insert(outline).clone()
    }

    fn load(&mut self, node: usize) -> Result<Outline, Error> {
        let program = self.program.as_ref().expect("a runtime is only lent with a program");
        if program.source().len() > limits::SOURCE_BYTES_MAX {
            return Err(Error::new(ErrorKind::Limit, "The code is longer than 16 KB."));
        }
        let input = wire::load_input(program, node);
        let (output, _) = self.run(Operation::Load, node, &input, limits::STEPS_PER_CALL_MAX);
        wire::parse_outline(&output).map_err(|error| match error.kind {
            ErrorKind::Exception => with_advice(error, wire::parse_advice(&self.watch(node))),
            _ => error,
        })
    }

    /// Runs the top level under watch, and returns the output.
    fn watch(&mut self, node: usize) -> String {
        let program = self.program.as_ref().expect("a runtime is only lent with a program");
        let input = wire::load_input(program, node);
        let (output, _) = self.run(Operation::Load, WATCHED_IMAGES + node, &input, WATCH_FUEL);
        self.watched[node] = Some(wire::parse_outline(&output).is_ok());
        output
    }

    /// Runs a handler under watch.
    fn watched_answer(&mut self, call: &HandlerInput, rolls: &[u32], fuel: u32) -> Option<Answer> {
        if self.watched[call.node].is_none() {
            self.watch(call.node);
        }
        let is_loaded = self.watched[call.node] == Some(true);
        is_loaded.then(|| self.answer(WATCHED_IMAGES + call.node, call, rolls, fuel))
    }

    pub(crate) fn diagnose(
        &mut self,
        call: &HandlerInput,
        rolls: &[u32],
    ) -> Result<Diagnosis, Error> {
        self.outline(call.node)?;
        let plain = self.answer(call.node, call, rolls, limits::STEPS_PER_CALL_MAX);
        let logs = match &plain.outcome {
            Outcome::Done(Ok(step)) => wire::logs(&step.effects),
            _ => plain.diagnosis.map(|it| it.logs.clone()).unwrap_or_default(),
        };
        // With more fuel, a handler that was stopped would reach lines that it never ran.
        let fuel = match &plain.outcome {
            Outcome::Done(Err(error)) if error.kind == ErrorKind::Limit => plain.engine_steps,
            _ => WATCH_FUEL,
        };
        let watched = self.watched_answer(call, rolls, fuel).and_then(|answer| answer.diagnosis);
        Ok(Diagnosis { logs, warnings: watched.map(|it| it.warnings.clone()).unwrap_or_default() })
    }

    pub(crate) fn step(
        &mut self,
        call: &HandlerInput,
        roll: &mut dyn FnMut(u32) -> u32,
    ) -> Result<Rc<HandlerOutput>, Error> {
        self.outline(call.node)?;
        let mut rolls = Vec::new();
        // The engine has no imports, so it cannot ask for a number. It stops instead, and the
        // handler runs again with one more. The steps of all attempts share one limit.
        let mut steps = 0;
        loop {
            let answer = self.answer(call.node, call, &rolls, limits::STEPS_PER_CALL_MAX);
            let charged = answer.engine_steps + CALL_OVERHEAD;
            STEPS_USED.set(STEPS_USED.get() + u64::from(charged));
            steps += charged;
            match answer.outcome {
                Outcome::Done(Err(error)) if error.kind == ErrorKind::Exception => {
                    let watched = self.watched_answer(call, &rolls, WATCH_FUEL);
                    return Err(with_advice(
                        error,
                        watched.and_then(|answer| answer.explained_error),
                    ));
                }
                Outcome::Done(result) => return result,
                Outcome::Roll(_) if steps > limits::STEPS_PER_CALL_MAX => {
                    let message = "The handler took too many steps for its random numbers.";
                    return Err(Error::new(ErrorKind::Limit, message));
                }
                Outcome::Roll(sides) => rolls.push(roll(sides)),
            }
        }
    }

    /// Returns the cached answer, or calls the engine. The time is part of the key only if the
    /// handler read it.
    fn answer(&mut self, image: usize, call: &HandlerInput, rolls: &[u32], fuel: u32) -> Answer {
        let mut input = wire::timeless_input(image, call, rolls);
        let timeless = input.len();
        let known = self.cache.get(&input);
        if let Some(answer) = known.filter(|answer| !answer.depends_on_clock) {
            return answer.clone();
        }
        let is_known_to_read_clock = known.is_some();
        wire::append_time(&mut input, call.now);
        if is_known_to_read_clock && let Some(answer) = self.cache.get(&input) {
            return answer.clone();
        }
        let (output, steps) = self.run(Operation::Call, image, &input, fuel);
        let size = output.len();
        let name_count = self.program.as_ref().map_or(0, |program| program.node_names().len());
        let handler_count = match &self.outlines[call.node] {
            Some(Ok(outline)) => outline.handlers.len(),
            _ => 0,
        };
        let answer = wire::parse_answer(&output, steps, wire::Bounds { name_count, handler_count });
        if !is_known_to_read_clock {
            self.cache.insert(&input[..timeless], answer.clone(), size);
        }
        if answer.depends_on_clock {
            self.cache.insert(&input, answer.clone(), size);
        }
        answer
    }

    /// Runs code of the program. Returns the output, also after a trap, and the steps used.
    fn run(&mut self, work: Operation, image: usize, input: &str, fuel: u32) -> (String, u32) {
        let exit = self.engine.run(work, image as u32, input, fuel);
        let steps = fuel.saturating_sub(exit.remaining_fuel.max(0).unsigned_abs());
        let output = exit.output.unwrap_or_else(|| {
            let explanation = self.engine.run(Operation::ExplainTrap, 0, "", AMPLE_FUEL).output;
            wire::trap_output(explanation.unwrap_or_default(), exit.remaining_fuel)
        });
        (output, steps)
    }
}

/// Returns `error` with the text of `advice`, and with its line if it has one.
fn with_advice(error: Error, advice: Option<Rc<Error>>) -> Error {
    let Some(advice) = advice else { return error };
    Error { line: advice.line.or(error.line), message: advice.message.clone(), ..error }
}
