//! Connects the grader to the test of a challenge, for the command line and for the page.

use challenges::check::{ChallengeTest, Cost, Verdict, Version};
use challenges::texts::task_texts;
use challenges::{challenge_of, source_of};
use course::challenge::uses_legacy_test;
pub use course::challenge::{Tested, hand_in, name as challenge_name, without_test_setting};
use lesson::link::Link;
use sim::sorted::SortedSet;

/// Returns the test for a link from the grader. If the code cannot be read, returns the result at
/// once.
pub fn test_for_link(link: &Link) -> Result<ChallengeTest, Box<Tested>> {
    let version = if uses_legacy_test(link) { Version::One } else { Version::Two };
    match source_of(link).transpose() {
        Ok(source) => Ok(ChallengeTest::new(challenge_of(link), &source.unwrap_or_default())
            .with_version(version)),
        Err(why) => Err(Box::new(Tested { verdict: why.to_string(), ..Tested::default() })),
    }
}

/// Returns `source` as links hold it, or `None` if it is too long.
pub fn pack_for_link(source: &str) -> Option<String> {
    (source.len() <= script::limits::SOURCE_BYTES_MAX).then(|| script::pack(source))
}

/// Returns the result for the code in `link`.
pub fn graded_result(link: &Link, verdict: &Verdict) -> Tested {
    let result = Tested { verdict: verdict_line(verdict), ..Tested::default() };
    match verdict {
        Verdict::Passed { costs, .. } => {
            let costs: Vec<String> = costs.iter().map(cost_sentence).collect();
            let fingerprint = fingerprint(link);
            Tested { has_passed: true, costs: costs.join(" "), fingerprint, ..result }
        }
        Verdict::Failed(failed) => Tested { failure: Some(failed.link.clone()), ..result },
    }
}

/// Returns [`Tested::fingerprint`] for the code in `link`.
pub fn fingerprint(link: &Link) -> Vec<u64> {
    let challenge = challenge_of(link);
    let (Some(task), Some(Ok(source))) = (task_texts(challenge.name()), source_of(link)) else {
        return Vec::new();
    };
    let mut vocabulary = script::PrescribedNames::default();
    vocabulary.strings.extend(challenge.nodes().map(|node| challenge.node_code(node)));
    for (request, answer) in task.requests {
        vocabulary.strings.extend(request.split(' ').next());
        let lists = [request, answer].map(|it| it.split(['{', '}']).nth(1).unwrap_or_default());
        vocabulary.fields.extend(lists.iter().flat_map(|list| list.split(", ")).chain(["id"]));
    }
    let quoted = task.text.split('`').skip(1).step_by(2);
    vocabulary.watched_state.extend(quoted.filter_map(|path| path.split_once('.')));
    let [own, starter]: [SortedSet<u64>; 2] = [&source, task.starter_code]
        .map(|it| script::fingerprint(it, &vocabulary).into_iter().collect());
    own.iter().filter(|hash| !starter.contains(hash)).copied().collect()
}

/// Returns the verdict as one line. It may quote the program's data, which must not be able to
/// control a terminal.
pub fn verdict_line(verdict: &Verdict) -> String {
    let text = verdict.to_string().replace(char::is_control, " ");
    if matches!(verdict, Verdict::Passed { .. }) { text + "." } else { text }
}

pub fn cost_sentence(Cost { label, yours, reference }: &Cost) -> String {
    format!("{label}: {yours} (reference: {reference}).")
}
