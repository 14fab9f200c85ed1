//! The released sections of the closing page, which `guide::summary` has regrouped.

use crate::guide::write::{UrlContext, sentences, sources};
use crate::guide::{closing, summary};
use crate::lesson::Catalog;
use maud::{Markup, html};

/// Renders the interview questions: the first one prominently, then the rest.
pub fn interview_questions(pattern: &str, context: UrlContext) -> Markup {
    html! {
        @if let Some(first) = summary::main_question(pattern) {
            section.card.asked {
                p.eyebrow { "An interviewer may ask" }
                h2 { "“" (first.title) "”" }
                details.answer data-test="answer" {
                    summary.button { "One-minute answer" }
                    (sentences(context, &first))
                    p.hint { "▷ shows a run in which this happens." }
                }
                h3 { "More questions" }
                (summary::other_questions(pattern, context))
            }
        }
    }
}

/// Renders the advice on when to use the pattern, and when to use another.
pub fn when_to_use(catalog: &Catalog, pattern: &str, context: UrlContext) -> Markup {
    summary::advice(catalog, pattern, &|name| context.pattern(name))
}

/// Renders the common misconceptions, the key figures and the sources.
pub fn misconceptions_and_figures(pattern: &str, context: UrlContext) -> Markup {
    html! {
        (summary::misconceptions(pattern, context))
        (summary::figures(pattern, context))
        (sources(&closing(pattern)))
    }
}
