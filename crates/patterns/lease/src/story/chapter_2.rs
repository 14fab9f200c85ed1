//! Chapter 2: a lease lets only one node at a time set the price. The parts from the holder's
//! failure on are in `takeover.rs`.

use super::facts::leases::{Grant, Margin, has_clock_fault, has_renewed, time_left, true_term};
use super::facts::requests::{Fate, Trade, Update};
use super::facts::{first_event, next_fault_interval};
use super::wording::{
    NODE_A, NODE_B, TRADERS, drift, grantor, grantor_focus, marked_token, node_key, rounded,
    second_token, without_fencing,
};
use super::{Run, chapter_scripts, takeover};
use crate::Lease;
use crate::engine::algorithm::Line;
use crate::engine::message::{Loss, Note, Why};
use crate::engine::roles::{A, B};
use crate::engine::safety_margin::true_span;
use crate::scene::cue;
use crate::text::node;
use lesson::kit::words::capitalize;
use lesson::run::trace::FaultIntervalKind;
use lesson::telling::{Plot, Telling, ToldPart, intern_all};
use pieces::causes::connection_obstacle;
use sim::Span;
use sim::sorted::sort_by_key;

pub(super) const PATTERN: Plot<Lease> = Plot::new("The pattern", "", tell)
    .cues(&[cue::GRADUAL, cue::NO_HISTORY])
    .scripts_for_settings(&[chapter_scripts::failing_holder]);

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    if !run.settings.is_leased() {
        return None;
    }
    lock_with_limit(run.settings, story);
    if !run.settings.is_enabled(Line::OneAtATime) {
        two_holders(run, story);
        return None;
    }
    let grant = Grant::after(run, 0).filter(|it| it.to == A)?;
    gets_key(run, story, grant);
    let told = [
        stops_first(run, story, grant),
        first_write(run, story, grant),
        same_price(run, story),
        renews(run, story).or(lapses(run, story)),
        no_write(run, story),
    ];
    // The settings decide the order of the first renewal and the requests.
    sort_by_key(&mut story.parts, |part| part.event);
    // An early crash ends the parts about the first holder, unless that node restarts.
    let crash = next_fault_interval(run, grant.at, &FaultIntervalKind::Down(A))
        .filter(|it| it.end_event.is_none());
    story.parts.retain(|part| crash.is_none_or(|crash| part.event < crash.start_event));
    new_lease(run, story, grant);
    takeover::tell(run, story)?;
    told.into_iter().collect()
}

/// Tells chapter 1 with the pattern switched on. Its script ends before the holder fails.
pub(super) fn first_holder(run: &Run, story: &mut Telling) -> Option<()> {
    lock_with_limit(run.settings, story);
    let grant = Grant::after(run, 0).filter(|it| it.to == A)?;
    run.settings.is_enabled(Line::OneAtATime).then_some(())?;
    gets_key(run, story, grant);
    first_write(run, story, grant)?;
    same_price(run, story)
}

/// Tells the first new lease before the holder's last crash that no other part tells. Later parts
/// would otherwise skip its token.
fn new_lease(run: &Run, story: &mut Telling, first: Grant) -> Option<()> {
    let told = story.parts.last()?.event;
    let crash = next_fault_interval(run, told, &FaultIntervalKind::Down(A));
    let until = crash.map_or(told, |it| it.start_event);
    let grants = std::iter::successors(Grant::after(run, first.at), |it| Grant::after(run, it.at));
    let is_untold = |grant: &Grant| story.parts.iter().all(|part| part.event != grant.at);
    let grant = grants.take_while(|it| it.at < until).find(is_untold)?;
    let part = story.part("new-lease", grant.at, "A new lease");
    let token = marked_token(part, grant.token);
    part.focus(intern_all([node_key(grant.to)]));
    part.say(format!("[[{}]] has asked again and gets a new lease, with {token}.", node(grant.to)));
    sort_by_key(&mut story.parts, |part| part.event);
    Some(())
}

