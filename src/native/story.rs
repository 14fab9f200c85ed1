//! Opens a link as the page does, for `--story`, `--scene` and `--json`, and applies each `--set`.

use crate::patterns::catalog;
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::live::is_live;
use session::found_run::story_link;
use session::{Session, Set};

/// A setting's name and the text of its new value.
pub(super) type Change = (String, String);

pub(super) fn parse_change(text: &str) -> Result<Change, String> {
    let (name, value) = text.split_once('=').ok_or("expected a setting and a value, as in n=7")?;
    Ok((name.trim().to_string(), value.trim().to_string()))
}

/// Returns the link whose story tells the run of `typed`. A run that `--break` has found opens in
/// free play, from where the page offers that story.
pub(super) fn told_link(lesson: &dyn AnyLesson, typed: &Link) -> Link {
    let found = is_live(typed).then(|| story_link(lesson, typed)).flatten();
    found.unwrap_or_else(|| typed.clone())
}

/// Returns the session of `link` after these changes, and warnings about the link and the values.
pub(super) fn open(link: &Link, changes: &[Change]) -> Result<(Session, Vec<String>), String> {
    let catalog = catalog();
    let mut session = Session::open(&catalog, link.clone()).expect("the pattern was found");
    let mut warnings: Vec<String> = session.complaints().map(ToString::to_string).collect();
    for (name, value) in changes {
        let (params, values) = (&session.declared.params, &session.declared.values);
        let Some(param) = params.get(name) else {
            let known: Vec<&str> = params.iter().map(|param| param.name).collect();
            let known = known.join(", ");
            return Err(format!("--set needs a setting, not “{name}”; choose one of: {known}"));
        };
        param.nearest_valid(value, values).map_err(|why| format!("--set {name}={value}: {why}"))?;
        session = session.update(&catalog, Set::Param(param.name, Some(value.clone())));
        warnings.extend(session.changes.rejected_value_reason().map(String::from));
        warnings.extend(session.solving.refusal_reason().map(String::from));
    }
    Ok((session, warnings))
}
