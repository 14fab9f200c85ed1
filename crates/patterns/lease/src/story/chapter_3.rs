//! Chapter 3: a pause outlasts the lease, and fencing stops the late write.

use super::facts::leases::{Margin, expires, has_renewed, overlap, time_left};
use super::facts::requests::{Fate, Trade, Update};
use super::facts::{first_event, next_fault_interval};
use super::wording::{NODE_A, NODE_B, TRADERS, drift, marked_token, rounded, without_fencing};
use super::{Run, chapter_scripts};
use crate::Lease;
use crate::engine::algorithm::Line;
use crate::engine::message::Note;
use crate::engine::roles::{A, B};
use crate::scene::cue;
use lesson::run::trace::{FaultInterval, FaultIntervalKind};
use lesson::telling::{Plot, Question, Telling, ToldPart};

/// Expands to the link query of the third chapter, prefixed with the extra parameters `$params`.
macro_rules! paused {
    ($params:literal) => {
        concat!(
            $params,
            "latency=constant&skip=all&do=1s.update.A.95~1.01s.pause.A~6s.update.B.96~\
             6.5s.read.T2.B~8s.resume.A~8.5s.read.T1.A~8.7s.read.T2.B"
        )
    };
}

pub(super) const LIMIT: Plot<Lease> = Plot::new("Where it breaks", paused!(""), tell)
    .cues(&[cue::NO_HISTORY])
    .scripts_for_settings(&[chapter_scripts::paused_holder, chapter_scripts::released_pause]);

const DELAYED_WRITE: &str = "latency=constant&skip=all&do=1s.update.A.95~0.delay.A-S.2.7s~\
                             0.drop.A-S.3~0.drop.A-S.4~1.5s.cut.A-L~6s.update.B.96";

const REJECT: &str = "Reject it";
const ACCEPT: &str = "Accept it";
const ASK: &str = "Ask the coordinator which node holds the lease";
const TOKEN_33: Question = Question {
    text: "The write with token 33 is on its way. What will the store do?",
    options: &[REJECT, "Accept it, because Node A checked its lease", ASK],
};
const LATE_WRITE: Question = Question {
    text: "The late write of Node A is on its way. What will the store do?",
    options: &[REJECT, ACCEPT, ASK],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    if !run.settings.is_leased() {
        return None;
    }
    from_the_start(run, story);
    let late = Update::find(run, A, 95)?;
    let pause = next_fault_interval(run, late.began, &FaultIntervalKind::Paused(A))?;
    if late.fate == Fate::NoLease {
        story.part("worst-pause", pause.start_event, "A pause without a write").focus(NODE_A).say(
            "[[Node A]] [[pauses]], as any program can for seconds. But it has rejected the \
             change to $95, so that write cannot arrive late.",
        );
    }
    (late.token > 0).then_some(())?;
    let sends = |_, note: &Note| matches!(note, Note::Writing { op, .. } if *op == late.op);
    let sent = first_event(run, late.began, &sends);
    let has_left = sent.unwrap_or(late.ended) < pause.start_event;
    if has_left {
        harmless_pause(run, story, pause, late);
    } else {
        worst_pause(run.settings, story, pause);
    }
    let newer = Update::stored(run, B, 96).filter(|it| it.token > 0)?;
    others_move_on(run, story, pause, newer)?;
    if has_left {
        return None;
    }
    old_holder(run, story, pause, sent?)?;
    late_write_arrives(run.settings, story, late)?;
    both_ask(run, story, late, sent?)
}

fn from_the_start(run: &Run, story: &mut Telling) {
    let lease = run.settings;
    let part = story.part("from-the-start", 0, "The same nodes, from the start").focus(NODE_A);
    let asked = if lease.coordinators() == 1 { "[[coordinator]]" } else { "three coordinators" };
    part.say(format!("The price is $100 again, and [[Node A]] asks the {asked} for the lease."));
    if lease.skew_ppm != 0 {
        let effect = match Margin::of(lease) {
            Margin::Exceeded => ", so its countdown outlasts the lease",
            Margin::Safe if lease.skew_ppm > 0 => ", so its countdown ends before the lease does",
            Margin::Safe => ", but its countdown still ends before the lease does",
            Margin::Zero => ", so its countdown leaves no [[margin]]",
            _ => "",
        };
        part.say(format!("Its clock runs {}{effect}.", drift(lease)));
    } else if lease.offset_us == 0 {
        part.cues(&[cue::NO_FAULTS]).say("All nodes are running, and every clock is right.");
    }
}

fn worst_pause(lease: &Lease, story: &mut Telling, pause: &FaultInterval) {
    let checks = if lease.is_enabled(Line::CheckFirst) {
        "checks that its lease is valid"
    } else {
        "skips the lease check"
    };
    story.part("worst-pause", pause.start_event, "A pause at the worst moment").focus(NODE_A).say(
        format!(
            "[[Node A]] {checks} and prepares to write $95. Right before sending, it [[pauses]]. A \
         program can freeze for seconds, for example while it frees unused memory (garbage \
         collection)."
        ),
    );
}

fn harmless_pause(run: &Run, story: &mut Telling, pause: &FaultInterval, write: Update) {
    let part =
        story.part("worst-pause", pause.start_event, "A pause after the write").focus(NODE_A);
    part.say("[[Node A]] [[pauses]], as any program can for seconds.");
    if write.fate == Fate::Stored && !expires(run, 0, write.ended) {
        part.say("But it has already sent its write of $95, so fencing has no late write to stop.");
    } else {
        part.say("Its write of $95 is no longer waiting to be sent.");
    }
}

