//! Makes the clip with which a second run moves along with a clip of the first.

use crate::playback::clip::{Clip, Kind, Pictures};
use crate::playback::displayed_run::DisplayedRun;
use crate::playback::moves::Novelty;
use lesson::draw::Scene;
use std::rc::Rc;

impl DisplayedRun<'_> {
    /// Returns a clip of the same kind as `model`. It shows the events after `from`, up to and
    /// including `to`, and sets out from the picture `before`. Returns `None` if there are none.
    pub(super) fn twin(
        &self,
        model: &Clip,
        (from, to): (u32, u32),
        before: Option<&Rc<Scene>>,
    ) -> Option<Clip> {
        if from == to {
            return None;
        }
        if model.kind == Kind::Move {
            let events: Vec<u32> =
                (from + 1..=to).filter(|it| self.scene_change(*it).is_significant()).collect();
            let own = self.move_clip((&events, to), before, None, Novelty::Repeat);
            // Both messages land together, because the words wait for only one of them.
            let (move_ms, approach) = (own.move_ms.max(model.move_ms), model.approach.clone());
            let is_continuation = model.is_continuation;
            return Some(Clip { from, move_ms, approach, is_continuation, ..own });
        }
        let end =
            if model.kind == Kind::Wait { before.cloned() } else { self.fast_forward_scene(to) };
        let wait_display = (self.scene_options.clone(), Vec::new());
        let pictures = before.zip(end).map(|(before, end)| {
            Rc::new(Pictures { wait_display, ..Pictures::between(before.clone(), end) })
        });
        Some(Clip { from, to, pictures, ..model.clone() })
    }
}
