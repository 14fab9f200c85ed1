//! Checks the claims of each chapter's texts against a changed run, and swaps their numbers.

use crate::Quorum;
use crate::engine::message::{Note, OpKind};
use crate::engine::record::{Copy, clinic, letter};
use crate::kit::words::{capitalize, counted, listed, spelled};
use crate::lesson::Shot;
use crate::lesson::retelling::{Retellings, Retold};
use crate::run::trace::StretchKind;
use crate::scene::cue::{NO_OVERLAP, NO_REPAIR, RESTARTS, SETUP};
use crate::sim::NodeId;

type Now<'s> = Shot<'s, Quorum>;

/// Maximum number of clinics between which the cues' labels fit.
const LABELED_MAX: usize = 5;

pub(crate) const RETELLINGS: Retellings = Retellings {
    retell: |part, trace, event| {
        trace.with_shot(event, |it: &Quorum, now| retell(it, part, now))?
    },
    self_placed: &["replies-disagree", "choose-quorums"],
    layout_cues: &[NO_OVERLAP, NO_REPAIR, RESTARTS, SETUP],
};

fn retell(it: &Quorum, part: &str, now: &Now) -> Option<Retold> {
    let [n, r, w] = [it.n, it.r, it.w].map(usize::from);
    let all = if n == 2 { "both".to_string() } else { format!("all {}", spelled(n)) };
    let told = Retold::new().when(n > 1)?;
    let to_all = told.clone().swap("all five", &all);
    let down = clinics(it, |id| !now.world.is_up(id));
    match part {
        "five-charts" => {
            let told = told.swap("five", spelled(n)).swap("Five", capitalize(&spelled(n)));
            told.cues_if(r == 1 && w == 1 && n <= LABELED_MAX).when(r < n && w < n)
        }
        "records-allergy" => {
            let old = clinics(it, |id| !has_write(now, id));
            let told = to_all.swap("one reply", replies(w));
            let told = told.swap("[[Clinic D]] and [[Clinic E]]", marked(&old));
            told.when(is_saved(now) && old.len() > 1)
        }
        "another-clinic" => {
            let old = clinics(it, |id| !has_write(now, id)).len();
            let told = at_reader(to_all, now)?;
            let told =
                told.swap("two of the five", format!("{} of the {}", spelled(old), spelled(n)));
            told.quiz_if(is_saved(now) && old > 1).when(r == 1)
        }
        "dangerous-answer" => {
            let [replier] = answer(now).filter(|(_, is_new)| !is_new)?.0[..] else { return None };
            let told = told.swap("D", letter(replier.0));
            told.when(is_saved(now) && !has_write(now, replier))
        }
        "three-of-five" => Some(quorum_sizes(told, [n, r, w])),
        "to-every-clinic" => to_all.swap("Clinic E", clinic(*down.first()?)).when(down.len() == 1),
        "three-acks" => write_quorum(told, it, now).filter(|_| down.len() == 1),
        "asks-every-clinic" => read_begins(to_all, it, now),
        "replies-disagree" => disagreement(told, it, now),
        "newest-wins" => {
            let ordinal = ORDINALS.get(r.checked_sub(2)?)?;
            let others = replies(r - 1).replace(' ', " v1 ");
            told.swap("third", ordinal).swap("two v1 replies", others).when(answer(now)?.1)
        }
        "quorums-overlap" => {
            let told = told.swap("Three clinics", capitalize(&counted(w, "clinic")));
            let told = told.swap("three", spelled(r)).swap("five", spelled(n));
            told.when(r + w > n && is_saved(now) && answer(now)?.1)
        }
        "read-repairs" => repair(told.cues_if(n <= LABELED_MAX), now),
        "choose-quorums" => {
            let is_end = |_, note: &Note| {
                matches!(note, Note::Saved { .. } | Note::Refused { ask: OpKind::Write, .. })
                    .then_some(())
            };
            now.note_now(is_end)?;
            let told = told.swap("3", n / 2 + 1).swap("5", n).swap("two", spelled((n - 1) / 2));
            told.swap_if(n < 5, "crashes", "crash").when(n > 2)
        }
        "same-quorums" => {
            let told =
                told.swap("All five", capitalize(&all)).swap("three ACKs", counted(w, "ACK"));
            Some(told.swap_if(w != 3, "still needs", "needs"))
        }
        "three-down" => {
            let told = told.swap("Three", capitalize(&spelled(down.len())));
            let told = told.swap("after three", format!("after {}", spelled(down.len())));
            told.swap("two", spelled(n - down.len())).swap("three", spelled(w)).when(down.len() > 1)
        }
        "not-undone" => {
            let holders = clinics(it, |id| has_write(now, id));
            let told = told.swap("[[Clinic A]] and [[Clinic B]]", marked(&holders));
            told.swap_if(holders.len() == 1, "keep", "keeps")
                .when(!holders.is_empty() && !is_saved(now))
        }
        "finds-allergy" => first_read(told, it, now),
        "disappears-again" => {
            let (repliers, is_new) = answer(now)?;
            let told = told.swap("C, D, and E reply", reply_first(&repliers));
            told.swap("three clinics", counted(n - r + 1, "clinic")).when(!is_new && !is_saved(now))
        }
        "write-back-first" => {
            let told = told.swap("three", spelled(w));
            told.when(w > 1 && r + w > n && answer(now)?.1)
        }
        "two-writers" => {
            let saved = now.notes().iter().filter(|(.., note)| matches!(note, Note::Saved { .. }));
            told.when(saved.count() == 2)
        }
        _ => None,
    }
}

