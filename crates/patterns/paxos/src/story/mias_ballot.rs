//! The first half of chapter 2: the two phases of Mia's ballot.

use super::Run;
use super::facts::round::Round;
use crate::Paxos;
use crate::settings::Settings;
use lesson::pluralize;
use lesson::telling::{Question, Telling, intern_all};

/// Tells Mia's first ballot, as far as it gets before an acceptor hears from Tom.
pub(super) fn tell(run: &Run, story: &mut Telling, mia: &Round) -> Option<()> {
    let Paxos(settings) = run.settings;
    let toms_start = Round::numbered(run.end, 2).and_then(|tom| tom.promised.0.first().copied());
    let is_early = |event: &u32| toms_start.is_none_or(|(start, _)| *event < start);
    prepare(settings, story, mia)?;
    accept(settings, story, mia.asked.filter(is_early)?);
    accepts_arrive(settings, story, mia)?;
    replies_return(settings, story, mia.painted.filter(is_early)?);
    Some(())
}

fn prepare(settings: &Settings, story: &mut Telling, mia: &Round) -> Option<()> {
    let promised = mia.promised.between(0, mia.first_phase_end());
    let who = match settings.n {
        1 => "The acceptor",
        n if promised.0.len() == usize::from(n) => "Each acceptor",
        _ => "Each acceptor that gets it",
    };
    story.part("prepare", promised.last_event()?, "Phase 1: Prepare").focus(&["robot-Mia"]).say(
        format!(
            "[[Mia]] sends Prepare for ballot 1. {who} promises to reject lower ballots, and \
             reports any color it has accepted. The locked bar shows that promise."
        ),
    );
    Some(())
}

fn accept(settings: &Settings, story: &mut Telling, asked: u32) {
    let promises = pluralize(settings.q1, "promise");
    let no_report = match settings.q1 {
        1 => "It reports no color",
        2 => "Neither reports a color",
        _ => "None reports a color",
    };
    story.part("accept", asked, "Phase 2: Accept").focus(&["robot-Mia"]).say(format!(
        "[[Mia]] has the {promises} she needs, a quorum (Q1). {no_report}, so she sends Accept \
         with her own, [[gold]]. A pink band marks each reply that she has counted."
    ));
}

fn accepts_arrive(settings: &Settings, story: &mut Telling, mia: &Round) -> Option<()> {
    let q2 = settings.q2;
    let (chosen, _) = *mia.accepted.0.get(usize::from(q2) - 1)?;
    let finality = if settings.is_safe() { " for good" } else { "" };
    let part = story.part("accepts-arrive", chosen, "The Accepts arrive").focus(&["choice"]);
    if q2 == 1 {
        part.say(format!(
            "With Q2 = 1, a single acceptor is a quorum. It accepts [[gold]], so that color is \
             chosen{finality}, although [[Mia]] does not know it yet."
        ));
    } else {
        part.say(format!(
            "A quorum of {q2} (Q2) accepts [[gold]] in the same ballot, so it is chosen{finality}. \
             The green rings show you that, but no node knows it yet."
        ));
    }
    if settings.is_safe() {
        let right = if q2 == 1 {
            "When 1 acceptor accepts it".to_string()
        } else {
            format!("When {q2} acceptors accept it in the same ballot")
        };
        let last = if q2 < settings.n {
            "When all acceptors accept it in the same ballot"
        } else {
            "When Tom agrees"
        };
        let options = intern_all([right.as_str(), "When Mia hears back", last]);
        let question = Question { text: "When is gold final?", options };
        part.answer_question(question, &right, "From then on, every later quorum finds it.");
    }
    Some(())
}

fn replies_return(settings: &Settings, story: &mut Telling, painted: u32) {
    let q2 = settings.q2;
    let replies = if q2 == 1 { "reply" } else { "replies" };
    story
        .part("replies-return", painted, "The replies return")
        .focus(&["robot-Mia"])
        .say(format!("With {q2} {replies}, [[Mia]] learns that [[gold]] is chosen, and paints."));
}
