//! Makes the clips of a fast-forward: a few pictures without labels on their messages.

use super::clip::{Clip, Kind, Pictures};
use super::displayed_run::DisplayedRun;
use lesson::draw::Scene;
use std::rc::Rc;

/// The least time of a fast-forward with all its pictures.
pub(super) const FAST_FORWARD_MS: f64 = 1_600.0;
/// Number of pictures in a fast-forward. More would flicker.
pub(super) const PICTURES: u32 = 6;

const UNLABELED: &str = "Fast forward";

impl Clip {
    pub(super) fn is_unlabeled_fast_forward(&self) -> bool {
        self.subtitle.as_deref() == Some(UNLABELED)
    }
}

impl DisplayedRun<'_> {
    /// Returns the clips that fast-forward from the event `from`, which has this `picture`, to the
    /// event `to`. Without a `summary`, there are none if the picture would not change.
    pub(super) fn fast_forward(
        &self,
        (from, to): (u32, u32),
        summary: Option<&str>,
        mut picture: Option<Rc<Scene>>,
        pictures_max: u32,
    ) -> Vec<Clip> {
        let count = if self.view_options.reduces_motion { 1 } else { pictures_max.min(to - from) };
        let event = |index: u32| from + (to - from) * index / count;
        let label: Rc<str> = match summary {
            Some(summary) => format!("{UNLABELED}: {summary}").into(),
            None => UNLABELED.into(),
        };
        let mut clips: Vec<Clip> = Vec::new();
        let mut shown = from;
        for next in (1..=count).map(event) {
            if self.has_same_glimpse(shown, next) && (next < to || !clips.is_empty()) {
                continue;
            }
            let end = self.fast_forward_scene(next);
            let pictures = picture.zip(end.clone()).map(|(old, new)| Pictures::between(old, new));
            clips.push(Clip {
                move_ms: FAST_FORWARD_MS / f64::from(PICTURES),
                subtitle: Some(label.clone()),
                pictures: pictures.map(Rc::new),
                ..Clip::new(Kind::FastForward, shown, next)
            });
            picture = end;
            shown = next;
        }
        if let Some(last) = clips.last_mut() {
            last.to = to;
        }
        let is_still = clips.len() == 1 && self.has_same_glimpse(from, to);
        if is_still && summary.is_none() { Vec::new() } else { clips }
    }

    fn has_same_glimpse(&self, one: u32, other: u32) -> bool {
        let pair = self.fast_forward_scene(one).zip(self.fast_forward_scene(other));
        pair.is_some_and(|(one, other)| one.items == other.items && one.capsules == other.capsules)
    }
}
