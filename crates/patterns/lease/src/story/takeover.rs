//! The end of chapter 2: Node A fails, and another node takes over. Node A usually crashes. If its
//! clock is too slow for the margin, the script cuts it off instead.

use super::Run;
use super::facts::leases::{
    Grant, Margin, expires, has_clock_fault, overlap, time_left, unheard_grants,
};
use super::facts::requests::{Trade, Update};
use super::facts::{first_event, next_fault_interval};
use super::wording::{
    NODE_A, drift, grantor, grantor_focus, marked_token, node_key, rounded, second_token,
};
use crate::engine::message::Note;
use crate::engine::roles::{A, B};
use crate::scene::cue;
use crate::text::node;
use lesson::kit::words::{capitalize, count_in_words};
use lesson::run::trace::FaultIntervalKind;
use lesson::telling::{DeliveryObstacle, Question, Telling, ToldPart, intern_all, intern_label};
use sim::Span;

const WAIT: Question = Question {
    text: "Node A has crashed. When does Node B get the lease?",
    options: &[
        "Right after the crash",
        "About 4\u{a0}s after the crash",
        "Only after Node A restarts",
    ],
};
const OTHER_WAIT: Question =
    Question { options: &[WAIT.options[0], "When the old lease expires", WAIT.options[2]], ..WAIT };

pub(super) fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    let told = story.parts.last()?.event;
    let Some(crash) = next_fault_interval(run, told, &FaultIntervalKind::Down(A)) else {
        return cut_off(run, story);
    };
    holder_crashes(run, story, crash.start_event);
    let grant = Grant::after(run, crash.start_event).filter(|it| it.to != A)?;
    next_holder(run, story, crash.start_event, grant)?;
    let part = successor_writes(run, story, grant)?;
    // The wait for a store that is out of reach is not the lease's doing.
    let has_waited = Update::stored(run, grant.to, 96)?.first_loss(run).is_some();
    if time_left(run, A, crash.start_event).is_none() || has_waited {
        return Some(());
    }
    let wait = rounded(run.time_between(crash.start_event, grant.at));
    part.say(format!("For {wait} after the crash, no node could change the price."));
    let lease = run.settings;
    if Margin::of(lease) == Margin::Exceeded {
        part.say("By luck, the slow clock did no harm, because a crashed node uses no lease.");
    } else if lease.renew.0 == lease.lease.0 * 2 / 5 {
        part.say("A shorter lease would shorten that wait, but it would need more renewals.");
        part.detail(
            "Choose the longest wait that you can accept after a crash. A 1\u{a0}s lease is \
             replaced quickly, but needs 150 renewals a minute. A 20\u{a0}s lease needs only 7.5. \
             A short lease is also lost more easily in a short network failure.",
        );
    } else {
        part.say(format!(
            "Each renewal reserves the lease for the full {}, however early the holder stops.",
            lease.lease
        ));
    }
    Some(())
}

fn holder_crashes(run: &Run, story: &mut Telling, crash: u32) {
    let part = story.part("holder-crashes", crash, "The holder crashes").focus(NODE_A).keep_cues();
    if time_left(run, A, crash).is_some() {
        part.cues(&[cue::PLAIN_LOCK]).say(
            "[[Node A]] crashes, so it cannot give the lease back. A plain lock would now stay \
             locked forever.",
        );
    } else {
        part.title = "The former holder crashes";
        part.say(
            "[[Node A]] has not renewed its lease in time, so it may no longer use it. Now it \
             crashes.",
        );
    }
}

fn next_holder(run: &Run, story: &mut Telling, crash: u32, grant: Grant) -> Option<()> {
    let lease = run.settings;
    let granted = Note::Granted { to: grant.to, token: grant.token };
    let at = first_event(run, crash, &|_, note| *note == granted)?;
    let has_expired = expires(run, crash, at);
    let unheard = unheard_grants(run, at);
    let cause = if has_clock_fault(run, at) {
        // A fast clock may have let the successor take over before the crash.
        time_left(run, grant.to, crash).is_none().then_some(())?;
        "The old lease is over by the coordinator's clock.".to_string()
    } else if has_expired && unheard > 0 {
        format!(
            "[[Node A]] never heard of {}. Each grant takes a token and blocks other nodes until \
             it expires.",
            count_in_words(unheard, "more grant")
        )
    } else if has_expired {
        format!("[[Node A]] has not renewed for {}, so its lease has expired.", lease.lease)
    } else {
        let waits = |_, note: &Note| matches!(note, Note::Back { waits: Some(_), .. });
        first_event(run, 0, &waits).filter(|restart| *restart < at)?;
        format!("After its restart, the coordinator waited {} for any lease to end.", lease.lease)
    };
    let part = lease_passes(story, at, grant).focus(grantor_focus(lease));
    // The cue applies to every node without a lease.
    if lease.nodes == 2 && crash_lasts(run, at) {
        part.cues(&[cue::GRANT_SENT, cue::WAITING]);
    }
    let token = marked_token(part, grant.token);
    let is_safe = Margin::of(lease) == Margin::Safe && !has_clock_fault(run, at);
    let safely = if is_safe { " safely" } else { "" };
    part.say(cause).say(format!(
        "{} can now{safely} grant a new lease. It goes to [[{}]], with {token}.",
        capitalize(grantor(lease)),
        node(grant.to)
    ));
    if has_expired && unheard == 0 && grant.to == B && crash_lasts(run, at) {
        answer_wait(run, part, crash, grant);
    }
    Some(())
}

