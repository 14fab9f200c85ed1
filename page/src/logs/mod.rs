//! The log viewer, which shows the user's own logs in the space-time diagram. In a release build it
//! is a separate wasm chunk, loaded when its page is opened.
//!
//! A log contains one or more executions (recorded runs of the user's system). The viewer shows one
//! execution in a pane, or two in adjacent panes for comparison.
//!
//! A log reaches the screen in three steps:
//!
//! 1. The user opens files or pastes text.
//! 2. The `Loader` parses them into a `Log`, in time slices. If parsing needs a regular expression,
//!    a worker runs that `Search` and returns the matches as `Found`.
//! 3. Each `Side` shows an execution as a diagram and an event list, with a text search.

mod columns;
mod event_list;
mod lists;
mod loader;
mod open_form;
mod opening;
mod preview;
mod regex_search;
pub mod save;
mod side;

use crate::browser::set_title;
use crate::context::AppContext;
use crate::keys::{Listener, listen_first};
use gloo_timers::callback::Timeout;
use lists::{Compared, compared};
use open_form::{Drops, Typed, intake};
use opening::{Job, Selection};
use patternscope::guide::Page;
use patternscope::lesson::Catalog;
use patternscope::logs::compare::{Difference, compare, flagged};
use patternscope::logs::{Columns, Execution, Expressions, Found, Meaning, Source};
use patternscope::session::{Action, NodeId, Session};
use patternscope::split_point;
use patternscope::view::Target;
use side::Side;
use std::rc::Rc;
use web_sys::{File, HtmlSelectElement};
use yew::prelude::*;

fn inside(context: &AppContext) -> Html {
    html! { <LogViewer ..context.clone() /> }
}

split_point!("your_log", pub fn draw(context: &AppContext) -> Html = inside);

/// A log that has been opened.
struct Opened {
    name: String,
    executions: Vec<Rc<Execution>>,
    columns: Option<Columns>,
    /// The log's files, kept so that they can be parsed again with a different column mapping.
    sources: Vec<Source>,
}

/// Messages of the log viewer. If a variant's first field is a `usize`, it is the index of the pane
/// that the message concerns.
pub enum Msg {
    /// Files were chosen or dropped.
    Files(Vec<File>),
    /// The browser has loaded a file. The fields are the number of the file's selection
    /// (`Selection::number`), the file's index in that selection, and its contents.
    Read(u32, usize, Source),
    /// Parse the log for one more time slice.
    Slice,
    /// The text in the paste field has changed. Holds the beginning of that text, for the preview.
    Sample(String),
    /// Fill the event expression field with a regular expression that fits the log's first lines.
    Suggest,
    /// Open this pasted text as a log.
    Pasted(String),
    /// The user edited one of the two regular expression fields. Holds the field and its new text.
    Typed(Typed, String),
    /// Parse the most recently opened files or pasted text again, with the current expressions.
    Again,
    /// Assign this role to the column with this index in the current log, or to no column.
    Column(Meaning, Option<usize>),
    /// The result of the regular expression search.
    Found(Result<Found, String>),
    /// Show the execution at (log index, execution index) in this pane. `None` closes the pane.
    Show(usize, Option<(usize, usize)>),
    /// The user performed an action in this pane's diagram or event list.
    Do(usize, Action),
    /// Go to this event, select it, and scroll the pane's diagram into view.
    Look(usize, u32),
    Search(usize, String),
    Next(usize, bool),
    Toggle(usize, NodeId),
    Choose(usize, String),
    /// A keyboard action for the pane that was used last.
    Key(Action),
}

/// The log viewer.
pub struct LogViewer {
    catalog: Rc<Catalog>,
    typed: Expressions,
    /// The files or pasted text that were opened most recently, even if parsing them failed.
    last: Vec<Source>,
    /// The beginning of the log that was most recently opened or pasted, for the preview.
    sample: AttrValue,
    /// Whether the most recent log could not be parsed, although it contains text. If so, the form
    /// expands to show the regular expression fields.
    is_refused: bool,
    selection: Selection,
    logs: Vec<Opened>,
    sides: Vec<Side>,
    difference: Option<Difference>,
    /// The index of the pane that the user interacted with last. It receives keyboard actions.
    used: usize,
    job: Option<Job>,
    status: String,
    _keys: Listener,
    _drops: Drops,
}

impl Component for LogViewer {
    type Message = Msg;
    type Properties = AppContext;