fn others_move_on(
    run: &Run,
    story: &mut Telling,
    pause: &FaultInterval,
    newer: Update,
) -> Option<()> {
    let is_paused = |event: &u32| pause.end_event.is_none_or(|resumed| *event < resumed);
    let traded = Trade::after(run, newer.ended, B).filter(|it| it.paid.is_some());
    let at = traded.map(|it| it.ended).filter(is_paused).unwrap_or(newer.ended);
    let left = rounded(time_left(run, A, pause.start_event)?);
    if !is_paused(&at) || !expires(run, pause.start_event, newer.began) {
        return None;
    }
    let part = story.part("others-move-on", at, "The others move on");
    let token = marked_token(part, newer.token);
    part.focus(NODE_B).say(format!(
        "The lease expires, so [[Node B]] gets a new one with {token} and sets the price to $96."
    ));
    match (Margin::of(run.settings), overlap(run, at)) {
        (Margin::NeverStops, _) => {
            part.say("The paused [[Node A]] ignores its deadline, so it keeps its lease too.")
        }
        (Margin::Exceeded, Some(_)) => {
            part.say("The slow clock of the paused [[Node A]] makes the two leases overlap.")
        }
        _ => part.say(format!("[[Node A]] is still paused and thinks it has {left} left.")),
    };
    Some(())
}

fn old_holder(run: &Run, story: &mut Telling, pause: &FaultInterval, sent: u32) -> Option<()> {
    let length = rounded(run.time_between(pause.start_event, pause.end_event?));
    let part = story.part("old-holder", sent, "The old holder resumes").focus(NODE_A);
    part.say(format!(
        "After {length}, [[Node A]] resumes and sends its write, unaware that its lease has \
         expired."
    ));
    if !run.settings.is_enabled(Line::CheckFirst) {
        return Some(());
    }
    part.cues(&[cue::STALE_CHECK]).say("Checking the lease again would not help, because");
    if time_left(run, A, sent).is_some_and(|left| left.0 > 0) {
        part.say("its own clock still shows time left.");
    } else {
        part.say("a pause can come right after any check.");
    }
    if has_renewed(run, B, sent) {
        part.cues(&[cue::STALE_CHECK, cue::RENEWED]);
    }
    Some(())
}

fn late_write_arrives(lease: &Lease, story: &mut Telling, late: Update) -> Option<()> {
    let mut part =
        ToldPart::new("late-write-arrives", late.ended, "The late write reaches the store");
    part.cues(&[cue::ONLY_WRITE]);
    match late.fate {
        Fate::Fenced(highest) => store_rejects(lease, &mut part, late.token, highest),
        Fate::Stored => store_accepts(&mut part, without_fencing(lease)?, late.token),
        _ => return None,
    }
    story.parts.push(part);
    Some(())
}

fn store_accepts(part: &mut ToldPart, setting: &str, token: u32) {
    part.focus(&["store"]).say(format!(
        "{setting}, the [[store]] accepts the write with token {token}, although that lease has \
         expired. The old $95 overwrites the $96 that [[Node B]] set."
    ));
    let reason = format!("{setting}, the store treats a former holder like the current one.");
    part.answer_question(LATE_WRITE, ACCEPT, reason);
}

fn store_rejects(lease: &Lease, part: &mut ToldPart, token: u32, highest: u32) {
    let seen = marked_token(part, highest);
    part.focus(&["gate", "store"]).say(format!(
        "The [[store]] has seen {seen}, so it [[rejects]] the write with token {token}. This check \
         is called fencing. Without it, the old $95 would overwrite the $96 that [[Node B]] set."
    ));
    let reason = format!(
        "The store has seen token {highest} and rejects every lower one. It needs neither a clock \
         nor the coordinator for that."
    );
    let is_original = token == 33 && lease.is_enabled(Line::CheckFirst);
    part.answer_question(if is_original { TOKEN_33 } else { LATE_WRITE }, REJECT, reason);
    part.detail(format!(
        "Fencing protects only after the store has seen the newer token. Until then, it would \
         accept token {token}, even from an expired lease."
    ));
    if lease.is_enabled(Line::ShowNewToken) {
        part.detail("So a new holder sends its token to the store before it uses the price.");
    }
    part.detail(
        "A shorter lease would not help, because Node\u{a0}A has already decided to write when it \
         pauses. A write that is delayed in the network arrives late in the same way, and the \
         token stops it too.",
    );
}

fn both_ask(run: &Run, story: &mut Telling, late: Update, sent: u32) -> Option<()> {
    let first = Trade::after(run, sent, A)?;
    let second = Trade::after(run, sent, B)?;
    let at = first.ended.max(second.ended).max(late.ended);
    let mut part = ToldPart::new("both-ask", at, "The traders ask again");
    match (late.fate, first.paid?, second.paid?) {
        (Fate::Fenced(_), 96, 96) => part
            .focus(&["gate"])
            .cues(&[cue::BOTH_TRADES, cue::TOKEN_CHECK])
            .say(
                "Both traders see the correct $96. The lease did not stop the late write, but the \
                 token check did. That is why a [[store]] has to check the [[fencing token]] of \
                 every write.",
            )
            .button("Play it without fencing", paused!("fencing=off&"))
            .button("See fencing stop a delayed write", DELAYED_WRITE),
        (Fate::Stored, 95, 96) if second.is_from_copy(run) => part
            .focus(TRADERS)
            .cues(&[cue::BOTH_TRADES])
            .say(
                "[[Trader 1]] gets the old $95, while [[Node B]] still shows $96 from its own \
                 copy. So [[Trader 2]] pays $100 more for the same 100 shares. A lease alone \
                 cannot stop a late write.",
            )
            .button("Play the original run, with fencing", paused!("")),
        _ => return None,
    };
    story.parts.push(part);
    Some(())
}
