//! Runs every `patternscope` command in the manual, and checks that its shell blocks can be pasted.
//!
//! Commands are taken from inline code and from `sh` and `console` blocks. In a `console` block
//! the lines after `$ command` are its expected output. Each page gets a temporary folder with the
//! files that the page shows.

use crate::docs::assert_no_problems;
use crate::docs::manual::{Page, pages, read};
use crate::docs::tutorial::names_the_example;
use std::fs;
use std::io::{BufRead, BufReader};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

#[derive(Debug, PartialEq)]
struct Example {
    args: Vec<String>,
    output: Option<String>,
}

/// Returns the arguments that a shell line passes to the native command, if it runs it.
fn arguments(line: &str) -> Option<Vec<String>> {
    let prefixes = ["patternscope ", "./patternscope ", "cargo run -- ", "cargo run --release -- "];
    let rest = prefixes.iter().find_map(|prefix| line.strip_prefix(prefix))?;
    let words = shlex::split(rest).unwrap_or_else(|| panic!("unbalanced quotes in: {line}"));
    Some(words.into_iter().take_while(|word| word != ">" && word != "|").collect())
}

fn examples(page: &Page) -> Vec<Example> {
    let unchecked = |line: &str| Some(Example { args: arguments(line)?, output: None });
    let mut examples: Vec<Example> = page.spans.iter().filter_map(|it| unchecked(it)).collect();
    for block in &page.blocks {
        match block.language.as_str() {
            "sh" => examples.extend(block.text.lines().filter_map(unchecked)),
            "console" => {
                let (line, output) = block.text.split_once('\n').expect("a command line");
                let args = line.strip_prefix("$ ").and_then(arguments).expect("$ patternscope");
                examples.push(Example { args, output: Some(output.to_owned()) });
            }
            _ => {}
        }
    }
    examples
}

/// Creates a folder with the files that `page` shows, and a minimal `dist/`.
fn folder_for(page: &Page) -> PathBuf {
    let name = format!("docs-{}-{}", std::process::id(), page.path.replace('/', "-"));
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::create_dir_all(folder.join("dist")).expect("a temporary folder");
    fs::write(folder.join("dist/index.html"), read("index.html")).expect("a writable folder");
    for block in &page.blocks {
        if let Some(file) = &block.file {
            let path = folder.join(file);
            fs::create_dir_all(path.parent().expect("a folder")).expect("a writable folder");
            fs::write(path, &block.text).expect("a writable folder");
        }
    }
    folder
}

fn run(example: &Example, folder: &Path) -> Result<(), String> {
    let mut command = Command::new(env!("CARGO_BIN_EXE_patternscope"));
    command.current_dir(folder).stdin(Stdio::null());
    if example.args.first().is_some_and(|flag| flag == "--serve") {
        return serve(command, &example.args[1..]);
    }
    let output = command.args(&example.args).output().map_err(|error| error.to_string())?;
    if !output.status.success() || !output.stderr.is_empty() {
        return Err(format!("{}: {}", output.status, String::from_utf8_lossy(&output.stderr)));
    }
    let printed = String::from_utf8_lossy(&output.stdout);
    match &example.output {
        Some(expected) if !expected.lines().eq(printed.lines()) => {
            Err(format!("prints\n{printed}"))
        }
        _ => Ok(()),
    }
}

/// Starts the server and waits for its address. The documented address is only parsed: the test
/// listens on a free loopback port, because the documented one may be in use.
fn serve(mut command: Command, args: &[String]) -> Result<(), String> {
    let is_address = |arg: &String| arg.parse::<u16>().is_ok() || arg.parse::<SocketAddr>().is_ok();
    if args.len() > 1 || !args.iter().all(is_address) {
        return Err("expected one port or address".to_owned());
    }
    let server = command.args(["--serve", "127.0.0.1:0"]).stdout(Stdio::piped()).spawn();
    let mut server = server.map_err(|error| error.to_string())?;
    let mut first_line = String::new();
    let stdout = server.stdout.take().expect("a piped standard output");
    let read = BufReader::new(stdout).read_line(&mut first_line);
    server.kill().and_then(|()| server.wait()).and(read).map_err(|error| error.to_string())?;
    if first_line.contains("http://127.0.0.1:") {
        Ok(())
    } else {
        Err(format!("prints no address: {first_line}"))
    }
}

