//! The result of one save or reload, and its cause.

use super::cluster::{failover, failover_setbacks};
use super::{
    Order, TOLERANCE, copy_setbacks, is_save, lacks_new_leader, message_obstacles, reasons,
};
use crate::checks::history::PageLoad;
use crate::engine::address::Address;
use crate::engine::algorithm::Line;
use crate::engine::cast::{FIRST_LEADER, name};
use crate::engine::message::Message;
use crate::engine::note::Note;
use crate::engine::protocol::newest_leader;
use crate::story::Run;
use crate::story::facts::leader_waits;
use crate::story::facts::requests::{End, Request, requests};
use crate::story::phrases::{confirmation_rule, session_gap};
use lesson::run::trace::FaultIntervalKind;
use lesson::telling::{DeliveryObstacle, Outcome};
use pieces::causes::{because_clause, obstacle_clause, outage, with_wait_and_holdups};

/// Returns the outcome of `order`, which is one of `orders`.
pub(super) fn outcome(run: &Run, order: &Order, orders: &[Order]) -> Outcome {
    let subject = subject(order, orders);
    let Some(request) = requests(run).find(|it| Some(it.began) == order.event) else {
        let why =
            because_clause(run, run.crash_or_pause(order.node, order.due_event), order.due_event);
        return Outcome::new(order.due_event, format!("{subject} does not take place."))
            .because(format!("The app sends nothing{why}."))
            .row(&order.key, &subject, "Not sent")
            .failed();
    };
    let mut failures = 0;
    let (result, cell, cause) = match request.end {
        End::Confirmed => {
            if let Some((outcome, cell)) = after_failover(run, &request, orders) {
                return outcome.row(&order.key, &subject, cell);
            }
            let faults = reasons(run, "although", &save_setbacks(run, &request), request.ended);
            let cause = format!("{} It arrives{faults}.", confirmation_rule(run));
            let cause = if faults.is_empty() { confirmation_rule(run) } else { cause };
            ("is confirmed".to_string(), "Saved".to_string(), cause)
        }
        End::Page(page) => {
            let address = &page.reply.address;
            let is_stale = page.missed.is_some() || page.went_back_from.is_some();
            failures = usize::from(is_stale);
            let (stale, mark) = if is_stale { ("the stale ", " (stale)") } else { ("", "") };
            let cell = format!("{}{mark}", short(address));
            (format!("shows {stale}{address}"), cell, why_shown(run, &request, page))
        }
        End::KeptNewer(address) => {
            let cause = "By luck, “Saved” overtakes an older page, which the app ignores.";
            (format!("shows {address}"), short(address), cause.to_string())
        }
        End::TimedOut | End::Abandoned | End::Open => {
            let is_replaced = matches!(request.end, End::Abandoned);
            let when = if is_replaced { " before the next request" } else { "" };
            return Outcome::new(request.ended, format!("{subject} gets no answer{when}."))
                .because(why_unanswered(run, &request))
                .row(&order.key, &subject, "No answer")
                .failed();
        }
    };
    let outcome = Outcome::new(request.ended, format!("{subject} {result}.")).because(cause);
    let outcome = outcome.row(&order.key, &subject, &cell).failed_results(failures);
    let mut outcome =
        with_wait_and_holdups(run, outcome, order.time.unwrap_or_default(), TOLERANCE);
    if request.held.is_some() || is_save(order) && save_setbacks(run, &request).len() > 1 {
        // The cause already says why the request waits for a copy.
        outcome.fault_delays.retain(|it| Some(it.obstacle) == own_setback(run, &request));
    }
    outcome
}

fn short(address: &Address) -> String {
    if matches!(address, Address::Other(_)) { "Other".to_string() } else { address.to_string() }
}

fn subject(order: &Order, orders: &[Order]) -> String {
    let alike = orders.iter().filter(|it| it.node == order.node && is_save(it) == is_save(order));
    let kind = if is_save(order) { "save" } else { "reload" };
    let place = match alike.clone().take_while(|it| it.key != order.key).count() {
        0 if alike.count() == 1 => "",
        0 => "first ",
        1 => "second ",
        earlier => return format!("{}’s {kind} {}", name(order.node), earlier + 1),
    };
    format!("{}’s {place}{kind}", name(order.node))
}

