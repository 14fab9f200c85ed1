//! Chapter 2: Mia's ballot chooses gold. Tom's ballot finds that color if the quorums overlap.

use super::causes::{stall, timeout};
use super::facts::round::Round;
use super::{Run, mias_ballot, one_phase};
use crate::Paxos;
use crate::engine::algorithm::Line;
use crate::engine::ballot::FIRST_CAR;
use crate::engine::cast::{TOM, acceptors, codes};
use crate::scene::OVERLAP_CUE;
use crate::settings::Settings;
use lesson::telling::{Plot, Question, Telling, intern_label};
use sim::{NodeId, SortedSet};

pub(super) const STAKES: &str =
    "[[Mia]]'s and [[Tom]]'s robots paint one car, and must agree on its color.";

pub(super) const PATTERN: Plot<Paxos> = Plot::new("The pattern", "", tell);

/// The reason for the color of Tom's ballot.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Cause {
    Adopts,
    /// No promise reports gold, because the quorums do not overlap.
    Misses,
    /// A promise reports gold, but the rule `adopt` is switched off.
    Ignores,
}

impl Cause {
    fn find(settings: &Settings, mia: &Round, tom: &Round) -> Option<Cause> {
        let mut reports = tom.promises.iter().filter_map(|reply| reply.vote);
        if reports.any(|report| report.ballot != mia.ballot) {
            return None;
        }
        if tom.adopted.is_some() {
            return Some(Cause::Adopts);
        }
        if !tom.witnesses().is_empty() {
            return Some(Cause::Ignores);
        }
        let choosers = mia.accepted.between(0, mia.painted?).acceptors();
        let is_disjoint = tom.heard().intersection(&choosers).next().is_none();
        (is_disjoint && !settings.quorums_overlap()).then_some(Cause::Misses)
    }
}

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    let Paxos(settings) = run.settings;
    if !settings.is_paxos() {
        return one_phase::tell(run, story, ["numbered-attempts", "second-half"]);
    }
    story.part("numbered-attempts", 0, "Numbered attempts").say(STAKES).say(
        "They are proposers, and servers called acceptors vote. Each attempt, or ballot, fills \
         one numbered column: odd for Mia, even for Tom.",
    );

    let mia = Round::numbered(run.end, 1).filter(|mia| mia.witnesses().is_empty())?;
    mias_ballot::tell(run, story, &mia);
    mia_stalls(run, story, &mia);

    let toms_first = Round::numbered(run.end, 2)?;
    let promised = tom_starts(settings, story, &toms_first)?;
    late_accept(settings, story, &mia, &toms_first, promised);
    tom_retries(run, story, &toms_first);
    let tom = Round::latest(run.end, TOM, FIRST_CAR)?;
    let asked = tom.asked?;
    // After a duel, the outcomes tell more than the last ballot does.
    if toms_first.abandoned.is_some() && timeout(run, &toms_first, "Tom").is_none() {
        return None;
    }
    let mia = adopted_retry(run, &tom).filter(|_| toms_first.asked.is_none()).unwrap_or(mia);
    let cause = Cause::find(settings, &mia, &tom)?;
    match cause {
        Cause::Adopts => {
            tom_adopts(settings, story, &tom, asked);
            if mia.accepted.between(0, asked).0.len() >= settings.q2.into() {
                could_he_miss(settings, story, asked);
            }
        }
        Cause::Misses => tom_misses(settings, story, asked),
        Cause::Ignores => tom_ignores(story, &tom, asked),
    }
    let painted = tom.painted?;
    let is_second = mia.painted.is_some_and(|hers| hers < painted);
    is_second.then(|| second_half(settings, story, painted, cause))
}

fn mia_stalls(run: &Run, story: &mut Telling, mia: &Round) {
    let Some((event, faults)) = stall(run) else { return };
    let part = story.part("mia-stalls", event, "Mia is still waiting").focus(&["robot-Mia"]);
    part.say(if mia.asked.is_some_and(|asked| asked < event) {
        "To paint, Mia needs a second quorum (Q2), of replies to her Accept."
    } else {
        "Mia needs a quorum of promises (Q1)."
    });
    part.say(format!("She lacks it when Tom starts, because {faults}."));
}

