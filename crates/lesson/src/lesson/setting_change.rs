//! [`apply`], the one function that changes a setting in a link. The result opens without a new
//! complaint.

use super::{AnyLesson, Lesson, Values};
use crate::link::Link;
use crate::link::intervention::{self, AnyIntervention, CommandSpec, Target};
use crate::live;
use crate::run::recorder::cast;
use crate::run::trace::NodeInfo;
use sim::time::{NodeId, Span};

/// The nodes, commands and script lines that a link may name under some settings.
pub struct LinkScope {
    cast: Vec<NodeInfo>,
    commands: Vec<CommandSpec>,
    script_lines: usize,
    accepts: Box<dyn Fn(&AnyIntervention) -> bool>,
    duration_of: fn(&AnyIntervention) -> Option<Span>,
}

impl LinkScope {
    pub(super) fn of<L: Lesson>(lesson: L) -> LinkScope {
        LinkScope {
            cast: cast(&lesson),
            commands: lesson.commands(),
            duration_of: const { L::CONTROLS.fault_duration },
            script_lines: lesson.script().len(),
            accepts: Box::new(move |intervention| match intervention {
                AnyIntervention::Command(_, verb, args) => lesson.command(verb, args).is_ok(),
                _ => true,
            }),
        }
    }

    /// Removes the interventions and skips of `link` that name something else.
    pub fn retain_valid(&self, link: &mut Link) {
        link.interventions.retain(|text| {
            AnyIntervention::parse(&self.commands, &self.cast, text)
                .is_ok_and(|(_, intervention)| (self.accepts)(&intervention))
        });
        link.skipped_lines
            .retain(|text| skipped_line(text).is_none_or(|line| line <= self.script_lines));
    }

    /// Spells the interventions of `link` as an opened link does.
    pub fn canonicalize(&self, link: &mut Link) {
        for text in &mut link.interventions {
            *text = intervention::canonicalize(&self.commands, &self.cast, text);
        }
    }
}

/// Returns the line that a skip names, with or without a time.
fn skipped_line(text: &str) -> Option<usize> {
    text.split('.').next()?.parse().ok()
}

/// The result of a change.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct AppliedChange {
    /// The new link.
    pub link: Link,
    /// The settings as the learner asked for them. A further change that starts from these lets the
    /// settings that moved return.
    pub requested_settings: Link,
    /// The indexes in the old link of the interventions that were removed.
    pub removed_indexes: Vec<usize>,
    /// Number of interventions that were replaced by their counterparts.
    pub adapted_interventions: usize,
}

/// Gives each of the named settings of `link` the valid value nearest to its text, or its default
/// for `None`. Moves the settings that depend on them, and adapts or removes the interventions that
/// no longer apply. `requested_settings` is [`AppliedChange::requested_settings`] of the previous
/// change, or else `link`.
///
/// The error says why a text is not a value.
pub fn apply(
    lesson: &dyn AnyLesson,
    (link, requested_settings): (&Link, &Link),
    changes: &[(&str, Option<&str>)],
) -> Result<AppliedChange, String> {
    let params = lesson.params();
    let (before, mut requested_settings) =
        (params.resolve(&link.params).0, requested_settings.clone());
    let mut link = link.clone();
    for (name, text) in changes {
        match (params.get(name), text) {
            (Some(param), Some(text)) => drop(param.nearest_valid(text, &before)?),
            (Some(_), None) => {}
            // Free text, such as a program, is no setting.
            (None, _) => link = link.with_param(name, *text),
        }
        requested_settings = requested_settings.with_param(name, *text);
    }
    let names: Vec<&str> = changes.iter().map(|(name, _)| *name).collect();
    let link = params.fit(&link, &requested_settings, &names);
    let now = params.resolve(&link.params).0;
    // A value beyond the range is not remembered, or it would follow the range as that grows.
    for param in changes.iter().filter_map(|(name, text)| text.and(params.get(name))) {
        requested_settings =
            requested_settings.with_param(param.name, Some(&param.text(now.get(param.name))));
    }
    let mut applied = AppliedChange {
        link,
        requested_settings,
        removed_indexes: Vec::new(),
        adapted_interventions: 0,
    };
    let Link { interventions, skipped_lines, .. } = &applied.link;
    let names_anything =
        !interventions.is_empty() || skipped_lines.iter().any(|text| text != "all");
    if names_anything && let Some((old, new)) = lesson.scope(&before).zip(lesson.scope(&now)) {
        applied.adapt_interventions(lesson, [&old, &new], [&before, &now]);
        applied.adapt_skips(old.script_lines, new.script_lines);
    }
    Ok(applied)
}

impl AppliedChange {
    fn adapt_interventions(
        &mut self,
        lesson: &dyn AnyLesson,
        [old, new]: [&LinkScope; 2],
        values: [&Values; 2],
    ) {
        let namesake = |target: &Target| {
            let Some(node) = target.node() else { return Some(target.clone()) };
            let index = new.cast.iter().position(|it| it.code == old.cast[node.index()].code)?;
            Some(NodeId(index as u16).into())
        };
        for (index, text) in std::mem::take(&mut self.link.interventions).into_iter().enumerate() {
            // A mistyped intervention keeps its text and its complaint.
            let Ok((time, intervention)) =
                AnyIntervention::parse_live(&old.commands, &old.cast, &text)
            else {
                self.link.interventions.push(text);
                continue;
            };
            let counterpart = lesson.adapt_intervention(
                &intervention,
                intervention.map_targets(&namesake),
                values,
            );
            match counterpart
                .filter(|it| it.is_valid(&new.commands, &new.cast) && (new.accepts)(it))
            {
                None => self.removed_indexes.push(index),
                Some(it) if it.text(&new.cast) == intervention.text(&old.cast) => {
                    self.link.interventions.push(text)
                }
                Some(it) => {
                    self.link.interventions.push(it.text_at(time, &new.cast));
                    self.adapted_interventions += 1;
                    let lasts = (old.duration_of)(&intervention)
                        .filter(|_| (new.duration_of)(&it).is_none());
                    if let Some(end) = lasts.map(|span| time.after(span)) {
                        // An action in the future of a live run would rewind it.
                        let now = live::shown_time(&self.link).unwrap_or(end).max(time);
                        self.link.interventions.push(it.inverse().text_at(end.min(now), &new.cast));
                    }
                }
            }
        }
    }

    /// Removes the skips of lines that the script has lost. A live run that has left the story
    /// before its last line also skips the lines that the script has gained.
    fn adapt_skips(&mut self, old_lines: usize, new_lines: usize) {
        let has_left =
            live::is_live(&self.link) && self.link.skipped_lines.contains(&old_lines.to_string());
        let is_lost = |line: usize| (new_lines + 1..=old_lines).contains(&line);
        self.link.skipped_lines.retain(|text| !skipped_line(text).is_some_and(is_lost));
        if has_left {
            self.link
                .skipped_lines
                .extend((old_lines + 1..=new_lines).map(|line| line.to_string()));
        }
    }
}
