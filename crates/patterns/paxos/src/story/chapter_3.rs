//! Chapter 3: two proposers close each other's ballots, until one gives up or backs off.

use super::facts::requests::{Fate, Request};
use super::facts::round::Round;
use super::further_runs::{BACKOFF, WITH_BACKOFF};
use super::highest_ballot::{MIA_PAINTS, TWO_REPORTS};
use super::script::DUEL;
use super::{Run, one_phase};
use crate::Paxos;
use crate::engine::algorithm::Line;
use crate::engine::ballot::{FIRST_CAR, Paint};
use crate::engine::cast::{MIA, ROBOTS, TOM};
use crate::settings::Settings;
use lesson::telling::{Plot, Question, Telling};
use sim::NodeId;

pub(super) const LIMIT: Plot<Paxos> =
    Plot::new("Where it breaks", DUEL, tell).further(&[BACKOFF, TWO_REPORTS]);

const ENDING: &str = "duel-ends";

const TOMS_ACCEPT: Question = Question {
    text: "Tom's promises are on their way. What happens to his Accept?",
    options: &["It succeeds", "It is rejected too"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    let Paxos(settings) = run.settings;
    if !settings.is_paxos() {
        return one_phase::tell(run, story, ["almost-together", ENDING]);
    }
    story
        .part("almost-together", 0, "Almost together")
        .say("This time, [[Tom]] is due to start only 30\u{a0}ms after [[Mia]].");
    if !settings.is_on(Line::CheckAccept) {
        return nothing_is_rejected(run, story);
    }
    between_phases(settings, story, rejection(run, 1)?);
    if settings.backoff {
        story.offer(MIA_PAINTS);
        return mia_waits(run, story, ENDING);
    }
    next_ballots(run, story)?;
    story.offer(WITH_BACKOFF);
    story.offer(MIA_PAINTS);
    mia_gives_up(run, story, ENDING)
}

/// Returns the last rejection of this ballot's Accept before its robot abandons it, unless a quorum
/// accepts it.
fn rejection(run: &Run, number: u32) -> Option<u32> {
    let round = Round::numbered(run.end, number)?;
    let is_chosen = round.accepted.0.len() >= run.settings.0.q2.into();
    round.rejected.between(0, round.abandoned?).last_event().filter(|_| !is_chosen)
}

fn between_phases(settings: &Settings, story: &mut Telling, rejected: u32) {
    let part = story.part("between-phases", rejected, "Between the phases").focus(&["robot-Mia"]);
    part.say("[[Tom]]'s Prepare arrives before [[Mia]]'s Accept, so her ballot is rejected.");
    if settings.backoff {
        part.say("With “Backoff” on, a rejected robot waits before it retries.");
    } else {
        part.say("A rejected robot retries at once, with a higher number.");
    }
}

fn next_ballots(run: &Run, story: &mut Telling) -> Option<()> {
    let event = rejection(run, 2)?.max(rejection(run, 3)?);
    let q2 = run.settings.0.q2;
    if !run.at(event, |it| it.world.history().car(FIRST_CAR).choices(q2).is_empty()) {
        return None;
    }
    let are_all_up = run.at(event, |it| it.world.nodes().all(|(id, _)| it.world.is_up(id)));
    // A duel goes on by itself only while both robots run, and reach every acceptor.
    let is_free = |robot: &NodeId| {
        run.at(event, |it| {
            let mut others = it.world.nodes().map(|(id, _)| id).filter(|id| !ROBOTS.contains(id));
            it.world.is_up(*robot) && others.all(|id| !run.is_cut_off(*robot, id, event))
        })
    };
    let result = if !ROBOTS.iter().all(is_free) {
        "So far, nothing is chosen."
    } else if are_all_up {
        "Every node works, but nothing is chosen. This is a livelock."
    } else {
        "The robots keep trying, but nothing is chosen. This is a livelock."
    };
    story
        .part("next-ballots", event, "The next ballots")
        .focus(&["choice"])
        .say(format!("Each Prepare closes the other robot's ballot. {result}"))
        .detail("No quorum size ends this duel, because each Prepare goes to every acceptor.")
        .answer_question(TOMS_ACCEPT, "It is rejected too", "Mia's next Prepare arrives first.");
    Some(())
}

/// Tells the end of the duel without backoff.
pub(super) fn mia_gives_up(run: &Run, story: &mut Telling, id: &'static str) -> Option<()> {
    let mia = Request::first(run.end, MIA).filter(|mia| mia.fate == Fate::GaveUp)?;
    let tom = Request::first(run.end, TOM).filter(|tom| tom.painted().is_some())?;
    if tom.ended < mia.ended || mia.chosen(run.end, run.settings.0.q2).is_some() {
        return None;
    }
    let part = story.part(id, tom.ended, "After six tries").focus(&["car"]);
    if id == WITH_BACKOFF {
        part.say("With “Backoff” off, no robot waits.");
    }
    part.say(
        "The duel repeats until [[Mia]] gives up after 6 tries. Only then can [[Tom]] finish, and \
         her half stays bare.",
    );
    if run.settings.0.is_safe() {
        part.say("Paxos guarantees agreement, but not progress.");
    } else {
        part.say("Paxos never guarantees progress, and after your change not even agreement.");
    }
    part.detail(
        "No deterministic protocol can guarantee both if messages may take any time and one node \
         may crash. This is the FLP impossibility.",
    );
    Some(())
}

/// Tells the end of the duel with backoff.
pub(super) fn mia_waits(run: &Run, story: &mut Telling, id: &'static str) -> Option<()> {
    let mia = Request::first(run.end, MIA).filter(|mia| mia.tries > 1)?;
    let tom = Request::first(run.end, TOM).filter(|tom| tom.painted() == Some(Paint::Purple))?;
    let sequel = match mia.painted()? {
        Paint::Purple => {
            " and she adopts [[purple]]. Real systems also elect one proposer as leader"
        }
        Paint::Gold if !run.settings.0.is_on(Line::Adopt) => {
            ". But with adoption switched off, she keeps [[gold]] and ruins the car"
        }
        Paint::Gold => return None,
    };
    let part = story.part(id, mia.ended.max(tom.ended), "With backoff").focus(&["car"]);
    part.say(format!("Now [[Mia]] waits a random time, so [[Tom]] finishes{sequel}."));
    Some(())
}

fn nothing_is_rejected(run: &Run, story: &mut Telling) -> Option<()> {
    let mia = Round::numbered(run.end, 1)?.painted?;
    let tom = Round::numbered(run.end, 2)?.painted?;
    if !run.end.world.history().car(FIRST_CAR).is_ruined() {
        return None;
    }
    story.part(ENDING, mia.max(tom), "Both ballots").focus(&["car"]).say(
        "No Accept is rejected anymore, so [[Tom]]'s promises do not stop [[Mia]]'s \
         Accept. There is no duel, but both colors are chosen, so the car is ruined.",
    );
    Some(())
}