/// Returns a later ballot of Mia, if it has chosen her color and `tom` adopts that from it.
fn adopted_retry(run: &Run, tom: &Round) -> Option<Round> {
    let retry = Round::of(run.end, tom.adopted?.ballot)?;
    let is_hers = retry.ballot.owner() != TOM && retry.color() == retry.own_color;
    (is_hers && retry.painted? < tom.asked?).then_some(retry)
}

fn tom_retries(run: &Run, story: &mut Telling, first: &Round) {
    if let Some((event, cause)) = first.abandoned.zip(timeout(run, first, "Tom")) {
        let part = story.part("tom-retries", event, "Tom tries again").focus(&["robot-Tom"]);
        part.say(cause).say("He needs a new ballot, with a higher number.");
    }
}

/// Returns acceptors with a regular verb: "B reports", or "B and C report".
fn with_verb(acceptors: &SortedSet<NodeId>, verb: &str) -> String {
    format!("{} {verb}{}", codes(acceptors), if acceptors.len() == 1 { "s" } else { "" })
}

/// Returns the part's event.
fn tom_starts(settings: &Settings, story: &mut Telling, tom: &Round) -> Option<u32> {
    let promised = tom.promised.between(0, tom.first_phase_end());
    let event = promised.last_event()?;
    let reached = promised.acceptors();
    let only = if reached.len() < settings.n.into() { "only " } else { "" };
    let promise = if reached.len() == 1 { "promises" } else { "promise" };
    let part = story.part("tom-starts", event, "Tom starts ballot 2").focus(&["robot-Tom"]);
    part.say(format!(
        "[[Tom]] has heard nothing, and plans [[purple]]. His Prepare reaches {only}{}, which \
         {promise} ballot 2.",
        codes(&reached)
    ));
    if settings.is_on(Line::CheckAccept) {
        part.say("The locked bar closes every column to its left.");
    }
    Some(event)
}

/// Tells of Mia's Accept if it meets a promise to Tom before he has read his promises.
fn late_accept(settings: &Settings, story: &mut Telling, mia: &Round, tom: &Round, promised: u32) {
    let is_checked = settings.is_on(Line::CheckAccept);
    let arrivals = if is_checked { &mia.rejected } else { &mia.accepted };
    let mut late = arrivals.between(promised, tom.first_phase_end());
    late.0.retain(|(_, acceptor)| tom.promised.acceptors().contains(acceptor));
    let Some(event) = late.last_event() else { return };
    let part = story.part("late-accept", event, "A late Accept");
    let late = late.acceptors();
    let it = if late.len() == 1 { "it" } else { "each" };
    if is_checked {
        part.say(format!(
            "{} [[Mia]]'s delayed Accept, because {it} has promised ballot 2. [[Tom]] may rely \
             on its report of no color, so that report must stay true.",
            with_verb(&late, "reject")
        ));
    } else {
        part.say(format!(
            "With the check switched off, {} [[Mia]]'s delayed Accept despite the \
             promise.",
            with_verb(&late, "take")
        ));
        if mia.accepted.between(0, promised).0.len() >= settings.q2.into() {
            part.say("By luck, that changes nothing, because [[gold]] was already chosen.");
        }
    }
}

