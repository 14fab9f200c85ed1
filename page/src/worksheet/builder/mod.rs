//! The worksheet builder, the page on which a lecturer edits a draft worksheet. It has the title,
//! introduction and "Ask students for" fields, the list of items, and a status line.

mod add;
mod drafts;
mod hand_out;
mod item;
mod open;
mod removals;

use super::controls::{pluralize, storage_warning, text_area, text_field};
use crate::browser::{Watcher, focus, set_title, window};
use crate::computer::AskComputer;
use crate::context::AppContext;
use crate::owner::tab;
use crate::small_print::small_print;
use course::catalog::Catalog;
use course::worksheet::limits::ITEMS_MAX;
use course::worksheet::{Item, Kind, Problem, Worksheet};
use drafts::{DraftMsg, Question};
use patternscope::guide::Page;
use patternscope::guide::text_lessons::worksheet::unknown_target;
use patternscope::patterns::catalog_with_exercises;
use saved_work::ownership::{Removal, StorageKey, Work};
use yew::prelude::*;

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
    /// In the item at the first index, remove the option at the second.
    RemoveOption(usize, usize),
    /// Undo the latest removal.
    Restore,
    /// The lecturer is handing the worksheet out, or trying to.
    HandOut,
    Draft(DraftMsg),
}

/// The builder.
pub struct Builder {
    sheet: Worksheet,
    /// The draft's text in the storage, as this tab last read or wrote it.
    stored: Option<String>,
    removals: Vec<Removal>,
    question: Option<Question>,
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
            stored: drafts::stored_draft(),
            removals: tab().removals(),
            question: None,
            listing: catalog_with_exercises(),
            expanded: None,
            status: String::new(),
            is_checked: false,
            focus: None,
            _watcher: Watcher::new(ctx.link().callback(|()| Msg::Draft(DraftMsg::Reload))),
        }
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        // A tab that was suspended gets no storage events, and must not overwrite a newer draft.
        if self.reload() && !matches!(msg, Msg::Add(_) | Msg::Draft(_)) {
            self.status = "Another tab has changed the draft.".to_string();
            return true;
        }
        let before = self.sheet.clone();
        match msg {
            Msg::Title(text) => self.sheet.title = text,
            Msg::Intro(text) => self.sheet.intro = text,
            Msg::ToggleAssessed => self.sheet.is_assessed = !self.sheet.is_assessed,
            Msg::IdLabel(text) => self.sheet.id_label = text,
            Msg::Add(item) => self.add(item.with_latest_test()),
            Msg::Edit(at, item) => self.edit(at, item),
            Msg::Toggle(at) => self.expanded = (self.expanded != Some(at)).then_some(at),
            Msg::Move(from, to) => self.swap(from, to),
            Msg::Remove(at) => self.remove(at),
            Msg::RemoveOption(at, option) => self.remove_option(at, option),
            Msg::Restore => self.restore(),
            Msg::HandOut => self.hand_out(),
            Msg::Draft(msg) => {
                self.handle_draft(msg);
                return true;
            }
        }
        if self.sheet != before {
            tab().save_builder_draft(&self.sheet, None);
            self.stored = drafts::stored_draft();
        }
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
        let send = ctx.link().callback(Msg::Draft);
        html! {
            <article class="guide worksheet builder" data-test="builder">
                <h1>{ Page::Worksheet.title() }</h1>
                <p class="lead">{ Page::Worksheet.description() }</p>
                <AskComputer secret={hand_out::save_offer(&self.sheet)}
                    onchange={send.reform(|()| DraftMsg::Answered)} />
                if tab().is_outdated(&Work::Builder) {
                    { drafts::older_notice(&send) }
                } else {
                    { drafts::unreadable_warning(&send) }
                    { storage_warning("Save the file before you close this tab.") }
                    { self.editor(ctx) }
                    { small_print(tab().computer(), &[]) }
                }
            </article>
        }
    }
}

impl Builder {
    fn editor(&self, ctx: &Context<Self>) -> Html {
        let (sheet, link, problems) = (&self.sheet, ctx.link(), self.problems());
        let (send, draft) = (link.callback(|msg: Msg| msg), link.callback(Msg::Draft));
        let row = |at: usize| item::row(self, at, &problems, &send);
        html! {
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
                        { self.confirmation(&draft) }
                        if sheet.items.is_empty() {
                            <p class="empty">{ "Add the first item below, or start from a \
                                ready worksheet." }</p>
                        } else {
                            <ol class="items">{ for (0..sheet.items.len()).map(row) }</ol>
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
                        delete={draft.reform(|()| DraftMsg::Ask(Some(Question::Delete)))} />
                    <open::OpenPanel
                        open={draft.reform(|(it, text)| DraftMsg::Open(it, text))} />
                </div>
            </div>
        }
    }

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
                { self.restore_button(send) }
                { drafts::previous_button(&send.reform(Msg::Draft)) }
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
        self.focus = self.expanded.map(|at| item::selector(at, "[data-field=item-title]"));
        self.sheet.items.push(item);
    }

    fn swap(&mut self, from: usize, to: usize) {
        self.sheet.items.swap(from, to);
        self.expanded = self.expanded.filter(|at| *at == from).map(|_| to);
        self.status = format!("Item {} is now item {}.", from + 1, to + 1);
        // Keep the focus on the arrow button that was pressed.
        let button = if to < from { ".move-up" } else { ".move-down" };
        self.focus = Some(item::selector(to, button));
    }

    fn hand_out(&mut self) {
        self.is_checked = true;
        if self.problems().is_empty() {
            tab().set(StorageKey::HandedOutFingerprint, &self.sheet.fingerprint());
        }
    }
}
