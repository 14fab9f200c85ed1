//! `DisplayedRun`, a run as a player shows it: in one room, and under one direction. It draws the
//! run's scenes, and classifies its events by what they change there. That takes several scenes per
//! event, so the results are cached, and the page computes them while it is idle.

use lesson::draw::{Capsule, Item, Room, Scene};
use lesson::run::Trace;
use lesson::{AnyLesson, SceneOptions};
use sim::Span;
use std::cell::RefCell;
use std::rc::Rc;
use view::narration::{Importance, PictureRows, Table};
use view::stage::{Change, Effect, ScenePainter, SceneRenderer, highlight_actors};

/// Screen time from which a wait with a single change would look frozen.
const LONG_GAP_MS: u64 = 500;
/// Number of scenes that are kept. It exceeds the pictures of one range.
const SCENES_MAX: usize = 64;

/// The way in which the page shows a run.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub struct ViewOptions {
    /// The room of the scene, if there is a scene.
    pub room: Option<Room>,
    /// Whether a view is open that shows every event, such as the diagram.
    pub shows_events: bool,
    /// Whether the reader prefers reduced motion.
    pub reduces_motion: bool,
}

/// The known facts about the scenes of one run.
#[derive(Default)]
pub(crate) struct Cache {
    table: Option<Rc<Table>>,
    views: Vec<Classified>,
    /// The latest scenes, each with its index in `views` and its event.
    scenes: Vec<((usize, u32, Detail), Rc<Scene>)>,
}

/// The detail in which a scene draws its messages.
#[derive(Copy, Clone, PartialEq)]
enum Detail {
    Placed,
    /// Only dots, as in a fast-forward.
    Glimpse,
}

/// The classified events in one room and under one direction.
struct Classified {
    room: Room,
    direction: SceneOptions,
    changes: Vec<Option<Change>>,
    effects: Vec<Option<Rc<Effect>>>,
    /// The event that was classified last, with its scene, which the next event needs too.
    latest: Option<(u32, Scene)>,
}

/// A run as a player shows it. It needs no session.
#[derive(Clone)]
pub(crate) struct DisplayedRun<'r> {
    pub trace: &'r Trace,
    /// The pattern. An imported log has none.
    pub lesson: Option<&'static dyn AnyLesson>,
    pub view_options: ViewOptions,
    /// The scene's display options.
    pub scene_options: SceneOptions,
    /// Draws other scenes than the pattern's. They do not follow the time between events.
    pub painter: Option<ScenePainter>,
    /// The rows that narrate the scenes of `painter`.
    pub picture_rows: PictureRows,
    pub cache: &'r RefCell<Cache>,
}

impl Cache {
    /// Returns the index of the view of `camera`, and adds it if it is new.
    fn view(
        &mut self,
        SceneRenderer { trace, room, options: direction, .. }: SceneRenderer,
    ) -> usize {
        let found = self.views.iter().position(|it| it.room == room && it.direction == *direction);
        found.unwrap_or_else(|| {
            let (changes, effects) = (vec![None; trace.records.len()], Vec::new());
            let direction = direction.clone();
            self.views.push(Classified { room, direction, changes, effects, latest: None });
            self.views.len() - 1
        })
    }

    fn change(&mut self, camera: SceneRenderer, event: u32, long: Span) -> Option<Change> {
        let view = self.view(camera);
        let known = &mut self.views[view];
        let change = known.changes.get_mut(event as usize)?;
        if change.is_none() {
            let previous = match known.latest.take() {
                Some((at, scene)) if at + 1 == event => scene,
                _ => camera.scene_after(event.checked_sub(1)?)?,
            };
            let after = camera.scene_after(event)?;
            *change = Some(camera.visible_change(event, [&previous, &after], long));
            known.latest = Some((event, after));
        }
        *change
    }

    fn effect(&mut self, camera: SceneRenderer, event: u32) -> Option<Rc<Effect>> {
        let view = self.view(camera);
        let effects = &mut self.views[view].effects;
        effects.resize(camera.trace.records.len(), None);
        let effect = effects.get_mut(event as usize)?;
        if effect.is_none() {
            *effect = camera.event_highlight(event).map(Rc::new);
        }
        effect.clone()
    }