/// Tells the write of Node B, if that node has got a lease beside Node A's.
fn two_holders(run: &Run, story: &mut Telling) -> Option<()> {
    let at = Update::stored(run, B, 96)?.ended;
    for id in [A, B] {
        time_left(run, id, at).filter(|_| run.crash_or_pause(id, at).is_none())?;
    }
    story.part("two-holders", at, "Two nodes hold the lease").focus(NODE_B).say(
        "[[Node B]] has asked too, and holds a lease while [[Node A]] still uses its own. As if \
         it had taken over, [[Node B]] sets the price to $96. [[Node A]] is not told.",
    );
    Some(())
}

fn first_write(run: &Run, story: &mut Telling, grant: Grant) -> Option<()> {
    let write = Update::stored(run, A, 95)?;
    second_token(run, story, "asks-twice", grant, write.ended);
    holder_writes(run.settings, story, write)
}

fn lock_with_limit(lease: &Lease, story: &mut Telling) {
    let part = story.part("lock-with-limit", 0, "A lock with a time limit");
    part.focus(grantor_focus(lease)).cues(&[cue::DEFINITION]).keep_cues();
    part.say("Traders lose money if nodes disagree on a stock's price.");
    part.say("Only the holder of a lease, a lock that expires, may set it.");
    if lease.coordinators() == 1 {
        part.say("[[Node A]] asks a separate server, the [[coordinator]], for the lease.");
    } else {
        part.say(
            "[[Node A]] asks for the lease, which two of the three coordinators, a majority, must \
             grant.",
        );
    }
}

fn gets_key(run: &Run, story: &mut Telling, grant: Grant) {
    let lease = run.settings;
    let part = story.part("gets-key", grant.at, "One node gets the key").focus(NODE_A).keep_cues();
    let grantor = capitalize(grantor(lease));
    part.say(format!("{grantor} grants [[Node A]] the lease, drawn as a key."));
    if lease.is_enabled(Line::GrowingToken) {
        part.cues(&[cue::TOKEN]).say("Each new lease gets a higher number, called its [[token]].");
    } else {
        part.say("In this run, every lease has the same number, or [[token]].");
    }
    if lease.is_enabled(Line::ShowNewToken) {
        part.say(format!("With token {},", grant.token));
    } else {
        part.say("Without showing its token,");
    }
    part.say(match connection_obstacle(run, A, lease.store(), grant.at) {
        None => "[[Node A]] now loads the price from the [[store]].",
        Some(_) => "[[Node A]] now tries to reach the [[store]].",
    });
    if Margin::of(lease) == Margin::Safe && lease.term() < lease.lease {
        part.detail(
            "Both sides count down the time that is left. The countdown of Node\u{a0}A starts \
             when it asks, and the coordinator's a moment later. Node\u{a0}A also stops early, to \
             be safe. Each side measures only a duration, so a clock that shows the wrong time of \
             day does no harm.",
        );
    }
}

/// Returns the event at which Node B learns that Node A holds the lease.
fn rejection(run: &Run) -> Option<u32> {
    first_event(run, 0, &|by, note| by == B && *note == Note::Denied { why: Why::Held(A) })
}

fn stops_first(run: &Run, story: &mut Telling, grant: Grant) -> Option<()> {
    let lease = run.settings;
    let rejected = rejection(run).filter(|at| run.time_between(0, *at).0 < lease.lease.0 / 2);
    let at = rejected.unwrap_or(0).max(grant.at);
    if has_clock_fault(run, at) {
        return None;
    }
    let part = story.part("stops-first", at, "When the holder stops");
    // A narrow scene with more nodes or coordinators may have no room for the timeline.
    part.focus(if lease.coordinators() == 1 && lease.nodes == 2 { &["inset"] } else { NODE_A });
    part.cues(&[cue::TIMELINE]).keep_cues();
    let grantor = capitalize(grantor(lease));
    let effect = if rejected.is_some() { ", so it rejects [[Node B]]" } else { "" };
    part.say(format!("{grantor} reserves the lease for {}{effect}.", lease.lease));
    part.say(margin_text(lease));
    if Margin::of(lease) == Margin::Safe {
        part.title = "The holder stops first";
        margin_limit(lease, part.cues(&[cue::MARGIN, cue::TIMELINE]));
    }
    Some(())
}

