//! Tests the output and the errors of the native command.

use lesson::link::Link;
use lesson::run::trace::VerdictStatus;
use patternscope::patterns::catalog;
use serde_json::Value;
use std::collections::BTreeSet;
use std::process::{Command, Output};

/// Runs the built command with these arguments.
pub(super) fn command(args: &[&str]) -> Output {
    let program = env!("CARGO_BIN_EXE_patternscope");
    Command::new(program).args(args).output().expect("the command of this build runs")
}

pub(super) fn stdout(output: &Output) -> String {
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    assert_eq!(String::from_utf8_lossy(&output.stderr), "");
    String::from_utf8(output.stdout.clone()).expect("it prints text")
}

#[test]
fn the_command_prints_the_narrated_run() {
    for (first, second) in [("quorum?n=3", "#/quorum?n=3"), ("/quorum", "quorum")] {
        let text = stdout(&command(&[first]));
        assert_eq!(text, stdout(&command(&[second])), "with or without #/");
        assert!(text.starts_with("/quorum") && text.contains("\n  digest "), "{text}");
    }
    assert!(stdout(&command(&["--help"])).contains("--seeds [<A..B>]"));
}

#[test]
fn break_prints_a_failing_link_or_says_that_it_found_none() {
    let output = command(&["--break", "quorum?w=2"]);
    let link = Link::parse(String::from_utf8(output.stdout).unwrap().trim());
    assert!(output.status.success() && link.param("w") == Some("2"), "{link}");
    let trace = catalog().get("quorum").unwrap().run(&link);
    let is_broken = |status: &VerdictStatus| matches!(status, VerdictStatus::Broken(..));
    assert!(trace.verdicts.iter().any(|it| it.name == "fresh" && is_broken(&it.status)));
    let none = stdout(&command(&["--break", "quorum?n=1"]));
    assert!(none.starts_with("Found none: 5,000 runs") && none.contains("not a proof"), "{none}");
    let partly = stdout(&command(&["--break", "leader-follower"]));
    assert!(partly.contains("\nNot tested: "), "{partly}");
}

#[test]
fn formats_without_a_place_for_complaints_report_them_on_standard_error() {
    let formats = "--svg --scene --story --mermaid --shiviz --algorithm";
    for flag in formats.split(' ') {
        let output = command(&[flag, "quorum?r=9"]);
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success() && stderr.contains("r=9"), "{flag}: {stderr}");
        assert!(!stdout(&command(&[flag, "quorum"])).is_empty(), "{flag}");
    }
}

#[test]
fn a_link_with_errors_is_neither_measured_nor_checked() {
    for flag in ["--seeds=1..3", "--variants=w", "--break", "--check=1", "--sweep=latency"] {
        for part in ["ww=1", "r=9", "do=1ms.crash.Z", "exercise=nothing", "chapter=99"] {
            let output = command(&[flag, &format!("quorum?{part}")]);
            let stderr = String::from_utf8_lossy(&output.stderr);
            assert_eq!(output.status.code(), Some(1), "{flag} {part}: {stderr}");
            let is_named = stderr.contains(part.trim_start_matches("do="));
            assert!(is_named && output.stdout.is_empty(), "{flag} {part}: {stderr}");
        }
    }
}

#[test]
fn story_names_the_limit_that_a_run_reaches() {
    let text = stdout(&command(&["--story", "swim?members=200&probe=everybody"]));
    assert!(text.ends_with("at a limit: the bound on events was reached.\n"), "{text}");
    assert!(!stdout(&command(&["--story", "quorum"])).contains("at a limit"));
}

#[test]
fn a_setting_without_effect_is_reported_on_standard_error() {
    let warnings = |args: &[&str]| String::from_utf8(command(args).stderr).unwrap();
    for args in [&["phi?timeout=3s"][..], &["--story", "phi", "--set", "timeout=3s"]] {
        assert!(warnings(args).contains("no effect without model=timeout"), "{args:?}");
    }
    assert_eq!(warnings(&["--story", "phi?timeout=3s", "--set", "model=timeout"]), "");
}

