//! The pattern's scene at the current event, as shapes or as an SVG file for export. Without a
//! scene, the file shows the ring of cards. The drawing itself is in each pattern's folder.

use crate::playback::on_demand::motion;
use crate::reducer::on_demand;
use crate::story::coming_part::event_under_way;
use crate::{InspectorView, NarrationSource, ViewOptions};
use lesson::SceneOptions;
use lesson::draw::{DraggableSettingLine, Room, Scene};
use view::{DrawingKind, TopologyOptions, stage, svg, topology};

impl InspectorView<'_> {
    /// Returns the scene at this moment, or `None` if the pattern draws none.
    pub fn scene(self, room: Room) -> Option<Scene> {
        match self.live() {
            Some(clock) if !self.playback().is_live_after_step() => {
                let mut scene = self.trace().cued_live_scene(
                    (self.cursor(), clock.now),
                    room,
                    self.free_play().cue(),
                )?;
                if !self.is_playing() {
                    (on_demand::later().label_messages)(&mut scene, self.trace(), self.cursor());
                }
                Some(stage::with_fault_summary(scene, self.trace(), self.cursor()))
            }
            _ => self.recorded_scene(room),
        }
    }

    fn recorded_scene(self, room: Room) -> Option<Scene> {
        let planned =
            self.clip().and_then(|clip| clip.end_scene()).filter(|scene| scene.room == room);
        if let Some(scene) = planned {
            Some(Scene::clone(scene))
        } else if self.story().narration_source() == NarrationSource::Step
            && !self.playback().is_at_entrance()
        {
            (motion().step_scene)(self.playback(), room)
        } else {
            self.focused_scene(room)
        }
    }

    /// Returns the scene at the cursor, with the halo on the story's focus.
    pub(crate) fn focused_scene(self, room: Room) -> Option<Scene> {
        let viewing = ViewOptions { room: Some(room), ..self.transport().view_options() };
        self.playback()
            .displayed(viewing, self.story().scene_options())
            .focused_scene(self.cursor())
    }

    /// Returns the lines that the reader can drag in `scene`, the scene at this moment. An exercise
    /// has none, because it has its own list of settings.
    pub fn draggable_lines(self, scene: &Scene) -> Vec<DraggableSettingLine> {
        if self.exercise().is_some() || self.live().is_some() {
            return Vec::new();
        }
        self.trace().state_queries().draggable_setting_lines(
            self.trace(),
            self.cursor(),
            scene,
            &self.story().scene_options(),
        )
    }

    /// Whether a line across the scene may split the network. A close-up shows too little of it.
    pub fn offers_split(self) -> bool {
        !self.story().scene_options().cues.contains(&SceneOptions::CLOSE_UP_CUE)
    }

    /// Returns the scene at this moment as a standalone SVG file. `css` is the text of
    /// `static/drawing.css`.
    ///
    /// A missing presenting scene falls back to the wide one. Without a scene, the file shows the
    /// ring of cards.
    pub fn scene_svg(self, room: Room, css: &str) -> String {
        self.svg_of(&|room| self.scene(room), room, css)
    }

    /// Like [`scene_svg`](Self::scene_svg), but between two parts it keeps the highlights of the
    /// last one, and not those of a step.
    pub fn still_svg(self, room: Room, css: &str) -> String {
        if self.live().is_some() {
            return self.scene_svg(room, css);
        }
        let options = match self.link().cursor_event.as_deref().and_then(event_under_way) {
            Some(_) => self.story().scene_options(),
            None => self
                .story()
                .scene_options_at(self.cursor(), self.story().part_now().map_or("", |it| it.name)),
        };
        self.svg_of(&|room| stage::scene(self.trace(), self.cursor(), room, &options), room, css)
    }

    fn svg_of(self, draw: &dyn Fn(Room) -> Option<Scene>, room: Room, css: &str) -> String {
        let wide_fallback = || draw(Room::Wide).filter(|_| room == Room::Presenting);
        if let Some(scene) = draw(room).or_else(wide_fallback) {
            return stage::to_svg(&scene, css);
        }
        let options = TopologyOptions { selected: self.selected(), ..TopologyOptions::default() };
        let options = match room {
            Room::Wide | Room::Presenting => options,
            Room::Narrow => {
                let area = room.area();
                TopologyOptions { width: area.width, height: area.height, compact: true, ..options }
            }
        };
        svg(&topology(self.trace(), self.cursor(), &options), DrawingKind::Stage, css)
    }
}
