//! The log lines and the warnings of a call.

use script::{Diagnosis, HandlerInput, Input, Program, steps_used};

use crate::program;

fn diagnose(program: &Program, kind: &str) -> Diagnosis {
    let outline = program.outline(0).unwrap();
    let input = Input::Message { kind, from: "c1", fields: r#"{"id":7,"entry":{"term":1}}"# };
    let call = HandlerInput {
        node: 0,
        disk: &outline.initial_disk,
        memory: &outline.initial_memory,
        now: 0,
        input,
    };
    program.diagnose(&call, &[4])
}

/// Returns a program with a handler for each body. It is named after its index, and follows `top`
/// in one line of its own.
fn handlers<'a>(top: &str, bodies: impl Iterator<Item = &'a str>) -> Program {
    let handler = |(index, body)| format!("\non('{index}', (msg) => {{ {body} }});");
    program(&(top.to_string() + &bodies.enumerate().map(handler).collect::<String>()))
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn log_lines_survive_every_end_of_their_handler() {
    let ends =
        ["", "nothing();", "disk.n = NaN;", "for (;;) {}", "for (;;) 'x'.repeat(1e6).at(0);"];
    let bodies = ends.map(|end| format!("log('got', random(6)); send('B', '0'); {end}"));
    let program = handlers("", bodies.iter().map(String::as_str));
    for (index, end) in (0..).zip(ends) {
        let logs = diagnose(&program, &index.to_string()).logs;
        assert_eq!(logs, [(index + 2, "got 4".into())], "{end}");
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_silent_slip_gets_a_warning_in_its_line() {
    let cases = [
        ("log(msg.ver);", "has no field ver. It has id, entry, type and from."),
        ("const { ver } = msg;", "has no field ver"),
        ("log(msg.entry.trem);", "msg.entry has no field trem"),
        ("if (disk.lsit) log(1);", "disk has no field lsit"),
        ("send('B', 'x', { a: { b: [].pop() } });", "a.b is undefined"),
        ("reply(msg, { a: [].pop(), b: [].pop() });", "a and b are undefined"),
        ("memory.a = { b: [].pop() };", "memory.a.b is set to undefined"),
        ("memory = { b: [].pop() };", "memory.b is set to undefined"),
        ("send(peers, 'x', { from: 3 });", "from is reserved"),
        ("send('B', 'x', { type: 'y' });", "type is reserved"),
        ("reply(msg, { id: 8 });", "id is reserved"),
        ("send('B', '5', { ...msg });", "{ request: msg }"),
        ("return { number: 1 };", "call reply"),
        ("for (const it in disk.list) log(it);", "for…of"),
        ("log(1 in disk.list);", "includes()"),
        ("log(disk.list[-1]);", ".at(-1)"),
    ];
    let program = handlers("disk = { list: [1] };", cases.iter().map(|(body, _)| *body));
    for (index, (body, part)) in (0..).zip(cases) {
        let warnings = diagnose(&program, &index.to_string()).warnings;
        let [warning] = &warnings[..] else { panic!("{body}: {warnings:?}") };
        let is_named = warning.line == index + 2 && warning.text.contains(part);
        assert!(is_named && !warning.is_routine, "{body}: {warning}");
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn correct_code_gets_only_routine_warnings_and_no_steps_are_charged() {
    let cases = [
        ("if (msg.extra) send('B', 'x', { extra: 1 });", 1),
        ("memory.leader = undefined;", 1),
        ("memory.count = (memory.count ?? 0) + (disk.votes[msg.from] ?? 0);", 1),
        ("send('B', 'x', { request: msg, from: me }); return reply(msg, msg);", 0),
        ("log(msg, structuredClone(disk), disk.list.filter(Boolean), RULES.most());", 0),
        ("disk.list.push(msg); if (!disk.list.includes(msg) || globalThis.Proxy) log(msg.no);", 0),
    ];
    let top = "disk = { list: [1], votes: {} }; const RULES = { most: () => 2 };";
    let (program, before) = (handlers(top, cases.iter().map(|(body, _)| *body)), steps_used());
    for (index, (body, count)) in cases.into_iter().enumerate() {
        let warnings = diagnose(&program, &index.to_string()).warnings;
        let is_routine = warnings.iter().all(|it| it.is_routine);
        assert!(is_routine && warnings.len() == count, "{body}: {warnings:?}");
    }
    assert_eq!(steps_used(), before);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn state_outside_disk_and_memory_is_named_where_it_is_declared() {
    let program = program(
        "class Counter {
          #n = 0;
          next() { return ++this.#n; }
        }
        const counter = new Counter(), ids = (function* () { yield 1; })();
        (() => {
          let total = 0, step = 1;
          const seen = new Set();
          const state = { list: [] };
          on('go', () => { counter.next(); ids.next(); total += step; seen.add(1); });
          on('push', () => { state.list.push(1); });
        })();",
    );
    let warnings = ["go", "push"].into_iter().flat_map(|kind| diagnose(&program, kind).warnings);
    let found: Vec<_> = warnings.map(|it| it.to_string()).collect();
    let expected = ["10: ids", "2: #n", "7: total", "8: seen", "9: state"];
    assert_eq!(found.len(), expected.len(), "{found:?}");
    for (warning, part) in found.iter().zip(expected) {
        assert!(warning.contains(part) && warning.contains("only disk and memory"), "{warning}");
    }
}
