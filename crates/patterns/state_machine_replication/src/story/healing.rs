//! The last parts of chapter 3: the fate of the alert once the network heals.

use super::Run;
use super::facts::cluster::{Step, nodes_of, running_where, wins};
use super::facts::partition::{Partition, Stuck};
use super::facts::requests::{Append, Request};
use super::wording::{LOGS, MACHINE_AND_LOGS, USUAL_TIMEOUT, doing, name, term};
use crate::checks::paper::{FIGURE_7, FIGURE_8_D};
use crate::engine::algorithm::Line;
use crate::engine::machine::Status;
use crate::scene::cue;
use crate::text::names;
use lesson::kit::words::english_list;
use lesson::live::duration;
use lesson::telling::{Question, Telling, ToldPart, intern_label};

pub(super) fn tell(
    run: &Run,
    story: &mut Telling,
    partition: &Partition,
    stuck: Option<&Stuck>,
) -> Option<()> {
    let alert = partition.alert;
    let commit = alert.commits(run).first().copied();
    let append = commit.and_then(|commit| alert.appends(run, commit.at).pop());
    let mut removals = alert.removals(run);
    removals
        .retain(|it| it.at > partition.healed && stuck.is_some_and(|of| of.holders().has(it.node)));
    let told = story.parts.last()?.event;
    let part = heals(story, partition);
    match stuck {
        Some(stuck) if append == Some(stuck.append) => survives(run, part, stuck, commit?),
        Some(stuck) if !removals.is_empty() => {
            overwritten(run, part, stuck, &removals, append, told)?;
        }
        _ => _ = part.say("The network heals, so messages get through again."),
    }
    let Some(commit) = commit else { return confirmed_and_lost(run, story, &alert) };
    let part = shutdown(run, story, &alert, append?, commit)?;
    if run.settings.election != USUAL_TIMEOUT {
        let length = duration(run.time_between(partition.at, partition.healed));
        part.say(format!("This run's partition lasted {length}."));
    }
    Some(())
}

fn heals<'t>(story: &'t mut Telling, partition: &Partition) -> &'t mut ToldPart {
    story.part("heals", partition.healed, "The network heals").focus(LOGS)
}

fn fate_of(stuck: &Stuck) -> Question {
    let text = intern_label(format!(
        "The network heals. What happens to entry {}, the alert, on {}?",
        stuck.append.index,
        names::nodes(stuck.holders())
    ));
    let options = &["It is overwritten", "It is committed", "It moves to the end of the log"];
    Question { text, options }
}

fn survives(run: &Run, part: &mut ToldPart, stuck: &Stuck, commit: Step) {
    let leads = match wins(run, part.event, commit.at).last() {
        Some(win) => {
            part.event = win.at;
            format!("wins {}", term(part, win.term))
        }
        None => "leads".to_string(),
    };
    part.say(format!(
        "The network heals, and {} {leads}. Its log has the alert as entry {}, so it copies that \
         entry instead of overwriting it.",
        name(commit.node),
        stuck.append.index
    ));
    let reason = "The other side has committed nothing in its place, and the leader still has it.";
    part.answer_question(fate_of(stuck), "It is committed", reason);
}

