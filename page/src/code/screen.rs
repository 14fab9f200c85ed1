//! The root of a challenge's page. It joins the link, the draft and the test into one [`View`] for
//! the regions, and carries out their commands. Ctrl+Enter starts a test.

use super::drafts::{Draft, use_draft};
use super::keyboard::use_keyboard;
use super::outcome::{Outcome, Sources, revealed};
use super::playback::{case_with, end_of, failure_of, is_case, use_playback};
use super::run::{RunColumn, Step, use_step};
use super::testing::{Tester, use_tester};
use super::{buttons, engine_error, is_too_long, pane, result, task, top};
use crate::app::navigate;
use crate::browser::{hash, set_title};
use crate::by_address::ByAddress;
use crate::focus::use_advance;
use crate::lazy::{LazyView, lazy};
use crate::panel::{Memo, Panel};
use crate::shortcuts::Listener;
use crate::stage::{Props as Run, lanes_style};
use crate::widgets::experiment::use_experiment;
use crate::widgets::node_picker::node_lists;
use challenges::protocol::warnings_until;
use challenges::run_list::RunEntries;
use challenges::{
    Challenge, FirstViolation, RepeatedHandling, challenge_of, new_run_link, repeat_causing,
    source_of,
};
use lesson::link::Link;
use saved_work::ownership::Change;
use script::Warning;
use session::{Action, Edit, Move, Session};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The time of a request that starts a new run. The servers have started by then.
const FIRST_ACTION: &str = "2ms";

/// A tab. The left column shows the first three, and a phone shows one of all five at a time. On a
/// tablet, `Code` enlarges the editor.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Tab {
    Task,
    Result,
    Inspect,
    Code,
    Run,
}

/// A request from a region of the page.
#[derive(Clone)]
pub enum Command {
    Show(Tab),
    GoToLine(u32),
    /// Go to this event, and show it in the list.
    GoToStep(u32),
    /// Fold or unfold the verdict.
    Fold,
    Test,
    Cancel,
    /// Start a new run of the code in the editor, with this action if there is one.
    NewRun(Option<String>),
    /// Repeat the failing run with the code in the editor.
    RunCase,
    Replay,
}

/// Everything that the regions show.
#[derive(Clone, PartialEq)]
pub struct View {
    pub challenge: Challenge,
    pub panel: Panel,
    pub draft: Draft,
    /// The code of the run on the stage.
    pub running: Rc<str>,
    /// The run's failure, once the learner may see it.
    pub failure: Option<FirstViolation>,
    /// The repeated message that has caused the run's failure, if one has.
    pub repeat: Rc<Option<RepeatedHandling>>,
    /// The latest call of a handler.
    pub step: Rc<Option<Step>>,
    pub list: ByAddress<RunEntries>,
    /// The last event that the list shows.
    pub end: u32,
    pub outcome: Outcome,
    /// The warnings that go with a failure, each with its event.
    pub warnings: Rc<Vec<(u32, Warning)>>,
    /// Whether the verdict of a failure shows only its title.
    pub is_folded: bool,
    /// The tab that a phone shows.
    pub tab: Tab,
    /// While a test runs, the numbers of its finished runs and of all its runs.
    pub progress: Option<(u32, u32)>,
    pub command: Callback<Command>,
}

impl View {
    /// Whether the editor's code differs from the run's.
    pub fn is_edited(&self) -> bool {
        self.draft.text != self.running
    }

    pub fn can_run(&self) -> bool {
        engine_error().is_none() && !is_too_long(&self.draft.text)
    }

    /// Returns a click handler that sends `command`.
    pub fn on(&self, command: Command) -> Callback<MouseEvent> {
        self.command.reform(move |_| command.clone())
    }
}

/// The parts of the page's state that commands change.
#[derive(Clone)]
struct Controls {
    side: UseStateSetter<Tab>,
    tab: UseStateSetter<Tab>,
    target: UseStateSetter<Option<Rc<u32>>>,
    is_folded: UseStateSetter<bool>,
    tester: Tester,
    replay: Callback<()>,
}

impl Controls {
    fn show(&self, tab: Tab) {
        self.tab.set(tab);
        if !matches!(tab, Tab::Code | Tab::Run) {
            self.side.set(tab);
        }
    }

