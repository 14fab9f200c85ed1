//! The phrases that depend on the number of nodes, the amount and the protocol.

use super::chapters::{PROTOCOLS, WORDS};
use super::facts::{PAYER, TX, Transfer};
use crate::TwoPhaseCommit;
use crate::checks::balances::initial_total;
use crate::checks::lock_time::LockTime;
use crate::engine::record::{account, money, node};
use lesson::Choice;
use lesson::draw::Color;
use lesson::kit::words::{capitalize, number_in_words};
use lesson::telling::{Question, ToldPart, intern_all, intern_label};
use sim::NodeId;

/// The chapters' own amount. It is the only one that a title or a question may name, because their
/// texts are never freed.
pub(super) const USUAL_AMOUNT: i64 = 1_000;

/// Returns `pair` if the bank has two accounts, and otherwise `more`.
pub(super) fn by_size(
    lesson: &TwoPhaseCommit,
    pair: &'static str,
    more: &'static str,
) -> &'static str {
    if lesson.participants == 2 { pair } else { more }
}

/// Returns `one` for a single node, and otherwise `several`.
pub(super) fn by_count(nodes: &[NodeId], one: &'static str, several: &'static str) -> &'static str {
    if nodes.len() == 1 { one } else { several }
}

/// Returns "both" or, for example, "all three".
pub(super) fn all(lesson: &TwoPhaseCommit) -> String {
    match lesson.participants {
        2 => "both".to_string(),
        count => format!("all {}", number_in_words(count.into())),
    }
}

/// Returns the capitalized number of accounts, as in "Two".
pub(super) fn size(lesson: &TwoPhaseCommit) -> String {
    capitalize(&number_in_words(lesson.participants.into()))
}

/// Returns a word for several of the bank's nodes or accounts: "both", "the other" or "three".
fn several(lesson: &TwoPhaseCommit, some: &[NodeId]) -> String {
    match usize::from(lesson.participants).saturating_sub(some.len()) {
        0 => all(lesson),
        1 if !some.contains(&PAYER) => "the other".to_string(),
        _ => number_in_words(some.len()),
    }
}

pub(super) fn marked(id: NodeId) -> String {
    format!("[[{}]]", node(id))
}

/// Names these nodes at the start of a sentence.
pub(super) fn nodes(lesson: &TwoPhaseCommit, some: &[NodeId]) -> String {
    match some {
        [one] => marked(*one),
        _ => capitalize(&format!("{} nodes", several(lesson, some))),
    }
}

/// Names the accounts of these nodes.
pub(super) fn accounts(lesson: &TwoPhaseCommit, some: &[NodeId]) -> String {
    match some {
        [one] => format!("account {}", account(*one)),
        _ => format!("{} accounts", several(lesson, some)),
    }
}

/// Returns the keys of these nodes in the scene.
pub(super) fn focus_on(some: &[NodeId]) -> &'static [&'static str] {
    intern_all(some.iter().map(|id| format!("bank-{}", id.0)))
}

/// Returns, for example, "Protocol set to Saga".
pub(super) fn protocol(lesson: &TwoPhaseCommit) -> String {
    let name = PROTOCOLS.iter().find(|(word, _)| *word == lesson.variant.word());
    format!("Protocol set to {}", name.map_or("", |(_, name)| name))
}

/// Returns the accounts that get the money.
pub(super) fn payees(transfer: &Transfer) -> String {
    match &transfer.payees[..] {
        [one] => account(*one).to_string(),
        some => accounts(transfer.settings, some),
    }
}

/// Returns the sentence that begins the transfer.
pub(super) fn order(transfer: &Transfer) -> String {
    let amount = money(transfer.settings.amount);
    format!("A [[customer]] sends {amount} from A to {}.", payees(transfer))
}

/// Returns the clause that explains why A cannot pay.
pub(super) fn shortage(lesson: &TwoPhaseCommit) -> String {
    let [balance, amount] = [lesson.balance, lesson.amount].map(money);
    format!("A holds only {balance}, less than the Amount of {amount}")
}

/// Returns a clause such as "both accounts were locked for 430 ms".
pub(super) fn lock_time(transfer: &Transfer, event: u32) -> String {
    let time = transfer.run.at(event, |shot| LockTime::of(shot, TX));
    let verb = by_count(&time.nodes, "was", "were");
    format!("{} {verb} locked {time}", accounts(transfer.settings, &time.nodes))
}

/// Returns `sum` for the text of `part`, colored by whether it is the bank's initial total.
pub(super) fn total(part: &mut ToldPart, lesson: &TwoPhaseCommit, sum: i64) -> String {
    let text = money(sum);
    let color = if sum == initial_total(lesson) { Color::Answer } else { Color::Bad };
    match WORDS.iter().find(|word| word.text == text) {
        // The story has given this figure the other meaning.
        Some(word) if word.color != color => return text,
        Some(_) => {}
        None => _ = part.color_word(text.clone(), color),
    }
    format!("[[{text}]]")
}

/// Like [`total`], for a total that is right.
pub(super) fn right_total(part: &mut ToldPart, lesson: &TwoPhaseCommit) -> String {
    total(part, lesson, initial_total(lesson))
}

/// Returns the question about the money after a restart. Its first option is that the money
/// arrives.
pub(super) fn after_restart(transfer: &Transfer, others: [&'static str; 2]) -> Question {
    let subject = if transfer.settings.amount == USUAL_AMOUNT { "$1,000" } else { "money" };
    let text = format!("The coordinator is about to restart. What happens to the {subject}?");
    Question {
        text: intern_label(text),
        options: intern_all([arrives(transfer), others[0], others[1]]),
    }
}

/// Returns the answer that the money arrives.
pub(super) fn arrives(transfer: &Transfer) -> &'static str {
    by_count(&transfer.payees, "It is added to B", "It is added to other accounts")
}
