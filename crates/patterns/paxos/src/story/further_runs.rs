//! The runs that follow chapters 1 and 3: acceptors that keep their first color, and backoff. The
//! reader can change their settings too.

use super::facts::requests::{Fate, Request};
use super::facts::round::Round;
use super::script::split_vote;
use super::{Run, chapter_3, one_phase};
use crate::Paxos;
use crate::engine::algorithm::both;
use crate::engine::ballot::{FIRST_CAR, Paint, Vote};
use crate::engine::cast::{MIA, TOM, acceptors, codes};
use crate::settings::Variant;
use lesson::telling::{Further, Telling};
use sim::{NodeId, SortedSet, Status};

pub(super) const KEEP_FIRST: &str = "keep-first";
pub(super) const WITH_BACKOFF: &str = "with-backoff";

const KEEP_FIRST_TITLE: &str = "Keep the first color instead?";

pub(super) const FIRST_COLOR: Further<Paxos> = Further::new(
    KEEP_FIRST,
    13,
    "See acceptors keep their first color",
    concat!("protocol=first&", both!("~0.crash.B~0.drop.M-C.1")),
    keep_first,
)
.opening_with("This is a new run, in which acceptors keep their first color.")
.with_script_overrides(&[|Paxos(settings)| {
    (settings.n < 3).then(|| split_vote(settings).to_string())
}]);

pub(super) const BACKOFF: Further<Paxos> = Further::new(
    WITH_BACKOFF,
    145,
    "See the duel with backoff",
    "backoff=on&skip=all&do=100ms.propose.M.gold~130ms.propose.T.purple",
    with_backoff,
)
.opening_with("This is a new run, in which the robots wait before they retry.");

fn keep_first(run: &Run, story: &mut Telling) -> Option<()> {
    let Paxos(settings) = run.settings;
    if settings.protocol != Variant::First {
        return one_phase::both_halves(run, story, KEEP_FIRST);
    }
    let mia = Request::first(run.end, MIA)?;
    let tom = Request::first(run.end, TOM)?;
    let is_undecided = run.end.world.history().car(FIRST_CAR).choices(settings.q2).is_empty();
    if is_undecided && mia.fate == Fate::GaveUp && tom.fate == Fate::GaveUp {
        return vote_splits(run, story);
    }
    if run.end.world.history().car(FIRST_CAR).halves != [Some(Paint::Gold); 2] {
        return None;
    }
    let risk = if settings.n == 1 { "a single crash" } else { "more crashes" };
    story.part(KEEP_FIRST, mia.ended.max(tom.ended), KEEP_FIRST_TITLE).focus(&["car"]).say(format!(
        "Now acceptors never change color. With N = {}, [[gold]] has a {} this time, so the halves \
         match. But {risk} could have blocked the vote.",
        settings.n,
        settings.quorum_word()
    ));
    Some(())
}

fn vote_splits(run: &Run, story: &mut Telling) -> Option<()> {
    let Paxos(settings) = run.settings;
    // Mia sees both colors only in her second try.
    let retry = Round::numbered(run.end, 3).filter(Round::is_split)?;
    let event = retry.last_counted?;
    let is_purple = |vote: Vote| vote.color == Paint::Purple;
    let purple = retry.accepts.iter().filter(|reply| reply.vote.is_some_and(is_purple));
    let missed = codes(&purple.map(|reply| reply.from).collect());
    let down: SortedSet<NodeId> = run.at(event, |shot| {
        acceptors(settings.n).filter(|id| shot.status(*id) == Status::Down).collect()
    });
    let outage = match down.len() {
        0 => String::new(),
        1 => format!(" while {} is down", codes(&down)),
        _ => format!(" while {} are down", codes(&down)),
    };
    story.part(KEEP_FIRST, event, KEEP_FIRST_TITLE).focus(&["choice"]).say(format!(
        "Now acceptors never change color. But {missed} missed [[Mia]]'s first message, and took \
         [[Tom]]'s [[purple]]. The vote is split{outage}, so no retry can reach a {}.",
        settings.quorum_word()
    ));
    Some(())
}

fn with_backoff(run: &Run, story: &mut Telling) -> Option<()> {
    let Paxos(settings) = run.settings;
    if !settings.is_paxos() {
        one_phase::both_halves(run, story, WITH_BACKOFF)
    } else if settings.backoff {
        chapter_3::mia_waits(run, story, WITH_BACKOFF)
    } else {
        chapter_3::mia_gives_up(run, story, WITH_BACKOFF)
    }
}
