//! Rewrites a link in canonical form. Also repairs small typos in the link's view settings, such as
//! `at=` and `select=`. For example, it removes stray characters around an event number.

use super::target_text;
use crate::END;
use crate::story::chapters::split_part;
use crate::story::coming_part::event_under_way;
use crate::story::experiments::INTRO;
use lesson::link::{Link, intervention};
use lesson::run::Trace;
use lesson::run::cut::Cut;
use lesson::run::limits::INTERVENTIONS_MAX;
use lesson::{AT_SETUP, CommandSpec, Params};

/// Returns `link` in canonical form, using its run `trace` to resolve names. Invalid parts are left
/// as the user entered them.
pub fn canonical_link(
    params: &Params,
    commands: &[CommandSpec],
    trace: &Trace,
    link: Link,
) -> Link {
    let mut link = canonical_view(trace, link);
    // A live run is continued from the text that it was recorded with, and has verbs of its own.
    if trace.live().is_some() {
        return link;
    }
    link.params = params.canonicalize(&link.params);
    for text in link.interventions.iter_mut().take(INTERVENTIONS_MAX) {
        *text = intervention::canonicalize(commands, &trace.cast, text);
    }
    link
}

/// Repairs near misses in the `at`, `select`, `with` and `cut` values of `link`, such as stray
/// characters around an event number. A value is replaced only if the result is valid.
pub(crate) fn canonical_view(trace: &Trace, mut link: Link) -> Link {
    let event = |text: &str| {
        let number = text.trim_matches(|c: char| !c.is_ascii_digit());
        (!text.contains(['-', '−'])).then(|| number.to_string())
    };
    let target = |text: &str| Some(intervention::normalize_selection(&trace.cast, text));
    let with_commas = |text: &str| Some(text.replace([' ', ';', '.'], ",").replace(",,", ","));
    let is_target = |text: &str| target_text::read(trace, text).is_some();
    let repair = |value: &mut Option<String>,
                  is_valid: &dyn Fn(&str) -> bool,
                  repaired: &dyn Fn(&str) -> Option<String>| {
        if let Some(text) = value.as_mut().filter(|text| !is_valid(text))
            && let Some(other) = repaired(text).filter(|other| is_valid(other))
        {
            *text = other;
        }
    };
    let is_moment = |text: &str| {
        let is_part = split_part(text).is_some() || event_under_way(text).is_some();
        [END, AT_SETUP, INTRO].contains(&text) || text.parse::<u32>().is_ok() || is_part
    };
    if trace.live().is_none() {
        repair(&mut link.cursor_event, &is_moment, &event);
    }
    repair(&mut link.select, &is_target, &target);
    repair(&mut link.with, &is_target, &target);
    repair(&mut link.diagram_cut, &|text| Cut::read(trace, text).is_some(), &with_commas);
    link
}
