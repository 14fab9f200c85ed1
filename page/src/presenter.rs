//! The presenter's keys, which a story and free play share. A clicker sends them to whatever has
//! the focus, so they are taken before any element sees them.

use crate::app::navigate;
use crate::shortcuts::{capture, is_inside, unclaimed_key};
use crate::stage::Props as Run;
use crate::stage::key_settings::has_key_settings;
use gloo_timers::callback::Timeout;
use session::{Action, Edit, Move, Play, Read, Show};
use web_sys::HtmlElement;
use yew::prelude::*;

/// The views in cycling order: each one's name, and the label of the button that switches to the
/// next.
const VIEWS: [(&str, &str); 3] =
    [("scene", "Show diagram"), ("both", "Diagram only"), ("diagram", "Show scene")];

/// The state of presentation mode, which stays when a story branches off into free play.
#[derive(Clone, PartialEq)]
pub struct Presenter {
    /// Leaves presentation mode.
    pub leave: Callback<()>,
    pub shows_diagram: UseStateHandle<bool>,
    /// Whether a diagram that is shown replaces the scene.
    pub hides_scene: UseStateHandle<bool>,
    /// Whether a slide has its row of settings. Free play always has it.
    pub shows_settings: UseStateHandle<bool>,
}

impl Presenter {
    /// Returns the current one of `VIEWS`.
    pub fn view(&self) -> (&'static str, &'static str) {
        VIEWS[if *self.shows_diagram { 1 + usize::from(*self.hides_scene) } else { 0 }]
    }

    /// Switches to the next view.
    pub fn switch_view(&self) {
        let view = self.view();
        self.hides_scene.set(view == VIEWS[1]);
        self.shows_diagram.set(view != VIEWS[2]);
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub run: Run,
    pub presenter: Presenter,
}

/// The keys of a run.
#[component]
pub fn Clicker(props: &Props) -> Html {
    let (leave, props) = (props.presenter.leave.clone(), props.clone());
    html! { <Remote {leave} on_key={move |key: String| props.handle(&key)} /> }
}

#[derive(Properties, Clone, PartialEq)]
pub struct RemoteProps {
    pub leave: Callback<()>,
    /// Carries out any other key, and returns whether it is one of the presenter's.
    pub on_key: Callback<String, bool>,
}

/// Handles the keys, and draws the blank screen.
#[component]
pub fn Remote(props: &RemoteProps) -> Html {
    let is_blank = use_state(|| false);
    let latest = use_mut_ref(|| (props.clone(), is_blank.clone()));
    latest.replace((props.clone(), is_blank.clone()));
    use_effect_with((), move |()| {
        let listener = capture(move |event| {
            let (props, is_blank) = latest.borrow().clone();
            if props.handle(&event, &is_blank) {
                event.prevent_default();
                event.stop_immediate_propagation();
            }
        });
        move || drop(listener)
    });
    let is_shown = *is_blank;
    html! {
        if is_shown {
            <button class="blank-screen" data-test="blank" aria-label="Show the presentation again"
                onclick={move |_: MouseEvent| is_blank.set(false)} />
        }
    }
}

impl RemoteProps {
    /// Carries out a key press, and returns whether it is one of the presenter's.
    fn handle(&self, event: &KeyboardEvent, is_blank: &UseStateHandle<bool>) -> bool {
        let key = event.key();
        let is_plain = !(event.ctrl_key() || event.meta_key() || event.alt_key());
        if !is_plain || event.default_prevented() {
            return false;
        }
        // No field needs these keys.
        let is_reserved = matches!(key.as_str(), "PageDown" | "PageUp" | "Escape");
        if (is_reserved || key == "Enter") && is_inside(event, "input.text") {
            // The typing is over, so give the other keys back.
            let field: HtmlElement = event.target_unchecked_into();
            Timeout::new(0, move || _ = field.blur()).forget();
        }
        // The focus moves to the action bar by itself, where Enter still presses a button.
        let is_next = key == " " && is_inside(event, ".live-action");
        if !is_reserved && !is_next && unclaimed_key(event).is_none() {
            return false;
        }
        match key.as_str() {
            "b" | "B" | "." => is_blank.set(!**is_blank),
            _ if **is_blank => is_blank.set(false),
            "f" | "F" => self.leave.emit(()),
            "ArrowLeft" | "ArrowRight" if event.shift_key() => {
                return self.on_key.emit(format!("Shift {key}"));
            }
            _ => return self.on_key.emit(key),
        }
        true
    }
}

impl Props {
    fn handle(&self, key: &str) -> bool {
        let (Run { session, send, .. }, presenter) = (&self.run, &self.presenter);
        // A story has a Next button even at its last event.
        let is_over = session.cursor() == session.trace.last() && !session.is_playing();
        let has_next = session.live().is_some() || session.follows_story() || !is_over;
        let has_parts = session.live().is_none() && session.exercise().is_none();
        let has_settings =
            has_parts && !session.story().shows_closing_page() && has_key_settings(session);
        match key {
            // A demonstration has its own keys.
            _ if session.settings().demonstration_spec().is_some() => return false,
            "Escape"
                if session.selected().is_some()
                    || session.changes.setting_in_all_values().is_some() =>
            {
                send.emit(Action::Show(Show::Escape));
            }
            "Escape" if has_settings && *presenter.shows_settings => {
                presenter.shows_settings.set(false);
            }
            "s" | "S" if has_settings => presenter.shows_settings.set(!*presenter.shows_settings),
            "Escape" => presenter.leave.emit(()),
            "d" | "D" => presenter.switch_view(),
            " " if session.acting().runs_until_paused() || !has_next => {
                send.emit(Action::Play(Play::Toggle))
            }
            // Free play and exercises have no parts, so their arrow keys stay as they are.
            _ if key.contains("Arrow") && !has_parts => return false,
            "Shift ArrowRight" => send.emit(Action::Play(Play::Step)),
            "Shift ArrowLeft" => send.emit(Action::Play(Play::StepBack)),
            " " | "PageDown" | "ArrowRight" if crate::story::main_offer(session).is_some() => {
                send.emit(Action::Edit(Edit::TakeOffer))
            }
            " " | "PageDown" | "ArrowRight" => send.emit(Action::Play(Play::NextPart)),
            "PageUp" | "ArrowLeft" => match session.story().previous_chapter_link() {
                Some(link) => navigate(&link),
                None if session.free_play.is_branch()
                    && session.acting().previous_stop().is_none() =>
                {
                    send.emit(Action::Read(Read::BackToStory));
                }
                None => send.emit(Action::Move(Move::Part(-1))),
            },
            _ => return false,
        }
        true
    }
}
