//! **See an example**, the link from a setting to an experiment that shows it. The experiment then
//! leads back to the run that the learner came from.

use crate::browser::href;
use crate::drawer::{Change, use_drawer};
use crate::widgets::icon::icon;
use lesson::link::Link;
use patternscope::guide::settings::example;
use patternscope::patterns::catalog;
use session::{Session, experiment_link};
use std::cell::Cell;
use yew::prelude::*;

thread_local! {
    /// The title of the example whose link was just followed.
    static FOLLOWED: Cell<Option<&'static str>> = const { Cell::new(None) };
}

/// Returns `next` with the way back to `before`, if it was opened as an example.
pub fn with_way_back(next: Session, before: Option<&Session>) -> Session {
    let followed = FOLLOWED.take();
    let is_example = next.story().experiment().is_some_and(|it| Some(it.title) == followed);
    match before.filter(|_| is_example) {
        Some(before) => next.opened_as_example(before),
        None => next,
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct Example {
    title: &'static str,
    link: Link,
}

impl Example {
    /// Returns the example of the setting `name`, unless that is the open run.
    pub fn of(session: &Session, name: &str) -> Option<Example> {
        let lesson = catalog().get(session.trace.pattern)?;
        let experiment = example(lesson, session, name)?;
        let is_open = session.story().experiment().is_some_and(|it| it.id == experiment.id);
        (!is_open)
            .then(|| Example { title: experiment.title, link: experiment_link(lesson, experiment) })
    }

    /// The link within a setting's sentence.
    pub fn inline(self) -> Html {
        html! { <ExampleLink ..self /> }
    }

    /// The row of the card about a changed setting, which also shows the title.
    pub fn card_row(&self) -> Html {
        html! {
            <div class="effect-example">
                { icon("play") }{ self.clone().inline() }
                <p aria-hidden="true">{ self.title }</p>
            </div>
        }
    }
}

#[component]
fn ExampleLink(example: &Example) -> Html {
    let drawer = use_drawer();
    let title = example.title;
    let onclick = move |_: MouseEvent| {
        FOLLOWED.set(Some(title));
        if let Some(drawer) = &drawer {
            drawer.dispatch(Change::Enlarge(false));
            drawer.dispatch(Change::MoveOn);
        }
    };
    html! {
        <a class="see-example" href={href(&example.link)} data-test="example" {title} {onclick}
            aria-label={format!("See an example: {title}")}>{ "See an example" }</a>
    }
}
