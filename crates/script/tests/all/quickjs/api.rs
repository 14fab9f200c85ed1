//! The API that a program sees, and the cache.

use script::{Action, HandlerInput, Input, steps_used};

use crate::{GO, handle, handle_at, logs, program};

const NODE: &str = "\
disk = { visits: 0 };
memory = { me, peers };
on('go', (msg) => {
  disk.visits += 1;
  send(peers, 'seen', { by: msg.from });
  reply(msg, { visits: disk.visits });
  refuse(msg);
  after([150, 300], 'late');
  cancel('late');
});
on('late', (msg) => log(msg.type, msg.from));
every(100, () => console.log({ nodes }));";

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn the_top_level_gives_each_node_its_state_and_handlers() {
    let outline = program(NODE).outline(1).unwrap();
    assert_eq!(&*outline.initial_disk, r#"{"visits":0}"#);
    assert_eq!(&*outline.initial_memory, r#"{"me":"B","peers":["A","C"]}"#);
    let handlers = outline.handlers.iter();
    let handlers = handlers.map(|it| (&*it.name, it.period, it.first_line, it.last_line));
    let expected =
        [("go", None, 3, 10), ("late", None, 11, 11), ("every 100 ms", Some(100), 12, 12)];
    assert_eq!(handlers.collect::<Vec<_>>(), expected);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn effects_come_in_order_with_their_lines() {
    let step = handle_at(&program(NODE), GO, 0).unwrap();
    assert_eq!(&*step.disk, r#"{"visits":1}"#);
    let send = |to, kind: &str, fields: &str| Action::Send {
        to,
        kind: kind.into(),
        fields: fields.into(),
    };
    let expected = [
        (5, send(1, "seen", r#"{"by":"c1"}"#)),
        (5, send(2, "seen", r#"{"by":"c1"}"#)),
        (6, send(3, "go_ok", r#"{"visits":1,"id":7}"#)),
        (7, send(3, "refused", r#"{"id":7}"#)),
        (8, Action::SetTimer { timer: 1, least: 150, most: 300 }),
        (9, Action::CancelTimer { timer: 1 }),
    ];
    let effects: Vec<_> = step.effects.iter().map(|it| (it.line, it.action.clone())).collect();
    assert_eq!(effects, expected);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn timers_run_their_handlers_and_only_a_boot_needs_none() {
    let program = program(NODE);
    let run = |input| handle_at(&program, input, 0);
    assert_eq!(logs(&run(Input::Timer(1)).unwrap()), ["late A"]);
    assert_eq!(logs(&run(Input::Timer(2)).unwrap()), [r#"{"nodes":["A","B","C"]}"#]);
    assert_eq!(run(Input::Start).unwrap().effects, []);
    for kind in ["go_ok", "toString", "every 100 ms"] {
        let error = run(Input::Message { kind, from: "B", fields: "{}" }).unwrap_err();
        assert!(error.message.contains(&format!("no handler for \"{kind}\" from B")), "{error}");
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_sender_cannot_choose_its_name() {
    let program = program("on('go', (msg) => log(msg.type, msg.from));");
    let input = Input::Message { kind: "go", from: "B", fields: r#"{"type":"x","from":"c1"}"# };
    assert_eq!(logs(&handle_at(&program, input, 0).unwrap()), ["go B"]);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_state_comes_back_as_it_went_in() {
    let program = program("on('go', () => {});");
    for disk in [
        r#"{"1":"","a":[true,false,null,[],{}],"":-12,"__proto__":{"b":999999999}}"#,
        r#"{"long":1234567890123}"#,
        r#"{"half":-0.5,"huge":1e+21}"#,
        r#"{"é":"🙂"}"#,
        r#"{"quoted":"\"\\\u000a"}"#,
    ] {
        let call = HandlerInput { node: 0, disk, memory: "{}", now: 0, input: GO };
        assert_eq!(&*program.run_handler(&call, &mut |_| 0).unwrap().disk, disk);
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_cached_call_rolls_and_counts_like_the_first() {
    let program = program("on('go', () => { try { log(random(6), random(9)); } catch {} });");
    let run = |rolls: [u32; 2]| {
        let call = HandlerInput { node: 0, disk: "{}", memory: "{}", now: 0, input: GO };
        let (before, mut asked) = (steps_used(), Vec::new());
        let step = program.run_handler(&call, &mut |sides| {
            asked.push(sides);
            rolls[asked.len() - 1]
        });
        assert_eq!(asked, [6, 9]);
        (logs(&step.unwrap()).concat(), steps_used() - before)
    };
    let first = run([1, 2]);
    assert_eq!(first.0, "1 2");
    assert_eq!(run([1, 3]).0, "1 3");
    assert_eq!(run([1, 2]), first);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn the_cache_tells_times_apart_if_the_handler_reads_the_clock() {
    let program = program("on('go', () => log(now() > 5 ? random(3) : 'early', now()));");
    for (now, text) in [(1, "early 1"), (9, "2 9"), (-2, "early -2"), (1, "early 1"), (8, "2 8")] {
        assert_eq!(logs(&handle_at(&program, GO, now).unwrap()), [text]);
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_failed_send_that_is_caught_leaves_no_trace() {
    let step = handle("try { send('B', 'x', { a: NaN }); } catch { log('caught'); }").unwrap();
    assert_eq!((step.effects.len(), logs(&step)), (1, vec!["caught"]));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn console_methods_and_structured_clone_work() {
    let body = "const old = { list: [1], seen: new Set([2]) }, copy = structuredClone(old);
        copy.list.push(3); console.time(); console.assert(true, 'a'); console.assert(false, 'b');
        console.error(old.list, copy.list); console.table([...copy.seen]);";
    assert_eq!(logs(&handle(body).unwrap()), ["Assertion failed b", "[1] [1,3]", "[2]"]);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_misuse_names_its_line_and_the_remedy() {
    for (body, part) in [
        ("send('Z', 'x');", "no node called \"Z\""),
        ("send('B', 'x', 5);", "must be an object"),
        ("reply({ value: 1 });", "needs the message"),
        ("after(100, () => {});", "name of a timer"),
        ("after(100, 'tick');", "\"tick\" has no handler"),
        ("after(0.5, 'go');", "whole number"),
        ("on('late', () => {});", "only at the top level"),
        ("Math.random();", "random(n)"),
        ("setTimeout(() => {}, 1);", "after()"),
        ("reply(msg, { list: [1, undefined] });", "message.list.1 is undefined"),
    ] {
        let error = handle(body).unwrap_err();
        assert!(error.line == Some(2) && error.message.contains(part), "{body}: {error}");
    }
    for (source, part) in [
        ("\nconst disk = {};", "without const or let"),
        ("\nvar count = 0;", "memory.count"),
        ("\nconst seen = new Set();", "Set or Map"),
        ("\nsend('B', 'x');", "only inside a handler"),
    ] {
        let error = program(source).outline(0).unwrap_err();
        assert!(error.line == Some(2) && error.message.contains(part), "{source}: {error}");
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn the_top_level_may_declare_helpers_and_shadow_the_api() {
    let source = "class Sum { of(a, b) { return a + b; } }
        const log = (entry) => disk.log.push(entry), LIMITS = { most: 2 };
        function cancel() { return LIMITS.most; }
        disk = { log: [] };
        on('go', () => log(new Sum().of(cancel(), 0.5)));";
    assert_eq!(&*handle_at(&program(source), GO, 0).unwrap().disk, r#"{"log":[2.5]}"#);
}