    fn create(ctx: &Context<Self>) -> LogViewer {
        let link = ctx.link().clone();
        let handler = Callback::from(move |action: Action| {
            let looks = action.only_looks();
            if looks {
                link.send_message(Msg::Key(action));
            }
            looks
        });
        set_title(&format!("{} · patternscope", Page::Log.title()));
        LogViewer {
            catalog: ctx.props().catalog.clone(),
            typed: Expressions::default(),
            last: Vec::new(),
            sample: AttrValue::default(),
            is_refused: false,
            selection: Selection::default(),
            logs: Vec::new(),
            sides: Vec::new(),
            difference: None,
            used: 0,
            job: None,
            status: String::new(),
            _keys: listen_first(handler),
            _drops: Drops::new(ctx.link().callback(Msg::Files)),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Files(files) => self.files(ctx, files),
            Msg::Read(selection, index, source) => self.loaded(ctx, selection, index, source),
            Msg::Pasted(text) => {
                self.open(ctx, vec![Source::new("Pasted log".to_string(), text.into_bytes())]);
            }
            Msg::Slice => return self.slice(ctx),
            Msg::Sample(text) => self.sample = text.into(),
            Msg::Suggest => self.typed.event = patternscope::logs::suggest_expression(&self.sample),
            Msg::Typed(Typed::Event, text) => self.typed.event = text,
            Msg::Typed(Typed::Between, text) => self.typed.between = text,
            Msg::Again => self.open(ctx, self.last.clone()),
            Msg::Column(meaning, place) => self.read_by(ctx, meaning, place),
            Msg::Found(found) => {
                if let Some(job) = &mut self.job {
                    job.loader.answer(found, ctx.link());
                }
            }
            Msg::Show(side, place) => self.place(side, place),
            Msg::Do(side, action) => return self.act(side, action),
            Msg::Look(side, event) => {
                self.act(side, Action::Go(event));
                self.act(side, Action::Select(Some(Target::Event(event))));
                // Wait until the lists below are rendered, so that the page is long enough to
                // scroll.
                Timeout::new(0, move || side::reveal(side)).forget();
            }
            Msg::Search(side, words) => {
                if let Some(event) = self.sides.get_mut(side).and_then(|side| side.seek(words)) {
                    self.act(side, Action::Go(event));
                }
            }
            Msg::Next(side, is_back) => {
                if let Some(event) = self.sides.get(side).and_then(|side| side.next(is_back)) {
                    self.act(side, Action::Go(event));
                }
            }
            Msg::Toggle(side, node) => {
                self.sides.get_mut(side).into_iter().for_each(|side| side.toggle(node));
            }
            Msg::Choose(side, parts) => {
                self.sides.get_mut(side).into_iter().for_each(|side| side.choose(&parts));
            }
            Msg::Key(action) => return self.act(self.used, action),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let is_open = !self.sides.is_empty();
        let form = intake(link, self);
        let class = (!self.status.is_empty()).then_some(if self.job.is_some() {
            "notice"
        } else {
            "notice warn"
        });
        let status = html! { <p {class} role="status" data-test="log-news">{ &self.status }</p> };
        html! {
            <main class="logs">
                <article class="guide" data-test="your-log">
                    <h1>{ Page::Log.title() }</h1>
                    { status }
                    if is_open {
                        { self.choices(ctx) }
                        if let Some(read) = &self.logs[self.sides[0].place.0].columns {
                            { columns::columns(link, read) }
                        }
                        <div class={if self.sides.len() > 1 { "beside" } else { "" }}>
                            { for self.sides.iter().enumerate().map(|(at, side)| {
                                side.view(link, at, &self.name(side.place))
                            }) }
                        </div>
                        { compared(link, &self.compared()) }
                        <details class="card" data-test="log-more" open={self.is_refused}>
                            <summary>{ "Open another log" }</summary>{ form }
                        </details>
                    } else {
                        <p class="lead">{ Page::Log.description() }</p>
                        <section class="card">{ form }</section>
                    }
                </article>
            </main>
        }
    }
}

impl LogViewer {
    fn execution(&self, (log, execution): (usize, usize)) -> Option<Rc<Execution>> {
        self.logs.get(log)?.executions.get(execution).cloned()
    }

    fn name(&self, (log, execution): (usize, usize)) -> String {
        let log = &self.logs[log];
        match log.executions[execution].name.as_str() {
            "" => log.name.clone(),
            name => format!("{}: {name}", log.name),
        }
    }

