//! The drawer's state: its tab, the section within that tab, and its size. The browser remembers
//! the tab that the user opened. Any view below the page reaches the state through `use_drawer`.

use super::window::{Window, use_window};
use crate::browser::{is_phone, read_preference, write_preference};
use std::rc::Rc;
use yew::prelude::*;

const STORAGE_KEY: &str = "patternscope-drawer";

/// The section of Guarantees that holds the model checks.
pub const PROOFS: &str = "proofs";
/// The section of Algorithm that holds the query plan.
pub const PLAN: &str = "plan";
/// The section of Settings that lists the requests and faults.
pub const FAULTS: &str = "faults";

/// A tab of the drawer.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    #[default]
    Diagram,
    Algorithm,
    Settings,
    State,
    Guarantees,
    Measure,
}

impl Tab {
    pub const ALL: [Tab; 6] =
        [Tab::Diagram, Tab::Algorithm, Tab::Settings, Tab::State, Tab::Guarantees, Tab::Measure];

    /// Returns the stable id, as it is stored and linked.
    pub fn id(self) -> &'static str {
        match self {
            Tab::Diagram => "diagram",
            Tab::Algorithm => "algorithm",
            Tab::Settings => "settings",
            Tab::State => "state",
            Tab::Guarantees => "guarantees",
            Tab::Measure => "measure",
        }
    }
}

/// A tab, and optionally a section of it, such as a chart of Measure.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Place {
    pub tab: Tab,
    pub section: Option<AttrValue>,
}

impl Place {
    /// Returns the section of `tab` that has this id.
    pub const fn section(tab: Tab, id: &'static str) -> Place {
        Place { tab, section: Some(AttrValue::Static(id)) }
    }

    /// Parses `TAB` or `TAB.SECTION`.
    pub fn parse(text: &str) -> Option<Place> {
        let (id, section) = text.split_once('.').unwrap_or((text, ""));
        let tab = Tab::ALL.into_iter().find(|tab| tab.id() == id)?;
        Some(Place { tab, section: (!section.is_empty()).then(|| section.to_string().into()) })
    }

    /// Returns the text that `parse` reads.
    pub fn text(&self) -> String {
        match &self.section {
            Some(section) => format!("{}.{section}", self.tab.id()),
            None => self.tab.id().to_string(),
        }
    }

    /// Whether the place is too wide to stand beside the scene.
    fn needs_width(&self) -> bool {
        self.tab == Tab::Diagram || *self == Place::section(Tab::Algorithm, PLAN)
    }

    /// Whether the place is too large to share the page with the scene.
    pub fn covers_scene(&self) -> bool {
        let is_proofs = self.tab == Tab::Guarantees && self.section.as_deref() == Some(PROOFS);
        self.tab == Tab::Measure || is_proofs
    }
}

impl From<Tab> for Place {
    fn from(tab: Tab) -> Place {
        Place { tab, section: None }
    }
}

/// The cause of the drawer being open.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
enum Opener {
    User,
    /// The run needs the tab, and the drawer closes again when it no longer does.
    Run,
}

/// The size of a drawer whose place can share the page with the scene.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
enum Size {
    #[default]
    Divided,
    /// Enlarged for a listing or a phone's chart, until the user leaves that tab or moves on.
    Reading,
    /// The user has pressed Enlarge.
    Enlarged,
}

/// The place of an open drawer in the frame.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Layout {
    /// A strip below the scene.
    Divided,
    /// Over the scene.
    Enlarged,
    /// A panel to the right of the scene.
    Beside,
    /// Over a phone's scene and text, but above the card about a changed setting.
    AboveCard,
}