/// Tells the repair of the logs. `resent` is the entry in which the alert is committed instead.
/// The earlier parts cover the run up to the event `told`.
fn overwritten(
    run: &Run,
    part: &mut ToldPart,
    stuck: &Stuck,
    removals: &[Step],
    resent: Option<Append>,
    told: u32,
) -> Option<()> {
    part.event = removals.last()?.at;
    let win = *wins(run, 0, part.event).last()?;
    let leader = name(win.node);
    let sends = if win.at > told { "wins a new election and sends" } else { "can now send" };
    let nodes = nodes_of(run, removals);
    let index = stuck.append.index;
    let overwrite =
        if nodes.count() == 1 { "That node overwrites its" } else { "They overwrite their" };
    part.cues(&[cue::OVERWRITTEN]).say(format!(
        "{leader} {sends} its log to {}. {overwrite} entry {index}, the old alert. Raft \
         allows this because that entry was [[never committed]].",
        english_list(&nodes.iter().map(name).collect::<Vec<_>>())
    ));
    if let Some(resent) = resent.filter(|_| nodes == stuck.holders()) {
        let reason = format!(
            "The new leader has a different entry {index}, and followers copy the leader's log. \
             The alert appears as entry {} only because the sensor sends it again.",
            resent.index
        );
        part.answer_question(fate_of(stuck), "It is overwritten", reason);
    }
    if run.settings.is_enabled(Line::EntryBefore) {
        part.detail(format!(
            "Each AppendEntries names the index and term of the entry before the new ones. A \
             follower that lacks that entry rejects the message, and the leader tries an earlier \
             one. This is the consistency check. Here the logs agree up to entry {}, so only what \
             follows is replaced.",
            index - 1
        ));
    } else {
        part.cues(&[]);
    }
    part.detail(
        "Figure 7 of the Raft paper shows logs that differ more. In Figure 8, an entry from an \
         earlier term is replaced although a majority stores it.",
    );
    part.button("See six logs repaired", FIGURE_7);
    part.button("See an old entry replaced", FIGURE_8_D);
    Some(())
}

/// Tells an alert that a leader confirmed without a majority, and that no leader commits.
fn confirmed_and_lost(run: &Run, story: &mut Telling, alert: &Request) -> Option<()> {
    alert.answer(run).filter(|_| !run.settings.is_enabled(Line::CommittedOnly))?;
    let end = run.trace.last();
    let unaware = running_where(run, end, &|it| it.machine.view.status == Status::Running);
    story.part("retry", end, "What is left of the alert").focus(MACHINE_AND_LOGS).say(format!(
        "The old leader confirmed the alert before any commit, so [[Sensor 1]] does not send it \
         again. The machine is [[shut down]], yet {} [[running]].",
        doing(unaware, "say")
    ));
    Some(())
}

fn shutdown<'t>(
    run: &Run,
    story: &'t mut Telling,
    alert: &Request,
    append: Append,
    commit: Step,
) -> Option<&'t mut ToldPart> {
    let applications = alert.applications(run);
    if applications.first()?.at < commit.at {
        return None;
    }
    // The picture waits until the followers have applied the alert and replied.
    let settled = run.trace.record(applications.last()?.at).time.after(run.settings.delay);
    let at = run.trace.event_at(settled).max(story.parts.last()?.event);
    let tries = alert.tries(run, append.at);
    let index = append.index;
    let part = story.part("retry", at, "The sensor's retry").focus(MACHINE_AND_LOGS);
    if tries > 1 {
        let new = if wins(run, alert.sent, append.at).is_empty() { "" } else { "new " };
        part.say(format!(
            "[[Sensor 1]] got no reply, so it kept sending the alert. Try {tries} reaches the \
             {new}leader and is committed as entry {index}."
        ));
    } else {
        part.title = "The alert takes effect";
        let is_inherited = !wins(run, append.at, commit.at).is_empty();
        let later = if is_inherited && run.settings.is_enabled(Line::OwnTerm) {
            " and an entry of the new term"
        } else {
            ""
        };
        part.say(format!("A majority now stores the alert{later}, so entry {index} is committed."));
    }
    let heat = alert.age(run, commit.at);
    if tries > 1 && tries == alert.tries(run, at) && heat == run.time_between(alert.sent, commit.at)
    {
        part.cues(&[cue::TRIES]);
    }
    Some(
        part.say(format!("The machine is [[shut down]] after overheating for {}.", duration(heat))),
    )
}

/// Ends the chapter for a node that is a majority by itself.
pub(super) fn single_node(run: &Run, story: &mut Telling, partition: &Partition) -> Option<()> {
    let commit = *partition.alert.commits(run).first().filter(|it| it.at < partition.healed)?;
    story.part("minority-stuck", commit.at, "The alert").focus(MACHINE_AND_LOGS).say(
        "The machine [[overheats]]. With “Nodes” set to 1, [[Node A]] is a majority by itself, so \
         it commits the alert and the machine is [[shut down]].",
    );
    heals(story, partition).say(
        "The network heals, and there is no second log to repair. But the other side could not \
         reach any node, so an alert from there would have had to wait until now.",
    );
    Some(())
}
