//! Changes settings, and takes the learner's choices along between the story and free play.

use crate::Session;
use crate::settings::{NewValues, borrowed};
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::live::is_live;
use std::rc::Rc;

impl Session {
    /// Returns the session with the setting `name` set to `text`, or to its default for `None`.
    pub(super) fn with_setting(
        &self,
        catalog: &Catalog,
        name: &'static str,
        text: Option<&str>,
    ) -> Session {
        let mut next = self.with_settings(catalog, &[(name, text)]);
        let typed = self.declared.params.get(name).zip(text);
        next.changes
            .reject(name, typed.and_then(|(param, text)| self.settings().note_about(param, text)));
        next
    }

    pub(super) fn with_settings(&self, catalog: &Catalog, changes: &NewValues<'_>) -> Session {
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
        next.with_showing_of(self)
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
