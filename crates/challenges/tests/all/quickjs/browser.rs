//! Checks the verdict that tests/e2e/tests/all/challenges.rs expects in each browser. `UPDATE=1`
//! rewrites it.

use crate::{install_engine, solution};
use challenges::Challenge;
use challenges::check::{ChallengeTest, Verdict};
use lesson::link::Link;
use std::{env, fs};

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/browser_verdict.txt");

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn the_verdict_that_browsers_must_give_is_the_native_one() {
    install_engine();
    let test =
        ChallengeTest::new(Challenge::ChargeOnce, &solution(Challenge::ChargeOnce, "wrong-1"));
    let Verdict::Failed(failed) = test.finish() else { panic!("a wrong solution passes") };
    let link = format!("#{}", Link { cursor_event: None, ..failed.link.clone() }.to_url_safe());
    let mut lines = vec![link, failed.heading(), failed.title, failed.text];
    lines.extend(failed.exhibits.iter().map(|it| format!("{}{}", it.label, it.value)));
    let text = lines.join("\n") + "\n";
    if env::var_os("UPDATE").is_some() {
        fs::write(FILE, &text).unwrap();
    }
    assert_eq!(fs::read_to_string(FILE).unwrap(), text);
}
