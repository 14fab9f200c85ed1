//! The guide's part of "Write it yourself": the learner's standing in each challenge, the card on
//! the home page, and the static list. The ladder itself is in `page/src/ladder/mod.rs`.

use super::Page;
use super::write::UrlContext;
use challenges::texts::{CARDS, Card, GROUP_HEADINGS};
use maud::{Html, html};
use saved_work::progress::Progress;

/// The learner's progress in one challenge.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub enum Standing {
    /// Not started.
    #[default]
    New,
    /// There is a draft.
    Begun,
    /// Some code has passed the test.
    Passed,
}

/// The learner's progress in all challenges.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Standings {
    /// The challenges that have been started, the most recently edited first.
    started: Vec<(String, Standing)>,
}

impl Standings {
    /// Reads the standings from the saved progress.
    pub fn of(progress: &Progress) -> Standings {
        let started = progress.challenges.iter().map(|attempt| {
            let standing = if attempt.passed { Standing::Passed } else { Standing::Begun };
            (attempt.challenge.clone(), standing)
        });
        Standings { started: started.collect() }
    }

    /// Returns the standing in the challenge of `card`.
    pub fn get(&self, card: &Card) -> Standing {
        let found = self.started.iter().find(|(name, _)| name == card.name);
        found.map_or(Standing::New, |(_, standing)| *standing)
    }

    /// Returns the latest draft that has not passed, or else the first open challenge.
    pub fn next(&self) -> Option<&'static Card> {
        let mut drafts = self.started.iter().filter(|(_, standing)| *standing == Standing::Begun);
        let latest = drafts.find_map(|(name, _)| challenges::texts::card(name));
        latest.or_else(|| CARDS.iter().find(|card| self.get(card) != Standing::Passed))
    }

    /// Returns the count of passes, as in "5 of 12 passed".
    pub fn summary(&self) -> String {
        let passed = CARDS.iter().filter(|card| self.get(card) == Standing::Passed);
        format!("{} of {} passed", passed.count(), CARDS.len())
    }

    /// Renders a mark for each challenge.
    pub fn pips(&self) -> Html {
        html! {
            span.thirds.twelfths aria-hidden="true" {
                @for standing in CARDS.iter().map(|card| self.get(card)) {
                    i.read[standing == Standing::Passed].open[standing == Standing::Begun] {}
                }
            }
        }
    }
}

/// Returns the link that opens a challenge with the learner's draft, or else its starter.
pub fn link(card: &Card) -> String {
    format!("write?challenge={}", card.name)
}

/// Returns the challenges that the lesson `pattern` prepares for. The ladder's first challenge is
/// only a warm-up, so it comes last.
pub fn of_lesson(pattern: &str) -> impl Iterator<Item = &'static Card> {
    CARDS[1..].iter().chain(&CARDS[..1]).filter(move |card| card.lesson.0 == pattern)
}

/// Returns each heading of the ladder with its challenges.
pub fn groups() -> impl Iterator<Item = (&'static str, &'static [Card])> {
    GROUP_HEADINGS.into_iter().zip(CARDS.chunks(CARDS.len() / GROUP_HEADINGS.len()))
}

/// Renders a few lines of code, as a picture.
fn snippet() -> Html {
    html! {
        span.snippet aria-hidden="true" {
            code translate="no" {
                b { "on" } "(" i { "\"pay\"" } ", (msg) => {\n"
                "  " b { "disk" } ".total += msg.amount;\n"
                "  " b { "reply" } "(msg, { receipt: 1 });\n"
                "});"
            }
        }
    }
}

/// Renders the last card of the home page.
pub(super) fn home_card(standings: &Standings) -> Html {
    html! {
        section.answers data-width="1" {
            h2 { "Can you build one?" }
            a.entry href=(UrlContext::Lab.page(Page::Challenges.name())) data-test="challenges" {
                span.poster { (snippet()) }
                strong { (Page::Challenges.title()) }
                span.hook { "Write a server in JavaScript, and see if it survives 1,000 runs." }
                span.standing { (standings.pips()) span { (standings.summary()) } }
            }
        }
    }
}

/// Renders every challenge with its summary, for the static page.
pub(super) fn list(context: UrlContext) -> Html {
    html! {
        p.lead { (Page::Challenges.description()) }
        @for (heading, cards) in groups() {
            section.card.questions {
                h2 { (heading) }
                @for card in cards {
                    h3 { a href=(context.run(&link(card))) { (card.title) } }
                    p { (card.summary) }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn standings(started: &[(&str, Standing)]) -> Standings {
        Standings { started: started.iter().map(|(name, it)| (name.to_string(), *it)).collect() }
    }

    #[test]
    fn the_latest_open_draft_comes_before_the_first_open_challenge() {
        let next = |started| standings(started).next().map(|card| card.name);
        assert_eq!(next(&[]), Some("order-numbers"));
        assert_eq!(next(&[("order-numbers", Standing::Passed)]), Some("charge-once"));
        let mixed = [("gossip", Standing::Passed), ("unknown", Standing::Begun)];
        let mixed = [&mixed[..], &[("register", Standing::Begun)]].concat();
        assert_eq!(next(&mixed), Some("register"));
        assert_eq!(standings(&mixed).summary(), "1 of 12 passed");
        assert_eq!(standings(&CARDS.map(|card| (card.name, Standing::Passed))).next(), None);
    }

    #[test]
    fn a_lesson_leads_to_a_challenge_about_its_own_pattern() {
        let names = |pattern| of_lesson(pattern).map(|card| card.name).collect::<Vec<_>>();
        assert_eq!(names("lease"), ["fenced-lease"]);
        assert_eq!(names("idempotency"), ["charge-once", "ship-once", "order-numbers"]);
    }

    #[test]
    fn every_challenge_names_a_lesson() {
        let lessons = crate::guide::home::entries();
        let linked = lessons.iter().flat_map(|entry| of_lesson(entry.pattern));
        assert_eq!(linked.count(), CARDS.len());
    }
}
