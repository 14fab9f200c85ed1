//! States what no node can see: which color is chosen, and whether the quorums overlap.

use super::{OVERLAP_CUE, View};
use crate::engine::cast::{TOM, codes};
use crate::settings::Settings;
use lesson::Choice;
use lesson::draw::{Color, Item, Sign, things};

const GAP: f64 = 14.0;

pub(super) struct Statement {
    pub(crate) words: String,
    color: Color,
    sign: Option<Sign>,
}

impl Statement {
    fn good(words: String) -> Statement {
        Statement { words, color: Color::Answer, sign: Some(Sign::Check) }
    }

    fn bad(words: String) -> Statement {
        Statement { words, color: Color::Bad, sign: Some(Sign::Alert) }
    }

    fn width(&self) -> f64 {
        things::chip_width(&self.words, self.sign)
    }
}

/// Returns the chips above the acceptors. The narrow room has space for only one.
pub(super) fn items(view: &View<'_>) -> Vec<Item> {
    let chip = |key, statement: &Statement, shift| {
        let center = view.layout.headline.offset(shift, 0.0);
        things::chip(key, center, &statement.words, statement.color, statement.sign)
    };
    let choice = choice(view);
    match overlap(view) {
        None => vec![chip("choice", &choice, 0.0)],
        Some(overlap) if view.layout.is_narrow() => vec![chip("overlap", &overlap, 0.0)],
        Some(overlap) => vec![
            chip("choice", &choice, -(overlap.width() + GAP) / 2.0),
            chip("overlap", &overlap, (choice.width() + GAP) / 2.0),
        ],
    }
}

pub(super) fn choice(view: &View<'_>) -> Statement {
    match view.choices[..] {
        [] => Statement { words: "nothing is chosen".into(), color: Color::MutedText, sign: None },
        [vote] => {
            // An acceptor that is a quorum by itself knows, and so may a later ballot's robot.
            let may_be_known = view.settings.q2 == 1
                || view.history.halves != [None; 2]
                || view.highest_ballot() > vote.ballot.number;
            let secret = if may_be_known { "" } else { ", but no node knows" };
            Statement::good(format!("{} is chosen{secret}", vote.color))
        }
        _ => Statement::bad("two colors are chosen".into()),
    }
}

pub(super) fn overlap(view: &View<'_>) -> Option<Statement> {
    let shared = view.round(TOM).filter(|_| view.shot.has_cue(OVERLAP_CUE))?.witnesses();
    let sum = inequality(view.settings);
    Some(match shared.len() {
        0 => Statement::bad(format!("{sum}: none is in both")),
        1 => Statement::good(format!("{sum}: {} is in both", codes(&shared))),
        _ => Statement::good(format!("{sum}: {} are in both", codes(&shared))),
    })
}

/// Compares Q1 + Q2 with N, as in "2 + 2 > 3".
fn inequality(settings: &Settings) -> String {
    let Settings { n, q1, q2, .. } = settings;
    let relation = if settings.quorums_overlap() { '>' } else { '≤' };
    format!("{q1} + {q2} {relation} {n}")
}

/// Returns the line beside the settings.
pub(super) fn status_line(settings: &Settings) -> (String, Color) {
    let sum = inequality(settings);
    if !settings.is_paxos() {
        (format!("Acceptors keep the {} color", settings.protocol.word()), Color::MutedText)
    } else if !settings.quorums_overlap() {
        (format!("{sum}: quorums can miss"), Color::Bad)
    } else if settings.is_safe() {
        (format!("{sum}: quorums overlap"), Color::Answer)
    } else {
        (format!("{sum}, but a rule is off"), Color::Warn)
    }
}
