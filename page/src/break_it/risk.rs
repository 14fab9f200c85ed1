//! Finds the guarantees that the settings put at risk, because they give one up, switch a rule off
//! or tune how often one fails. The card offers **Break it** for them.

use crate::algorithm::optional_rules::{is_explicitly_off, off_setting, rules_off};
use fault_search::guarantees_given_up;
use lesson::Group;
use lesson::algorithm::Line;
use lesson::link::Link;
use lesson::run::trace::Verdict;
use patternscope::guide::settings::tuned_guarantee;
use patternscope::patterns::catalog;
use session::Session;

pub struct Risk {
    /// The guarantees at risk. If there are none, a rule is off.
    pub guarantees: Vec<String>,
    /// A sentence that names the most important of them, or else the rules.
    pub text: String,
}

impl Risk {
    /// Compares the settings with the defaults, and with those `before` the latest change. A rule
    /// that the link names comes first, unless that change has given up a guarantee.
    pub fn of(session: &Session, before: Option<&Link>) -> Option<Risk> {
        let lesson = catalog().get(&session.link.pattern)?;
        let is_new =
            before.is_some_and(|link| !guarantees_given_up(lesson, link, &session.link).is_empty());
        let names_rule = rules_off(session).iter().any(|line| is_explicitly_off(session, line));
        lost_guarantees(session, before)
            .filter(|_| is_new || !names_rule)
            .or_else(|| missing_rules(session))
            .or_else(|| tuned(session))
    }
}

fn lost_guarantees(session: &Session, before: Option<&Link>) -> Option<Risk> {
    let lesson = catalog().get(&session.link.pattern)?;
    let default = Link::of(&session.link.pattern);
    let earlier = [&default].into_iter().chain(before);
    let lost: Vec<_> =
        earlier.flat_map(|link| guarantees_given_up(lesson, link, &session.link)).collect();
    let text = not_guaranteed(lesson.tables().statements.most_important(lost.iter())?);
    let guarantees = lost.iter().map(|verdict| verdict.name.to_string()).collect();
    Some(Risk { guarantees, text })
}

fn tuned(session: &Session) -> Option<Risk> {
    let change = session.settings().settings_change().filter(|_| session.exercise().is_none())?;
    let verdict = change.settings.iter().find_map(|it| tuned_guarantee(session, it.name))?;
    Some(Risk { guarantees: vec![verdict.name.to_string()], text: not_guaranteed(verdict) })
}

fn not_guaranteed(verdict: &Verdict) -> String {
    format!("Not guaranteed here: “{}”.", verdict.title.trim_end_matches('.'))
}

/// The guarantee that a switched-off rule protects stays promised, so that its violation is blamed
/// on the rule.
fn missing_rules(session: &Session) -> Option<Risk> {
    let lines = rules_off(session);
    lines.iter().find(|line| line.rule.is_some())?;
    let mut names: Vec<String> = lines.iter().map(|line| rule_name(session, line)).collect();
    names.dedup();
    let start = if names.len() == 1 { "A rule is" } else { "Rules are" };
    Some(Risk { guarantees: Vec::new(), text: format!("{start} off: {}.", names.join("; ")) })
}

/// Names a rule by the setting that switches it off, or else quotes its line.
fn rule_name(session: &Session, line: &Line) -> String {
    let (params, values) = (&session.declared.params, &session.declared.values);
    let setting = off_setting(session, line).filter(|_| !is_explicitly_off(session, line));
    match setting.and_then(|name| params.get(name)).filter(|it| it.group != Group::Mistake) {
        Some(param) => match param.text(values.get(param.name)).as_str() {
            "off" => param.label.to_string(),
            value => format!("{} is set to {value}", param.label),
        },
        None => format!("“{}”", line.text(params, values).trim().trim_end_matches(':')),
    }
}
