//! Reads the command line's LINK argument and finds its pattern. Reports a missing or overlong
//! link, several links, an unknown pattern, an invalid part, or a setting without effect.
//! `crates/lesson/src/link/pasted.rs` extracts the link from a full URL.

use super::cli::Cli;
use super::story::{self, Change};
use crate::guide::text_lessons::{self, TextLesson};
use clap::CommandFactory;
use course::catalog::Catalog;
use lesson::AnyLesson;
use lesson::link::{LENGTH_MAX, Link, length};

pub(super) fn only_link(args: &[String]) -> Result<Link, String> {
    match args {
        [] => Err(format!("no link was given\n\n{}", Cli::command().render_help())),
        [text] if length(text) > LENGTH_MAX => {
            let (limit_kb, size_kb) = (LENGTH_MAX / 1_024, length(text).div_ceil(1_024));
            Err(format!("the link is {size_kb} KB long, but the limit is {limit_kb} KB"))
        }
        [text] => {
            let link = Link::parse(text);
            text_lessons::named(&link.pattern).map_or(Ok(link.clone()), |it| Err(advice(it, &link)))
        }
        _ => Err("expected one link; put it in quotes if it contains spaces".to_string()),
    }
}

/// Explains that a text lesson is no run, and lists the runs of the part that `link` names.
fn advice(lesson: &TextLesson, link: &Link) -> String {
    let part = match lesson.number_in(link) {
        Ok(number) => lesson.part(number).unwrap_or(&lesson.parts[0]),
        Err(why) => return why,
    };
    let runs = part.sides.iter().map(|(_, run)| format!("\n  patternscope '{}'", run.link));
    format!(
        "“{}” is a lesson that compares runs of several patterns. To read it, run \
         `patternscope --serve` and open #{}. These commands print part {} of {}, “{}”:{}",
        lesson.name,
        link.to_url_safe(),
        part.number,
        lesson.parts.len(),
        part.title,
        runs.collect::<String>(),
    )
}

pub(super) fn find_lesson(catalog: &Catalog, name: &str) -> Result<&'static dyn AnyLesson, String> {
    catalog.get(name).ok_or_else(|| {
        let known: Vec<&str> = catalog.iter().map(|lesson| lesson.about().name).collect();
        let near = catalog.closest_name(name).map(|near| format!(" (did you mean {near}?)"));
        let near = near.unwrap_or_default();
        format!("there is no pattern “{name}”{near}; choose one of: {}", known.join(", "))
    })
}

/// Fails if `link` has invalid parts, which playing it would replace or leave out.
pub(super) fn check_has_no_errors(link: &Link) -> Result<(), String> {
    let (_, complaints) = story::open(link, &[])?;
    if complaints.is_empty() {
        return Ok(());
    }
    Err(format!(
        "the link has errors, so nothing was measured or checked. If you play it instead:\n  {}",
        complaints.join("\n  ")
    ))
}

/// Reports the settings of `typed` and of `--set` that have no effect in `full`, the expanded link.
pub(super) fn warn_of_unused_settings(
    lesson: &dyn AnyLesson,
    typed: &Link,
    full: &Link,
    changes: &[Change],
) {
    // A click may leave such a setting in a shared link.
    let own = if typed.run.is_none() { &typed.params[..] } else { &[] };
    let params = lesson.params();
    let (values, _) = params.resolve(&[&full.params[..], changes].concat());
    for notice in params.no_effect_complaints(&[own, changes].concat(), &values) {
        super::print::warn([notice]);
    }
}
