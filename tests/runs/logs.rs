//! Tests `--log`: the command prints a log in each format, and writes its notes to standard error.

use serde_json::Value;
use std::io::Write;
use std::process::{Child, Command, Stdio};

const LOG: &str = "host,event,msg_id\na,sends <b>,m1\nb,receives it,m1\n,no host,\n";

fn start(args: &[&str], input: &str) -> Child {
    let mut command = Command::new(env!("CARGO_BIN_EXE_patternscope"));
    command.args(args).args(["--log", "-"]);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the command starts");
    child.stdin.take().expect("a pipe").write_all(input.as_bytes()).expect("the log is read");
    child
}

/// Returns the exit status, standard output and standard error.
fn run(args: &[&str], input: &str) -> (Option<i32>, String, String) {
    let output = start(args, input).wait_with_output().expect("the command ends");
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    (output.status.code(), text(output.stdout), text(output.stderr))
}

#[test]
fn a_log_is_exported_in_every_format_with_its_notes() {
    for (flag, expected) in [
        ("--json", "\"logged\""),
        ("--svg", "<svg"),
        ("--mermaid", "Note over b: receives it"),
        ("--shiviz", "b {\"a\":1,\"b\":1}"),
    ] {
        let (status, out, err) = run(&[flag], LOG);
        assert!(
            status == Some(0) && out.contains(expected) && err.contains("line 4"),
            "{out}{err}"
        );
    }
    let document: Value = serde_json::from_str(&run(&["--json"], LOG).1).expect("JSON");
    assert_eq!(document["messages"].as_array().map(Vec::len), Some(1));
    roxmltree::Document::parse(&run(&["--svg"], LOG).1).expect("well-formed SVG");
}

#[test]
fn plain_text_needs_a_valid_expression() {
    let text = "a: starts\nb: stops\n";
    let (status, out, _) = run(&["--expression", r"(?<host>\w+): (?<event>.*)"], text);
    assert!(status == Some(0) && out.starts_with("2 hosts, 2 events"), "{out}");
    for args in [&[][..], &["--expression", "(?<host>.)(?<event>.*"]] {
        let (status, out, err) = run(args, text);
        assert!(status == Some(1) && out.is_empty() && err.contains("expression"), "{err}");
    }
}

/// Returns the command's peak memory for a long log, in KB.
#[cfg(target_os = "linux")]
fn peak_memory(input: &str) -> u64 {
    use std::io::Read;
    let mut child = start(&[], input);
    // The listing does not fit into the pipe, so the command is still alive after its first byte.
    child.stdout.as_mut().expect("a pipe").read_exact(&mut [0]).expect("a listing");
    let status = std::fs::read_to_string(format!("/proc/{}/status", child.id())).expect("a status");
    assert!(child.wait_with_output().expect("the command ends").status.success());
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).expect("a peak");
    peak.trim_end_matches("kB").trim().parse().expect("a number")
}

#[cfg(target_os = "linux")]
#[test]
fn rows_beyond_the_event_limit_take_next_to_no_memory() {
    for (header, rows) in [
        ("host,event\n", "a,x\nb,y\n"),
        ("", "host=a msg=x\nhost=b msg=y\n"),
        ("(?<host>\\w) (?<event>.*)\n\n", "a x\nb y\n"),
    ] {
        let peak = |count: usize| peak_memory(&format!("{header}{}", rows.repeat(count / 2)));
        let (at_limit, beyond) = (peak(50_000), peak(300_000));
        // An event that is shown takes about 500 bytes, and one that is cut must stay below 80.
        assert!(
            beyond < at_limit + 250_000 * 80 / 1_024,
            "{rows}: {at_limit} KB, then {beyond} KB"
        );
    }
}
