//! The run that ends chapter 3: Mia's promises report two colors, and the highest ballot wins.

use super::facts::requests::Request;
use super::facts::round::Round;
use super::{Run, one_phase};
use crate::Paxos;
use crate::engine::algorithm::{Line, both};
use crate::engine::ballot::Paint;
use crate::engine::cast::{MIA, TOM, acceptors, code, codes};
use lesson::telling::{Further, Question, Telling, intern_all, intern_label};
use sim::{NodeId, SortedSet};

pub(super) const MIA_PAINTS: &str = "mia-paints";

/// Mia's Accept reaches only A, and Tom's ballot reaches all but A.
macro_rules! lone_vote {
    () => {
        both!("~0.drop.M-B.2~0.drop.M-C.2~0.drop.T-A.1~0.drop.T-A.2")
    };
}

pub(super) const TWO_REPORTS: Further<Paxos> =
    Further::unplaced(MIA_PAINTS, "See what happens if reports differ", lone_vote!(), tell)
        .opening_with("This is a new run, in which some messages are lost.")
        .with_script_overrides(&[script]);

const LOWEST_WINS: &str = concat!("off=highest&", lone_vote!(), "&note=chapter.3.lone-vote&at=38");

const COMPARES: &str = "She compares their ballots";

/// Returns the same losses for another number of acceptors.
fn script(Paxos(settings): &Paxos) -> Option<String> {
    let mut script = both!().to_string();
    for acceptor in acceptors(settings.n).skip(1) {
        script += &format!("~0.drop.M-{}.2", code(acceptor));
    }
    (settings.n != 3).then(|| script + "~0.drop.T-A.1~0.drop.T-A.2")
}

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    if !run.settings.0.is_paxos() {
        return one_phase::both_halves(run, story, MIA_PAINTS);
    }
    // Other quorums leave out some of these parts, but the robots still paint.
    let adopted = lone_vote(run, story)
        .and_then(|()| two_colors(run, story))
        .and_then(|retry| compare_reports(run, story, &retry));
    mia_paints(run, story, adopted)
}

fn lone_vote(run: &Run, story: &mut Telling) -> Option<()> {
    let round = Round::numbered(run.end, 1).filter(|it| it.color() == Paint::Gold)?;
    let [(accepted, acceptor)] = round.accepted.0[..] else { return None };
    if !round.rejected.0.is_empty() {
        return None;
    }
    // The other Accepts are lost at the same time.
    let at = run.trace.event_at(run.trace.record(accepted).time);
    let (title, result) = if run.settings.0.q2 == 1 {
        ("A single vote", "is chosen, because Q2 = 1")
    } else {
        ("A ballot fails halfway", "is not chosen")
    };
    story.part("lone-vote", at, title).focus(&["choice"]).say(format!(
        "Lost messages can leave votes behind. [[Mia]]'s Accept reaches only {}, so [[gold]] has \
         1 vote and {result}.",
        code(acceptor)
    ));
    Some(())
}

/// Tells Tom's ballot, and returns Mia's retry.
fn two_colors(run: &Run, story: &mut Telling) -> Option<Round> {
    let tom = Round::numbered(run.end, 2).filter(|it| it.witnesses().is_empty())?;
    let retry = Round::numbered(run.end, 3)?;
    let at = retry.promised.between(0, retry.asked.unwrap_or(u32::MAX)).last_event()?;
    let voters = tom.accepted.between(0, at).acceptors();
    if voters.len() < 2 {
        return None;
    }
    let choosers = if voters == tom.heard() { "they".to_string() } else { codes(&voters) };
    let verb = if voters.len() < run.settings.0.q2.into() { "accept" } else { "choose" };
    story.part("two-colors", at, "Two colors").focus(&["choice"]).say(format!(
        "[[Tom]] hears of no color from {}, so {choosers} {verb} his [[purple]] in ballot 2. \
         [[Mia]] knows nothing of that, and retries with ballot 3.",
        codes(&tom.heard())
    ));
    Some(retry)
}

/// Tells how Mia decides between two reported colors, and returns the one that she takes.
fn compare_reports(run: &Run, story: &mut Telling, retry: &Round) -> Option<Paint> {
    let Paxos(settings) = run.settings;
    let gold = reporters(retry, Paint::Gold)?;
    let purple = reporters(retry, Paint::Purple)?;
    let at = retry.asked.filter(|_| settings.is_on(Line::Adopt))?;
    let part = story.part("highest-ballot", at, "Mia compares the reports").focus(&["robot-Mia"]);
    if retry.color() == Paint::Gold {
        part.say("With a rule switched off, [[Mia]] takes the lowest reported ballot.");
        return Some(Paint::Gold);
    }
    part.say("[[Mia]] adopts the color of the highest reported ballot, [[purple]].");
    if !settings.is_safe() {
        return Some(Paint::Purple);
    }
    part.say(
        "If ballot 1 had chosen [[gold]], [[Tom]]'s quorum would have reported it, and he would \
         have proposed gold too.",
    );
    let unheard = acceptors(settings.n).find(|id| !retry.heard().contains(id)).map(code);
    if let Some(other) = unheard.filter(|_| settings.q1 == 2) {
        let text =
            intern_label(format!("{gold} reports gold, and {purple} purple. How does Mia decide?"));
        let tie = format!("She lets {other} break the tie");
        let options = intern_all(["She keeps her own color", &tie, COMPARES]);
        let reason = format!("{other} might be down, so 2 promises must suffice.");
        part.answer_question(Question { text, options }, COMPARES, reason);
    }
    Some(Paint::Purple)
}

/// Lists the acceptors whose counted promises report `color`, if there are any.
fn reporters(round: &Round, color: Paint) -> Option<String> {
    let replies = round.promises.iter().filter(|it| it.vote.is_some_and(|it| it.color == color));
    let all: SortedSet<NodeId> = replies.map(|reply| reply.from).collect();
    (!all.is_empty()).then(|| codes(&all))
}

/// Tells the finished car. `adopted` is the color that Mia took from two different reports.
fn mia_paints(run: &Run, story: &mut Telling, adopted: Option<Paint>) -> Option<()> {
    let Paxos(settings) = run.settings;
    let mia = Request::first(run.end, MIA)?;
    let tom = Request::first(run.end, TOM)?;
    let color = mia.painted()?;
    let is_ruined = color != tom.painted()?;
    let title = if mia.ended > tom.ended { "Mia's half" } else { "Both halves" };
    let part = story.part(MIA_PAINTS, mia.ended.max(tom.ended), title).focus(&["car"]);
    if is_ruined && adopted == Some(Paint::Gold) {
        part.say("[[Mia]] takes [[gold]] from the failed ballot, and ruins the car.");
    } else if is_ruined && !settings.quorums_overlap() {
        part.say(
            "With Q1 + Q2 ≤ N, a robot's promises can miss every vote for the chosen color. Both \
             colors are chosen, so the car is ruined.",
        );
    } else if is_ruined {
        return None;
    } else if settings.is_safe() {
        part.say(
            "The halves match. Once a color is chosen, every higher ballot proposes it, so the \
             highest report is always safe to adopt.",
        );
        if adopted.is_some() {
            part.button("See the lowest ballot win", LOWEST_WINS);
        }
    } else {
        part.say(format!("Both halves are [[{color}]], but your settings do not guarantee that."));
    }
    Some(())
}