#[test]
fn story_prints_the_chapter_after_each_change_as_the_page_makes_it() {
    let text = stdout(&command(&["--story", "quorum", "--set", "n=7", "--set", "r=1"]));
    let link = Link::parse(text.lines().next().unwrap());
    assert_eq!((link.param("n"), link.param("r")), (Some("7"), Some("1")), "{text}");
    assert!(link.origin() == Some("chapter.2") && !link.interventions.is_empty(), "{text}");
    assert_eq!(text, stdout(&command(&["--story", &link.to_url_safe()])));
    assert!(text.contains("\n[three-of-five] event 0: ") && text.contains("\n  Question: "));
    assert!(stdout(&command(&["--story", "quorum?workload=busy"])).contains("\n[ending] event "));
}

#[test]
fn a_bad_change_is_refused_and_a_value_out_of_range_is_reported() {
    for (args, complaint) in [
        (&["--story", "quorum", "--set", "x=1"][..], "choose one of: n, "),
        (&["--story", "quorum", "--set", "r=many"], "--set r=many: "),
        (&["--story", "quorum", "--set", "r"], "as in n=7"),
        (&["--json", "quorum", "--set", "r=1"], "--set needs --story or --scene"),
    ] {
        let output = command(args);
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success() && stderr.contains(complaint), "{args:?}: {stderr}");
    }
    let clamped = command(&["--scene", "quorum", "--set", "r=9"]);
    let stderr = String::from_utf8_lossy(&clamped.stderr);
    assert!(clamped.status.success() && stderr.contains("R can be at most 5"), "{stderr}");
}

#[test]
fn a_check_warns_that_it_ignores_the_settings_of_a_link() {
    let output = command(&["--check", "1", "quorum?r=1"]);
    assert!(output.status.success() && !output.stderr.is_empty());
    assert!(!stdout(&command(&["--check", "1", "quorum"])).is_empty());
}

#[test]
fn the_command_prints_one_json_document() {
    let text = stdout(&command(&["--json", "quorum?r=9&do=1ms.crash.E"]));
    let json: serde_json::Value = serde_json::from_str(&text).expect("one JSON document");
    for (pointer, expected) in [
        ("/complaints/0/part", "r=9"),
        ("/events/0/kind", "start"),
        ("/cast/0/code", "A"),
        ("/end", "quiet"),
        ("/properties/0/verdict", "holds"),
        ("/properties/0/when", "always"),
    ] {
        assert_eq!(
            json.pointer(pointer).and_then(serde_json::Value::as_str),
            Some(expected),
            "{pointer}"
        );
    }
    for (pointer, fields) in [
        ("/events/1", "index time_us node kind text notes facts cause before message sent clock"),
        (
            "/messages/0",
            "from to ordinal label sent_by sent_us arrived_by lost_by lost_why copy_of title",
        ),
        ("/cards/0", "badge badge_tone line cells tone rows"),
        ("/cards/0/rows/0", "name value cells keep tone"),
        ("/captions/0", "id title text event"),
        ("/properties/0", "id name title when promised why_not verdict event why"),
        ("/costs", "messages lost bytes forced_writes operations message_delays"),
        ("", "link complaints cast events messages lasted cards captions properties costs"),
        ("", "metrics end digest"),
    ] {
        for field in fields.split(' ') {
            assert!(
                json.pointer(&format!("{pointer}/{field}")).is_some(),
                "{pointer} has no {field}"
            );
        }
    }
    assert!(json["metrics"].as_object().is_some_and(|metrics| !metrics.is_empty()));
}

