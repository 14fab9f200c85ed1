//! The texts that go into the engine and come out of it. `guest/api.js` is the other side.
//!
//! An input is JSON. An output has one value per line, and its last line says how the operation
//! ended: `ok`, `roll SIDES`, `error LINE MESSAGE` or `limit LINE MESSAGE`. A watched program
//! can also end with `advice LINE MESSAGE`. The engine runs a stranger's code, so nothing here
//! trusts its output.

use std::fmt::Write;
use std::rc::Rc;
use std::str::{FromStr, Split};

use crate::{
    Action, Diagnosis, Effect, Error, ErrorKind, Handler, HandlerInput, HandlerOutput, Input,
    Outline, Program, Warning,
};

const TOO_MANY_STEPS: &str = "The code took too many steps. Is there an endless loop?";

/// The engine's answer to one attempt at a call.
#[derive(Clone)]
pub(crate) struct Answer {
    pub outcome: Outcome,
    /// Whether the outcome may depend on the time.
    pub depends_on_clock: bool,
    pub engine_steps: u32,
    /// The warnings, and the log lines of a call that failed. `None` if there are none.
    pub diagnosis: Option<Rc<Diagnosis>>,
    /// The better account of the error of a watched handler.
    pub explained_error: Option<Rc<Error>>,
}

#[derive(Clone)]
pub(crate) enum Outcome {
    Done(Result<Rc<HandlerOutput>, Error>),
    /// The handler needs one more random number, below this bound.
    Roll(u32),
}

/// The exclusive upper bounds of the indexes in an answer.
#[derive(Clone, Copy)]
pub(crate) struct Bounds {
    pub name_count: usize,
    pub handler_count: usize,
}

/// Returns `[node, node count, names…]`, a line break, and the source.
pub(crate) fn load_input(program: &Program, node: usize) -> String {
    let mut text = format!("[{node},{}", program.node_count());
    for name in program.node_names() {
        text.push(',');
        push_quoted(&mut text, name);
    }
    text + "]\n" + program.source()
}

/// Returns `[image, type or timer, sender, fields, disk, memory, rolls, `, which
/// [`append_time`] completes.
pub(crate) fn timeless_input(image: usize, call: &HandlerInput, rolls: &[u32]) -> String {
    let mut text = String::with_capacity(call.disk.len() + call.memory.len() + 160);
    let _ = write!(text, "[{image},");
    match call.input {
        Input::Start => text.push_str("null,null,{}"),
        Input::Timer(timer) => _ = write!(text, "{timer},null,{{}}"),
        Input::Message { kind, from, fields } => {
            push_quoted(&mut text, kind);
            text.push(',');
            push_quoted(&mut text, from);
            text.push(',');
            text.push_str(fields);
        }
    }
    text.extend([",", call.disk, ",", call.memory, ",["]);
    for (index, roll) in rolls.iter().enumerate() {
        let _ = write!(text, "{}{roll}", if index > 0 { "," } else { "" });
    }
    text + "],"
}

pub(crate) fn append_time(input: &mut String, now: i64) {
    let _ = write!(input, "{now}]");
}

fn push_quoted(json: &mut String, text: &str) {
    json.push('"');
    for c in text.chars() {
        if c < ' ' || c == '"' || c == '\\' {
            let _ = write!(json, "\\u{:04x}", u32::from(c));
        } else {
            json.push(c);
        }
    }
    json.push('"');
}

/// The lines of an output.
struct Values<'a>(Split<'a, char>);

impl<'a> Values<'a> {
    fn text(&mut self) -> Option<&'a str> {
        self.0.next()
    }

    fn number<T: FromStr>(&mut self) -> Option<T> {
        self.text()?.parse().ok()
    }

    fn index(&mut self, bound: usize) -> Option<usize> {
        self.number().filter(|&index| index < bound)
    }

    fn timer(&mut self, bounds: Bounds) -> Option<u8> {
        self.index(bounds.handler_count)?.try_into().ok()
    }
}

/// Splits an output into its values and its last line.
fn split(output: &str) -> (Values<'_>, &str) {
    let (values, end) = output.rsplit_once('\n').unwrap_or(("", output));
    (Values(values.split('\n')), end)
}

pub(crate) fn parse_outline(output: &str) -> Result<Outline, Error> {
    let (mut values, end) = split(output);
    if end != "ok" {
        return Err(parse_error(end));
    }
    let mut parse = || {
        let (initial_disk, initial_memory) = (values.text()?.into(), values.text()?.into());
        let mut handlers = Vec::new();
        while let Some(name) = values.text() {
            let period = Some(values.number()?).filter(|&period| period > 0);
            let (first_line, last_line) = (values.number()?, values.number()?);
            handlers.push(Handler { name: name.into(), period, first_line, last_line });
        }
        Some(Outline { initial_disk, initial_memory, handlers })
    };
    parse().ok_or_else(garbled)
}