fn tom_adopts(settings: &Settings, story: &mut Telling, tom: &Round, asked: u32) {
    let witnesses = tom.witnesses();
    let heard = tom.heard();
    let reports = with_verb(&witnesses, "report");
    let part = story.part("tom-reads", asked, "Tom reads the promises").focus(&["robot-Tom"]);
    part.say(format!("{reports} [[gold]]."));
    let unheard: SortedSet<NodeId> =
        acceptors(settings.n).filter(|it| !heard.contains(it)).collect();
    if witnesses.len() >= settings.q2.into() {
        part.say("That is a whole quorum (Q2), so [[Tom]] can see that gold is chosen.");
    } else if !unheard.is_empty() {
        part.say(format!(
            "[[Tom]] has not heard from {}, so for all he knows, gold is already on the car.",
            codes(&unheard)
        ));
    }
    if settings.is_on(Line::Highest) {
        part.say("He must adopt it. If reports differ, the highest ballot wins.");
        part.detail(
            "Tom sees only his own panel, and neither the acceptors nor Mia's half. If gold is \
             chosen, purple would ruin the car. If it is not, gold does no harm. The highest \
             ballot wins because it has adopted any color chosen before it.",
        );
    } else {
        part.say("He adopts it. With one reported ballot, the lowest is also the highest.");
    }
    if settings.is_safe() {
        let empty: SortedSet<NodeId> = heard.difference(&witnesses).copied().collect();
        let others = if empty.is_empty() {
            String::new()
        } else {
            format!(", and {} nothing", codes(&empty))
        };
        let text = intern_label(format!("{reports} gold{others}. What does Tom propose?"));
        let question = Question { text, options: &["Purple", "Nothing yet", "Gold"] };
        part.answer_question(question, "Gold", "Mia may have painted already.");
    }
}

fn could_he_miss(settings: &Settings, story: &mut Telling, asked: u32) {
    let Settings { n, q1, q2, .. } = *settings;
    let part = story.part("overlap", asked, "Could Tom have missed it?");
    if !settings.quorums_overlap() {
        part.say(format!(
            "[[Tom]] found [[gold]] by luck. With Q1 = {q1} and Q2 = {q2}, the quorums can miss \
             each other, because Q1 + Q2 ≤ N."
        ));
        return;
    }
    part.cues(&[OVERLAP_CUE]).focus(&["overlap"]);
    if q2 == n {
        part.say("Every acceptor had to accept [[gold]], so any promise comes from one that did.");
    } else if q1 == n {
        part.say(
            "[[Tom]] needs a promise from every acceptor, so he skips none that chose [[gold]].",
        );
    } else {
        part.say(format!(
            "Any {q1} promises include one of the {q2} acceptors that chose [[gold]]."
        ));
    }
    part.say("The quorums always overlap when Q1 + Q2 > N.");
}

fn tom_misses(settings: &Settings, story: &mut Telling, asked: u32) {
    let Settings { n, q1, q2, .. } = *settings;
    let part = story.part("tom-reads", asked, "Tom reads the promises").focus(&["robot-Tom"]);
    part.cues(&[OVERLAP_CUE]).say(format!(
        "[[Tom]]'s quorum misses every acceptor that chose [[gold]], so he keeps [[purple]]. With \
         Q1 = {q1} and Q2 = {q2}, the two quorums fit side by side among {n} acceptors."
    ));
}

fn tom_ignores(story: &mut Telling, tom: &Round, asked: u32) {
    story.part("tom-reads", asked, "Tom reads the promises").focus(&["robot-Tom"]).say(format!(
        "{} [[gold]]. But with adoption switched off, [[Tom]] keeps [[purple]].",
        with_verb(&tom.witnesses(), "report")
    ));
}

fn second_half(settings: &Settings, story: &mut Telling, painted: u32, cause: Cause) {
    let part = story.part("second-half", painted, "The second half").focus(&["car"]);
    if cause == Cause::Adopts {
        part.say("[[Tom]]'s ballot succeeds with [[Mia]]'s color, so the halves match.");
    } else {
        part.say("[[Tom]]'s ballot chooses [[purple]] as a second color, so the car is ruined.");
    }
    part.say(match cause {
        Cause::Adopts if settings.is_safe() => "Every later ballot would propose [[gold]] too.",
        Cause::Adopts => "",
        Cause::Misses => "Paxos is safe only if Q1 + Q2 > N.",
        Cause::Ignores => {
            "Acceptors take any color from a higher ballot, so only Tom could stop it."
        }
    });
    part.say("An acceptor keeps only its latest vote, so older ones fade.");
}
