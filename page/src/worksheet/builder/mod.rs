//! The worksheet builder, the page on which a lecturer edits a draft worksheet. It has the title,
//! introduction and "Ask students for" fields, a status line, and undo ("Restore the previous
//! draft").

mod add;
mod hand_out;
mod item;
mod open;

use super::controls::{pluralize, storage_warning, text_area, text_field};
use crate::browser::{Watcher, focus, set_title, window};
use crate::context::AppContext;
use crate::owner::tab;
use crate::save::save_text;
use course::catalog::Catalog;
use course::worksheet::limits::ITEMS_MAX;
use course::worksheet::{Item, Kind, Problem, Worksheet};
use patternscope::guide::Page;
use patternscope::guide::text_lessons::worksheet::unknown_target;
use patternscope::patterns::catalog_with_exercises;
use saved_work::ownership::StorageKey;
use yew::prelude::*;

const UNNOTICED_COPIES: &str = "Grading cannot notice a copied option, a written answer that is \
    short or differs by one word, the same code for a short challenge, or code with many edits. It \
    ignores comments in code, and flags only some copied solutions to exercises without variants.";

pub enum Msg {
    Title(String),
    Intro(String),
    IdLabel(String),
    ToggleAssessed,
    Add(Item),
    Edit(usize, Item),
    /// Expand this item's form, or collapse it.
    Toggle(usize),
    /// Swap the item at the first index with the one at the second.
    Move(usize, usize),
    Remove(usize),
    /// Replace the draft with this worksheet, and show this status message.
    Replace(Worksheet, String),
    /// Swap the draft with the previous one.
    Undo,
    /// The lecturer is handing the worksheet out, or trying to.
    HandOut,
    /// Remove the draft and its backup from the browser.
    Delete,
    /// Store this draft in the place of an unreadable one.
    Overwrite,
    /// Another tab has changed the browser's storage, so the draft may have changed.
    Reload,
}

/// The builder.
pub struct Builder {
    sheet: Worksheet,
    /// The file that becomes the previous draft when this change is saved.
    backup: Option<String>,
    /// The catalog that lists every exercise without loading an engine.
    listing: Catalog,
    /// The item whose form is open.
    expanded: Option<usize>,
    /// A status message about the last change to the items, such as "Added item 3."
    status: String,
    /// Whether to show errors for missing fields. A new worksheet hides them until the lecturer
    /// tries to hand it out.
    is_checked: bool,
    /// The selector of the element to focus after the next render.
    focus: Option<String>,
    _watcher: Watcher,
}

impl Component for Builder {
    type Message = Msg;
    type Properties = AppContext;

