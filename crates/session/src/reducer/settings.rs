//! Changes settings, and takes the learner's choices along between the story and free play.

use crate::settings::{NewValues, borrowed, chosen};
use crate::{Session, Set};
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::live::is_live;
use std::rc::Rc;

impl Session {
    pub(super) fn with_settings_set(&self, catalog: &Catalog, set: &Set) -> Option<Session> {
        let mut next = self.with_settings(catalog, &self.new_values(set)?);
        match set {
            Set::Param(name, text) => {
                let typed = self.declared.params.get(name).zip(text.as_deref());
                let note = typed.and_then(|(param, text)| self.settings().note_about(param, text));
                next.changes.reject(name, note);
            }
            Set::Params(_) => next.changes.forget_rejection(),
        }
        Some(next)
    }

    pub(super) fn link_with_settings(&self, set: &Set) -> Option<Link> {
        Some(self.settings().applied(&self.new_values(set)?)?.link)
    }

    /// Returns the values of `set`, or `None` if a name is neither a setting nor another value in
    /// the link, such as a challenge's code.
    fn new_values<'a>(&self, set: &'a Set) -> Option<Vec<(&'static str, Option<&'a str>)>> {
        let values = match set {
            Set::Param(name, text) => vec![(*name, text.as_deref())],
            Set::Params(all) => chosen(all),
        };
        let has =
            |name| self.declared.params.get(name).is_some() || self.link.param(name).is_some();
        values.iter().all(|(name, _)| has(name)).then_some(values)
    }

    fn with_settings(&self, catalog: &Catalog, changes: &NewValues<'_>) -> Session {
        let Some(applied) = self.settings().applied(changes).map(Rc::new) else {
            return self.clone();
        };
        let mut next = self.rerun(catalog, applied.link.clone());

        let names: Vec<&str> = changes.iter().map(|(name, _)| *name).collect();
        next.changes.choose(&names, applied.clone());
        if next.exercise().is_none() {
            if next.declared.values != self.declared.values {
                next = next.with_place_of(self);
            }
            next.changes.set_before(
                next.settings().change_from(catalog, self, &names, &applied).map(Rc::new),
            );
        }
        next.with_demonstration_of(self)
    }

    /// Opens `link`, which belongs to the other mode, and applies the learner's choices.
    pub(super) fn switched_to(&self, catalog: &Catalog, link: Link) -> Session {
        let texts = self.settings().choices_missing_from(&link);
        let other = self.opened_with_story(catalog, link);
        let mut next =
            if texts.is_empty() { other } else { other.with_settings(catalog, &borrowed(&texts)) };
        next.changes.touch(self.changes.choices().touched());
        next
    }

    /// Opens `link`. If it returns to free play with settings that affect the learner's earlier
    /// actions, the change is shown as if it had been made there.
    pub(super) fn visited(&self, catalog: &Catalog, link: Link) -> Session {
        let is_switch = self.live().is_none()
            && is_live(&link)
            && self.settings().free_play_link().is_some_and(|it| it.same_run(&link));
        if let Some(left) = self
            .acting()
            .last_free_play_link()
            .filter(|left| is_switch && left.interventions != link.interventions)
        {
            return self.switched_to(catalog, left.clone());
        }
        let mut next = self.opened(catalog, link);
        let mut edited = next.settings().choices_in_link().touched().to_vec();
        edited.retain(|it| !is_switch && next.link.param(it) != self.link.param(it));
        next.changes.touch(&edited);
        next
    }
}