/// Scripts can find a guarantee by its ID, or by the name it had in the first release.
#[test]
fn exports_keep_the_id_and_released_name_of_every_guarantee() {
    for lesson in patternscope::patterns::catalog().iter() {
        let name = lesson.about().name;
        let text = stdout(&command(&["--json", name]));
        let json: serde_json::Value = serde_json::from_str(&text).expect("one JSON document");
        let all = json["properties"].as_array().expect("a list");
        let ids: BTreeSet<&str> = all.iter().filter_map(|it| it["id"].as_str()).collect();
        assert_eq!(ids.len(), all.len(), "{name}: every id is there, and once");
        let short = |id: &&str| id.chars().all(|c| c.is_ascii_lowercase() || c == '_');
        assert!(ids.iter().all(short), "{name}: {ids:?}");
        let lines = stdout(&command(&["--seeds", "1..2", name]));
        let line: serde_json::Value = serde_json::from_str(&lines).expect("JSON");
        for guarantee in all {
            let name = guarantee["name"].as_str().expect("a name");
            assert!(line["properties"].get(name).is_some(), "a line per seed calls it {name}, too");
        }
    }
    let text = stdout(&command(&["--json", "quorum"]));
    let json: serde_json::Value = serde_json::from_str(&text).expect("one JSON document");
    let first = &json["properties"][0];
    assert_eq!((&first["id"], &first["name"]), (&"fresh".into(), &RELEASED.into()));
}

/// The guarantee's name in the first release.
const RELEASED: &str = "A read sees the last confirmed write";

#[test]
fn the_command_prints_the_export_formats() {
    for (form, first, also) in [
        ("--mermaid", "sequenceDiagram\n    %% /quorum?seed=3", "participant A as Clinic A"),
        (
            "--shiviz",
            "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n\n",
            "\nClinic_A {\"Clinic_A\":1}\n",
        ),
        ("--svg", "<svg xmlns=", "width=\"1200\""),
    ] {
        let text = stdout(&command(&[form, "quorum?seed=3"]));
        assert!(text.starts_with(first) && text.contains(also), "{form}: {text}");
        assert_eq!(text, stdout(&command(&["quorum?seed=3", form])), "in any order");
        assert!(stdout(&command(&["--help"])).contains(form));
    }
}

/// In an exported image, the playhead is at the link's `at` event, or else at the last event.
#[test]
fn the_picture_is_of_the_moment_in_the_link() {
    for (link, expected) in [
        ("quorum?at=4", "The playhead is at event 4,"),
        ("quorum?at=4000000000", "The playhead is at event 26,"),
        ("quorum", "The playhead is at event 26,"),
    ] {
        let text = stdout(&command(&["--svg", link]));
        assert!(text.contains(expected), "{link}: {}", text.lines().nth(1).unwrap_or_default());
    }
}

#[test]
fn the_command_prints_a_line_per_seed() {
    let text = stdout(&command(&["--seeds", "3..7", "quorum?loss=10%&seed=99"]));
    let lines: Vec<serde_json::Value> =
        text.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    let seeds: Vec<u64> = lines.iter().filter_map(|line| line["seed"].as_u64()).collect();
    assert_eq!(seeds, [3, 4, 5, 6]);
    for (line, seed) in lines.iter().zip(3..) {
        let alone = stdout(&command(&["--json", &format!("quorum?loss=10%&seed={seed}")]));
        let alone: serde_json::Value = serde_json::from_str(&alone).expect("JSON");
        assert_eq!(line["digest"], alone["digest"], "seed {seed}");
        assert_eq!(line["metrics"], alone["metrics"], "seed {seed}");
        assert!(line["properties"].as_object().is_some_and(|all| !all.is_empty()));
    }
}

/// Returns the label under which the run of `link` shows a metric.
fn label(link: &str, metric: &str) -> &'static str {
    let trace = catalog().run(&Link::parse(link)).expect("a pattern");
    trace.metrics.iter().find(|it| it.name == metric).expect("a metric").label
}

#[test]
fn the_command_compares_the_values_of_a_parameter() {
    let text = stdout(&command(&["--variants", "w", "quorum?n=4&w=1"]));
    let (differs, same) = text.split_once("The same for all values").expect("two parts");
    assert!(differs.starts_with("/quorum?n=4&w=1\n") && differs.contains("1*"), "{text}");
    let name = label("quorum", "write_latency_ms");
    let latency = differs.lines().find(|line| line.starts_with(name)).expect("a line");
    let values: Vec<f64> = latency.split_whitespace().filter_map(|it| it.parse().ok()).collect();
    assert!(values.len() == 3 && values[0] < values[2], "more answers take longer: {latency}");
    assert!(latency.ends_with('–'), "one of four is down: {latency}");
    assert!(same.contains("2: /quorum?n=4&w=2\n") && same.contains("3: /quorum?n=4\n"), "{same}");
}

