//! The links at the end of a summary: to an exercise, a challenge and the next pattern.

use crate::browser::href;
use crate::owner::tab;
use crate::text::raw;
use course::catalog::Catalog;
use course::exercise::{Exercise, parse_all};
use patternscope::guide::challenges::{self, Standing, Standings, of_lesson};
use patternscope::guide::closing::{next_pattern_link, way_onward};
use patternscope::guide::write::UrlContext;
use patternscope::guide::{Page, offered_links};
use patternscope::patterns::catalog_with_exercises;
use yew::prelude::*;

pub(super) fn ways_onward(catalog: &Catalog, pattern: &str) -> Html {
    let next = next_pattern_link(catalog, pattern, UrlContext::Lab).into_string();
    let all: String =
        [exercise(pattern), challenge(pattern), Some(next)].into_iter().flatten().collect();
    html! { <div class="ways-onward">{ raw(all) }</div> }
}

/// The link to the pattern's first unsolved exercise, or to its first one if all are solved.
fn exercise(pattern: &str) -> Option<String> {
    let (catalog, saved) = (catalog_with_exercises(), tab().progress());
    let listed = catalog.listed().iter().find(|it| it.about.name == pattern)?;
    let all = parse_all(pattern, listed.exercises_txt);
    let is_unsolved = |it: &&Exercise| saved.exercise(&format!("{pattern}.{}", it.id)).is_none();
    let exercise = all.iter().find(is_unsolved).or(all.first())?;
    let url = href(&offered_links::exercise(pattern, &exercise.id));
    Some(
        way_onward("to-exercise", &url, ["Exercise", &exercise.title, &exercise.task])
            .into_string(),
    )
}

/// The link to the pattern's first challenge that has not passed, or to its first one if all have.
fn challenge(pattern: &str) -> Option<String> {
    let standings = Standings::of(&tab().progress_with_unsaved_code());
    let open = of_lesson(pattern).find(|card| standings.get(card) != Standing::Passed);
    let card = open.or_else(|| of_lesson(pattern).next())?;
    let url = UrlContext::Lab.run(&challenges::link(card));
    let texts = [Page::Challenges.title(), card.title, card.invitation_question];
    Some(way_onward("to-challenge", &url, texts).into_string())
}