/// Returns the fate of a confirmed save and its cell, if a failover follows it or loses it.
fn after_failover(run: &Run, save: &Request, orders: &[Order]) -> Option<(Outcome, &'static str)> {
    let address = save.saves?;
    let (leader, newest) = newest_leader(run.end.world);
    let node = name(leader);
    let promoted = run.events_with_note(|note| matches!(note, Note::Promoted { .. })).pop();
    let event = promoted
        .or_else(|| leaders_return(run, orders))
        .unwrap_or(run.trace.last())
        .max(save.ended);
    let change = format!("{}’s saved change to {address}", name(save.user));
    let mut lost = run.end.world.history().lost_by(newest);
    if lost.any(|it| it.user == save.user && it.address == *address) {
        let copies = message_obstacles(run, event, &|it, _| {
            (it.name.from, it.name.to) == (save.node, leader)
        });
        let why = reasons(run, "because", &copies, event);
        let cause = format!("{node} becomes the leader without a copy of the change{why}.");
        let outcome = Outcome::new(event, format!("The failover loses {change}.")).failed();
        return Some((outcome.because(cause), "Saved, then lost"));
    }
    let order =
        orders.iter().find(|it| it.node == run.settings.manager() && it.due_event > save.began)?;
    let cause = if promoted.is_none() {
        let why = failover(run, order).cause;
        format!("No new leader overwrites it. {why}")
    } else if leader_waits(run) {
        format!("“Saved” waited for a copy, and the new leader, {node}, has the change.")
    } else {
        format!(
            "By luck, {node} has the change when it is promoted. {}",
            failover(run, order).cause
        )
    };
    Some((Outcome::new(event, format!("{change} survives.")).because(cause), "Saved"))
}

/// Returns the event at which the first leader restarts, if every order is due before that.
fn leaders_return(run: &Run, orders: &[Order]) -> Option<u32> {
    let crash = run
        .trace
        .fault_intervals
        .iter()
        .rfind(|it| it.kind == FaultIntervalKind::Down(FIRST_LEADER))?;
    crash.end_event.filter(|restart| orders.iter().all(|order| order.due_event < *restart))
}

/// Returns a clause about the faults that have hit the latest save before `read`, or its “Saved”.
fn why_unsaved(run: &Run, read: &Request) -> String {
    let order = run.orders().into_iter().rfind(|it| is_save(it) && it.due_event < read.began);
    let mut faults = Vec::from_iter(order.and_then(|it| run.crash_or_pause(it.node, it.due_event)));
    let save = requests(run).filter(|it| it.saves.is_some() && it.began < read.began).last();
    faults.extend(
        save.map(|it| save_setbacks(run, &Request { ended: read.began, ..it })).unwrap_or_default(),
    );
    reasons(run, "because", &faults, read.ended)
}

fn why_shown(run: &Run, read: &Request, page: &PageLoad) -> String {
    let node = name(read.node);
    let answered = read.answered.unwrap_or(read.ended);
    let appends = run.events_with_note(|note| matches!(note, Note::Appended { .. }));
    if appends.iter().all(|at| *at > answered) {
        let why = why_unsaved(run, read);
        return format!("That is still current. The leader has taken no change{why}.");
    }
    let copies = copy_setbacks(run, read.node, answered);
    let why = reasons(run, "because", &copies, answered);
    let is_lost =
        page.missed.as_ref().is_some_and(|it| it.position.epoch < page.reply.position.epoch);
    let loss = is_lost.then_some("The new leader’s log lacks the saved change.");
    if read.held.is_some() {
        let faults = [copies, failover_setbacks(run, answered)].concat();
        let why = reasons(run, "because", &faults, answered);
        let end = loss.or(lacks_new_leader(run).then_some("No follower takes over meanwhile."));
        let end = end.unwrap_or("It answers once it has caught up.");
        return format!("{node} is behind and holds the read{why}. {end}");
    }
    if let Some(loss) = loss {
        return loss.to_string();
    }
    if page.missed.is_none() && page.went_back_from.is_none() {
        if page.reply.address == Address::INITIAL && page.reply.position.length == 1 {
            let why = why_unsaved(run, read);
            return format!(
                "No “Saved” came before this reload{why}. So {node} need not show the change yet, \
                 and its page does not count as stale."
            );
        }
        let mut delays = message_obstacles(run, answered, &|it, _| it.send_event == read.began);
        delays.extend(pause_before(run, read));
        let conjunction = if delays.is_empty() { "although" } else { "while" };
        let why = reasons(run, conjunction, &[copies, delays].concat(), answered);
        return format!("The change reaches {node} before the read does{why}.");
    }
    let is_own = page.missed.as_ref().is_some_and(|save| save.user == read.user);
    let rule = if is_own { Line::RememberWrite } else { Line::RememberRead };
    let earlier = requests(run).filter(|it| it.user == read.user && it.began < read.began);
    let is_after_failure = earlier.last().is_some_and(|it| matches!(it.end, End::Abandoned));
    let no_wait = match session_gap(run, rule) {
        Some(gap) => format!("With {gap}, the read does not wait."),
        None if is_after_failure => {
            "The previous reload got no page, so the session has not moved, and this read does \
             not wait."
                .to_string()
        }
        None => format!(
            "{}’s session has not seen it either, so the read does not wait.",
            name(read.user)
        ),
    };
    format!("{node} lacks the change{why}. {no_wait}")
}