    fn scene(&mut self, camera: SceneRenderer, event: u32, detail: Detail) -> Option<Rc<Scene>> {
        let key = (self.view(camera), event, detail);
        if let Some((_, scene)) = self.scenes.iter().find(|(own, _)| *own == key) {
            return Some(scene.clone());
        }
        let scene = Rc::new(match detail {
            Detail::Placed => camera.scene_with_messages(event)?,
            Detail::Glimpse => camera.fast_forward_scene(event)?,
        });
        if self.scenes.len() == SCENES_MAX {
            self.scenes.remove(0);
        }
        self.scenes.push((key, scene.clone()));
        Some(scene)
    }
}

impl DisplayedRun<'_> {
    pub fn renderer(&self) -> Option<SceneRenderer<'_>> {
        let DisplayedRun { trace, scene_options: direction, painter, .. } = self;
        Some(SceneRenderer {
            trace,
            room: self.view_options.room?,
            options: direction,
            painter: painter.as_ref(),
        })
    }

    /// Returns the pattern's narration table. Call it only once the chunk `narration` has loaded.
    pub fn narration_table(&self) -> Rc<Table> {
        let table = &mut self.cache.borrow_mut().table;
        let read = || Table::of(self.trace).with_picture(self.picture_rows, self.trace);
        table.get_or_insert_with(|| Rc::new(read())).clone()
    }

    /// Returns the subtitle that the table gives `event` alone, unless it is quiet or hidden.
    pub fn subtitle(&self, event: u32) -> Option<String> {
        let table = self.narration_table();
        let row = table.row(self.trace, event);
        let speaks = row.importance != Importance::Quiet
            && row.is_shown(self.trace, event, self.scene_change(event));
        speaks.then(|| row.subtitle(self.trace, &[event]))
    }

    pub fn scene_change(&self, event: u32) -> Change {
        let long = self.lesson.map_or(Span(0), |it| it.play_setup().span_of_screen_ms(LONG_GAP_MS));
        let change = self.renderer().and_then(|it| self.cache.borrow_mut().change(it, event, long));
        change.unwrap_or(Change::WITHOUT_SCENE)
    }

    /// Returns the places at which `events` act.
    pub fn effects(&self, events: &[u32]) -> Vec<Rc<Effect>> {
        let effect = |event: &u32| self.cache.borrow_mut().effect(self.renderer()?, *event);
        events.iter().filter_map(effect).collect()
    }

    /// Returns the scene after `event`, without any highlight.
    pub fn plain_scene(&self, event: u32) -> Option<Rc<Scene>> {
        self.cache.borrow_mut().scene(self.renderer()?, event, Detail::Placed)
    }

    /// Returns the scene after `event`, with the story's focus highlighted.
    pub fn focused_scene(&self, event: u32) -> Option<Scene> {
        let mut scene = Scene::clone(&*self.plain_scene(event)?);
        self.renderer()?.show_focus(&mut scene, event);
        Some(scene)
    }

    /// Returns the scene after the last of `events`, with the action of all of them highlighted.
    pub fn action_scene(&self, events: &[u32]) -> Option<Scene> {
        let mut scene = Scene::clone(&*self.plain_scene(*events.last()?)?);
        highlight_actors(&mut scene, &self.effects(events));
        Some(scene)
    }

    /// Returns the picture of `event` in a fast-forward.
    pub fn fast_forward_scene(&self, event: u32) -> Option<Rc<Scene>> {
        self.cache.borrow_mut().scene(self.renderer()?, event, Detail::Glimpse)
    }

    /// Returns the messages as the scene after `event` draws them.
    pub fn message_items(&self, event: u32) -> Option<Vec<Item>> {
        Some(self.plain_scene(event)?.visible_capsules().map(Capsule::to_item).collect())
    }

    /// Returns the screen time between `event` and the one before it, at the pace of free play. It
    /// is zero unless something in the picture follows that time.
    pub fn wait_ms(&self, event: u32) -> f64 {
        let Some(lesson) = self.lesson.filter(|_| self.painter.is_none()) else { return 0.0 };
        if self.view_options.reduces_motion || !self.scene_change(event).moves_with_time {
            return 0.0;
        }
        let gap = self.trace.record(event).time.since(self.trace.record(event - 1).time);
        gap.0 as f64 * lesson.play_setup().slowdown_tenths as f64 / 10_000.0
    }
}