    fn create(ctx: &Context<Self>) -> Builder {
        set_title(&format!("{} · patternscope", Page::Worksheet.title()));
        tab().open_builder();
        Builder {
            sheet: tab().builder_draft(),
            backup: None,
            listing: catalog_with_exercises(),
            expanded: None,
            status: String::new(),
            is_checked: false,
            focus: None,
            _watcher: Watcher::new(ctx.link().callback(|()| Msg::Reload)),
        }
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Title(text) => self.sheet.title = text,
            Msg::Intro(text) => self.sheet.intro = text,
            Msg::ToggleAssessed => self.sheet.is_assessed = !self.sheet.is_assessed,
            Msg::IdLabel(text) => self.sheet.id_label = text,
            Msg::Add(item) => self.add(item.with_latest_test()),
            Msg::Edit(at, item) => self.sheet.items[at] = item,
            Msg::Toggle(at) => self.expanded = (self.expanded != Some(at)).then_some(at),
            Msg::Move(from, to) => self.swap(from, to),
            Msg::Remove(at) => self.remove(at),
            Msg::Replace(sheet, status) => self.replace(sheet, status),
            Msg::Undo => self.undo(),
            Msg::HandOut => self.hand_out(),
            Msg::Delete => self.delete(),
            Msg::Overwrite => tab().set(StorageKey::BuilderDraft, &self.sheet.to_file()),
            Msg::Reload => {
                let saved = tab().builder_draft();
                if saved.to_file() != self.sheet.to_file() {
                    (self.sheet, self.expanded) = (saved, None);
                }
                return true;
            }
        }
        tab().save_builder_draft(&self.sheet, self.backup.take());
        true
    }

    fn rendered(&mut self, _: &Context<Self>, is_first: bool) {
        if is_first {
            window().scroll_to_with_x_and_y(0.0, 0.0);
        }
        if let Some(css) = self.focus.take() {
            focus(&css);
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (sheet, link, problems) = (&self.sheet, ctx.link(), self.problems());
        let send = link.callback(|msg: Msg| msg);
        let row = |at: usize| item::row(self, at, &problems, &send);
        html! {
            <article class="guide worksheet builder" data-test="builder">
                <h1>{ Page::Worksheet.title() }</h1>
                <p class="lead">{ Page::Worksheet.description() }</p>
                { unreadable_warning(&send) }
                { storage_warning("Save the file before you close this tab.") }
                <div class="columns">
                    <div class="stack">
                        <section class="card stack" aria-label="Heading">
                            { text_field("Title", "title", &sheet.title,
                                &link.callback(Msg::Title)) }
                            { text_area("Introduction (optional)", "intro", &sheet.intro,
                                &link.callback(Msg::Intro)) }
                            { text_field("Ask students for (optional)", "id-label", &sheet.id_label,
                                &link.callback(Msg::IdLabel)) }
                            <p class="hint">{ "Name the ID that your class list uses, such as \
                                “University email”. Otherwise the field says “Student ID”." }</p>
                            <label class="tick">
                                <input type="checkbox" checked={sheet.is_assessed}
                                    data-test="assess"
                                    onchange={link.callback(|_: Event| Msg::ToggleAssessed)} />
                                { "Assessed: withhold hints and explanations" }
                            </label>
                            <p class="hint">{ "This travels in the students’ link. Students can \
                                still find the hints outside the worksheet." }</p>
                        </section>
                        <section class="stack" aria-labelledby="items">
                            { self.list_heading(&send) }
                            if sheet.items.is_empty() {
                                <p class="empty">{ "Add the first item below, or start from a \
                                    ready worksheet." }</p>
                            } else {
                                <ol class="items">{ for (0..sheet.items.len()).map(row) }</ol>
                            }
                            if sheet.points() > 0 {
                                <p class="hint" data-test="unnoticed-copies">
                                    { UNNOTICED_COPIES }</p>
                            }
                        </section>
                        <add::AddPanel context={ctx.props().clone()} add={link.callback(Msg::Add)}
                            is_full={sheet.items.len() >= ITEMS_MAX} />
                    </div>
                    <div class="stack beside-list">
                        <hand_out::HandOut sheet={sheet.clone()} problems={problems.clone()}
                            is_checked={self.is_checked}
                                handed_out={tab().get(StorageKey::HandedOutFingerprint)}
                            notify={link.callback(|()| Msg::HandOut)}
                            delete={link.callback(|()| Msg::Delete)} />
                        <open::OpenPanel
                            open={link.callback(|(it, text)| Msg::Replace(it, text))} />
                    </div>
                </div>
            </article>
        }
    }
}

fn unreadable_warning(send: &Callback<Msg>) -> Html {
    let Some(file) = tab().unreadable_builder_draft() else { return Html::default() };
    let save = move |_: MouseEvent| drop(save_text("worksheet-draft.txt", "text/plain", &file));
    html! {
        <p class="notice warn" role="alert" data-test="unreadable-draft">
            <span>{ "The draft in this browser is damaged, or from a newer version of the lab. \
                Until you replace it, your changes stay in this tab." }</span>
            <button class="button small" onclick={save}>{ "Save it as a file" }</button>
            <button class="button small" data-test="overwrite-draft"
                onclick={send.reform(|_: MouseEvent| Msg::Overwrite)}>{ "Replace it" }</button>
        </p>
    }
}

impl Builder {
    fn problems(&self) -> Vec<Problem> {
        let mut problems = self.sheet.problems();
        for (at, item) in self.sheet.items.iter().enumerate() {
            let unknown = unknown_target(&self.listing, item);
            problems.extend(unknown.map(|why| Problem::new(why).in_item(at)));
        }
        problems
    }