fn margin_text(lease: &Lease) -> String {
    let term = lease.term();
    let gap = rounded(Span(true_term(lease).0.abs_diff(lease.lease.0)));
    let drifting = |effect: &str| {
        format!("[[Node A]] counts {term} on a clock that runs {}. {effect}", drift(lease))
    };
    match Margin::of(lease) {
        Margin::Safe if lease.skew_ppm == 0 => format!(
            "[[Node A]] uses the lease for only {term}. So even with a slightly slow clock, it \
             stops writing before the lease ends."
        ),
        Margin::Safe if lease.skew_ppm < 0 => {
            drifting(&format!("That shrinks the [[margin]], but it still stops {gap} early."))
        }
        Margin::Safe => drifting(&format!("A fast clock is safe: the node stops {gap} early.")),
        Margin::Zero if lease.skew_ppm == 0 => {
            let setting = if lease.is_enabled(Line::Margin) {
                format!("“Holder stops after” at {term}")
            } else {
                "no early stop".to_string()
            };
            format!(
                "With {setting}, [[Node A]] uses all of it. Without a [[margin]], even a slightly \
                 slow clock would stop it too late."
            )
        }
        Margin::Zero => drifting("That takes the whole lease, so no [[margin]] is left."),
        Margin::Exceeded => drifting(&format!("Without a renewal, it would stop {gap} too late.")),
        Margin::NeverStops => "Ignoring its deadline, [[Node A]] would go on using the \
                               lease even after it has expired."
            .to_string(),
        Margin::WallClock => "Instead of counting down, [[Node A]] stops at a time of day. \
                              That is too late if its clock is behind."
            .to_string(),
        Margin::StartsLate => format!(
            "In this run, [[Node A]] counts {term} from the grant's \
             arrival. A delayed grant could make it stop too late."
        ),
    }
}

/// Adds an example of too much drift, if the margin is about a third of the lease.
fn margin_limit(lease: &Lease, part: &mut ToldPart) {
    let term = lease.term();
    if (3 * term.0).abs_diff(2 * lease.lease.0) < lease.lease.0 / 10 {
        part.detail(format!(
            "The margin has a limit. If the holder's clock runs at 60% of the right speed, its \
             {term} really take {}. That is longer than the lease, so two nodes can hold it at \
             once. Kubernetes, a tool for running servers, also keeps a third as a margin.",
            true_span(term, 600_000)
        ));
    }
}

fn holder_writes(lease: &Lease, story: &mut Telling, write: Update) -> Option<()> {
    let token = Some(write.token).filter(|token| *token > 0)?;
    let part = story.part("holder-writes", write.ended, "The holder sets the price");
    part.focus(&["store"]).keep_cues().say(format!("[[Node A]] writes $95 with token {token}."));
    match without_fencing(lease) {
        Some(setting) => part.say(format!(
            "{setting}, the [[store]] would also accept a late write from a former holder. The \
             next chapter is about such a write."
        )),
        None => part.cues(&[cue::FENCING]).say(
            "Like a gate, the [[store]] remembers the highest token it has seen and keeps out \
             lower ones. A token used this way is called a [[fencing token]].",
        ),
    };
    Some(())
}

