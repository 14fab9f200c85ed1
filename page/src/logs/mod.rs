//! The log viewer, "Your own log", which shows the user's logs as space-time diagrams in one or two
//! panes. Key presses go to the pane that was used last. A log is read-only, so actions such as
//! crashing a node are ignored. The page's heading and introduction are in
//! `src/guide/page_list.rs`.
//!
//! In a release build, the viewer is a separate wasm chunk, loaded when its page is opened.
//!
//! A log contains one or more executions of the user's system. A pane shows one execution, and a
//! second pane allows a comparison.
//!
//! A log reaches the screen in three steps:
//!
//! 1. The user opens files or pastes text.
//! 2. The `Loader` parses them into a `Log`, in time slices. If parsing needs a regular expression,
//!    a worker runs that `Search` and returns the matches as `Found`.
//! 3. Each `Pane` shows an execution as a diagram and an event list, with a text search.

mod clock_example;
mod columns;
mod comparison;
mod event_links;
mod event_list;
mod msg;
mod open_form;
mod opening;
mod pane;
mod past_and_future;
mod pasted;
mod regex_preview;
mod regex_search;
pub mod save;
mod sliced_parsing;

use crate::browser::set_title;
use crate::computer::AskComputer;
use crate::context::AppContext;
use crate::shortcuts::{Listener, intercept};
use comparison::comparison_lists;
use course::catalog::Catalog;
use gloo_timers::callback::Timeout;
use lesson::link::Link;
use logs::compare::ExecutionDiff;
use logs::{Columns, Execution, LogFile, LogRegexes};
use msg::{Msg, RegexField};
use open_form::{DropListener, FormState, open_form};
use opening::{Job, Selection};
use pane::Pane;
use pasted::Pasted;
use patternscope::guide::Page;
use patternscope::guide::reasons::is_clock_example;
use saved_work::ownership::Work;
use session::{Action, Move, Select};
use std::collections::VecDeque;
use std::rc::Rc;
use view::Target;
use yew::prelude::*;

/// Maximum number of bytes, from the beginning of a pasted text, that the preview searches.
const SAMPLE_MAX: usize = 64 * 1024;

pub fn render_viewer(context: &AppContext, link: &Link) -> Html {
    html! { <LogViewer context={context.clone()} is_about_clocks={is_clock_example(link)} /> }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    context: AppContext,
    /// Whether the address asks for the example of logical clocks.
    is_about_clocks: bool,
}

/// A log that has been opened.
struct OpenLog {
    name: String,
    executions: Vec<Rc<Execution>>,
    columns: Option<Columns>,
    /// The log's files, kept so that they can be parsed again with a different column mapping.
    sources: Vec<LogFile>,
    /// The saved copy of a pasted log.
    saved: Option<Work>,
}

/// The log viewer.
pub struct LogViewer {
    catalog: Rc<Catalog>,
    expressions: LogRegexes,
    /// The files or pasted text that were opened most recently, even if parsing them failed.
    last_sources: Vec<LogFile>,
    /// The same, if it was typed into the paste field.
    last_pasted: Option<Pasted>,
    /// The saved logs that have yet to be opened.
    waiting: VecDeque<Pasted>,
    /// An expression for the latest log, if its format was not recognized.
    suggestion: Option<String>,
    /// The beginning of the log that was most recently opened or pasted. The form previews the
    /// user's regular expression on it.
    sample: AttrValue,
    /// The text in the paste field, once the user has changed it.
    pasted: AttrValue,
    /// Whether the most recent log could not be parsed, although it contains text. If so, the form
    /// expands to show the regular expression fields.
    has_parse_failed: bool,
    selection: Selection,
    logs: Vec<OpenLog>,
    panes: Vec<Pane>,
    difference: Option<ExecutionDiff>,
    /// The index of the pane that the user interacted with last. It receives keyboard actions.
    active_pane: usize,
    job: Option<Job>,
    status: String,
    _keys: Listener,
    _drops: DropListener,
}

