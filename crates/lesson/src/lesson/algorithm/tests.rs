//! Tests of parsing pseudocode, editing it by line id, and highlighting it.

use super::{Algorithm, Line, Pseudocode, Row, Rule, SECOND_OCCURRENCE, Token};
use sim::Lines;

super::lines! {
    enum Id {
        Check = "check",
        Send = "send",
        Start = "start",
        Unlisted = "unlisted",
    }
}

static RULES: [Rule; 1] = [Rule {
    line: "check",
    enabling_setting: None,
    off: None,
    purpose: "",
    protected_guarantee: "",
    run: "",
    check: None,
}];

/// A listing with every kind of tag. The header of `pseudocode.rs` explains the tags.
const CODE: &str = "\
## Node: any node
state:
  x  // a number

on Start:           # start
  if x > {limit}:   # check
  if true:          # -check
    x = 0           # +check
    if odd: stop    # ~check
  send X to all     # send

on timeout:
  send X again      # ^send";

fn code(off: Lines) -> Pseudocode<Id> {
    Pseudocode::parse(CODE, &RULES, off)
}

fn numbers<'l>(lines: impl Iterator<Item = &'l Line>) -> Vec<&'l str> {
    lines.map(|line| line.number.as_str()).collect()
}

/// Returns the text of each line, indented by one space per level. Keywords are written as `[if]`,
/// comments as `<text>` and parameters as `$name`.
fn texts(algorithm: &Algorithm) -> Vec<String> {
    let token = |token: Token<'_>| match token {
        Token::Keyword(word) => format!("[{word}]"),
        Token::Comment(text) => format!("<{text}>"),
        Token::Code(text) => text.to_string(),
        Token::Param(name) => format!("${name}"),
    };
    let text = |line: &Line| {
        " ".repeat(line.depth.into()) + &line.tokens().into_iter().map(token).collect::<String>()
    };
    algorithm.all_lines().map(text).collect()
}

#[test]
fn pseudocode_has_roles_numbers_and_lines_without_an_id() {
    let algorithm = code(Lines::NONE).finish(Lines::NONE);
    assert_eq!(algorithm.rows[0], Row::Role("Node".into(), "any node".into()));
    assert_eq!(numbers(algorithm.all_lines()), ["1", "2", "3", "4", "5", "6", "7", "8", "9"]);
    assert_eq!(
        texts(&algorithm)[..4],
        ["[state]:", " x  <// a number>", "[on] Start:", " [if] x > $limit:"]
    );
    assert_eq!(algorithm.line("check").and_then(|line| line.rule), Some(&RULES[0]));
    assert_eq!((algorithm.line(""), algorithm.line("unlisted")), (None, None));
}

#[test]
fn named_lines_keep_the_order_of_their_declaration() {
    let algorithm = code(Lines::NONE).finish(Lines::NONE);
    let ids: Vec<&str> = algorithm.lines().map(|line| line.id).collect();
    assert_eq!(ids, ["check", "send", "start"]);
}

#[test]
fn a_line_without_an_id_is_highlighted_with_its_owner() {
    let algorithm = code(Lines::NONE).finish(Lines::NONE);
    let highlighted = |steps: &[Lines]| {
        let highlighted = algorithm.highlights(steps.iter().copied());
        numbers(algorithm.all_lines().filter(|line| highlighted.contains(line)))
    };
    let (send, again) = (Lines::from(Id::Send), SECOND_OCCURRENCE.with(Id::Send.into()));
    assert_eq!(highlighted(&[Id::Check.into()]), ["4", "5"]);
    assert_eq!(highlighted(&[send]), ["7"]);
    assert_eq!(highlighted(&[again]), ["9"]);
    assert_eq!(highlighted(&[again.with(Id::Start.into())]), ["3", "9"]);
    assert_eq!(highlighted(&[send, again]), ["7", "9"]);
    assert_eq!(
        numbers([send, again].iter().filter_map(|it| algorithm.current_occurrence(*it))),
        ["7", "9"]
    );
}

#[test]
fn a_rule_that_is_off_disables_its_lines_and_shows_its_replacement() {
    let algorithm = code(Lines::from(Id::Check).with(Id::Send.into())).finish(Lines::NONE);
    let off = algorithm.all_lines().filter(|line| algorithm.is_off(line));
    assert_eq!(numbers(off), ["4", "5", "6", "7"]);
    assert_eq!(numbers(algorithm.all_lines().filter(|line| line.is_replacement())), ["4a"]);
    assert_eq!(texts(&algorithm)[4], " [if] true:  <// instead>");
    let highlighted = algorithm.highlights([Id::Check.into()]);
    assert!(!algorithm.all_lines().any(|line| highlighted.contains(line)));
}

#[test]
fn variants_change_a_line_its_block_or_its_handler() {
    let changed = |change: fn(&mut Pseudocode<Id>)| {
        let mut code = code(Id::Check.into());
        change(&mut code);
        texts(&code.finish(Lines::NONE))[2..].join("|")
    };
    let rest = "[on] timeout:| [send] X again";
    assert!(changed(|code| code.reword(Id::Send, "stop")).ends_with(&format!("| stop|{rest}")));
    assert_eq!(
        changed(|code| code.replace(Id::Check, "  x = 1  # check")),
        format!("[on] Start:| x = 1| [send] X [to] all|{rest}")
    );
    assert_eq!(changed(|code| code.replace_handler(Id::Check, "a:\n  b")), format!("a:| b|{rest}"));
    assert!(
        changed(|code| code.add_after_handler(Id::Start, "a:"))
            .ends_with(&format!("all|a:|{rest}"))
    );
}

#[test]
#[should_panic(expected = "no line has the id chek")]
fn an_unknown_id_is_rejected() {
    code(Lines::NONE).append("  x = 1  # +chek");
}

#[test]
#[should_panic(expected = "a line that is listed")]
fn a_variant_of_a_line_that_is_not_listed_is_rejected() {
    code(Lines::NONE).remove(Id::Unlisted);
}

#[test]
#[should_panic(expected = "a line that is listed")]
fn rewording_a_line_that_is_not_listed_is_rejected() {
    code(Lines::NONE).reword(Id::Unlisted, "x");
}

#[test]
#[should_panic(expected = "send is listed twice")]
fn an_id_is_listed_once() {
    let mut code = code(Lines::NONE);
    code.append("  send it  # send");
    code.finish(Lines::NONE);
}

#[test]
fn a_word_is_a_keyword_only_where_a_statement_begins() {
    let text = "if it is on disk: send Ack to n\n\
                wait until all vote; copy to disk\n\
                send No and return";
    let algorithm = Pseudocode::<Id>::parse(text, &[], Lines::NONE).finish(Lines::NONE);
    assert_eq!(
        texts(&algorithm),
        [
            "[if] it is on disk: [send] Ack [to] n",
            "[wait] [until] all vote; copy to disk",
            "[send] No and [return]",
        ]
    );
}
