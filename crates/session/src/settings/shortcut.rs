//! The way from a story's first chapter, which shows the problem without the pattern, to the
//! pattern's main settings in the second.

use crate::{Declarations, Session};
use lesson::kit::words::english_list;
use lesson::link::Link;

/// A button that opens the chapter with the main settings.
#[derive(Clone, Debug, PartialEq)]
pub struct SettingsShortcut {
    /// The button's text, such as "Set N, R and W".
    pub label: String,
    /// The chapter with the settings.
    pub link: Link,
    /// The name of the setting that gets the focus there.
    pub setting: &'static str,
}

impl SettingsShortcut {
    /// Returns the shortcut if `session` is in its first chapter, and the next one has settings
    /// above the scene that this one lacks.
    pub fn of(session: &Session) -> Option<SettingsShortcut> {
        let (index, _) = session.chapter()?;
        if index > 0 || !session.follows_story() || !session.reading.notes().is_empty() {
            return None;
        }
        let storyboard = session.storyboard()?;
        let next = storyboard.chapters.get(1)?;
        let link = next.link(&session.link.pattern);
        let Declarations { params, values, .. } = &*session.declared;
        let applies = |name, values| params.get(name).is_some_and(|param| param.applies(values));
        let (next_values, own) =
            (params.resolve(&link.params).0, session.settings().key_settings());
        let mut lacking = storyboard.shown_settings.to_vec();
        lacking.retain(|setting @ (name, _)| {
            let is_here = own.contains(setting) && applies(name, values);
            !is_here && !next.hidden_settings.contains(name) && applies(name, &next_values)
        });
        let (label, setting) = label_and_setting(&lacking)?;
        Some(SettingsShortcut { label, link, setting })
    }
}

/// Returns the label that names all symbols among `settings`, or else the first setting, and the
/// setting that it names first.
fn label_and_setting(settings: &[(&'static str, &str)]) -> Option<(String, &'static str)> {
    let mut symbols: Vec<&str> = settings.iter().filter_map(|(_, label)| symbol(label)).collect();
    symbols.dedup();
    let Some(&first) = symbols.first() else {
        let (name, label) = settings.first()?;
        let mut noun = label.trim_end_matches(" by").to_string();
        noun.get_mut(..1)?.make_ascii_lowercase();
        return Some((format!("Set the {noun}"), name));
    };
    // Thresholds that share a symbol are listed in rising order, and the highest one acts.
    let (name, _) = settings.iter().rfind(|(_, label)| symbol(label) == Some(first))?;
    Some((format!("Set {}", english_list(&symbols)), name))
}

/// Returns the symbol by which a label names its setting: "R", the φ of "Alert at φ", or the Q1 of
/// "Promises (Q1)".
fn symbol(label: &str) -> Option<&str> {
    let last = label.rsplit(' ').next()?;
    if let Some(inner) = last.strip_prefix('(').and_then(|rest| rest.strip_suffix(')')) {
        return (inner.len() <= 2).then_some(inner);
    }
    let is_symbol = last.chars().count() == 1 && (last == label || !last.is_ascii());
    is_symbol.then_some(last)
}

/// Returns the CSS selector of the control above the scene for the setting `name`.
pub fn control_selector(name: &str) -> String {
    format!("[data-setting={name}] :enabled")
}
