//! Lists a pattern's main settings, each with a run that has its control above the scene.

use super::Entry;
use lesson::link::Link;
use lesson::{AnyLesson, Kind};
use session::shortcut::control_selector;

/// Returns an entry for each setting that chapter 2 shows, if need be after choosing an option.
pub(super) fn of(lesson: &dyn AnyLesson) -> Vec<Entry> {
    let (about, params) = (lesson.about(), lesson.params());
    let shown = lesson.storyboard().map_or(&[][..], |storyboard| storyboard.shown_settings);
    let mut links = vec![Link::of(about.name)];
    for (name, _) in shown {
        if let Some(Kind::Choice(options)) = params.get(name).map(|param| param.kind) {
            let with = |(word, _): &(&str, _)| Link::of(about.name).with_param(name, Some(word));
            links.extend(options.iter().map(with));
        }
    }
    let entry = |(name, label): &(&str, &str)| {
        let param = params.get(name)?;
        let link = links.iter().find(|link| param.applies(&params.resolve(&link.params).0))?;
        Some(Entry {
            place: about.title.to_string(),
            keywords: vec![label.to_string()],
            passages: vec![if param.about.is_empty() { param.label } else { param.about }.into()],
            focus: Some(control_selector(name)),
            ..Entry::new("setting", param.label, &link.to_string())
        })
    };
    shown.iter().filter_map(entry).collect()
}
