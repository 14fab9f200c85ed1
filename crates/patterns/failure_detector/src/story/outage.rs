//! Tells the reader's crash or cut among services with a monitor: the failover that it causes or
//! holds up, and the way back.

use super::facts::{Alarm, Facts, Run, Trouble};
use super::outcomes::outcomes;
use super::phrases::level;
use crate::engine::message::{
    FIRST, GATEWAY, MONITOR, Message, Note, ORCHESTRATOR, STANDBY, Site, name,
};
use crate::scene::cue::TRAFFIC;
use crate::scene::seconds;
use crate::{Action, Detector};
use lesson::telling::{Outage, Recovery, Row, Telling, ToldPart};
use pieces::causes::{because_clause, message_obstacle};
use sim::{NodeId, Span};

struct Case<'c> {
    facts: &'c Facts<'c>,
    outage: &'c Outage<'c>,
}

pub(super) fn outage(run: &Run, outage: &Outage, story: &mut Telling) -> Option<Recovery> {
    let settings = run.settings;
    (settings.detector == Detector::Phi && settings.action == Action::Failover).then_some(())?;
    let case = Case { facts: &Facts::find(run), outage };
    case.alarm(story);
    case.missed_alarm(story);
    case.lost_order(story);
    let Some(end) = outage.end else {
        return Some(Recovery::Pending {
            effects: &[],
            waiting: case.waiting(story.last_told_event()),
        });
    };
    case.moves(story, end, Site::Standby);
    case.moves(story, end, Site::Own);
    let waits = outage.changed_results.iter().filter(|it| it.event < run.trace.last());
    let settled = waits.map(|it| it.event).max().unwrap_or(end);
    Some(outage.recovery(story, settled, &case.cost(), case.lesson()))
}

/// Adds a part that shows the clients' way, unless a written part is at `event`.
fn part<'t>(
    story: &'t mut Telling,
    id: &'static str,
    event: u32,
    title: &'static str,
) -> Option<&'t mut ToldPart> {
    Some(story.untold_part(id, event, title)?.cues(&[TRAFFIC]).keep_cues())
}

