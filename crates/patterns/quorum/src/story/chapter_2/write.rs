//! The parts of chapter 2 about Doctor 1's write.

use crate::story::Run;
use crate::story::choices::majority;
use crate::story::facts::{Clinics, Cluster, Request};
use crate::story::phrases::{
    all_clinics, counted, focus_on, form, setting, spelled, subject, why_too_few,
};
use lesson::kit::words::capitalize;
use lesson::run::trace::{FaultIntervalKind, InterventionSource};
use lesson::telling::{Telling, intern_label};

pub(super) fn begins(run: &Run, story: &mut Telling, write: &Request) -> Option<()> {
    let (sent, _) = write.sent?;
    let title =
        form(run.settings.n, "The write goes to the clinic", "The write goes to every clinic");
    let part = story.part("to-every-clinic", sent, title).focus(&["writer"]);
    let down = Cluster::at(run, sent, write.op.node).down;
    if !down.is_empty() {
        part.say(format!("{} [[crashed]].", subject(down, "has", "have")));
    }
    part.say("[[Doctor 1]] records a penicillin allergy as version 2 (v2).");
    if sent > write.begin {
        part.say("With Write-back on, she had to ask for the highest version first.");
    }
    part.say(format!("Her coordinator sends it to {} and starts counting.", all_clinics(run)));
    if run.settings.uses_timestamps() {
        part.detail(
            "Every write also gets a timestamp, the time at which it was made. Of two versions, \
             the one with the later timestamp counts as newer.",
        );
    }
    Some(())
}

/// Tells the chapter's own crash in a run whose write never begins.
pub(super) fn scripted_crash(run: &Run, story: &mut Telling) {
    let script = run
        .trace
        .interventions
        .iter()
        .filter(|intervention| !matches!(intervention.source, InterventionSource::Link(_)));
    for interval in &run.trace.fault_intervals {
        if let FaultIntervalKind::Down(id) = interval.kind
            && script.clone().any(|intervention| intervention.event == Some(interval.start_event))
        {
            let part =
                story.part("to-every-clinic", interval.start_event, "The chapter’s own crash");
            part.focus(focus_on(&[], "clinic", Clinics::only(id)));
            part.say(format!(
                "{} has [[crashed]], as it always does in this chapter.",
                run.trace.name(id)
            ));
        }
    }
}

pub(super) fn ends(run: &Run, story: &mut Telling, write: &Request) -> Option<()> {
    let w = run.settings.w;
    let acks = counted(w, "ACK");
    let cluster = write.at_end(run);
    if !write.is_confirmed(run)? {
        let part = story.part("three-acks", write.end, intern_label(format!("Waiting for {acks}")));
        let why = why_too_few(run, write);
        part.focus(focus_on(&["writer", "write-row"], "clinic", cluster.down));
        part.say(format!("The write needs {acks} ({}), but {why}.", setting('W', w)));
        let missing = Clinics::all(run).without(write.quorum());
        let found = write.obstacles(run, missing, write.end);
        // More kinds of obstacle leave no room for the consequence.
        part.say(if missing != found.down.with(found.cut) {
            "So the write fails."
        } else {
            "So the write fails, and [[Doctor 1]] cannot tell whether the allergy was saved."
        });
        return Some(());
    }
    let title = format!("{} {} the write", capitalize(&acks), form(w, "confirms", "confirm"));
    let has_other_holder = !cluster.holders.without(write.quorum()).is_empty();
    let is_usual = w == majority(run.settings) || w == run.settings.n;
    let cause = if is_usual { String::new() } else { format!("With {}, ", setting('W', w)) };
    story.part("three-acks", write.end, intern_label(title)).focus(&["write-row"]).say(format!(
        "{} stored the allergy{}. {} the [[write quorum]]. {cause}[[Doctor 1]] {}.",
        subject(write.quorum(), "has", "have"),
        if has_other_holder { " and replied first" } else { "" },
        form(w, "It forms", "They form"),
        waits_no_longer(run, write, &cluster)
    ));
    Some(())
}

/// Returns a predicate about the clinics outside the write quorum.
fn waits_no_longer(run: &Run, write: &Request, cluster: &Cluster) -> String {
    let others = Clinics::all(run).without(write.quorum());
    let down = others.among(cluster.down);
    let slow = write.obstacles(run, others.among(cluster.old).without(down), write.end);
    let slow = slow.late.with(slow.delayed);
    let whom = match (others.len(), down.len(), slow.len()) {
        (0, ..) => return "is told that it is saved".to_string(),
        (1, 1, _) => "[[crashed]] clinic".to_string(),
        (1, ..) => "other clinic".to_string(),
        (2, 1, 1) => "slow clinic or the [[crashed]] one".to_string(),
        (count, ..) => format!("other {}", spelled(count)),
    };
    format!("does not wait for the {whom}")
}