impl Component for LogViewer {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> LogViewer {
        let link = ctx.link().clone();
        let handler = Callback::from(move |action: Action| {
            let is_allowed = action.is_allowed_in_logs();
            if is_allowed {
                link.send_message(Msg::Key(action));
            }
            is_allowed
        });
        set_title(&format!("{} · patternscope", Page::Log.title()));
        let mut viewer = LogViewer {
            catalog: ctx.props().context.catalog.clone(),
            expressions: LogRegexes::default(),
            last_sources: Vec::new(),
            last_pasted: None,
            waiting: VecDeque::new(),
            suggestion: None,
            sample: AttrValue::default(),
            pasted: AttrValue::default(),
            has_parse_failed: false,
            selection: Selection::default(),
            logs: Vec::new(),
            panes: Vec::new(),
            difference: None,
            active_pane: 0,
            job: None,
            status: String::new(),
            _keys: intercept(handler),
            _drops: DropListener::new(ctx.link().callback(Msg::Files)),
        };
        viewer.open_saved(ctx);
        viewer
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        if ctx.props().is_about_clocks != old.is_about_clocks {
            self.open_saved(ctx);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let is_edit = matches!(msg, Msg::Typed(_))
            || matches!(msg, Msg::Suggest | Msg::Edit(..)) && !self.pasted.is_empty();
        match msg {
            Msg::Files(files) => self.load_files(ctx, files),
            Msg::Read(selection, index, source) => {
                self.on_file_loaded(ctx, selection, index, source)
            }
            Msg::Pasted(text) if text == *self.pasted => self.open_pasted(ctx, self.typed()),
            // An example is nobody's work.
            Msg::Pasted(text) => self.open_text(ctx, &text, self.expressions.clone()),
            Msg::ReadWith(event) => {
                self.open_again(ctx, LogRegexes { event, ..self.expressions.clone() });
            }
            Msg::Remove => self.remove_shown(ctx.props()),
            Msg::Answered => self.open_saved(ctx),
            Msg::Slice => return self.slice(ctx),
            Msg::Typed(text) => {
                self.sample = text[..text.floor_char_boundary(SAMPLE_MAX)].to_string().into();
                self.pasted = text.into();
            }
            Msg::Suggest => self.expressions.event = logs::suggest_expression(&self.sample),
            Msg::Edit(RegexField::Event, text) => self.expressions.event = text,
            Msg::Edit(RegexField::Separator, text) => self.expressions.execution_separator = text,
            Msg::Reparse => self.open_again(ctx, self.expressions.clone()),
            Msg::Column(meaning, place) => self.remap_column(ctx, meaning, place),
            Msg::Found(found) => {
                if let Some(job) = &mut self.job {
                    job.loader.answer(found);
                }
            }
            Msg::Show(pane, place) => self.set_pane(pane, place),
            Msg::Do(pane, action) => return self.dispatch(pane, action),
            Msg::Reveal(pane, event) => {
                self.dispatch(pane, Action::Move(Move::To(event)));
                self.dispatch(pane, Action::Select(Select::Target(Some(Target::Event(event)))));
                // Scroll to the pane only after the next render. Until the lists below the diagram
                // are rendered, the page may be too short to scroll that far.
                Timeout::new(0, move || pane::reveal(pane)).forget();
            }
            Msg::Search(pane, query) => {
                if let Some(event) = self.panes.get_mut(pane).and_then(|pane| pane.set_query(query))
                {
                    self.dispatch(pane, Action::Move(Move::To(event)));
                }
            }
            Msg::Next(pane, direction) => {
                if let Some(event) = self.panes.get(pane).and_then(|pane| pane.next(direction)) {
                    self.dispatch(pane, Action::Move(Move::To(event)));
                }
            }
            Msg::ToggleHost(pane, node) => {
                self.panes.get_mut(pane).into_iter().for_each(|pane| pane.toggle_host(node));
            }
            Msg::FilterHosts(pane, parts) => {
                self.panes.get_mut(pane).into_iter().for_each(|pane| pane.filter_hosts(&parts));
            }
            Msg::Key(action) => return self.dispatch(self.active_pane, action),
        }
        if is_edit {
            self.save_field(ctx.props());
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let send = ctx.link().callback(|msg: Msg| msg);
        let is_open = !self.panes.is_empty();
        let is_about_clocks = ctx.props().is_about_clocks;
        let state = FormState {
            is_about_clocks,
            expressions: &self.expressions,
            sample: &self.sample,
            pasted: &self.pasted,
            has_parse_failed: self.has_parse_failed,
            can_reparse: !self.last_sources.is_empty(),
        };
        let form = open_form(&send, state);
        let class = (!self.status.is_empty()).then_some(if self.job.is_some() {
            "notice"
        } else {
            "notice warn"
        });
        let status = html! {
            <p {class} role="status" data-test="log-news">
                if let Some(expression) = self.suggestion.clone() {
                    <span>{ &self.status }{ " " }<code>{ &expression }</code></span>
                    <button class="button small" data-test="log-read-with"
                        onclick={send.reform(move |_| Msg::ReadWith(expression.clone()))}>
                        { "Read it with this expression" }</button>
                } else {
                    { &self.status }
                }
            </p>
        };
        html! {
            <main class="logs">
                <article class="guide" data-test="your-log">
                    <h1>{ Page::Log.title() }</h1>
                    <AskComputer onchange={send.reform(|()| Msg::Answered)} />
                    { status }
                    { self.storage_warning(ctx.props()) }
                    if is_open {
                        { self.selectors(ctx) }
                        if let Some(mapping) = &self.logs[self.panes[0].place.0].columns {
                            { columns::columns(&send, mapping) }
                        }
                        <div class={if self.panes.len() > 1 { "beside" } else { "" }}>
                            { for self.panes.iter().enumerate().map(|(at, pane)| {
                                pane.view(&send, at, &self.name(pane.place))
                            }) }
                        </div>
                        if is_about_clocks { <p>{ clock_example::HINT }</p> }
                        { comparison_lists(&send, &self.comparison()) }
                        <details class="card" data-test="log-more"
                            open={self.has_parse_failed || is_about_clocks}>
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

    fn dispatch(&mut self, pane: usize, action: Action) -> bool {
        let Some(shown) = self.panes.get_mut(pane).filter(|_| action.is_allowed_in_logs()) else {
            return false;
        };
        if !matches!(action, Action::Select(Select::Hover(_))) {
            self.active_pane = pane;
        }
        let next = shown.session.update(&self.catalog, action);
        let has_changed = next != *shown.session;
        shown.session = Rc::new(next);
        has_changed
    }
}
