//! Programs that misbehave. Each must end quickly, with a clear error or a harmless result.

use std::fs;
use std::path::Path;

use script::{ErrorKind, Input, limits, steps_used};

use crate::{GO, handle, handle_at, logs, program};

/// The expected end of a file in `tests/limit-cases`.
enum End {
    /// The line, or 0 for none, and a part of the message.
    Fails(u32, &'static str),
    Logs(&'static str),
    /// Logs how deeply it could recurse. That depends a little on the C compiler.
    LogsDepth,
}

use End::{Fails, Logs, LogsDepth};

const STEPS: &str = "too many steps";
const MEMORY: &str = "too much memory";
const NESTED: &str = "nested too deeply";

const CASES: [(&str, End); 31] = [
    ("async", Fails(1, "async")),
    ("big_string", Fails(3, MEMORY)),
    ("builtin_loop", Fails(3, STEPS)),
    ("builtin_reverse", Fails(3, STEPS)),
    ("call_tree", Fails(3, STEPS)),
    ("closure", Logs("1")),
    ("date", Fails(3, "Use now()")),
    ("deep_json", Fails(3, NESTED)),
    ("deep_regex", Fails(3, "stack overflow")),
    ("deep_source", Fails(0, NESTED)),
    ("depth", LogsDepth),
    ("depth_map", LogsDepth),
    ("grow", Fails(3, STEPS)),
    ("grow_arrays", Fails(3, MEMORY)),
    ("grow_count", Fails(3, STEPS)),
    ("grow_joined", Fails(3, MEMORY)),
    ("loop", Fails(2, STEPS)),
    ("loop_caught", Fails(2, STEPS)),
    ("loop_nested", Fails(3, STEPS)),
    ("math", Logs("505735.1943054199")),
    ("nan_in_state", Fails(3, "disk.count is NaN")),
    ("outside", Logs("undefined undefined undefined undefined undefined undefined")),
    ("prototype", Logs("1")),
    ("recursion", Fails(3, "call stack")),
    ("regex", Fails(3, STEPS)),
    ("set_in_state", Fails(3, "memory.seen is a Set")),
    ("syntax", Fails(3, "SyntaxError")),
    ("top_const", Fails(3, "is a top-level constant")),
    ("top_let", Fails(1, "Use disk.count or memory.count")),
    ("typo", Fails(4, "sned is not defined")),
    ("undefined_field", Fails(4, "'push' of undefined")),
];

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn every_limit_case_ends_as_expected() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/limit-cases");
    let names = fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap().file_name());
    assert_eq!(names.filter(|name| !name.to_string_lossy().starts_with('.')).count(), CASES.len());
    let mut problems = Vec::new();
    for (name, end) in CASES {
        let program = program(&fs::read_to_string(folder.join(format!("{name}.js"))).unwrap());
        let before = steps_used();
        let result = handle_at(&program, GO, 0);
        assert!(steps_used() - before < 2 * u64::from(limits::STEPS_PER_CALL_MAX), "{name}");
        let is_expected = match (&result, end) {
            (Err(error), Fails(line, part)) => {
                error.line.unwrap_or(0) == line && error.message.contains(part)
            }
            (Ok(step), Logs(text)) => logs(step) == [text],
            (Ok(step), LogsDepth) => (40..400).contains(&logs(step)[0].parse::<u32>().unwrap()),
            _ => false,
        };
        if !is_expected {
            problems.push(format!("{name}: {result:?}"));
        }
        if result.is_ok() || ["big_string", "deep_json"].contains(&name) {
            // Neither a trap nor hidden state may affect the next call. This one is not cached.
            let again = Input::Message { kind: "go", from: "c1", fields: "{}" };
            assert_eq!(handle_at(&program, again, 0), result, "{name}");
        }
    }
    assert!(problems.is_empty(), "\n{}", problems.join("\n"));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn floods_and_huge_values_are_refused() {
    for (body, part) in [
        ("for (;;) send(peers, 'x');", "at most 100"),
        ("disk.text = 'x'.repeat(17000);", "disk is larger than 16 KB"),
        ("memory.list = new Array(2 ** 31).fill(0, 0, 9000);", "memory is larger than 16 KB"),
        ("reply(msg, { text: 'é'.repeat(9000) });", "message is larger than 16 KB"),
        ("for (;;) send('B', 'x', { text: 'x'.repeat(16000) });", "255 KB in all"),
        ("memory.self = memory;", "contains itself"),
        ("send('B', 'x'.repeat(41));", "1 to 40 characters"),
        ("for (;;) random(2);", STEPS),
        ("throw { toString() { for (;;) {} } };", STEPS),
        ("send('B', 'x', { get a() { log('inside'); } });", "A getter cannot"),
    ] {
        let error = handle(body).unwrap_err();
        assert!(error.message.contains(part), "{body}: {error}");
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn the_top_level_has_the_same_limits() {
    let too_long = " ".repeat(limits::SOURCE_BYTES_MAX + 1);
    for source in ["for (;;) {}", "const big = 'x'.repeat(2e6).toUpperCase();", &too_long] {
        assert_eq!(program(source).outline(1).unwrap_err().kind, ErrorKind::Limit);
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn output_has_no_control_characters() {
    let step = handle(r"log('a\nstate\x1b[2J\x9b'); disk.a = '\n\0\ud800🙂é\x7f';").unwrap();
    assert_eq!(logs(&step), ["a state [2J "]);
    assert_eq!(&*step.disk, "{\"a\":\"\\u000a\\u0000\u{fffd}🙂é\\u007f\"}");
    assert_eq!(handle(r"throw 'a\nok\x1b';").unwrap_err().message, "a ok ");
}
