//! The contents of a node's menu: its faults, each of its commands once, its clock and its disk.

use super::argument_form::ArgumentForm;
use super::clock_form::Clock;
use super::duration_form::DurationForm;
use super::operator_rows::operator_rows;
use super::parts::{list, note, nothing_allowed};
use super::{Contents, Form, Menu, Place};
use crate::panel::Panel;
use crate::stage::choices::{Choice, Effect, node_choices, status};
use crate::stage::effects::apply;
use crate::text::capitalize;
use lesson::CommandSpec;
use lesson::live::{AnyIntervention, ClickEffect};
use session::Session;
use sim::time::TRUE_RATE_PPM;
use sim::{NodeId, Span, Status};
use view::labels;
use yew::prelude::*;

/// The suggested duration of a slow fsync.
const SLOW_DISK: Span = Span(500_000);

pub(super) fn contents(menu: &Menu, node: NodeId, place: Option<&Place>) -> Contents {
    let Panel { session, send } = menu.panel;
    let name = session.trace.name(node);
    let body = match (session.selection.operator(), menu.form) {
        (Some(index), _) => html! {
            <>{ operator_rows(menu.panel, node, index) }{ menu.footer(&[], name) }</>
        },
        (_, Some(Form::Command(spec))) => html! {
            <ArgumentForm session={session.clone()} send={menu.perform(None)} {spec} {node} />
        },
        (_, Some(Form::Clock)) => html! { <Clock session={session.clone()} {send} {node} /> },
        (_, Some(Form::Disk)) => disk_form(menu.panel, node),
        _ => overview(menu, node),
    };
    let summary = match place {
        Some(Place::Beside(fitted, _)) => fitted.scene.summary.as_str(),
        _ => "",
    };
    let label = labels::scene_node_labels(&session.trace, session.cursor(), summary)
        .swap_remove(node.index());
    Contents { name: name.to_string(), state: state(session, node), label, body }
}

fn state(session: &Session, node: NodeId) -> String {
    match status(session, node) {
        Status::Down => "Crashed".to_string(),
        Status::Paused => "Paused".to_string(),
        Status::Up => {
            let line = session.trace.state_queries().card(session.cursor(), node).line;
            let repeats_name = session.trace.name(node).ends_with(&line);
            if repeats_name { String::new() } else { capitalize(&line) }
        }
    }
}

fn overview(menu: &Menu, node: NodeId) -> Html {
    let session = &menu.panel.session;
    let name = session.trace.name(node);
    let faults = node_choices(session, node);
    let lines = lines(menu, node);
    let devices = devices(session, node);
    let is_empty = faults.is_empty() && lines.is_empty() && devices.is_empty();
    html! {
        <>
            if is_empty { { nothing_allowed(session) } }
            { menu.tiles(faults, name) }
            { list(lines) }
            { menu.footer(&devices, name) }
        </>
    }
}

/// Returns the commands that `node` takes now, and that the session allows.
pub(super) fn commands(session: &Session, node: NodeId) -> Vec<CommandSpec> {
    if status(session, node) == Status::Down {
        return Vec::new();
    }
    let kind = session.trace.cast[node.index()].kind;
    let all = session.declared.commands.iter().filter(|spec| spec.to == kind);
    all.filter(|spec| {
        session.teaching().budget_allows(&AnyIntervention::command(node, spec.verb, []))
    })
    .copied()
    .collect()
}

/// Returns the forms for the clock and the disk of `node`, if the session allows them.
fn devices(session: &Session, node: NodeId) -> Vec<Form> {
    let mut all = Vec::new();
    if session.teaching().budget_allows(&AnyIntervention::SetClock(node.into(), 0, TRUE_RATE_PPM)) {
        all.push(Form::Clock);
    }
    // Disk speed is irrelevant in a run without an fsync.
    let uses_disk = session.trace.costs.forced_writes > 0 || session.live().is_some();
    if uses_disk
        && session.teaching().budget_allows(&AnyIntervention::SetFsyncLatency(node.into(), None))
    {
        all.push(Form::Disk);
    }
    all
}

pub(super) fn forms(session: &Session, node: NodeId) -> Vec<Form> {
    let commands = commands(session, node).into_iter().filter(|spec| !spec.args.is_empty());
    commands.map(Form::Command).chain(devices(session, node)).collect()
}

pub(super) fn has_one_click_action(session: &Session, node: NodeId) -> bool {
    !node_choices(session, node).is_empty()
        || commands(session, node).iter().any(|spec| spec.args.is_empty())
}

/// Returns the list: the commands that stay in this run, the pattern's own entries, and the
/// commands that open free play. An own entry replaces the identical command.
fn lines(menu: &Menu, node: NodeId) -> Vec<Html> {
    let session = &menu.panel.session;
    let name = session.trace.name(node);
    let mut own = session.trace.live_menu(session.cursor(), node);
    let mut lines = Vec::new();
    let mut branching = Vec::new();
    for spec in commands(session, node) {
        let choice = Choice::command(node, &spec);
        let stays = menu.effect.of(session, &choice.intervention) == Effect::InPlace;
        let is_same = |click: &ClickEffect| match click {
            ClickEffect::Intervention(_, it) => *it == choice.intervention,
            _ => false,
        };
        let line = match own.iter().position(is_same) {
            Some(index) => own_line(menu.panel, own.remove(index)),
            None if spec.args.is_empty() => menu.line(choice, name),
            None => menu.opener(Form::Command(spec), name),
        };
        if stays { lines.push(line) } else { branching.push(line) }
    }
    lines.extend(own.into_iter().map(|click| own_line(menu.panel, click)));
    if !branching.is_empty() {
        lines.push(note("These continue in Free play"));
        lines.extend(branching);
    }
    lines
}

/// A line that the pattern adds to a node's menu in free play.
fn own_line(panel: &Panel, click: ClickEffect) -> Html {
    let label = click.label(&panel.session.trace).to_string();
    let panel = panel.clone();
    let onclick = move |_: MouseEvent| apply(&panel, Effect::InPlace, &click);
    html! { <button class="choice" data-test="own-choice" {onclick}>{ label }</button> }
}

/// The form that sets how long an fsync takes. Like the clock, it edits the open run, and stays
/// open for further adjustments.
fn disk_form(Panel { session, send }: &Panel, node: NodeId) -> Html {
    let latency = session.trace.state_queries().fsync_latencies(session.cursor())[node.index()];
    let session = session.clone();
    let set = send.reform(move |latency| {
        session.acting().action_to_add(&AnyIntervention::SetFsyncLatency(node.into(), latency))
    });
    html! {
        <DurationForm label="A write to disk (fsync) takes" button="Set disk" test_id="disk"
            suggested={latency.or(Some(SLOW_DISK))} submit={set.reform(Some)}>
            if latency.is_some() {
                <button class="quiet" type="button" data-test="disk-normal"
                    onclick={set.reform(|_: MouseEvent| None)}>{ "Reset the disk" }</button>
            }
        </DurationForm>
    }
}