    fn execute(&self, view: &View, command: Command) {
        let (session, text) = (&view.panel.session, &view.draft.text);
        let start = |link: Link| {
            view.draft.change.emit(Change::Run);
            navigate(&link);
        };
        match command {
            Command::Show(tab) => {
                self.show(tab);
                if tab == Tab::Run && matches!(view.outcome, Outcome::Failed(_)) {
                    self.side.set(Tab::Result);
                }
            }
            Command::GoToLine(line) => {
                self.show(Tab::Code);
                self.target.set(Some(Rc::new(line)));
            }
            Command::GoToStep(event) => {
                self.show(Tab::Result);
                view.panel.send.emit(Action::Move(Move::To(event)));
            }
            Command::Fold => self.is_folded.set(!view.is_folded),
            Command::Cancel => self.tester.cancel(),
            Command::Replay => {
                self.show(Tab::Run);
                self.replay.emit(());
            }
            _ if !view.can_run() => {}
            Command::Test => {
                let is_stale = view.is_edited() || view.failure.is_some() || is_case(&session.link);
                // The address is the learner's hand-in, so it has to hold the tested code.
                if is_stale || source_of(&Link::parse(&hash())).is_none() {
                    start(new_run_link(view.challenge, text));
                }
                self.show(Tab::Result);
                self.is_folded.set(false);
                self.tester.start(view.challenge, text.clone());
            }
            Command::NewRun(action) => {
                let interventions =
                    action.iter().map(|text| format!("{FIRST_ACTION}.{text}")).collect();
                let cursor_event = Some(FIRST_ACTION.to_string());
                start(Link { interventions, cursor_event, ..new_run_link(view.challenge, text) });
                self.show(Tab::Run);
            }
            Command::RunCase => {
                view.failure.iter().for_each(|failure| start(case_with(session, failure, text)));
                self.show(Tab::Run);
            }
        }
    }
}

#[component]
pub fn Screen(run: &Run) -> Html {
    let session = &run.session;
    let challenge = challenge_of(&session.link);
    let running = use_memo(session.link.params.clone(), |_| {
        Rc::<str>::from(source_of(&session.link).and_then(Result::ok).unwrap_or_default())
    });
    let failure = use_memo(ByAddress(session.trace.clone()), |trace| {
        failure_of(&trace.0).filter(|_| engine_error().is_none())
    });
    let repeat = use_memo(ByAddress(session.trace.clone()), |trace| {
        repeat_causing(&trace.0, (*failure).as_ref()?, &running)
    });
    let (side, tab, target) =
        (use_state_eq(|| Tab::Task), use_state_eq(|| Tab::Task), use_state(|| None));
    let (draft, tester) = (use_draft(challenge, &running), use_tester());
    let (playback, step) = (use_playback(run, &failure, &repeat), use_step(session, &failure));
    let is_folded = use_state_eq(|| false);
    let controls = Controls {
        is_folded: is_folded.setter(),
        side: side.setter(),
        tab: tab.setter(),
        target: target.setter(),
        tester: tester.clone(),
        replay: playback.replay,
    };
    // The callbacks read the latest view from here, so that they can stay the same.
    let latest: Rc<RefCell<Option<Rc<View>>>> = use_mut_ref(|| None);
    let (weak, commands) = (Rc::downgrade(&latest), controls.clone());
    let current = move || weak.upgrade()?.borrow().clone();
    let command = use_callback((), {
        let current = current.clone();
        move |command, ()| {
            if let Some(view) = current() {
                commands.execute(&view, command);
            }
        }
    });
    let send = use_callback((playback.send, command.clone()), move |action, (send, command)| {
        if let Action::Edit(Edit::Add(text)) = &action
            && current().is_some_and(|view| view.is_edited())
        {
            return command.emit(Command::NewRun(Some(text.clone())));
        }
        send.emit(action);
    });
    let inspect = use_callback(command.clone(), |(), it| it.emit(Command::Show(Tab::Inspect)));
    let run = Run { send, inspect, ..run.clone() };
    let failure = revealed(session, (*failure).as_ref());
    let (outcome, progress) = {
        let (testing, sources) =
            (tester.latest.borrow(), Sources { running: &running, shown: &draft.text });
        let underway = testing.as_ref().filter(|testing| testing.is_running());
        let progress = underway.map(|it| (it.test.judged_runs(), it.test.total_runs()));
        (Outcome::of(session, failure, testing.as_ref(), sources), progress)
    };
    let (end, is_folded) = (end_of(session, failure), *is_folded);
    let (list, warnings) = (use_list(session), use_warnings(session, failure, &repeat, &outcome));
    let (panel, running, failure) = (run.panel(), Rc::clone(&*running), failure.cloned());
    let view = View {
        challenge,
        panel,
        draft,
        running,
        failure,
        repeat,
        step,
        list,
        end,
        outcome,
        warnings,
        is_folded,
        tab: *tab,
        progress,
        command,
    };
    let view = Rc::new(view);
    latest.replace(Some(view.clone()));
    use_reactions(&view, controls);
    let keyboard = use_keyboard().filter(|_| *tab == Tab::Code);
    html! {
        <div class="lab free write" data-tab={tab.name()} data-test="challenge"
            data-keyboard={keyboard.is_some().then_some("")}
            style={format!("{};{}", lanes_style(session), keyboard.clone().unwrap_or_default())}>
            { top::top(&view) }
            { tabs(&view, "write-tabs", *tab, &[Tab::Task, Tab::Code, Tab::Run, Tab::Result]) }
            <main class="write-main">
                { left_column(&view, *side) }
                <pane::Pane view={view.clone()} target={(*target).clone()} />
                { buttons::code_buttons(&view) }
                <RunColumn view={view.clone()} {run} clock={playback.clock} />
                <p class="hidden" role="status">{ result::announcement(&view.outcome) }</p>
            </main>
            <Memo panel={view.panel.clone()} view={node_lists as fn(&Panel) -> Html} />
        </div>
    }
}

