//! The rules of motion that hold in every playback, checked on its frames alone: the speed and the
//! direction of messages, the time for reading, and the longest stretch without words or movement.

use lesson::draw::{Capsule, CapsuleDetail, Room, Scene};
use session::clip::{Clip, Kind};

/// The time between two sampled frames, at most.
pub const FRAME_MS: f64 = 100.0;
/// The top speed of a label, in pixels per second, if its scene fills a window of 1440 px. The
/// narrow scene fills at most half of it.
const SPEED_MAX: f64 = 1_000.0;
const STILL_MAX_MS: f64 = 1_000.0;
const SILENCE_MAX_MS: f64 = 3_500.0;

/// A picture of a playback, which has been reached at `ms`.
#[derive(Clone)]
pub struct Frame {
    pub ms: f64,
    pub scene: Scene,
    /// The words that were showing since the previous frame.
    pub words: Option<String>,
}

/// Returns the rules that `frames` break.
pub fn broken_rules(frames: &[Frame]) -> Vec<String> {
    let mut faults = pace_faults(frames);
    faults.extend(standstill(frames));
    faults
}

/// Returns the faults in the speed of messages and in the time for reading.
pub fn pace_faults(frames: &[Frame]) -> Vec<String> {
    let mut faults: Vec<String> = frames.windows(2).flat_map(flight_faults).collect();
    faults.extend(reading_faults(frames));
    faults
}

pub fn standstill(frames: &[Frame]) -> Option<String> {
    let (start_ms, still_ms) = longest_still(frames);
    let fault = format!("stands still for {still_ms:.0} ms after {start_ms:.0} ms");
    (still_ms > STILL_MAX_MS).then_some(fault)
}

/// Returns the labeled messages that are not fading.
pub fn labels(scene: &Scene) -> impl Iterator<Item = &Capsule> {
    scene.capsules.iter().filter(|it| it.detail != CapsuleDetail::Dot && it.opacity >= 0.5)
}

fn flight_faults(pair: &[Frame]) -> Vec<String> {
    let (before, now) = (&pair[0], &pair[1]);
    let room = now.scene.room;
    let scale = if room == Room::Narrow { 720.0 } else { 1_440.0 } / room.area().width;
    let mut faults = Vec::new();
    for new in labels(&now.scene) {
        let Some(old) = labels(&before.scene).find(|old| old.message.id == new.message.id) else {
            continue;
        };
        let name = format!("“{}” at {:.0} ms", new.content.label, now.ms);
        let pixels = old.body_bounds().center().distance(new.body_bounds().center()) * scale;
        if pixels > SPEED_MAX * (now.ms - before.ms) / 1_000.0 + 4.0 * scale {
            faults.push(format!("{name} flies {pixels:.0} px in {:.0} ms", now.ms - before.ms));
        }
        if old.track == new.track
            && (old.track_fraction - new.track_fraction) * new.track.length() > 3.5
        {
            faults.push(format!("{name} flies backward"));
        }
        let has_advanced = (new.track_fraction - old.track_fraction) * new.track.length() > 0.01;
        let is_flying = has_advanced && new.message.is_in_transit();
        // A label may gain its request's name once a second request makes it ambiguous.
        let is_named = new.content.label.ends_with(&format!(": {}", old.content.label));
        let is_other = old.content.label != new.content.label && !is_named;
        if is_flying && old.opacity == new.opacity && is_other {
            faults.push(format!("{name} was “{}” a moment earlier", old.content.label));
        }
    }
    faults
}

fn is_too_brief(words: &str, ms: f64) -> bool {
    ms + 1.0 < 1_000.0 + 150.0 * words.split_whitespace().count() as f64
}

/// Returns the sentences that show too briefly because they wait for a message. The last one gives
/// way to a part's text, and a fast-forward's label ends with it.
pub fn delay_faults(clips: &[&Clip]) -> Vec<String> {
    let mut shown = Vec::new();
    for clip in clips {
        let late_ms = clip.approach.as_ref().map_or(0.0, |it| it.ms.min(clip.ms()));
        let own = clip.subtitle_at(1.0).filter(|_| clip.kind != Kind::FastForward);
        shown.extend([(clip.subtitle_at(0.0), late_ms), (own, clip.ms() - late_ms)]);
    }
    shown.retain(|(_, ms)| *ms > 0.0);
    let sentences = shown.chunk_by(|one, next| one.0 == next.0).rev().skip(1);
    let fault = |same: &[(Option<&str>, f64)]| {
        let (words, ms) = (same[0].0?, same.iter().map(|it| it.1).sum());
        is_too_brief(words, ms).then(|| format!("leaves “{words}” only {ms:.0} ms"))
    };
    sentences.filter_map(fault).collect()
}

fn reading_faults(frames: &[Frame]) -> Vec<String> {
    let mut faults = Vec::new();
    let mut start_ms = frames[0].ms;
    for same in frames[1..].chunk_by(|one, next| one.words == next.words) {
        let end_ms = same[same.len() - 1].ms;
        let ms = end_ms - start_ms;
        match &same[0].words {
            Some(words) if is_too_brief(words, ms) => {
                faults.push(format!("shows “{words}” for only {ms:.0} ms"));
            }
            None if ms > SILENCE_MAX_MS => {
                faults.push(format!("has no words for {ms:.0} ms after {start_ms:.0} ms"));
            }
            _ => {}
        }
        start_ms = end_ms;
    }
    faults
}

/// Returns the start and the length of the longest time without a change.
fn longest_still(frames: &[Frame]) -> (f64, f64) {
    let pictures: Vec<_> =
        frames.iter().map(|it| (it.ms, it.scene.items_back_to_front())).collect();
    let stills = pictures.chunk_by(|one, next| one.1 == next.1);
    let stills = stills.map(|same| (same[0].0, same[same.len() - 1].0 - same[0].0));
    stills.max_by(|a, b| a.1.total_cmp(&b.1)).unwrap()
}
