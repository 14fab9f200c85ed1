//! Collects the compound names in a pattern's pseudocode, such as `nextIndex`, each with its lines
//! and a moment at which one of them runs. Names that only an experiment's settings show count too.

use lesson::AnyLesson;
use lesson::algorithm::{Line, Token};
use lesson::link::Link;
use lesson::run::Trace;

/// Number of a run's first events in which a name's line is looked for.
const EVENTS: u32 = 150;
/// Maximum number of lines between a name and the running line that brings it into view.
const DISTANCE_MAX: usize = 8;
/// Maximum number of lines that are quoted for a name.
const LINES_MAX: usize = 3;

/// A name in the pseudocode.
pub(super) struct Name {
    pub(super) text: String,
    /// The first lines that have it.
    pub(super) lines: Vec<String>,
    /// A run whose listing has the name, at the first event that runs one of its lines.
    pub(super) link: Link,
}

/// Returns the names in the listings of `lesson`.
pub(super) fn names(lesson: &dyn AnyLesson) -> Vec<Name> {
    let (pattern, params) = (lesson.about().name, lesson.params());
    let experiments =
        lesson.tables().experiments.iter().map(|experiment| experiment.opening_link(pattern));
    let mut all: Vec<Name> = Vec::new();
    for link in [Link::of(pattern)].into_iter().chain(experiments) {
        let (values, _) = params.resolve(&link.params);
        let algorithm = lesson.algorithm(&values);
        for text in algorithm.all_lines().flat_map(compound_names) {
            if all.iter().any(|known| known.text == text) {
                continue;
            }
            let has_name = |line: &&Line| compound_names(line).contains(&text);
            let own: Vec<&Line> = algorithm.all_lines().filter(has_name).collect();
            let lines = own.iter().take(LINES_MAX).map(|line| line.text(&params, &values));
            let cursor_event =
                first_event(&lesson.run_within(&link, EVENTS), &own).map(|it| it.to_string());
            let link = Link { cursor_event, ..link.clone() };
            all.push(Name { text: text.to_string(), lines: lines.collect(), link });
        }
    }
    all
}

/// Returns the first event that runs one of `lines`, or else a line near them. The listing
/// scrolls to the running line, and many lines are never marked as running.
fn first_event(trace: &Trace, lines: &[&Line]) -> Option<u32> {
    let runs = |line: &Line| {
        (0..=trace.last()).find(|at| trace.record(*at).pseudocode_lines.intersects(line.bit))
    };
    let all: Vec<&Line> = trace.algorithm.all_lines().collect();
    let place = all.iter().position(|line| lines.contains(line))?;
    let near =
        (1..=DISTANCE_MAX).flat_map(|distance| [place.wrapping_sub(distance), place + distance]);
    lines.iter().copied().chain(near.filter_map(|at| all.get(at).copied())).find_map(runs)
}

/// Returns the names in `line` that are written in camel case or snake case.
fn compound_names(line: &Line) -> Vec<&str> {
    let code = line.tokens().into_iter().filter_map(|token| match token {
        Token::Code(code) => Some(code),
        _ => None,
    });
    let words = code.flat_map(|code| code.split(|c: char| !c.is_ascii_alphanumeric() && c != '_'));
    let is_joint = |pair: &[u8]| {
        pair[0].is_ascii_lowercase() && (pair[1].is_ascii_uppercase() || pair[1] == b'_')
    };
    words.filter(|word| word.as_bytes().windows(2).any(is_joint)).collect()
}
