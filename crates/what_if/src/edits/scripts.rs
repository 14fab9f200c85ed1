//! The scripts that count as a chapter's own under some settings. Whatever else a link has is the
//! reader's.

use lesson::link::Link;
use lesson::{AnyLesson, Values, setting_change};

/// The index of a chapter, and that of a part if its further run is meant.
pub type ScriptLocation = (usize, Option<usize>);

/// Returns the link of the unchanged run of `place`.
pub fn unedited_link(lesson: &dyn AnyLesson, (index, part): ScriptLocation) -> Option<Link> {
    let pattern = lesson.about().name;
    let chapter = lesson.storyboard()?.chapters.get(index)?;
    match part {
        Some(part) => Some(chapter.parts.get(part)?.further_run(pattern)?.0),
        None => Some(chapter.link(pattern)),
    }
}

/// Returns the link of `place` with each script that counts as its own under `values`. The first
/// is the one that a change of a setting writes.
pub fn script_links(lesson: &dyn AnyLesson, place: ScriptLocation, values: &Values) -> Vec<Link> {
    let mut links = unfiltered_script_links(lesson, place, values);
    if let Some(scope) = lesson.scope(values) {
        for link in &mut links {
            scope.retain_valid(link);
            scope.canonicalize(link);
        }
    }
    links
}

/// Like [`script_links`], but keeps the interventions that do not apply under `values`.
pub fn unfiltered_script_links(
    lesson: &dyn AnyLesson,
    (index, part): ScriptLocation,
    values: &Values,
) -> Vec<Link> {
    let Some((own, story)) = unedited_link(lesson, (index, part)).zip(lesson.story()) else {
        return Vec::new();
    };
    let further = part.map(|part| story.chapters()[index].parts[part].id);
    let scripts = [story.scripts_for_settings((index, further), values), vec![None]].concat();
    let with_script = |script: Option<String>| {
        let Some(script) = script else { return own.clone() };
        let Link { interventions, skipped_lines, .. } =
            Link::parse(&format!("{}?{script}", own.pattern));
        Link { interventions, skipped_lines, ..own.clone() }
    };
    scripts.into_iter().map(with_script).collect()
}

/// Returns the longest of the [`script_links`] links whose interventions `link` has all of.
pub fn longest_matching_script(
    lesson: &dyn AnyLesson,
    place: ScriptLocation,
    link: &Link,
) -> Option<Link> {
    let values = lesson.params().resolve(&link.params).0;
    let all = script_links(lesson, place, &values).into_iter();
    let contained = all.filter(|script| {
        script.interventions.iter().all(|intervention| link.interventions.contains(intervention))
    });
    contained.max_by_key(|script| {
        (script.skipped_lines == link.skipped_lines, script.interventions.len())
    })
}

/// Returns `scripted` with the settings `names` as `link` has them, and those that moved with them.
pub(super) fn with_settings_of(
    lesson: &dyn AnyLesson,
    names: &[&str],
    scripted: Link,
    link: &Link,
) -> Link {
    let names = names.iter().copied().filter(|name| link.param(name) != scripted.param(name));
    let changes: Vec<(&str, Option<&str>)> = names.map(|name| (name, link.param(name))).collect();
    let fitted = setting_change::apply(lesson, (&scripted, &scripted), &changes);
    let fitted = fitted.map(|applied| applied.link.params).unwrap_or_default();
    let moved = fitted.iter().filter(|(name, text)| link.param(name) == Some(text));
    let moved = moved.map(|(name, text)| (name.as_str(), Some(text.as_str())));
    changes
        .iter()
        .copied()
        .chain(moved)
        .fold(scripted, |it, (name, text)| it.with_param(name, text))
}