#[hook]
fn use_list(session: &Session) -> ByAddress<RunEntries> {
    let run = (ByAddress(session.trace.clone()), is_case(&session.link));
    ByAddress(use_memo(run, |(trace, is_case)| {
        let list = RunEntries::of(&trace.0).expect("the run of a challenge");
        if *is_case { list.without_pending_faults() } else { list }
    }))
}

#[hook]
fn use_warnings(
    session: &Session,
    failure: Option<&FirstViolation>,
    repeat: &Option<RepeatedHandling>,
    outcome: &Outcome,
) -> Rc<Vec<(u32, Warning)>> {
    // A run that is over the budget has no failing event.
    let last_action = session.trace.live().map(|run| session.trace.event_at(run.last_action_time));
    let last = failure.map(|failure| failure.detection_event).or(last_action);
    let last = last.filter(|_| matches!(outcome, Outcome::Failed(_)));
    let experiment = use_experiment(&session.link);
    use_memo((experiment, last), |(_, last)| {
        let Some(last) = last else { return Vec::new() };
        let mut all = warnings_until(&session.trace, *last);
        all.extend(repeat.iter().map(|it| (it.event, it.warning.clone())));
        all
    })
}

/// Reacts to keys, edits and results.
#[hook]
fn use_reactions(view: &View, controls: Controls) {
    use_effect_with(view.challenge, |it| set_title(&format!("{} · patternscope", it.title())));
    use_effect_with(view.panel.session.embedded(), |is_embedded| {
        if !is_embedded {
            task::focus();
        }
    });
    use_effect_with(view.command.clone(), |command| {
        let command = command.clone();
        let listener = Listener::new(move |event| {
            if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
                event.prevent_default();
                command.emit(Command::Test);
            }
        });
        move || drop(listener)
    });
    let tester = controls.tester.clone();
    use_effect_with(view.draft.text.clone(), move |text| {
        if tester.latest.borrow().as_ref().is_some_and(|testing| testing.source != *text) {
            tester.cancel();
        }
    });
    let has_passed = matches!(view.outcome, Outcome::Passed { .. });
    let has_failed = matches!(view.outcome, Outcome::Failed(_));
    let (change, is_replay) = (view.draft.change.clone(), is_case(&view.panel.session.link));
    use_effect_with((has_passed, has_failed), move |_| {
        if has_passed {
            change.emit(Change::PassedTest);
        }
        if has_passed || has_failed {
            controls.side.set(Tab::Result);
        }
        if has_failed && is_replay {
            controls.show(Tab::Run);
        }
    });
    use_advance(has_passed);
}

impl Tab {
    fn name(self) -> &'static str {
        match self {
            Tab::Task => "task",
            Tab::Result => "result",
            Tab::Inspect => "inspect",
            Tab::Code => "code",
            Tab::Run => "run",
        }
    }

    fn label(self) -> &'static str {
        match self {
            Tab::Task => "Task",
            Tab::Result => "What happened",
            Tab::Inspect => "Inspect",
            Tab::Code => "Code",
            Tab::Run => "Run",
        }
    }
}

/// A row of tabs. `class` also prefixes their test ids.
fn tabs(view: &View, class: &'static str, current: Tab, all: &[Tab]) -> Html {
    let button = |tab: &Tab| {
        html! {
            <button aria-pressed={(*tab == current).to_string()}
                data-test={format!("{class}-{}", tab.name())}
                onclick={view.on(Command::Show(*tab))}>{ tab.label() }</button>
        }
    };
    let label = if all.contains(&Tab::Code) { "Views" } else { "Left column" };
    html! { <nav {class} aria-label={label}>{ for all.iter().map(button) }</nav> }
}

fn left_column(view: &View, side: Tab) -> Html {
    let all = [Tab::Task, Tab::Result, Tab::Inspect];
    html! {
        <section class="write-side" aria-label="Task and result">
            { tabs(view, "side-tabs", side, &all[..if side == Tab::Inspect { 3 } else { 2 }]) }
            <div class="write-body" tabindex="0" role="group"
                aria-label={side.label()}>
                { result::warnings(view) }
                { match side {
                    Tab::Task => task::task(view),
                    Tab::Inspect => lazy(LazyView::State, &view.panel),
                    _ => result::result(view),
                } }
            </div>
            <buttons::SideButtons view={view.clone()} {side} />
        </section>
    }
}