fn crash_lasts(run: &Run, event: u32) -> bool {
    run.crash_or_pause(A, event) == Some(DeliveryObstacle::Down(A))
}

/// Asks how long the takeover takes, unless it follows the crash at once or lags behind the expiry.
fn answer_wait(run: &Run, part: &mut ToldPart, crash: u32, grant: Grant) -> Option<()> {
    let length = run.settings.lease;
    let mut earlier = run.notes(0).iter().filter(|(at, ..)| *at < grant.at);
    let (renewal, ..) = earlier.rfind(|(.., it)| matches!(it, Note::Extended { to: A, .. }))?;
    let wait = run.time_between(crash, grant.at);
    if wait.0 < length.0 / 4 || run.time_between(*renewal, grant.at).0 > length.0 * 6 / 5 {
        return None;
    }
    let question =
        if (Span::ms(3_500)..Span::ms(4_500)).contains(&wait) { WAIT } else { OTHER_WAIT };
    let when = match (run.time_between(crash.min(*renewal), crash).0 + 50_000) / 100_000 {
        0 => "at about the time of".to_string(),
        tenths => format!("about {} before", Span::ms(100 * tenths)),
    };
    let reason = format!(
        "The coordinator cannot tell a crash from a slow network. The last renewal came {when} the \
         crash and reserved the lease for {length}."
    );
    part.answer_question(question, question.options[1], reason);
    Some(())
}

fn lease_passes(story: &mut Telling, at: u32, grant: Grant) -> &mut ToldPart {
    let title = intern_label(format!("The lease passes to {}", node(grant.to)));
    story.part("next-holder", at, title)
}

fn successor_writes<'s>(
    run: &Run,
    story: &'s mut Telling,
    grant: Grant,
) -> Option<&'s mut ToldPart> {
    let write = Update::stored(run, grant.to, 96)?;
    second_token(run, story, "successor-asks-twice", grant, write.began);
    let part = story.part("updates-continue", write.ended, "Updates continue");
    part.focus(intern_all([&node_key(grant.to), "store"]));
    let token = marked_token(part, write.token);
    Some(part.say(format!("[[{}]] writes $96 with {token}.", node(grant.to))))
}

fn cut_off(run: &Run, story: &mut Telling) -> Option<()> {
    let lease = run.settings;
    let connection = (A, lease.coordinator_ids().next()?);
    let is_cut =
        |kind: &_| matches!(kind, FaultIntervalKind::Cut(all) if all.contains(&connection));
    let cut = run.trace.fault_intervals.iter().find(|it| is_cut(&it.kind))?.start_event;
    if Margin::of(lease) != Margin::Exceeded || lease.coordinators() > 1 {
        return None;
    }
    time_left(run, A, cut)?;
    story.part("holder-crashes", cut, "The holder is cut off").focus(NODE_A).say(
        "[[Node A]] loses its connection to the [[coordinator]], so it cannot renew. It keeps \
         using the lease until its own slow clock says that the time is up.",
    );
    let grant = Grant::after(run, cut).filter(|it| it.to == B && expires(run, cut, it.at))?;
    if has_clock_fault(run, grant.at) {
        return None;
    }
    second_holder(run, story, grant)?;
    let part = successor_writes(run, story, grant)?.say("[[Node A]] is not told of the new price.");
    let trade = Trade::after(run, part.event, A)?;
    asks_old_holder(run, story, trade)
}

fn second_holder(run: &Run, story: &mut Telling, grant: Grant) -> Option<()> {
    let drift = drift(run.settings);
    let effect = match overlap(run, grant.at) {
        Some(span) => format!(
            "But the clock of [[Node A]] runs {drift}, so its countdown has not ended. For {}, two \
             nodes hold the lease.",
            rounded(span)
        ),
        None => {
            time_left(run, A, grant.at).is_none().then_some(())?;
            "By luck, the messages took long enough for [[Node A]] to stop first. A faster \
             network could leave two holders."
                .to_string()
        }
    };
    let part = lease_passes(story, grant.at, grant).focus(&["inset"]);
    let token = marked_token(part, grant.token);
    part.say(format!("The lease expires at the [[coordinator]], and [[Node B]] gets {token}."));
    part.say(effect);
    Some(())
}

fn asks_old_holder(run: &Run, story: &mut Telling, trade: Trade) -> Option<()> {
    let is_stale = trade.paid == Some(95) && trade.is_from_copy(run);
    let has_stopped = trade.paid == Some(96) && time_left(run, A, trade.ended).is_none();
    if !is_stale && !has_stopped {
        return None;
    }
    let part = story.part("asks-old-holder", trade.ended, "A trader asks the old holder");
    part.focus(&["trader-1"]);
    if has_stopped {
        part.say(
            "By luck, [[Node A]] has stopped using its lease when the request of [[Trader 1]] \
             arrives. So it reads the correct $96 from the [[store]].",
        );
        return Some(());
    }
    part.say(
        "[[Node A]] still answers from its own copy, so [[Trader 1]] buys at the outdated $95 \
         instead of $96. “Clock drift of A” exceeds the [[margin]] that “Holder stops after” \
         leaves.",
    );
    if run.settings.fencing {
        part.detail("Fencing cannot help here, because this read never reaches the store.");
    }
    Some(())
}
