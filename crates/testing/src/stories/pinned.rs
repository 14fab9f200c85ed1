//! Compares the derived chapters with a snapshot. Links, bookmarks and progress depend on their
//! ids, their order and their events, so edit the snapshot only to reword a part.

use super::Subject;
use lesson::storyboard::{Chapter, Part};

impl Subject {
    pub fn assert_pinned(&self) {
        let chapters = self.lesson().storyboard().expect("a storyboard").chapters;
        let lines: Vec<String> = chapters.iter().flat_map(chapter_lines).collect();
        let pinned = std::fs::read_to_string(self.path("tests/chapters.txt")).expect("a snapshot");
        for (number, (line, pinned)) in (1..).zip(lines.iter().zip(pinned.lines())) {
            assert_eq!(line, pinned, "line {number} of tests/chapters.txt");
        }
        assert_eq!(lines.len(), pinned.lines().count());
        self.assert_unchanged_runs_fit();
    }

    /// The storyboard lists every further run, so the unchanged run must offer them all.
    fn assert_unchanged_runs_fit(&self) {
        let (lesson, name) = (self.lesson(), self.name());
        let story = lesson.story().expect("a story");
        for (index, chapter) in story.chapters().iter().enumerate() {
            let telling = story.tell((index, None), &lesson.run(&chapter.link(name)));
            let lasts = (0..chapter.parts.len()).filter(|it| chapter.last_part_of_run(*it) == *it);
            let further =
                lasts.map(|it| &chapter.parts[it]).filter(|part| part.further_run(name).is_some());
            assert!(telling.fits, "{}", chapter.title);
            assert_eq!(telling.offered_run_ids, further.map(|part| part.id).collect::<Vec<_>>());
        }
    }
}

fn chapter_lines(chapter: &Chapter) -> Vec<String> {
    let Chapter { title, query, cues, hidden_settings, hides_mechanism, parts } = chapter;
    let mut lines = vec![
        format!("== {title}: ?{query}"),
        format!("cues {cues:?}, hides {hidden_settings:?}, hides mechanism {hides_mechanism}"),
    ];
    lines.extend(parts.iter().flat_map(part_lines));
    lines
}

fn part_lines(part: &Part) -> Vec<String> {
    let Part {
        id,
        event,
        title,
        text,
        focus,
        cues,
        has_lasting_cues,
        question,
        detail,
        run_buttons,
    } = part;
    let place =
        if part.is_in_chapter_run() { format!("event {event}") } else { "unplaced".to_string() };
    let mut lines = vec![
        format!("[{id}] {place}: {title}"),
        format!("  {text}"),
        format!("  focus {focus:?}, cues {cues:?}, lasting {has_lasting_cues}"),
    ];
    if !detail.is_empty() {
        lines.push(format!("  Detail: {detail}"));
    }
    if let Some(question) = question {
        lines.push(format!("  Question: {} ({})", question.question, question.options.join(" · ")));
        lines.push(format!("  Answer: {}. {}", question.options[question.answer], question.reason));
    }
    lines.extend(run_buttons.iter().map(|(button, query)| format!("  {button}: ?{query}")));
    lines
}