impl Case<'_> {
    fn lacks(&self, node: NodeId) -> bool {
        self.outage.nodes.contains(&node)
    }

    /// Returns the first alarm that the outage causes.
    fn first_alarm(&self) -> Option<&Alarm<'_>> {
        self.facts.alarms.iter().find(|alarm| {
            let is_cut_off = self.facts.run.is_cut_off(alarm.service, MONITOR, alarm.at);
            let is_hit = self.outage.has_crashed(alarm.service)
                || is_cut_off && self.facts.trouble(alarm.service, alarm.since, alarm.at).is_none();
            is_hit && self.outage.lasts(alarm.at)
        })
    }

    /// Tells that alarm, and the failover that follows it.
    fn alarm(&self, story: &mut Telling) -> Option<()> {
        let (facts, alarm) = (self.facts, self.first_alarm()?);
        let service = alarm.service;
        let moved = facts.moved(service, Site::Standby, alarm.at);
        let moved = moved.filter(|at| facts.is_prompt(alarm, *at));
        let told = story.written_events();
        (!told.contains(&alarm.at)).then_some(())?;
        let mut event = moved.unwrap_or(alarm.at);
        // Between the parts about the late heartbeat, it would read as the fate of that one.
        if let Some((sent, arrived)) = story.event_of("slow-again").zip(story.event_of("adapts"))
            && (sent..=arrived).contains(&event)
            && self.outage.lasts(arrived + 1)
        {
            event = arrived + 1;
        }
        let part = part(story, "alarm", event, "The monitor decides")?;
        let limit = if facts.settings.model.is_graded() && alarm.gaps.is_some() {
            format!("φ has reached {}", level(facts.settings.phi))
        } else {
            "the timeout is up".to_string()
        };
        let effect = if moved.is_some() { ", and the [[standby]] has its clients" } else { "" };
        part.focus(&["monitor"]).say(format!(
            "For [[{}]], {limit} after {} of silence. So it counts as [[dead]]{effect}.",
            name(service),
            seconds(alarm.silence)
        ));
        part.say(if self.outage.has_crashed(service) {
            "No new instance can start on its crashed machine."
        } else {
            "That is a false alarm: the service runs, but its heartbeats do not cross the cut."
        });
        Some(())
    }

    /// Tells the first alarm of the baseline for which the monitor is down.
    fn missed_alarm(&self, story: &mut Telling) -> Option<()> {
        self.outage.has_crashed(MONITOR).then_some(())?;
        let (trace, usual) = (self.facts.run.trace, self.outage.baseline);
        let (service, event) = Run::read(usual, |run| {
            let alarms = Facts::find(run).alarms;
            let mut due =
                alarms.iter().map(|it| (it.service, trace.event_at(usual.record(it.at).time) + 1));
            due.find(|(_, event)| self.outage.lasts(*event) && *event <= trace.last())
        })??;
        let part = part(story, "missed-alarm", event, "A silence goes on")?;
        part.focus(&["monitor"]).say(format!(
            "By now, a running monitor would have declared [[{}]] dead.",
            name(service)
        ));
        part.say(match self.facts.trouble(service, event, event) {
            Some(Trouble::Crash) => "No monitor notices this crash, so its clients keep waiting.",
            _ => "That service has not crashed, so this time it is spared a needless restart.",
        });
        Some(())
    }

    /// Tells the first order that the outage stops, other than a start on a crashed machine.
    fn lost_order(&self, story: &mut Telling) -> Option<()> {
        let run = self.facts.run;
        let (event, index, order) = self.outage.losses.iter().find_map(|event| {
            let index = run.trace.record(*event).message? as usize;
            let order = match run.end.payloads[index] {
                Message::Route { service, to: Site::Standby, .. }
                | Message::Serve { service, .. } => {
                    format!("move the clients of [[{}]] to the standby", name(service))
                }
                Message::Replace { service, .. } => format!("replace [[{}]]", name(service)),
                _ => return None,
            };
            Some((*event, index, order))
        })?;
        let why =
            because_clause(run, message_obstacle(run, &run.trace.messages[index], event), event);
        part(story, "lost-order", event, "An order on its way")?.say(format!(
            "The order to {order} is lost{why}. The monitor repeats its orders every {}.",
            seconds(run.settings.retry())
        ));
        Some(())
    }

    fn waiting(&self, told: u32) -> Option<String> {
        let node = *self.outage.nodes.first()?;
        let text = match node {
            _ if !self.outage.has_crashed(node) => "No heartbeat or order can cross the cut.",
            MONITOR => "No silence is judged, so a crashed service is not replaced.",
            GATEWAY => "Every request has to pass through it, so no client gets an answer.",
            ORCHESTRATOR => "A service that counts as dead cannot be replaced.",
            STANDBY => "The clients of a failed service have nowhere to go.",
            _ if self.facts.is_on_standby(node, told + 1) => "Its clients stay on the [[standby]].",
            _ => "Its clients get no answers.",
        };
        Some(text.to_string())
    }

    /// Tells the first move of clients `to` a site that has waited for the repair at `end`.
    fn moves(&self, story: &mut Telling, end: u32, to: Site) -> Option<()> {
        let facts = self.facts;
        let told = story.last_written_event();
        let (at, service) = facts.run.notes(end).iter().find_map(|(at, _, note)| {
            let Note::Moved { service, to: site } = *note else { return None };
            let is_own = self.lacks(service) && (to == Site::Own || self.first_alarm().is_none());
            let has_waited = *at > told && self.outage.nodes.iter().any(|id| id.0 < FIRST);
            (site == to && (is_own || has_waited)).then_some((*at, service))
        })?;
        let who = name(service);
        if to == Site::Standby {
            part(story, "late-failover", at, "The standby takes over")?.say(format!(
                "The monitor has declared [[{who}]] dead, and the gateway now sends its clients to \
                 the [[standby]]."
            ));
        } else {
            part(story, "failback", at, "The clients move back")?.say(format!(
                "The monitor has a [[heartbeat]] from a new instance of [[{who}]]. So it trusts \
                 that service again, and the gateway moves its clients back."
            ));
        }
        Some(())
    }

    /// Tells the longest wait that the outage has added, or else its false alarms.
    fn cost(&self) -> String {
        let (noun, changed) = (self.outage.noun, &self.outage.changed_results);
        let usual = Run::read(self.outage.baseline, outcomes).unwrap_or_default();
        let wait = |row: &Row| row.compared_figure.map_or(0, |figure| figure.amount);
        let rows = changed.iter().filter_map(|it| it.row.as_ref());
        let added = rows.filter(|row| row.key.starts_with("clients-")).map(|row| {
            let before = usual.iter().filter_map(|it| it.row.as_ref()).find(|it| it.key == row.key);
            (wait(row).saturating_sub(before.map_or(0, wait)), &row.subject)
        });
        if let Some((added @ 1.., subject)) = added.max() {
            return format!(
                "Your {noun} has added {} without answers for {subject}.",
                seconds(Span(added))
            );
        }
        match changed.iter().find(|it| it.harm.failed_results > 0) {
            Some(failure) => failure.whole_result(),
            None => format!("No client has waited noticeably longer because of your {noun}."),
        }
    }

    fn lesson(&self) -> &'static str {
        let is_crash = !self.outage.crashes.is_empty();
        match self.outage.nodes.first().copied() {
            Some(GATEWAY) if is_crash => {
                "No detector protects the gateway, and all clients need it."
            }
            Some(MONITOR) if is_crash => "A failover needs a running detector.",
            Some(GATEWAY | ORCHESTRATOR | STANDBY) => {
                "Detecting a crash is not enough. The monitor has to repeat its orders."
            }
            _ if !is_crash => "To the monitor, a cut looks exactly like a crash.",
            _ => "Silence moves clients away, and a heartbeat brings them back.",
        }
    }
}
