//! The lists of exercises: one for each pattern, and the "Exercises" page for all patterns. An
//! exercise can be tagged "solved" or "practice only". The links under "For a course" lead to
//! worksheets and grading.

use super::progress_file::ProgressFile;
use crate::browser::href;
use crate::owner::tab;
use crate::panel::Panel;
use crate::widgets::icon::icon;
use course::catalog::{Catalog, CatalogEntry};
use course::exercise::assignment::{base_name, is_practice_only};
use course::exercise::{Exercise, parse_all};
use patternscope::guide::home::entries;
use patternscope::guide::{Page, offered_links};
use patternscope::patterns::catalog_with_exercises;
use yew::prelude::*;

/// The hint below the lists, which explains assignment links and the "practice only" tag.
const ASSIGNMENT_HINT: &str = "To assign an exercise, open it and choose Copy assignment link. If \
    it has variants, each student gets one. In an exercise marked “practice only”, one solution \
    fits many variants.";

/// The pattern's exercises, shown in the story column.
pub fn of_pattern(panel: &Panel) -> Html {
    let catalog = catalog_with_exercises();
    let pattern = panel.session.trace.pattern;
    let listed = catalog.listed().iter().find(|it| it.about.name == pattern);
    let current_id = panel.session.exercise().map(|it| base_name(&it.id));
    html! {
        <div class="column" data-test="exercises">
            <div class="telling">
                <h2>{ "Exercises" }</h2>
                <p>{ "Reach a goal with few interventions. The engine checks your solution." }</p>
            </div>
            { listed.map(|listed| items(listed, current_id)).unwrap_or_default() }
            { to_challenges() }
            <p><a href={format!("#/{}", Page::Exercises.name())}>{ "All exercises" }</a></p>
            { for_a_course(panel) }
        </div>
    }
}

/// The links and instructions for teachers, which are folded.
fn for_a_course(panel: &Panel) -> Html {
    html! {
        <details class="assign">
            <summary data-test="course-links">{ "For a course" }</summary>
            <ul class="links">
                <li>{ page_link(Page::Worksheet) }</li>
                <li><a href={href(&offered_links::grading(&panel.session))} data-test="to-marking">
                    { Page::Mark.title() }
                </a></li>
            </ul>
            <p class="hint assigning">{ ASSIGNMENT_HINT }</p>
            <p class="hint">{ "To make an exercise of your own from this run, choose Share." }</p>
        </details>
    }
}

fn to_challenges() -> Html {
    html! {
        <p class="to-challenges" data-test="to-challenges">{ page_link(Page::Challenges) }
            { ": program a server in JavaScript, and the lab tests it with faults." }</p>
    }
}

fn page_link(page: Page) -> Html {
    html! { <a href={format!("#/{}", page.name())}>{ page.title() }</a> }
}

fn items(listed: &CatalogEntry, current_id: Option<&str>) -> Html {
    let pattern = listed.about.name;
    let (saved, all) = (tab().progress(), parse_all(pattern, listed.exercises_txt));
    let item = |exercise: Exercise| {
        let link = offered_links::exercise(pattern, &exercise.id);
        let solved = saved.exercise(&format!("{pattern}.{}", exercise.id));
        let is_practice = is_practice_only(listed.exercises_txt, &exercise.id);
        html! {
            <li>
                <a href={href(&link)} data-test="exercise-link"
                    aria-current={(current_id == Some(exercise.id.as_str())).then_some("true")}>
                    { exercise.title }</a>
                if is_practice {
                    <span class="tag" data-test="practice-tag">{ "practice only" }</span>
                }
                if let Some(used) = solved {
                    <span class="soft solved">{ icon("check") }
                        { format!("solved with {used}") }</span>
                }
            </li>
        }
    };
    html! {
        <ul class="links exercises">{ for all.into_iter().map(item) }</ul>
    }
}

/// The page that lists all exercises.
#[component]
pub fn AllExercises() -> Html {
    let catalog = catalog_with_exercises();
    // This counter changes when progress is imported from a file, which re-renders the whole page.
    let revision = use_state(|| 0);
    let on_import = {
        let revision = revision.clone();
        Callback::from(move |()| revision.set(*revision + 1))
    };
    let (done, count) = solved_count(&catalog);
    html! {
        <main>
            <article class="guide" data-test="all-exercises">
                <h1>{ Page::Exercises.title() }</h1>
                <p class="lead">{ Page::Exercises.description() }</p>
                { to_challenges() }
                <p data-test="for-a-course">{ "For a course: " }{ page_link(Page::Worksheet) }
                    { " · " }{ page_link(Page::Mark) }</p>
                <p class="soft">{ format!("{done} of {count} solved") }</p>
                <div class="problems">
                    { for entries().iter().filter_map(|entry| {
                        catalog.listed().iter().find(|it| it.about.name == entry.pattern)
                    }).filter(|listed| !listed.exercises_txt.is_empty()).map(|listed| html! {
                        <section class="card">
                            <h2>{ listed.about.title }</h2>
                            { items(listed, None) }
                        </section>
                    }) }
                </div>
                <p class="hint assigning">{ ASSIGNMENT_HINT }</p>
                <ProgressFile {on_import} />
            </article>
        </main>
    }
}

fn solved_count(catalog: &Catalog) -> (usize, usize) {
    let saved = tab().progress();
    let names = catalog.listed().iter().flat_map(|listed| {
        let pattern = listed.about.name;
        let all = parse_all(pattern, listed.exercises_txt);
        all.into_iter().map(move |exercise| format!("{pattern}.{}", exercise.id))
    });
    let names: Vec<String> = names.collect();
    (names.iter().filter(|name| saved.exercise(name).is_some()).count(), names.len())
}
