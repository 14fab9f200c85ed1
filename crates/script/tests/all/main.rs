//! Tests that run programs in the engine.

mod quickjs {
    mod advice;
    mod api;
    mod limits;
    mod warnings;
}

use std::rc::Rc;

use script::{Action, Error, HandlerInput, HandlerOutput, Input, Program};

fn program(source: &str) -> Program {
    script::native::install_from_checkout().expect("an engine");
    Program::new(source, &["A", "B", "C"], &["c1"])
}

const GO: Input = Input::Message { kind: "go", from: "c1", fields: r#"{"id":7}"# };

/// Runs one handler on A, in its initial state. Every `random(n)` gives `n - 1`.
fn handle_at(program: &Program, input: Input, now: i64) -> Result<Rc<HandlerOutput>, Error> {
    let outline = program.outline(0)?;
    let call = HandlerInput {
        node: 0,
        disk: &outline.initial_disk,
        memory: &outline.initial_memory,
        now,
        input,
    };
    program.run_handler(&call, &mut |sides| sides - 1)
}

/// Runs `body` as the handler of a request. Its first line is line 2.
fn handle(body: &str) -> Result<Rc<HandlerOutput>, Error> {
    handle_at(&program(&format!("on('go', (msg) => {{\n{body}\n}});")), GO, 0)
}

fn logs(step: &HandlerOutput) -> Vec<&str> {
    let texts = step.effects.iter().filter_map(|effect| match &effect.action {
        Action::Log(text) => Some(&**text),
        _ => None,
    });
    texts.collect()
}
