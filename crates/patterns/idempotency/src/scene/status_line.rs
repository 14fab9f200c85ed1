//! The status line above the scene, which says what the settings mean for the customer's payment,
//! such as "A purchase can be charged twice".

use super::View;
use crate::engine::algorithm::Line;
use lesson::draw::Color;

/// Returns the scene's verdict: one line on what the settings mean for Ana's payment. The line
/// changes once a key has expired.
pub(super) fn verdict(view: &View<'_>) -> (String, Color) {
    let settings = view.settings;
    let key_rules = [Line::SameKey, Line::Replay, Line::InProgress, Line::Atomic];
    let (text, color) = if !settings.has_retries() {
        ("A lost request is never charged", Color::Warn)
    } else if !settings.keys || !key_rules.into_iter().all(|rule| settings.is_on(rule)) {
        ("A purchase can be charged twice", Color::Bad)
    } else if settings.short_ttl().is_some() {
        ("Keys expire before retries end", Color::Bad)
    } else if shows_expiry(view) {
        let color = if view.is_overcharged() { Color::Bad } else { Color::Warn };
        ("An expired key can be charged again", color)
    } else if !settings.off.is_empty() {
        ("One charge, but parcels can go wrong", Color::Bad)
    } else if let Some(lifetime) = settings.key_ttl {
        return (format!("One charge if retried within {lifetime}"), Color::Answer);
    } else {
        ("Exactly one charge, despite retries", Color::Answer)
    };
    (text.to_string(), color)
}

/// Whether the line is about an expired key. In free play, the keys of old purchases expire all the
/// time, so the line mentions that only after a second charge.
fn shows_expiry(view: &View<'_>) -> bool {
    let is_routine = view.shot.has_cue(lesson::live::LIVE_SCENE_CUE) && !view.is_overcharged();
    !view.shot.world.history().expired.is_empty() && !is_routine
}
