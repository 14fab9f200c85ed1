//! Expands `chapter=N`, the short way to write a link. The result is the link that a reader gets by
//! opening that chapter, changing the link's settings, and adding its interventions.

use super::numbered_part::{has_part, names_part};
use crate::story::origin::Origin;
use crate::story::scripts::without;
use crate::teaching::notes::is_reserved;
use crate::{END, Session};
use course::catalog::Catalog;
use lesson::link::spelling::find_equivalent;
use lesson::link::{CHAPTER_PARAM, Link};
use lesson::live::is_live;
use lesson::{AnyLesson, Params, setting_change};
use sim::Time;
use what_if::scripts::script_links;
use what_if::{ConditionalRequests, runs};

type Pair = (String, String);

/// Only replaces `chapter=N`, and returns any other link as it is.
pub fn expanded_link(catalog: &Catalog, link: Link) -> Link {
    if !link.params.iter().any(names_chapter) {
        return link;
    }
    let link = catalog.resolve_alias(link);
    catalog.get(&link.pattern).and_then(|lesson| expanded(lesson, &link)).unwrap_or(link)
}

/// Like `Catalog::normalize`, but also replaces `chapter=N` by the run that it stands for, and
/// `part=N` by its moment. The chunks of the link's session must have loaded.
pub fn full_link(catalog: &Catalog, link: Link) -> Link {
    let link = crate::expanded_link(catalog, catalog.normalize(link));
    if !has_part(&link) {
        return link;
    }
    // A link with a mistake stays as it is, so that its session can report the mistake.
    let session = Session::open_as_written(catalog, link.clone())
        .filter(|it| it.report.complaints.is_empty());
    session.map_or(link, |session| session.link)
}

pub(crate) fn names_chapter((name, _): &Pair) -> bool {
    find_equivalent(name, [CHAPTER_PARAM]).is_some()
}

/// Returns the index of the chapter that `link` names in short, if it can open one.
pub(super) fn named_chapter(lesson: &dyn AnyLesson, link: &Link) -> Option<usize> {
    let (_, number) = link.params.iter().rfind(|pair| names_chapter(pair))?;
    let index = number.trim().parse::<usize>().ok()?.checked_sub(1)?;
    let is_story = link.exercise.is_none() && link.goal.is_none() && !is_live(link);
    (is_story && index < lesson.storyboard()?.chapters.len()).then_some(index)
}

/// Returns the full form of `short`, or `None` if it names no chapter.
pub(crate) fn expanded(lesson: &dyn AnyLesson, short: &Link) -> Option<Link> {
    let index = named_chapter(lesson, short)?;
    let origin = Origin::Chapter(index, None);
    let mut typed = short.params.clone();
    typed.retain(|pair| !names_chapter(pair) && !names_part(pair));
    let mut run = with_settings(lesson, index, &typed)?;
    if !short.interventions.is_empty() || !short.skipped_lines.is_empty() {
        run = with_interventions(run, short);
        run = ConditionalRequests::of(lesson, origin.script_location(), &run).pin_requests_after(
            lesson,
            run,
            Time(0),
        );
    }
    let Link { params, interventions, skipped_lines, .. } = run;
    let mut link = Link { params, interventions, skipped_lines, ..short.clone() };
    // Without a chapter, this word opens the closing page of the whole story.
    if link.cursor_event.as_deref() == Some(END) {
        link.cursor_event = Some(runs::run(lesson, &link).last().to_string());
    }
    let hides_story = link.notes.iter().any(|note| is_reserved(note));
    let needs_note = origin.is_changed_in(lesson, &link) && !hides_story;
    let mut link = link.with_origin(origin.to_note_value(lesson).filter(|_| needs_note));
    link.params.extend(short.params.iter().filter(|pair| names_part(pair)).cloned());
    Some(link)
}

/// Adds the interventions and skips of `typed` that `run` does not have yet.
pub(super) fn with_interventions(mut run: Link, typed: &Link) -> Link {
    run.interventions.extend(without(&typed.interventions, &run.interventions));
    run.skipped_lines.extend(without(&typed.skipped_lines, &run.skipped_lines));
    run
}

/// Returns the chapter with this index under the `typed` settings, which all change at once.
fn with_settings(lesson: &dyn AnyLesson, index: usize, typed: &[Pair]) -> Option<Link> {
    let own = Origin::Chapter(index, None).link(lesson)?;
    if typed.is_empty() {
        return Some(own);
    }
    let params = lesson.params();
    let (wanted, complaints) = params.resolve(&overlaid(&params, own.clone(), typed).params);
    let mut texts = Vec::new();
    for param in params.named_by(typed).flatten() {
        texts.push((param.name, param.text(wanted.get(param.name))));
    }
    let changes: Vec<_> = texts.iter().map(|(name, text)| (*name, Some(text.as_str()))).collect();
    let changed = setting_change::apply(lesson, (&own, &own), &changes).ok()?.link;
    let values = params.resolve(&changed.params).0;
    let script = script_links(lesson, (index, None), &values).into_iter().next()?;
    let link = Link { params: changed.params, ..script };
    // The run can only report a mistake or a guess if its link still has the typed text.
    Some(if complaints.is_empty() { link } else { overlaid(&params, link, typed) })
}

/// Returns `link` with the `typed` pairs in place of its own for the same settings.
fn overlaid(params: &Params, mut link: Link, typed: &[Pair]) -> Link {
    for param in params.named_by(typed).flatten() {
        link = link.with_param(param.name, None);
    }
    link.params.extend_from_slice(typed);
    link
}