const ORDINALS: [&str; 8] =
    ["second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth"];

fn quorum_sizes(told: Retold, [n, r, w]: [usize; 3]) -> Retold {
    let (fewer, more) = (spelled(r.min(w)), spelled(r.max(w)));
    let size = if r == w { fewer } else { format!("{fewer} or {more}") };
    told.swap_if(w == 1, "(ACKs), which mean", "(ACK), which means")
        .swap("three acknowledgments", counted(w, "acknowledgment"))
        .swap("three replies", replies(r))
        .swap("three", size)
        .swap("five", spelled(n))
}

fn write_quorum(told: Retold, it: &Quorum, now: &Now) -> Option<Retold> {
    let (writer, last) = now.note_now(|node, note| match note {
        Note::Saved { last, .. } => Some((node, *last)),
        _ => None,
    })?;
    let write = now.before.node(writer).ops.values().find(|op| op.ask == OpKind::Write)?;
    let quorum = clinics(it, |id| id == last || write.acks.contains(&id));
    let is_slow = |id: NodeId| now.world.is_up(id) && !has_write(now, id);
    let is_single = quorum.len() == 1;
    let told = told
        .swap("Three ACKs", capitalize(&counted(quorum.len(), "ACK")))
        .swap_if(is_single, "confirm", "confirms")
        .swap_if(is_single, "Clinics A, B, and C have", format!("{} has", clinic(last)))
        .swap_if(is_single, "They form", "It forms")
        .swap("A, B, and C", letters(&quorum, "and"));
    let has_slow = it.replicas().any(is_slow);
    Some(told.swap_if(
        !has_slow,
        "the slow clinic or the [[crashed]] one",
        "the [[crashed]] clinic",
    ))
}

/// Names the clinic that has restarted, and the one at which the read begins now.
fn at_reader(told: Retold, now: &Now) -> Option<Retold> {
    let reader = now.note_now(|node, note| matches!(note, Note::Reading { .. }).then_some(node))?;
    let back = now.trace.stretches.iter().find_map(|it| match it.kind {
        StretchKind::Down(id) if it.to? < now.event && !has_write(now, id) => Some(id),
        _ => None,
    })?;
    let told = told.swap("Clinic E", clinic(back)).swap("Clinic D", clinic(reader));
    told.swap_if(has_write(now, reader), ", whose copy is old, too", "").when(back != reader)
}

fn read_begins(told: Retold, it: &Quorum, now: &Now) -> Option<Retold> {
    let holders = clinics(it, |id| has_write(now, id));
    let (old, r) = (usize::from(it.n) - holders.len(), usize::from(it.r));
    let told = at_reader(told, now)?
        .swap_if(r == 2, "all three", "both")
        .swap("three", spelled(r))
        .swap_if(old == 1, "two clinics lack", "one clinic lacks")
        .swap("two", spelled(old))
        .swap("A, B, or C", letters(&holders, "or"));
    Some(told.quiz_if(old < r))
}