    /// Shows the execution at `place` (log index, execution index) in a pane, or closes the pane if
    /// `place` is `None`. Then updates the comparison.
    fn place(&mut self, side: usize, place: Option<(usize, usize)>) {
        let shown = place.and_then(|place| Some(Side::new(place, self.execution(place)?)));
        match (shown, side < self.sides.len()) {
            (Some(shown), true) => self.sides[side] = shown,
            (Some(shown), false) => self.sides.push(shown),
            (None, true) => drop(self.sides.remove(side)),
            (None, false) => {}
        }
        if let [one, other] = self.sides.as_slice()
            && one.place == other.place
        {
            self.sides.truncate(1);
        }
        self.used = 0;
        self.difference = match self.sides.as_slice() {
            [one, other] => Some(compare(&one.execution, &other.execution)),
            _ => None,
        };
        let first = self.difference.as_ref().map(|it| [it.first.first(), it.second.first()]);
        let first = first.map(|both| both.map(|event| event.copied()));
        let none = Vec::new();
        let only = self.difference.as_ref().map(|it| [&it.first, &it.second]);
        for (at, side) in self.sides.iter_mut().enumerate() {
            let only = only.map_or(&none, |only| only[at]);
            let trace = match only.is_empty() {
                true => side.execution.trace.clone(),
                false => flagged(&side.execution, only),
            };
            side.session = Rc::new(Session::of_log(trace));
        }
        // Move both panes to their first difference.
        for (side, event) in first.into_iter().flatten().enumerate() {
            event.map(|event| self.act(side, Action::Go(event)));
        }
    }

    /// Returns the events that only one pane has, with each pane's name.
    fn compared(&self) -> Option<Compared<'_>> {
        let Difference { first, second, shared } = self.difference.as_ref()?;
        let [one, other] = self.sides.as_slice() else { return None };
        let only = [(one, first), (other, second)]
            .map(|(side, events)| (self.name(side.place), &*side.execution, events));
        Some(Compared { shared: *shared, only })
    }

    fn act(&mut self, side: usize, action: Action) -> bool {
        let Some(shown) = self.sides.get_mut(side).filter(|_| action.only_looks()) else {
            return false;
        };
        if !matches!(action, Action::Hover(_)) {
            self.used = side;
        }
        let next = shown.session.update(&self.catalog, action);
        let is_seen = next != *shown.session;
        shown.session = Rc::new(next);
        is_seen
    }

    /// The selectors for the shown execution and the one to compare it with.
    fn choices(&self, ctx: &Context<Self>) -> Html {
        let places = || {
            let logs = self.logs.iter().enumerate();
            logs.flat_map(|(log, it)| (0..it.executions.len()).map(move |at| (log, at)))
        };
        let select = |side: usize, label: &'static str, test: &'static str| {
            let chosen = self.sides.get(side).map(|side| side.place);
            let beside = self.sides.first().map(|side| side.place).filter(|_| side > 0);
            let all: Vec<(usize, usize)> = places().collect();
            // A browser keeps the option that the user picked, even if `selected` changes. The key
            // forces a new element whenever the chosen execution or the number of logs changes.
            let key = format!("{chosen:?} {}", self.logs.len());
            // An execution cannot be compared with itself.
            let options = all.clone().into_iter().enumerate();
            let options = options.filter(|(_, place)| Some(*place) != beside);
            let onchange = ctx.link().callback(move |event: Event| {
                let select: HtmlSelectElement = event.target_unchecked_into();
                let place = select.value().parse::<usize>().ok();
                Msg::Show(side, place.and_then(|place| all.get(place).copied()))
            });
            html! {
                <label class="soft">{ label }{ " " }
                    <select {key} data-test={test} {onchange} style="max-width:min(360px,80vw)">
                        if side > 0 {
                            <option value="" selected={chosen.is_none()}>{ "nothing" }</option>
                        }
                        { for options.map(|(at, place)| html! {
                            <option value={at.to_string()} selected={chosen == Some(place)}>
                                { self.name(place) }</option>
                        }) }
                    </select>
                </label>
            }
        };
        html! {
            <p class="row">
                { select(0, "Shown", "log-shown") }
                if places().nth(1).is_some() { { select(1, "Compared with", "log-beside") } }
            </p>
        }
    }
}
