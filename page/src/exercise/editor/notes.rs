//! The Notes tab of the exercise editor, where the author adds, edits, moves and removes notes on
//! events. The tab has the checkboxes "Stop the run here" and "Hide the built-in story". Pressing
//! Ctrl+Enter adds a note. The limit on notes is in `crates/session/src/teaching/notes.rs`.

use super::controls::{checked, problem, remove_button, value};
use super::drafts::Form;
use crate::browser::focus;
use crate::text::time;
use crate::widgets::icon::icon;
use session::Move;
use session::draft::DraftNote;
use session::notes::NOTES_MAX;
use yew::prelude::*;

const NEW_NOTE: &str = "#make-note";
/// Approximate number of characters in a line of a note's field.
const LINE_CHARS: usize = 38;

pub(super) fn notes(form: &Form) -> Html {
    let (draft, session) = (&form.draft, &form.panel.session);
    let on_hide = form.on(|draft, _, event: Event| draft.hides_story = checked(&event));
    let restore = form.on(|draft, _, _: MouseEvent| {
        draft.restore_note();
        focus(NEW_NOTE);
    });
    let notes = draft.notes(&session.trace);
    html! {
        <>
            { new_note(form) }
            if draft.has_removed_note() {
                <p class="hint">
                    <button class="inline" data-test="restore-note" onclick={restore}>
                        { "Restore the removed note" }</button>
                </p>
            }
            <ol class="cards" data-test="notes">
                { for (1..).zip(notes).map(|(number, it)| note(form, number, it)) }
            </ol>
            if session.exercise().is_none() && !draft.is_exercise {
                <label class="tick">
                    <input type="checkbox" data-test="hide-story" checked={draft.hides_story}
                        onchange={on_hide} />{ "Hide the built-in story" }</label>
                <p class="hint">{ "Readers then see your notes and the run, without the \
                    story's text and questions." }</p>
            }
        </>
    }
}

fn moment(form: &Form, event: u32) -> String {
    format!("event {event}, {}", time(form.panel.session.trace.record(event).time))
}

fn new_note(form: &Form) -> Html {
    let (draft, session) = (&form.draft, &form.panel.session);
    let oninput = form.on(|draft, _, event: InputEvent| draft.new_note = value(&event));
    let add = form.on(|draft, session, ()| {
        draft.add_note(session);
        focus(NEW_NOTE);
    });
    let onkeydown = {
        let add = add.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
                event.prevent_default();
                add.emit(());
            }
        }
    };
    // A note can go on any event, and the playback controls are far away in the tab order.
    let step = |label: &'static str, icon_name: &'static str, by: i32| {
        let event = form.panel.session.cursor().saturating_add_signed(by);
        html! {
            <button class="button square small" aria-label={label} title={label}
                data-test={format!("note-{icon_name}")}
                    onclick={form.panel.on(Move::To(event))}>
                { icon(icon_name) }</button>
        }
    };
    let is_blank = draft.new_note.trim().is_empty();
    html! {
        <>
            <label class="caption-of" for="make-note">
                { format!("New note at {}", moment(form, session.cursor())) }</label>
            <textarea id="make-note" class="text" rows="2" data-test="make-note"
                placeholder="What should they notice here?" value={draft.new_note.clone()}
                aria-keyshortcuts="Control+Enter" {oninput} {onkeydown} />
            <div class="row">
                <button class="button small" data-test="add-note"
                    disabled={is_blank || draft.is_full()}
                    onclick={add.reform(|_: MouseEvent| ())}>{ "Add note" }</button>
                <span class="hint grow">{ (!is_blank).then_some("Not in the link yet") }</span>
                { step("Previous event", "back", -1) }
                { step("Next event", "forward", 1) }
            </div>
            { problem(draft.is_full().then(|| {
                format!("A link may have {NOTES_MAX} notes. Remove one to add another.")
            })) }
        </>
    }
}

fn note(form: &Form, number: usize, note: &DraftNote) -> Html {
    let (id, session) = (note.id, &form.panel.session);
    let event = note.event(&session.trace);
    let oninput = form.on(move |draft, _, event: InputEvent| {
        if let Some(note) = draft.note_mut(id) {
            note.text = value(&event);
        }
    });
    let onchange = form.on(move |draft, _, event: Event| {
        if let Some(note) = draft.note_mut(id) {
            note.stops = checked(&event);
        }
    });
    let move_here = form.on(move |draft, session, _: MouseEvent| {
        if let Some(note) = draft.note_mut(id) {
            note.move_to(session);
        }
        focus(NEW_NOTE);
    });
    let remove = form.on(move |draft, _, ()| draft.remove_note(id));
    let rows = (note.text.chars().count() / LINE_CHARS + 1).clamp(2, 8);
    let is_blank = note.text.trim().is_empty();
    html! {
        <li key={id} class={classes!((event == session.cursor()).then_some("here"))}>
            <div class="row">
                <button class="inline" data-test="note-go"
                    onclick={form.panel.on(Move::To(event))}>
                    { format!("Note {number} at {}", moment(form, event)) }</button>
                <span class="grow"></span>
                { remove_button(format!("Remove note {number}"), NEW_NOTE, remove) }
            </div>
            <textarea class="text" rows={rows.to_string()} data-test="note-text"
                aria-label={format!("Text of note {number}")} value={note.text.clone()} {oninput} />
            { problem(note.problem()) }
            if is_blank { <p class="hint">{ "A note without text is left out of the link." }</p> }
            <div class="row">
                <label class="tick grow">
                    <input type="checkbox" data-test="note-stops" checked={note.stops} {onchange} />
                    { "Stop the run here" }</label>
                if event != session.cursor() {
                    <button class="inline" data-test="note-move" onclick={move_here}>
                        { format!("Move to event {}", session.cursor()) }</button>
                }
            </div>
        </li>
    }
}