    fn list_heading(&self, send: &Callback<Msg>) -> Html {
        let (count, points) = (self.sheet.items.len(), self.sheet.points() as usize);
        html! {
            <div class="list-heading">
                <h2 id="items" tabindex="-1">
                    { format!("{}, {}", pluralize(count, "item"), pluralize(points, "point")) }</h2>
                <p class="soft" role="status" data-test="builder-status">{ &self.status }</p>
                if tab().get(StorageKey::BuilderDraftBackup).is_some() {
                    <button class="button small" data-test="undo"
                        onclick={send.reform(|_: MouseEvent| Msg::Undo)}>
                        { "Restore the previous draft" }</button>
                }
            </div>
        }
    }

    fn add(&mut self, item: Item) {
        let at = self.sheet.items.len();
        if at >= ITEMS_MAX {
            return;
        }
        self.status = format!("Added item {}.", at + 1);
        // Open the form and focus the title, unless the item is a chapter or a built-in exercise.
        // Those need no editing, so the focus stays on the button, ready to add another.
        let is_complete = matches!(item.kind, Kind::Chapter(_))
            || item.link().is_some_and(|link| link.exercise.is_some());
        self.expanded = (!is_complete).then_some(at);
        self.focus = self.expanded.map(|at| item::selector(at, "item-title"));
        self.sheet.items.push(item);
    }

    fn swap(&mut self, from: usize, to: usize) {
        self.sheet.items.swap(from, to);
        self.expanded = self.expanded.filter(|at| *at == from).map(|_| to);
        self.status = format!("Item {} is now item {}.", from + 1, to + 1);
        // Keep the focus on the arrow button that was pressed.
        let button = if to < from { "move-up" } else { "move-down" };
        self.focus = Some(item::selector(to, button));
    }

    fn remove(&mut self, at: usize) {
        self.back_up();
        self.sheet.items.remove(at);
        self.status = format!("Removed item {}.", at + 1);
        let next = self.sheet.items.len().checked_sub(1).map(|last| last.min(at));
        self.focus = Some(next.map_or("#items".to_string(), |at| item::selector(at, "toggle")));
    }

    fn replace(&mut self, sheet: Worksheet, status: String) {
        self.focus = Some("#items".to_string());
        if sheet.to_link() == self.sheet.to_link() && sheet == sheet.without_keys() {
            // The lecturer opened the students' link to this same draft. Keep the draft, because
            // the link lacks the answer keys.
            self.status = "This worksheet is already open.".to_string();
            return;
        }
        self.back_up();
        tab().set(StorageKey::HandedOutFingerprint, "");
        self.is_checked = !sheet.items.is_empty();
        (self.sheet, self.status) = (sheet, status);
    }

    fn undo(&mut self) {
        let previous = tab()
            .get(StorageKey::BuilderDraftBackup)
            .and_then(|it| Worksheet::from_draft(&it).ok());
        let Some(previous) = previous else { return };
        self.backup = Some(String::new());
        self.back_up();
        self.sheet = previous;
        self.status = "Restored the previous draft.".to_string();
        self.focus = Some("#items".to_string());
    }

    /// Backs up the draft for undo, before a change that discards text. Also closes the open form.
    fn back_up(&mut self) {
        if self.sheet != Worksheet::default() {
            self.backup = Some(self.sheet.to_file());
        }
        self.expanded = None;
    }

    fn delete(&mut self) {
        tab().set(StorageKey::BuilderDraft, "");
        tab().set(StorageKey::BuilderDraftBackup, "");
        tab().set(StorageKey::HandedOutFingerprint, "");
        (self.sheet, self.expanded, self.is_checked) = (Worksheet::default(), None, false);
        self.status = "Deleted the draft.".to_string();
        self.focus = Some("#items".to_string());
    }

    fn hand_out(&mut self) {
        self.is_checked = true;
        if self.problems().is_empty() {
            tab().set(StorageKey::HandedOutFingerprint, &self.sheet.fingerprint());
        }
    }
}
