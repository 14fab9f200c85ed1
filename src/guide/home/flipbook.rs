//! Turns a series of scenes into the home page's animation, at a fixed frame rate. The result is an
//! SVG that needs no JavaScript, because `static/home.css` shows the frames in turn.
//!
//! A shape that stays unchanged across frames is written only once, with its start time and
//! duration. If the browser has animations disabled, the last frame is shown.

use crate::guide::pictures;
use lesson::draw::{Item, Scene};
use maud::{Html, html};
use view::stage::frame;

/// The time between two frames of a transition, in ms.
const FRAME_MS: u32 = 33;

/// One shape, and the time range in which it is visible. The name comes from cel animation.
struct Cel {
    markup: String,
    /// The opacity, in percent.
    opacity: u32,
    /// The time of its first frame, in ms.
    from: u32,
    /// The time of the first frame without it, or `None` while the latest frame has it.
    until: Option<u32>,
}

/// A sequence of frames.
pub(super) struct Flipbook {
    /// The shapes of all frames, back to front.
    cels: Vec<Cel>,
    /// The scene of the latest frame, from which the next transition starts.
    scene: Scene,
    /// The duration of the animation so far, in ms.
    now: u32,
}

impl Flipbook {
    /// Starts with `scene`.
    pub(super) fn new(scene: Scene) -> Flipbook {
        let layers = scene.items_back_to_front();
        let mut book = Flipbook { cels: Vec::new(), scene, now: 0 };
        book.add_frame(&layers);
        book
    }

    /// Keeps the latest frame for another `ms`.
    pub(super) fn hold(&mut self, ms: u32) {
        self.now += ms;
    }

    /// Adds a transition to `next` that takes about `ms`.
    pub(super) fn move_to(&mut self, next: Scene, ms: u32) {
        let count = (ms / FRAME_MS).max(1);
        for step in 1..=count {
            self.now += FRAME_MS;
            let fraction = f64::from(step) / f64::from(count);
            self.add_frame(&frame(&self.scene, &next, fraction).items_back_to_front());
        }
        self.scene = next;
    }

    fn add_frame(&mut self, layers: &[Item]) {
        let mut shapes = Vec::new();
        flatten(layers, 1.0, &mut shapes);
        let now = self.now;
        let end = |cels: &mut [Cel]| {
            for cel in cels {
                cel.until.get_or_insert(now);
            }
        };
        // Reuse the cel of an unchanged shape. The search only moves forward, so that `cels` stays
        // in back-to-front order for every frame.
        let mut next = 0;
        for (markup, opacity) in shapes {
            let is_same =
                |cel: &Cel| cel.until.is_none() && cel.opacity == opacity && cel.markup == markup;
            match self.cels[next..].iter().position(is_same) {
                Some(skipped) => {
                    end(&mut self.cels[next..next + skipped]);
                    next += skipped;
                }
                None => self.cels.insert(next, Cel { markup, opacity, from: now, until: None }),
            }
            next += 1;
        }
        end(&mut self.cels[next..]);
    }

    /// Returns the animation as an `svg` element with this class.
    pub(super) fn markup(&self, class: &str) -> Html {
        let key = |cel: &Cel| (cel.from, cel.until, cel.opacity);
        let groups = html! {
            @for group in self.cels.chunk_by(|one, other| key(one) == key(other)) {
                @let (from, until, opacity) = key(&group[0]);
                @let timing = match until {
                    Some(until) => Some(("cel", format!("--at:{from}ms;--for:{}ms", until - from))),
                    None if from > 0 => Some(("last", format!("--at:{from}ms"))),
                    None => None,
                };
                @let (class, style) = timing.unzip();
                g class=[class] style=[style]
                    opacity=[(opacity < 100).then(|| format!("0.{opacity:02}"))] {
                    @for cel in group { (Html::from_already_escaped(cel.markup.clone())) }
                }
            }
        };
        pictures::canvas(self.scene.room.area(), class, &groups)
    }
}

/// Lists the visible shapes of `items` from back to front, each with its opacity in percent.
fn flatten(items: &[Item], inherited: f64, out: &mut Vec<(String, u32)>) {
    for item in items {
        let opacity = inherited * item.opacity;
        // Round the opacity to a multiple of 5%, so that more consecutive frames can share a cel.
        let percent = (opacity * 20.0).round() as u32 * 5;
        if percent > 0 {
            out.extend(item.shapes.iter().map(|it| (pictures::shape(it).into_string(), percent)));
            flatten(&item.children, opacity, out);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::SceneOptions;
    use lesson::draw::Room;
    use lesson::link::Link;
    use view::stage::scene;

    #[test]
    fn every_frame_has_exactly_the_shapes_of_its_moment_in_their_order() {
        let trace = crate::patterns::catalog().run(&Link::of("two-phase-commit")).expect("a run");
        let at =
            |event| scene(&trace, event, Room::Wide, &SceneOptions::default()).expect("a scene");
        let mut book = Flipbook::new(at(0));
        for event in 1..=8 {
            book.move_to(at(event), 4 * FRAME_MS);
        }
        for step in 0..=32 {
            let (event, time) = (step / 4, step * FRAME_MS);
            let moment = frame(&at(event), &at(event + 1), f64::from(step % 4) / 4.0);
            let mut expected = Vec::new();
            flatten(&moment.items_back_to_front(), 1.0, &mut expected);
            let is_shown = |cel: &&Cel| cel.from <= time && cel.until.is_none_or(|end| time < end);
            let shown = book.cels.iter().filter(is_shown);
            let shown: Vec<_> = shown.map(|cel| (cel.markup.clone(), cel.opacity)).collect();
            assert_eq!(shown, expected, "frame {step}");
        }
    }
}