fn failures(page: &Page) -> Vec<String> {
    let folder = folder_for(page);
    let failure = |example: &Example| {
        let why = run(example, &folder).err()?;
        Some(format!("{}: patternscope {}: {why}", page.path, example.args.join(" ")))
    };
    let mut examples = examples(page);
    examples.retain(|example| !example.args.iter().any(|arg| names_the_example(arg)));
    let failures = examples.iter().filter_map(failure).collect();
    fs::remove_dir_all(&folder).expect("a removable folder");
    failures
}

#[test]
fn every_command_succeeds() {
    assert_no_problems(&pages().iter().flat_map(failures).collect::<Vec<_>>());
}

/// Whether a word of `line` starts with a `#` outside quotes.
fn has_comment(line: &str) -> bool {
    let mut quote = None;
    let mut previous = ' ';
    for c in line.chars() {
        match (quote, c) {
            (None, '#') if previous.is_whitespace() || ";&|".contains(previous) => return true,
            (None, '\'' | '"') => quote = Some(c),
            (Some(open), _) if open == c => quote = None,
            _ => {}
        }
        previous = c;
    }
    false
}

/// Returns the commands of `page` that go wrong when their block is pasted. By default, zsh passes
/// a comment to the command as arguments, and a server never returns to run the next line.
fn unpastable_commands(page: &Page) -> Vec<String> {
    let mut problems = Vec::new();
    for block in page.blocks.iter().filter(|block| block.file.is_none()) {
        let commands: Vec<&str> = match block.language.as_str() {
            "sh" | "bash" | "zsh" | "shell" => block.text.lines().collect(),
            "console" => block.text.lines().filter_map(|line| line.strip_prefix("$ ")).collect(),
            _ => continue,
        };
        for (number, line) in (1..).zip(&commands) {
            let is_server = line.split(' ').any(|word| word == "serve" || word == "--serve");
            if has_comment(line) {
                problems.push(format!("{}: move the comment out of the block: {line}", page.path));
            } else if is_server && number < commands.len() && !line.ends_with('\\') {
                problems.push(format!("{}: end the block after the server: {line}", page.path));
            }
        }
    }
    problems
}

#[test]
fn every_shell_block_can_be_pasted() {
    assert_no_problems(&pages().iter().flat_map(unpastable_commands).collect::<Vec<_>>());
}

#[test]
fn comments_and_commands_after_a_server_are_reported() {
    for (block, count) in [
        ("sh\ncargo xtask test # the native tests", 1),
        ("sh\n# Run the tests\ncargo xtask test", 1),
        ("sh\npatternscope 'a b' #why", 1),
        ("console\n$ patternscope lease # a run\n# its output", 1),
        ("sh\ncargo xtask serve\ncargo xtask test", 1),
        ("sh\ncargo xtask build\npatternscope --serve", 0),
        ("sh\npatternscope '#/quorum' \"see #/lease\" http://host/#/paxos", 0),
        ("sh run.sh\n#!/bin/sh", 0),
    ] {
        let page = Page::parse("a.md", &format!("```{block}\n```"));
        assert_eq!(unpastable_commands(&page).len(), count, "{block}");
    }
}

#[test]
fn commands_are_found_without_redirections() {
    let markdown = "`patternscope` `patternscope -h`\n\
                    ```sh\ncargo xtask test\ncargo run -- --svg 'a?b=1&c=2' > a.svg\n\
                    ./patternscope lease\n```";
    let found = examples(&Page::parse("a.md", markdown));
    let args: Vec<String> = found.iter().map(|example| example.args.join(" ")).collect();
    assert_eq!(args, ["-h", "--svg a?b=1&c=2", "lease"]);
}

#[test]
fn a_failing_command_and_outdated_output_are_reported() {
    let markdown = "`patternscope --no-such-flag` `patternscope --serve nowhere`\n\
                    ```console\n$ patternscope quorum\nother output\n```";
    assert_eq!(failures(&Page::parse("faulty.md", markdown)).len(), 3);
}