fn same_price(run: &Run, story: &mut Telling) -> Option<()> {
    let first = Trade::after(run, 0, A).filter(|it| it.paid == Some(95))?;
    let second = Trade::after(run, 0, B).filter(|it| it.paid == Some(95))?;
    let at = first.ended.max(second.ended);
    // If Trader 2 has missed its turn, this is its trade after the holder's crash.
    if run.time_between(0, at) >= run.settings.lease || time_left(run, B, at).is_some() {
        return None;
    }
    let part = story.part("same-price", at, "Both traders see $95");
    part.focus(TRADERS).cues(&[cue::BOTH_TRADES]);
    if first.is_from_copy(run) {
        part.say("No other node may change the price, so [[Node A]] can answer from its own copy.");
    } else {
        part.say("[[Node A]] has no confirmed copy when it is asked, so it fetches the price.");
    }
    part.say("[[Node B]] has no lease, so it reads from the [[store]].");
    Some(())
}

fn renews(run: &Run, story: &mut Telling) -> Option<()> {
    let lease = run.settings;
    let at = first_event(run, 0, &|by, note| by == A && matches!(note, Note::Renewing { .. }))?;
    let left = rounded(time_left(run, A, at)?);
    let clock = if lease.skew_ppm == 0 { "" } else { " by its own clock" };
    let part = story.part("renews", at, "Renew before time runs out").focus(NODE_A);
    if lease.term().0 < lease.lease.0 / 2 {
        part.say(format!("“Holder stops after” allows only {} without a renewal,", lease.term()));
    } else {
        part.say("A lease expires unless it is renewed,");
    }
    part.say(format!(
        "so [[Node A]] sends [[Renew]] every {}{clock}. This first one goes out with {left} left.",
        lease.renew
    ));
    if Margin::of(lease) == Margin::Safe {
        part.detail(
            "If no reply comes, Node A stops using the lease when its own countdown ends. So a \
             holder that is cut off from the coordinator stops before another node may start.",
        );
    }
    Some(())
}

/// Tells that Node A reaches its deadline before any node or connection has failed.
fn lapses(run: &Run, story: &mut Telling) -> Option<()> {
    let lease = run.settings;
    let is_early =
        |event: &u32| run.trace.fault_intervals.iter().all(|fault| fault.start_event > *event);
    let is_lapse = |by, it: &Note| by == A && matches!(it, Note::Lost { why: Loss::Expired, .. });
    let lapse = first_event(run, 0, &is_lapse).filter(is_early)?;
    let again = Grant::after(run, lapse).filter(|it| it.to == A && is_early(&it.at));
    let at = again.map_or(lapse, |grant| grant.at);
    let part = story.part("lapses", at, "The holder misses its deadline").focus(NODE_A);
    part.say(format!("A renewal must be confirmed within {}, but", lease.term()));
    if lease.renew >= lease.term() {
        part.say(format!("[[Node A]] would renew only after {}.", lease.renew));
    } else {
        part.say("no such reply reaches [[Node A]] in time.");
    }
    match again {
        Some(grant) => {
            let token = marked_token(part, grant.token);
            part.say(format!("So it has stopped and asked for a new lease, which has {token}."))
        }
        None => part.say("So it stops using the lease, and needs a new one."),
    };
    Some(())
}

fn no_write(run: &Run, story: &mut Telling) -> Option<()> {
    let at = Update::find(run, B, 97).filter(|it| it.fate == Fate::NoLease)?.ended;
    let part = story.part("no-write", at, "No lease, no write").focus(NODE_B);
    if has_renewed(run, A, at) {
        part.cues(&[cue::RENEWED]).say("[[Node A]] has renewed its lease.");
    }
    part.say(
        "[[Node B]] is asked to set the price to $97, but it holds no lease, so it [[rejects]] the \
         request.",
    );
    if rejection(run).is_some_and(|rejected| rejected < at) {
        part.detail(
            "The holder never tells the other nodes that it has the lease. Node\u{a0}B learned who \
             holds it from the coordinator's rejection, but it does not need to know. A node \
             writes only under a grant of its own.",
        );
    }
    Some(())
}