fn disagreement(told: Retold, it: &Quorum, now: &Now) -> Option<Retold> {
    let mut ops = it.replicas().flat_map(|id| now.world.node(id).ops.values());
    let heard = &ops.find(|op| op.ask == OpKind::Read)?.heard;
    let (new, _) = heard.iter().find(|(_, copy)| is_written(copy))?;
    let (old, _) = heard.iter().find(|(_, copy)| !is_written(copy))?;
    let (count, r) = (heard.iter().count(), usize::from(it.r));
    let has_answer = now.notes().iter().any(|(.., note)| matches!(note, Note::Answered { .. }));
    let told = told.swap("Clinic A", clinic(*new)).swap("Clinic D", clinic(*old));
    told.swap("two", spelled(count)).swap("three", spelled(r)).when(!has_answer)
}

fn repair(told: Retold, now: &Now) -> Option<Retold> {
    let stale = now.notes().iter().filter_map(|(event, _, note)| match note {
        Note::Stale { owner, .. } => Some((*event, *owner)),
        _ => None,
    });
    const SECOND: &str = ", and so did [[Clinic E]] a little later";
    let stale: Vec<(u32, NodeId)> = stale.collect();
    let ((event, first), others) = stale.split_first()?;
    let told = told.swap("D", letter(first.0));
    let Some((next, second)) = others.first() else {
        return Some(told.swap(SECOND, "").swap("them", "it").swap("E", letter(first.0)));
    };
    let others: Vec<NodeId> = others.iter().map(|(_, id)| *id).collect();
    let when = if next > event { " a little later" } else { "" };
    Some(
        told.swap(SECOND, format!(", and so did {}{when}", marked(&others)))
            .swap("E", letter(second.0)),
    )
}

fn first_read(told: Retold, it: &Quorum, now: &Now) -> Option<Retold> {
    let (repliers, is_new) = answer(now)?;
    let holder = repliers.iter().find(|id| has_write(now, **id))?;
    let holders = clinics(it, |id| has_write(now, id)).len();
    let others = usize::from(it.n) - holders;
    let told = told
        .swap("B, D, and E reply", reply_first(&repliers))
        .swap("Clinic B", clinic(*holder))
        .swap("two clinics", counted(holders, "clinic"))
        .swap("three", spelled(others));
    let can_miss = others >= usize::from(it.r) && holders > 1 && !is_saved(now);
    told.quiz_if(it.r + it.w > it.n && can_miss).when(is_new)
}

/// Returns the clinics whose replies complete a read now, and whether it finds the write.
fn answer(now: &Now) -> Option<(Vec<NodeId>, bool)> {
    now.note_now(|_, note| {
        let Note::Answered { heard, copy, .. } = note else { return None };
        Some((heard.iter().map(|(id, _)| *id).collect(), is_written(copy)))
    })
}

fn is_saved(now: &Now) -> bool {
    now.notes().iter().any(|(.., note)| matches!(note, Note::Saved { .. }))
}

fn is_written(copy: &Copy) -> bool {
    *copy != Copy::default()
}

fn has_write(now: &Now, id: NodeId) -> bool {
    is_written(&now.world.node(id).copy)
}

fn clinics(it: &Quorum, is_included: impl Fn(NodeId) -> bool) -> Vec<NodeId> {
    it.replicas().filter(|id| is_included(*id)).collect()
}

fn marked(clinics: &[NodeId]) -> String {
    listed(&clinics.iter().map(|id| format!("[[{}]]", clinic(*id))).collect::<Vec<_>>())
}

/// Lists clinics by letter, as in "A, B, or C".
fn letters(clinics: &[NodeId], conjunction: &str) -> String {
    let letters: Vec<String> = clinics.iter().map(|id| letter(id.0).to_string()).collect();
    match &letters[..] {
        [first, second] => format!("{first} {conjunction} {second}"),
        [all @ .., last] if !all.is_empty() => format!("{}, {conjunction} {last}", all.join(", ")),
        _ => letters.concat(),
    }
}

fn reply_first(clinics: &[NodeId]) -> String {
    let verb = if clinics.len() == 1 { "replies" } else { "reply" };
    format!("{} {verb}", letters(clinics, "and"))
}

fn replies(count: usize) -> String {
    let noun = if count == 1 { "reply" } else { "replies" };
    format!("{} {noun}", spelled(count))
}
