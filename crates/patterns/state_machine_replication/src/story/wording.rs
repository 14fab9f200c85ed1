//! The phrases and the keys of the scene that several chapters use.

use super::Run;
use crate::engine::voters::Voters;
use crate::scene::term_color;
use crate::text::{letter, names};
use lesson::draw::Color;
use lesson::kit::words::number_in_words;
use lesson::live::duration;
use lesson::telling::{ToldPart, intern_all};
use sim::{NodeId, Span};

pub(super) const LOGS: &[&str] = &["logs"];
pub(super) const MACHINE_AND_LOGS: &[&str] = &["machine", "logs"];
/// The minimum election timeout of the unchanged chapters.
pub(super) const USUAL_TIMEOUT: Span = Span::ms(150);

pub(super) fn key(node: NodeId) -> String {
    format!("node-{}", letter(node))
}

pub(super) fn keys(nodes: &[NodeId]) -> &'static [&'static str] {
    intern_all(nodes.iter().copied().map(key))
}

/// Returns a node's name as a marked word.
pub(super) fn name(node: NodeId) -> String {
    format!("[[Node {}]]", letter(node))
}

/// Returns the marked name of one node, or a list such as "Nodes A, C and E".
pub(super) fn list(nodes: Voters) -> String {
    match nodes.count() {
        0 => "no node".to_string(),
        1 => nodes.iter().map(name).collect(),
        _ => names::nodes(nodes),
    }
}

/// Returns the ending of a regular verb whose subject is `nodes`.
pub(super) fn ending(nodes: Voters) -> &'static str {
    if nodes.count() > 1 { "" } else { "s" }
}

/// Returns "Node A says" or "Nodes A and B say".
pub(super) fn doing(nodes: Voters, verb: &str) -> String {
    format!("{} {verb}{}", list(nodes), ending(nodes))
}

pub(super) fn all_nodes(count: usize) -> String {
    match count {
        1 => "the only node".to_string(),
        2 => "both nodes".to_string(),
        _ => format!("all {} nodes", number_in_words(count)),
    }
}

fn colored(part: &mut ToldPart, word: String, color: Color) -> String {
    let marked = format!("[[{word}]]");
    part.color_word(word, color);
    marked
}

/// Returns "term 2" as a word of `part`, in the scene's color for that term.
pub(super) fn term(part: &mut ToldPart, number: u32) -> String {
    colored(part, format!("term {number}"), term_color(number))
}

/// Returns "3 of 5" as a word of `part`. Its color shows whether that is a majority.
pub(super) fn share(run: &Run, part: &mut ToldPart, count: usize) -> String {
    let voters = run.settings.initial_voters();
    let color = if count < voters.majority() { Color::Warn } else { Color::Answer };
    colored(part, format!("{count} of {}", voters.count()), color)
}

pub(super) fn majority(run: &Run, part: &mut ToldPart) -> String {
    share(run, part, run.settings.initial_voters().majority())
}

/// Opens a sentence with the setting that decides the number of voters.
pub(super) fn with_size(run: &Run) -> String {
    match run.settings.standby {
        0 => format!("With “Nodes” set to {}", run.settings.nodes),
        standby => format!("With {standby} of the nodes standing by"),
    }
}

/// Says how long the cluster lacks a leader, if the reader has changed the timeout.
pub(super) fn failover_time(run: &Run, from: u32, to: u32) -> String {
    let timeout = run.settings.election;
    if timeout == USUAL_TIMEOUT {
        return String::new();
    }
    let wait = duration(run.time_between(from, to));
    format!("With “Min. timeout” at {timeout}, failover takes {wait}.")
}
