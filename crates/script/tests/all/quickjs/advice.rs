//! Errors name the line of the slip, and say what to write instead.

use script::Input;

use crate::{GO, handle_at, program};

/// Bodies of handlers, each with a part of its error. The slip is in the body's first line.
const HANDLERS: [(&str, &str); 25] = [
    ("disk.list.append(String(Math.max(1,\n2)));", "disk.list.append is not a function. An array"),
    ("log('é→🙂', nodes.index(me));", "nodes.index is not a function. An array has indexOf"),
    ("nodes.map((it) => String(it)).contains(`${me}`);", "contains is not a function"),
    ("nodes.map(5);", "nodes.map() needs a function"),
    ("len(nodes);", "list.length"),
    ("print(1);", "Use log()"),
    ("disk.n = None;", "Write null"),
    ("total = 1;", "Declare it with let"),
    ("log(list);", "Write disk.list"),
    ("clearTimeout(1);", "cancel()"),
    ("for (const it of disk) log(it);", "Object.entries()"),
    ("disk\u{200d}.n = 1;", "invisible character (U+200D)"),
    ("peers.shift();", "[...peers]"),
    ("STATE[msg.id] = {\na: msg.id };", "STATE is a top-level constant"),
    ("memory.left = peers; memory.left.pop();", "also under another name"),
    ("const k = 1; k += 1;", "Declare it with let"),
    ("const log = []; log = [1];", "Declare it with let"),
    ("log(max(1, 2));", "a function of Math"),
    ("new Set().size();", "size for a Set"),
    ("me = 'B';", "belongs to the API"),
    ("disk.takn += 1;\nlog(disk.takn);", "disk.takn is NaN"),
    ("disk.list.push(msg.item);\ndisk.list.push(1);", "disk.list.1 is undefined"),
    ("disk.list[5] = 1;", "disk.list.1 is undefined"),
    ("memory.a = { seen: new Set() };", "memory.a.seen is a Set"),
    ("memory.a = {}; memory.a.b = NaN;", "memory.a.b is NaN"),
];

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn an_error_in_a_handler_names_the_slip() {
    let mut source = "const STATE = {}; disk = { n: 0, list: [1] };\n".to_string();
    let mut lines = Vec::new();
    for (index, (body, _)) in HANDLERS.iter().enumerate() {
        lines.push(source.lines().count() as u32 + 2);
        source += &format!("on('{index}', (msg) => {{\n{body}\n}});\n");
    }
    let program = program(&source);
    for (index, (body, part)) in HANDLERS.iter().enumerate() {
        let input = Input::Message { kind: &index.to_string(), from: "c1", fields: r#"{"id":7}"# };
        let error = handle_at(&program, input, 0).unwrap_err();
        let is_named = error.line == Some(lines[index]) && error.message.contains(part);
        assert!(is_named, "{body}: {error}");
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn an_error_at_the_top_level_names_the_slip() {
    for (source, part) in [
        ("\n# it's a note\ndisk.n = 0;", "starts with //"),
        ("\ndef f(x):\n  return x", "instead of def"),
        ("if (me) {}\nelif (nodes) {}", "else if"),
        ("\nif (me and nodes) log('or');", "Write &&"),
        ("Here's the code:\n```js\non('go', () => {});\n```\nIt's done.", "Markdown fence"),
        ("log('“');\non(“go”, () => {});", "“ (U+201C) is not JavaScript. Replace it with \""),
        ("\ndisk.n\u{200b} = 1;", "invisible character (U+200B) in column 7"),
        ("\nfor (const i = 0; i < 2; i++) {}", "Declare it with let"),
        ("memory = { a: 1,\nbest: Infinity };", "memory.best is NaN or infinite. Use null"),
    ] {
        let error = program(source).outline(0).unwrap_err();
        assert!(error.line == Some(2) && error.message.contains(part), "{source}: {error}");
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_message_without_a_handler_is_traced_to_its_sender() {
    let program = program(
        "on('load', (request) => send('B', 'load', request));
        on('ask', (msg) => reply(msg));
        on('ask_ok', (msg) => reply(msg));
        on('put', (msg) => reply(msg));
        every(10, () => send(peers, 'beat'));
        on('go\u{200b}', () => {});
        on('no', (msg) => refuse(msg));",
    );
    for (kind, line, part) in [
        ("load_ok", 1, "{ request: msg }"),
        ("load_ok_ok", 1, "{ request: msg }"),
        ("ask_ok_ok", 3, "answers the answer"),
        ("put_ok", 4, "Add on(\"put_ok\""),
        ("refused", 7, "Add on(\"refused\""),
        ("beat", 5, "Add on(\"beat\""),
    ] {
        let input = Input::Message { kind, from: "B", fields: "{}" };
        let error = handle_at(&program, input, 0).unwrap_err();
        assert!(error.line == Some(line) && error.message.contains(part), "{kind}: {error}");
    }
    assert_eq!(handle_at(&program, GO, 0).unwrap_err().line, Some(6));
}