impl Layout {
    /// Returns the frame's CSS classes.
    pub fn class(self) -> &'static str {
        match self {
            Layout::Divided => "divided",
            Layout::Enlarged => "enlarged",
            Layout::Beside => "side-panel",
            Layout::AboveCard => "enlarged above-card",
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct State {
    /// The open place, or the one that the drawer's button would open.
    place: Place,
    opener: Option<Opener>,
    size: Size,
    window: Window,
}

/// A change of the drawer.
pub enum Change {
    Show(Place),
    Toggle,
    Close,
    Enlarge(bool),
    /// The open tab shows a chart, for which a phone has no room below the scene.
    ShowChart,
    /// The user works in the open tab, so it stays when the run no longer needs it.
    Keep,
    /// The run needs this place, or none any more.
    Need(Option<Place>),
    /// The story has moved on, or another run has opened, so the scene and the text return.
    MoveOn,
    Resize(Window),
}

impl State {
    /// Returns the state in which the user left the drawer. On a phone it would hide the story,
    /// so it starts closed there.
    fn remembered() -> State {
        let closed = State { window: Window::current(), ..State::default() };
        let Some(place) = Place::parse(&read_preference(STORAGE_KEY)) else { return closed };
        State { place, opener: (!is_phone()).then_some(Opener::User), ..closed }
    }

    /// Returns the open place.
    pub fn open(&self) -> Option<&Place> {
        self.opener.map(|_| &self.place)
    }

    /// Returns the open tab.
    pub fn tab(&self) -> Option<Tab> {
        self.open().map(|place| place.tab)
    }

    /// Returns the open tab's section.
    pub fn section(&self) -> Option<&str> {
        self.open()?.section.as_deref()
    }

    /// Whether Settings shows the run's requests and faults.
    pub fn shows_faults(&self) -> bool {
        self.tab() == Some(Tab::Settings) && self.section() == Some(FAULTS)
    }

    /// Returns the layout that the drawer has while it is open.
    pub fn layout(&self) -> Layout {
        match self.window {
            _ if self.place.covers_scene() => Layout::Enlarged,
            Window::Wide if !self.place.needs_width() => Layout::Beside,
            Window::UprightPhone if self.place.tab == Tab::Settings => Layout::AboveCard,
            _ if self.size == Size::Divided => Layout::Divided,
            _ => Layout::Enlarged,
        }
    }

    /// Whether the window has room for a panel beside the scene.
    pub fn is_wide(&self) -> bool {
        self.window == Window::Wide
    }

    fn is_strip_on_phone(&self) -> bool {
        self.window == Window::UprightPhone && self.layout() == Layout::Divided
    }

    fn showing(&self, place: Place, opener: Opener) -> State {
        let stops_reading = self.size == Size::Reading && place.tab != self.place.tab;
        let size = if stops_reading { Size::Divided } else { self.size };
        State { place, opener: Some(opener), size, ..*self }
    }

    /// Shows a place that the user has asked for. Below the scene, a listing has only a few lines.
    fn opened(&self, place: Place) -> State {
        let starts_reading = place == Place::from(Tab::Algorithm) && self.tab() != Some(place.tab);
        let mut next = self.showing(place, Opener::User);
        if starts_reading && next.size == Size::Divided {
            next.size = Size::Reading;
        }
        next
    }

    fn closed(&self) -> State {
        let place = if self.place.covers_scene() { Place::default() } else { self.place.clone() };
        State { place, opener: None, size: Size::Divided, ..*self }
    }

    fn changed(&self, change: Change) -> State {
        let is_users = self.opener == Some(Opener::User);
        match change {
            Change::Show(place) => self.opened(place),
            Change::Toggle if self.opener.is_none() => self.opened(self.place.clone()),
            Change::Toggle | Change::Close => self.closed(),
            Change::Enlarge(true) => State { size: Size::Enlarged, ..self.clone() },
            Change::Enlarge(false) => State { size: Size::Divided, ..self.clone() },
            Change::ShowChart if is_users && self.is_strip_on_phone() => {
                State { size: Size::Reading, ..self.clone() }
            }
            Change::Keep => State { opener: self.opener.and(Some(Opener::User)), ..self.clone() },
            Change::Need(Some(place)) if is_users => self.showing(place, Opener::User),
            Change::Need(Some(place)) => self.showing(place, Opener::Run),
            Change::Need(None) if !is_users => self.closed(),
            Change::MoveOn if is_phone() || self.place.tab == Tab::Measure => self.closed(),
            Change::MoveOn if self.place.covers_scene() => {
                State { place: self.place.tab.into(), size: Size::Divided, ..*self }
            }
            Change::MoveOn if self.size == Size::Reading => self.changed(Change::Enlarge(false)),
            Change::Resize(window) => State { window, ..self.clone() },
            Change::Need(None) | Change::MoveOn | Change::ShowChart => self.clone(),
        }
    }
}

impl Reducible for State {
    type Action = Change;

    fn reduce(self: Rc<State>, change: Change) -> Rc<State> {
        Rc::new(self.changed(change))
    }
}

/// The drawer's state, and the way to change it.
pub type Drawer = UseReducerHandle<State>;

/// Creates the state, for the page to provide as a context.
#[hook]
pub fn use_new_drawer() -> Drawer {
    let drawer = use_reducer_eq(State::remembered);
    let dispatcher = drawer.dispatcher();
    use_window(Callback::from(move |window| dispatcher.dispatch(Change::Resize(window))));
    // Measure is not remembered, because the next lesson would open without its scene.
    let is_kept = |tab: &Tab| drawer.opener == Some(Opener::User) && *tab != Tab::Measure;
    let kept = drawer.tab().filter(is_kept);
    let previous = use_mut_ref(|| kept);
    use_effect_with(kept, move |&kept| {
        if previous.replace(kept) != kept {
            write_preference(STORAGE_KEY, kept.map_or("", Tab::id));
        }
    });
    drawer
}

/// Returns the page's drawer. Embeds, presentations and challenges have none.
#[hook]
pub fn use_drawer() -> Option<Drawer> {
    use_context::<Drawer>()
}

/// Returns a click handler that opens `place`.
pub fn on_show(drawer: &Drawer, place: impl Into<Place>) -> Callback<MouseEvent> {
    let (drawer, place) = (drawer.dispatcher(), place.into());
    Callback::from(move |_| drawer.dispatch(Change::Show(place.clone())))
}