pub(crate) fn parse_answer(output: &str, engine_steps: u32, bounds: Bounds) -> Answer {
    let (mut values, end) = split(output);
    let (end, depends_on_clock) =
        end.strip_prefix("clock ").map_or((end, false), |rest| (rest, true));
    let (mut effects, mut diagnosis) = (Vec::new(), Diagnosis::default());
    let state = parse_entries(&mut values, bounds, &mut effects, &mut diagnosis.warnings);
    let (outcome, depends_on_clock) = match end.strip_prefix("roll ").map(str::parse) {
        Some(Ok(sides @ 1..)) => (Outcome::Roll(sides), depends_on_clock),
        _ if end == "ok" => {
            let step = state.map(|(disk, memory)| Rc::new(HandlerOutput { disk, memory, effects }));
            (Outcome::Done(step.ok_or_else(garbled)), depends_on_clock)
        }
        _ => {
            diagnosis.logs = logs(&effects);
            (Outcome::Done(Err(parse_error(end))), true)
        }
    };
    let diagnosis = (diagnosis != Diagnosis::default()).then(|| Rc::new(diagnosis));
    Answer {
        outcome,
        depends_on_clock,
        engine_steps,
        diagnosis,
        explained_error: parse_advice(end),
    }
}

/// Reads the effects and the warnings, as far as they are complete. Returns the disk and the
/// memory that follow them.
fn parse_entries(
    values: &mut Values,
    bounds: Bounds,
    effects: &mut Vec<Effect>,
    warnings: &mut Vec<Warning>,
) -> Option<(Rc<str>, Rc<str>)> {
    loop {
        let action = match values.text()? {
            "send" => Action::Send {
                to: values.index(bounds.name_count)?,
                kind: values.text()?.into(),
                fields: values.text()?.into(),
            },
            "arm" => {
                let (timer, least) = (values.timer(bounds)?, values.number()?);
                Action::SetTimer {
                    timer,
                    least,
                    most: values.number().filter(|&most| most >= least)?,
                }
            }
            "cancel" => Action::CancelTimer { timer: values.timer(bounds)? },
            "log" => Action::Log(printable(values.text()?).into()),
            "warn" => {
                let (text, is_routine) = (printable(values.text()?).into(), values.text()? == "1");
                warnings.push(Warning { text, is_routine, line: values.number()? });
                continue;
            }
            "state" => return Some((values.text()?.into(), values.text()?.into())),
            _ => return None,
        };
        effects.push(Effect { line: values.number()?, action });
    }
}

/// Returns the line and the text of each `log` among `effects`.
pub(crate) fn logs(effects: &[Effect]) -> Vec<(u32, Rc<str>)> {
    let log = |effect: &Effect| match &effect.action {
        Action::Log(text) => Some((effect.line, text.clone())),
        _ => None,
    };
    effects.iter().filter_map(log).collect()
}

/// Returns the advice with which the output of a watched program ends.
pub(crate) fn parse_advice(output: &str) -> Option<Rc<Error>> {
    let (_, end) = split(output);
    end.starts_with("advice ").then(|| Rc::new(parse_error(end)))
}

fn parse_error(end: &str) -> Error {
    let parse = || {
        let (kind, rest) = end.split_once(' ')?;
        let (line, message) = rest.split_once(' ')?;
        let line = line.parse().ok().filter(|&line| line > 0);
        Some(match kind {
            "steps" => Error { line, ..Error::new(ErrorKind::Limit, TOO_MANY_STEPS) },
            "limit" => Error { kind: ErrorKind::Limit, line, message: printable(message) },
            _ => Error { kind: ErrorKind::Exception, line, message: printable(message) },
        })
    };
    parse().unwrap_or_else(garbled)
}

/// Returns the output for a trap, given its explanation and the fuel that was left.
pub(crate) fn trap_output(mut explanation: String, fuel: i32) -> String {
    let start = explanation.len() - split(&explanation).1.len();
    if fuel < 0 && explanation[start..].starts_with("limit") {
        explanation.replace_range(start..start + "limit".len(), "steps");
    }
    explanation
}

fn garbled() -> Error {
    Error::new(ErrorKind::Limit, "The code made the JavaScript engine fail.")
}

/// Replaces control characters, which a terminal would interpret.
fn printable(text: &str) -> String {
    text.chars().map(|c| if c.is_control() { ' ' } else { c }).collect()
}