#[test]
fn the_command_prints_a_declared_sweep() {
    let text = stdout(&command(&["--sweep", "duration", "lease"]));
    assert!(text.contains("one coordinator: /lease?workload=crash\n"), "{text}");
    let heading = format!("{}\n", label("lease?workload=crash", "unavailable_ms"));
    let table = text.split_once(&heading).expect("a table").1;
    let row = table.lines().find(|line| line.trim_start().starts_with("5s")).expect("a row");
    assert_eq!(row.matches(" = ").count(), 1, "theory is known for one of two lines: {row}");
    assert!(row.contains('(') && row.contains('–'), "an interval: {row}");
    assert!(text.contains("theory: lease − renew / 2 + 4 delays"), "{text}");
    assert_eq!(text, stdout(&command(&["lease", "--sweep", "duration"])), "the same seeds again");
}

#[test]
fn the_command_runs_model_checks() {
    let proved = stdout(&command(&["--check", "1", "quorum"]));
    assert!(proved.contains("\nHolds in all "), "{proved}");
    let broken = stdout(&command(&["--check", "wait-for-w", "quorum"]));
    assert!(broken.contains(" breaks after ") && broken.contains("   1  "), "{broken}");
    let link = broken.lines().last().and_then(|line| line.split_once(": ")).expect("a link").1;
    assert!(stdout(&command(&[link])).contains("✗"), "{link}");
    let all = stdout(&command(&["--check", "all", "quorum"]));
    assert!(all.starts_with(&proved), "{all}");
    let catalog = catalog();
    let checks = catalog.get("quorum").expect("a pattern").tables().checks;
    let printed: Vec<&str> = all.split("\n\n").filter_map(|one| one.lines().next()).collect();
    assert_eq!(printed, checks.iter().map(|check| check.title).collect::<Vec<&str>>(), "in order");
}

#[test]
fn checks_print_the_same_on_any_number_of_threads() {
    for name in ["7", "all"] {
        let [one, five] = ["1", "5"]
            .map(|threads| stdout(&command(&["--check", name, "--threads", threads, "quorum"])));
        assert_eq!(five, one);
    }
}

#[test]
fn a_pattern_without_checks_is_named_on_standard_error() {
    for (name, status) in [("all", 0), ("1", 1)] {
        let output = command(&["--check", name, "isolation"]);
        let warning = String::from_utf8_lossy(&output.stderr);
        assert!(warning.contains("isolation has no model checks"), "{warning}");
        assert_eq!(output.status.code(), Some(status));
        assert!(output.stdout.is_empty());
    }
}

#[test]
fn without_a_pattern_every_check_of_every_pattern_is_tried() {
    let output = command(&["--check", "all"]);
    let warning = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{warning}");
    let all = String::from_utf8_lossy(&output.stdout);
    let printed: Vec<&str> = all.split("\n\n").filter_map(|one| one.lines().next()).collect();
    let catalog = catalog();
    let declared = catalog.iter().flat_map(|lesson| {
        lesson
            .tables()
            .checks
            .iter()
            .map(|check| format!("{}: {}", lesson.about().name, check.title))
    });
    assert_eq!(printed, declared.collect::<Vec<String>>());
    for lesson in catalog.iter() {
        assert_eq!(
            warning.contains(lesson.about().name),
            lesson.tables().checks.is_empty(),
            "{warning}"
        );
    }
}

/// Raft's default story has no standby node, so it lacks this guarantee.
#[test]
fn a_check_prints_its_guarantees_title_and_its_fixed_moves() {
    let printed = stdout(&command(&["--check", "copy-first", "raft"]));
    let link = Link::parse("state-machine-replication?standby=1");
    let title = catalog().run(&link).expect("a pattern").guarantee_title("copied");
    assert!(title != "copied" && printed.contains(&format!("“{title}” breaks")), "{printed}");
    assert!(!printed.contains("fixed"), "{printed}");
    let printed = stdout(&command(&["--check", "ask-first", "raft"]));
    assert!(printed.contains(" 12 moves fixed"), "{printed}");
}

