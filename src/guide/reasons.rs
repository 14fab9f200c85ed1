//! The reasons for which the glossary and "Which pattern when?" open a run. A link names its reason
//! by id (see `crates/session/src/opening/reason.rs`), and the page shows the text beside the run.

use super::pages::anchor;
use super::read::{Item, sections};
use super::write::strip_citations;
use super::{GLOSSARY, Page, WHICH, text_lessons};
use lesson::link::Link;
use session::GuideReference;

/// The address of the log viewer with a small diagram, whose events show their logical clocks.
pub(super) const CLOCK_EXAMPLE: &str = "your-log?example=clocks";
/// The glossary's terms that lead to [`CLOCK_EXAMPLE`].
const CLOCK_TERMS: [&str; 4] = ["concurrent", "happened before", "Lamport clock", "vector clock"];

/// Whether `link` asks the log viewer for its example of logical clocks.
pub fn is_clock_example(link: &Link) -> bool {
    link.param("example") == Some("clocks")
}

/// A glossary term or a problem, with the runs that demonstrate it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The id in links, and of the entry's element on its page.
    pub id: String,
    /// The page that lists the entry.
    pub page: Page,
    /// The term or the problem.
    pub title: &'static str,
    /// The definition or the solution.
    pub text: String,
    pub(super) item: Item<'static>,
}

impl Explanation {
    /// Returns the link to the entry on its page.
    pub fn entry_link(&self) -> String {
        format!("{}?entry={}", self.page.name(), self.id)
    }

    /// Returns the link to a diagram that shows the entry's clocks, if it is about logical time.
    pub fn diagram(&self) -> Option<&'static str> {
        CLOCK_TERMS.contains(&self.title).then_some(CLOCK_EXAMPLE)
    }

    /// Returns the link to the first example of the entry: a run, or else its diagram.
    pub fn example(&self) -> Option<String> {
        self.runs().next().or_else(|| self.diagram().map(str::to_string))
    }

    /// Whether a run demonstrates the entry. A stored link may name one that has none.
    pub fn has_run(&self) -> bool {
        !self.item.shown.is_empty()
    }

    /// Returns the link to the lesson's part that teaches the entry, and to each of its runs.
    pub fn runs(&self) -> impl Iterator<Item = String> {
        let part = text_lessons::teaching(self.title).map(|link| link.to_string());
        part.into_iter().chain(self.item.shown.iter().map(|run| explained_run(&self.id, run.link)))
    }
}

/// Returns a link that plays `run` from its start to its event `at=`, with the reason `id`.
pub fn explained_run(id: &str, run: &str) -> String {
    let mut link = Link::parse(run);
    let event =
        link.cursor_event.take().and_then(|at| at.split('.').next()?.parse().ok()).unwrap_or(0);
    link.notes.push(GuideReference { id, event }.to_note_value());
    link.to_string()
}

fn items(text: &'static str) -> impl Iterator<Item = Item<'static>> {
    sections(text).into_iter().flat_map(|section| section.items)
}

/// Returns the glossary's terms.
pub(super) fn terms() -> Vec<Explanation> {
    let term = |item: Item<'static>| Explanation {
        id: anchor(item.part(0)),
        page: Page::Glossary,
        title: item.part(0),
        text: strip_citations(item.part(1)),
        item,
    };
    items(GLOSSARY).map(term).collect()
}

/// Returns the problems of "Which pattern when?". Their ids count the problems of each pattern, as
/// in `which-lease-2`.
pub(super) fn problems() -> Vec<Explanation> {
    let mut all: Vec<Explanation> = Vec::new();
    for item in items(WHICH) {
        let pattern = item.part(1);
        let number = all.iter().filter(|earlier| earlier.item.part(1) == pattern).count() + 1;
        all.push(Explanation {
            id: format!("which-{pattern}-{number}"),
            page: Page::Which,
            title: item.part(0),
            text: format!("{}. {}.", item.part(2), strip_citations(item.part(3))),
            item,
        });
    }
    all
}

/// Returns the term or problem with this id.
pub fn explanation(id: &str) -> Option<Explanation> {
    terms().into_iter().chain(problems()).find(|entry| entry.id == id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use session::{Edit, Play, Session};

    fn open(link: &str) -> Session {
        Session::open(&catalog(), Link::parse(link)).expect("a pattern")
    }

    #[test]
    fn every_entry_has_its_own_id_which_survives_in_a_link() {
        let all: Vec<_> = terms().into_iter().chain(problems()).collect();
        for entry in &all {
            assert_eq!(all.iter().filter(|it| it.id == entry.id).count(), 1, "{}", entry.id);
            let address = Link::parse(&explained_run(&entry.id, "quorum?at=3")).to_url_safe();
            assert_eq!(Link::parse(&address).notes, [format!("why.{}.3", entry.id)]);
        }
    }

    #[test]
    fn a_run_plays_from_its_start_to_the_event_that_shows_the_term() {
        let link = explanation("partition").and_then(|it| it.runs().next()).expect("a run");
        let (catalog, opened) = (catalog(), open(&link));
        assert_eq!((opened.cursor(), opened.complaints().count()), (0, 0));
        let session = opened.update(&catalog, Play::Toggle);
        assert_eq!(session.update(&catalog, Play::NextPart).cursor(), 14);
        let session = testing::page::play_out(&catalog, session);
        assert_eq!(session.cursor(), 14);
        assert_eq!(
            open(&session.share().to_url_safe()).story().guide_reference(),
            opened.story().guide_reference()
        );

        let closed = session.update(&catalog, Edit::SetNotes(Vec::new()));
        assert_eq!((closed.story().guide_reference(), closed.cursor()), (None, 14));
        assert!(closed.follows_story());
    }

    #[test]
    fn the_terms_about_clocks_lead_to_the_log_viewer() {
        let diagrams: Vec<&str> = terms().iter().filter_map(Explanation::diagram).collect();
        assert_eq!(diagrams.len(), CLOCK_TERMS.len());
        let lamport = explanation("lamport-clock").expect("a term");
        let link = Link::parse(&lamport.example().expect("an example"));
        assert_eq!(Page::named(&link.pattern), Some(Page::Log));
        assert!(is_clock_example(&link) && !lamport.has_run());
    }

    #[test]
    fn a_damaged_reason_is_reported_or_limited_to_the_run() {
        assert_eq!(open("quorum?note=why.stale").complaints().count(), 1);
        let late = open("quorum?note=why.stale.9999");
        assert_eq!(late.story().guide_reference().map(|it| it.event), Some(late.trace.last()));
    }
}