/// Returns the first fault that hits the request or its reply.
fn own_setback(run: &Run, request: &Request) -> Option<DeliveryObstacle> {
    let all = message_obstacles(run, request.ended, &|message, _| {
        let is_reply =
            Some(message.send_event) == request.answered && message.name.to == request.user;
        is_reply || message.send_event == request.began
    });
    all.first().copied()
}

/// Returns the faults that hit a save, its reply, or more copies and ACKs than it can spare.
fn save_setbacks(run: &Run, save: &Request) -> Vec<DeliveryObstacle> {
    let mut all = message_obstacles(run, save.ended, &|message, payload| {
        let is_own = leader_waits(run) && [message.name.from, message.name.to].contains(&save.node);
        is_own && matches!(payload, Message::Replicate { .. } | Message::Ack { .. })
    });
    if all.len() <= (run.settings.followers() - run.settings.acks_needed()).into() {
        all.clear();
    }
    all.extend(own_setback(run, save));
    all
}

fn why_unanswered(run: &Run, request: &Request) -> String {
    let Request { user, began, ended, .. } = *request;
    let node = name(request.node);
    let is_answered = request.answered.is_some_and(|event| event < ended);
    // A request that a node is still working on has overcome its own delay.
    let is_at_node = !is_answered && request.held.is_some();
    if let Some(obstacle) = own_setback(run, request).filter(|_| !is_at_node) {
        let why = obstacle_clause(run, obstacle, ended);
        let is_lost = !matches!(obstacle, DeliveryObstacle::Late(..) | DeliveryObstacle::Paused(_));
        let is_unseen = request.answered.is_none() && request.held.is_none();
        return match request.saves {
            _ if is_lost && is_unseen => format!("The request never arrives, because {why}."),
            _ if !is_answered => format!("The request is not handled in time, because {why}."),
            Some(_) => format!("{node} has saved the change and confirms it, but {why}."),
            None => format!("{node} sends the page, but {why}."),
        };
    }
    if let Some(obstacle) = outage(run.trace, user, began, ended) {
        return format!(
            "The app takes no reply, because {}.",
            obstacle_clause(run, obstacle, ended)
        );
    }
    let stopped = outage(run.trace, request.node, began, ended).filter(|_| !is_answered);
    if request.held.is_some() && !is_answered {
        let (leader, leads) = run.at(ended, |now| {
            let (id, state) = newest_leader(now.world);
            (id, state.is_leader)
        });
        let mut faults = if leads { copy_setbacks(run, request.node, ended) } else { Vec::new() };
        faults.extend(failover_setbacks(run, ended));
        faults.extend(run.crash_or_pause(leader, ended).into_iter().chain(stopped));
        let why = reasons(run, "because", &faults, ended);
        let lack = if leads { "No page comes in time" } else { "The failover leaves no leader" };
        return format!("The read waits for a change that {node} lacks. {lack}{why}.");
    }
    let is_ignored = |it: &Note| matches!(it, Note::IgnoredRead | Note::IgnoredWrite);
    if run.events_with_note(is_ignored).iter().any(|at| run.trace.record(*at).cause == Some(began))
    {
        return format!("{node} ignores the request, because it does not lead at that moment.");
    }
    if !is_answered && request.saves.is_some() && leader_waits(run) {
        let faults = [save_setbacks(run, request), Vec::from_iter(stopped)].concat();
        let why = reasons(run, "because", &faults, ended);
        return format!("{node} does not get enough acknowledgments in time{why}.");
    }
    if matches!(request.end, End::Abandoned) {
        let why = because_clause(run, pause_before(run, request), ended);
        return format!(
            "The next request follows closely{why}, and the app waits only for that one."
        );
    }
    format!("The app gives up after its timeout of {}.", run.settings.timeout)
}

/// Returns the pause of its app that has kept `request` from being sent when it was due.
fn pause_before(run: &Run, request: &Request) -> Option<DeliveryObstacle> {
    let order = run.orders().into_iter().find(|it| it.event == Some(request.began))?;
    run.crash_or_pause(order.node, order.due_event)
}