#[test]
fn many_seeds_come_in_order_and_once_each() {
    let text = stdout(&command(&["--seeds", "5..75", "quorum"]));
    let seed = |line: &str| serde_json::from_str::<Value>(line).ok()?["seed"].as_u64();
    assert!(text.lines().map(seed).eq((5..75).map(Some)), "{text}");
}

/// Linux limits an argument to 128 KB. Windows allows only 32 KB, so no such link can arrive there.
#[cfg(not(windows))]
#[test]
fn the_command_refuses_what_is_too_long_for_a_link() {
    let link = format!("quorum?do={}", "1ms.heal~".repeat(14_000));
    let output = command(&[&link]);
    let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(!output.status.success() && output.stdout.is_empty());
    assert!(stderr.contains("120 KB") && stderr.contains("124 KB"), "{stderr}");
}

/// Errors go to standard error with a failure status, and standard output stays empty.
#[test]
fn invalid_arguments_get_an_error_message() {
    for (args, expected) in [
        (
            &["nowhere?n=3"][..],
            "there is no pattern “nowhere”; choose one of: vector-clock, two-phase-",
        ),
        (
            &["quroum?n=3"],
            "there is no pattern “quroum” (did you mean quorum?); choose one of: vector-",
        ),
        (&[""], "there is no pattern “”; choose one of: vector-clock, two-phase-commit, quorum"),
        (&[], "no link was given"),
        (&["--sing", "quorum"], "unexpected argument '--sing'"),
        (&["--json", "--svg", "quorum"], "'--json' cannot be used with '--svg'"),
        (&["--room", "narrow", "quorum"], "--room needs --scene"),
        (&["quorum", "quorum"], "expected one link"),
        (&["--seeds", "9..3", "quorum"], "--seeds needs a range such as 1..1000, not “9..3”"),
        (&["--seeds", "3", "quorum"], "--seeds needs a range"),
        (&["--seeds", "quorum"], "--seeds needs a range"),
        (&["quorum", "--seeds"], "--seeds needs a range"),
        (&["--variants", "colour", "quorum"], "not “colour”; choose one of: n, r, w, "),
        (&["--sweep", "colour", "lease"], "not “colour”; this pattern declares: duration"),
        (&["--sweep", "duration", "lease?nodes=3"], "give only the name of the pattern"),
        (&["--check", "1", "--threads", "0", "lease"], "--threads needs a number from 1 to 64"),
        (&["--threads", "2", "lease"], "--threads needs --check"),
        (&["--check", "everything", "lease"], "--check needs a number or the name of a rule, not"),
        (&["lease", "--sweep"], "--sweep needs the name of a sweep"),
        (&["quorum", "--variants"], "--variants needs a parameter with more than one value"),
    ] {
        let output = command(args);
        let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
        assert!(!output.status.success(), "{args:?} succeeds");
        assert_eq!(output.stdout, b"", "{args:?} prints something");
        assert!(
            stderr.starts_with("patternscope: ") && stderr.contains(expected),
            "{args:?}: {stderr}"
        );
    }
}

#[test]
fn the_command_prints_its_version_and_shell_completions() {
    let version = format!("patternscope {}\n", env!("CARGO_PKG_VERSION"));
    assert_eq!(stdout(&command(&["--version"])), version);
    for shell in ["bash", "zsh", "fish"] {
        assert!(stdout(&command(&["--completions", shell])).contains("shiviz"), "{shell}");
    }
}

#[test]
fn flags_may_repeat_and_follow_a_link_that_starts_with_a_dash() {
    let expected = stdout(&command(&["--json", "quorum?n=3"]));
    let item = "- https://example.org/#/quorum?n=3";
    assert_eq!(stdout(&command(&[item, "--json", "--json"])), expected);
}
