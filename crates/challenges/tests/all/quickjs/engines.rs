//! Runs every solution and limit case in the interpreter and as machine code, side by side. Each
//! operation must give the same output and use the same steps, so verdicts are the same too.

use crate::{install_engine, solution};
use challenges::Challenge;
use challenges::check::{ChallengeTest, RUNS_WITH_FAULTS, Verdict};
use script::limits::STEPS_PER_CALL_MAX;
use script::native::TieredEngine;
use script::{Engine, HandlerInput, Input, Operation, OperationResult, Program};
use std::path::{Path, PathBuf};
use std::{fs, thread};

/// Handlers that nest as deeply as they can, each in other native functions of the engine.
const DEEP_HANDLERS: [&str; 9] = [
    "JSON.stringify(nested);",
    "String(nested);",
    "nested.flat(Infinity);",
    "disk.nested = nested;",
    "let f = () => 0; for (let i = 0; i < 3000; i++) f = f.bind(null); f();",
    "const f = () => [2, 1].sort(f); f();",
    "const f = () => 'a'.replace(/a/, f); f();",
    "function* g() { yield* g(); } g().next();",
    "const o = { get a() { return this.a; } }; o.a;",
];

/// The interpreter, and an engine that switches to machine code in each program.
struct Lockstep {
    interpreted: TieredEngine,
    switching: TieredEngine,
    switch_at: u64,
    steps: u64,
}

impl Lockstep {
    fn new(switch_at: u64) -> Lockstep {
        let interpreted = TieredEngine::new(u64::MAX).unwrap();
        Lockstep {
            interpreted,
            switching: TieredEngine::new(switch_at).unwrap(),
            switch_at,
            steps: 0,
        }
    }

    fn install(switch_at: u64) {
        install_engine();
        script::install(Box::new(Lockstep::new(switch_at)));
    }
}

impl Engine for Lockstep {
    fn reset(&mut self) {
        if self.switch_at == 0 {
            self.interpreted.reset();
            self.switching.reset();
        } else {
            *self = Lockstep::new(self.switch_at);
        }
    }

    fn run(&mut self, operation: Operation, node: u32, input: &str, fuel: u32) -> OperationResult {
        let exit = self.interpreted.run(operation, node, input, fuel);
        assert_eq!(self.switching.run(operation, node, input, fuel), exit, "{operation:?} {input}");
        assert!(!self.interpreted.is_compiled());
        assert_eq!(self.switching.is_compiled(), self.steps >= self.switch_at);
        self.steps += i64::from(fuel).abs_diff(exit.remaining_fuel.into());
        exit
    }
}

/// Returns the files in a folder, which is relative to this crate.
fn files(folder: &str) -> Vec<PathBuf> {
    let entries = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)).unwrap();
    let entries = entries.map(Result::unwrap);
    let visible = entries.filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    visible.map(|entry| entry.path()).collect()
}

fn compare_solutions(challenge: Challenge) {
    Lockstep::install(0);
    let files = files(&format!("tests/solutions/{}", challenge.name()));
    let names = files.iter().map(|file| file.file_stem().unwrap().to_str().unwrap());
    for name in names.chain(["starter"]) {
        let test = ChallengeTest::new(challenge, &solution(challenge, name));
        if let Verdict::Failed(failed) =
            test.with_seeds(1..=effort::by_level(20, RUNS_WITH_FAULTS, RUNS_WITH_FAULTS)).finish()
        {
            assert_ne!(name, "reference", "{failed}");
            challenges::protocol::warnings_of(&failed.link);
        }
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn both_engines_agree_on_every_solution() {
    thread::scope(|scope| {
        for &challenge in Challenge::ALL {
            let thread = thread::Builder::new().name(challenge.name().to_string());
            thread.spawn_scoped(scope, move || compare_solutions(challenge)).unwrap();
        }
    });
}

/// Calls the handler twice, because a trap must not affect the next call, and then under watch.
fn call_handler(source: &str) {
    let program = Program::new(source, &["A", "B", "C"], &["c1"]);
    let Ok(outline) = program.outline(0) else { return };
    let call = |fields| {
        let input = Input::Message { kind: "go", from: "c1", fields };
        HandlerInput {
            node: 0,
            disk: &outline.initial_disk,
            memory: &outline.initial_memory,
            now: 0,
            input,
        }
    };
    for fields in [r#"{"id":7}"#, "{}"] {
        let _ = program.run_handler(&call(fields), &mut |sides| sides - 1);
    }
    program.diagnose(&call("{}"), &[]);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn both_engines_agree_at_every_limit_wherever_they_switch() {
    let cases = files("../script/tests/limit-cases");
    let mut sources: Vec<_> = cases.iter().map(|file| fs::read_to_string(file).unwrap()).collect();
    let nested = "let nested = []; for (let i = 0; i < 3000; i++) nested = [nested];";
    sources.extend(DEEP_HANDLERS.map(|body| format!("on('go', () => {{ {nested} {body} }});")));
    sources.push("on('go', () => { for (;;) send('B', 'x', { a: 'x'.repeat(16000) }); });".into());
    for (open, close) in [("(", ")"), ("() => ", "")] {
        sources.push(format!("const x = {}1{};", open.repeat(1500), close.repeat(1500)));
    }
    // The last switch comes between running out of steps and the explanation of that trap.
    for switch_at in [0, 1, STEPS_PER_CALL_MAX] {
        Lockstep::install(switch_at.into());
        for source in &sources {
            println!("{switch_at}: {source:.200}");
            call_handler(source);
        }
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn both_engines_agree_on_floods_and_busy_timers() {
    Lockstep::install(0);
    crate::quickjs::limits::check_floods_and_busy_timers();
}
