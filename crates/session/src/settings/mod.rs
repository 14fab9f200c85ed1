//! Changes a setting for the learner, and remembers what they asked for. A setting that had to move
//! can then return, and their choices follow them between the story and free play.
//!
//! `change/` remembers the run before a change, and `showing.rs` has the link of **Show me**.

pub mod change;
mod shared;
pub mod shortcut;
pub mod showing;
pub(crate) mod state;

use self::state::Choices;
use super::{Action, Declarations, Session};
use crate::story::origin::Origin;
use crate::{Set, SettingsView};
use lesson::Param;
use lesson::link::Link;
use lesson::live::is_live;
use lesson::setting_change::{self, AppliedChange};
use sim::time::Time;
use std::rc::Rc;
use what_if::ConditionalRequests;

/// The names of settings, each with its new text, or `None` for its default.
pub(crate) type NewValues<'c> = [(&'static str, Option<&'c str>)];

impl<'s> SettingsView<'s> {
    /// Returns the names and labels of the settings above the scene. An exercise has none, because
    /// it has its own list of changeable settings.
    pub fn key_settings(self) -> Vec<(&'static str, &'static str)> {
        let hidden = self.chapter().map_or(&[][..], |(_, chapter)| chapter.hidden_settings);
        let all = self.storyboard().map_or(&[][..], |storyboard| storyboard.shown_settings);
        let shown =
            all.iter().filter(|(name, _)| self.exercise().is_none() && !hidden.contains(name));
        shown.copied().collect()
    }

    /// Returns the names of the settings that have another value because the learner chose it.
    pub fn learner_settings(self) -> Vec<&'static str> {
        let base = match self.exercise() {
            Some(exercise) => exercise.start.clone(),
            None => self.base_of(self.link(), self.place().chapter_index()),
        };
        let theirs = self.declared().params.resolve(&base.params).0;
        let Declarations { params, values, .. } = &**self.declared();
        let differs =
            |name: &&str| params.get(name).is_some() && theirs.get(name) != values.get(name);
        self.changes().choices.touched.iter().copied().filter(differs).collect()
    }

    /// Returns the action that gives `param` the value that it has in the exercise, the chapter or
    /// free play as they open, or else its default. Returns `None` if there is nothing to reset.
    pub fn reset_action(self, param: &Param) -> Option<Action> {
        let Declarations { params, values, .. } = &**self.declared();
        let prepared = self.teaching().starting_value(param).or_else(|| {
            let base = self.base_of(self.link(), self.place().chapter_index());
            base.param(param.name).map(|_| params.resolve(&base.params).0.get(param.name))
        });
        let is_set = self.link().param(param.name).is_some();
        let is_changed = match prepared {
            // A run that branched off from the story never had the settings of free play.
            Some(_) if !is_set && !self.changes().choices.touched.contains(&param.name) => false,
            Some(value) => value != values.get(param.name),
            None => is_set,
        };
        is_changed.then(|| Action::Set(Set::Param(param.name, prepared.map(|it| param.text(it)))))
    }

    /// Returns the prepared link that `link` is based on: the opening of free play, its chapter, or
    /// the defaults. `chapter` is given if it is known.
    fn base_of(self, link: &Link, chapter: Option<usize>) -> Link {
        if let Some(lesson) = self.lesson().filter(|_| is_live(link)) {
            return lesson.free_play();
        }
        let chapter = self.storyboard().zip(chapter.or_else(|| self.story().chapter_behind(link)));
        chapter.map(|(all, index)| all.chapters[index].link(&link.pattern)).unwrap_or_default()
    }

    pub(crate) fn note_about(self, param: &Param, text: &str) -> Option<Rc<str>> {
        let (values, label) = (&self.declared().values, self.declared().setting_label(param));
        param.parse(text, values).err()?;
        let (least, most) = param.range_for(values);
        let note = match param.nearest_valid(text, values) {
            Ok(it) if it == param.value_from_amount(most) => {
                format!("{label} can be at most {}.", param.text(it))
            }
            Ok(it) if it == param.value_from_amount(least) => {
                format!("{label} must be at least {}.", param.text(it))
            }
            Ok(it) => format!("{label} was rounded to {}.", param.text(it)),
            Err(why) => format!("{label} stays {}: {why}.", param.text(values.get(param.name))),
        };
        Some(note.into())
    }

    fn latest_change(self) -> Option<&'s AppliedChange> {
        self.changes().choices.latest.as_deref().filter(|it| it.link.params == self.link().params)
    }

    /// Returns a link with the settings as the learner asked for them, before any had to move.
    pub(super) fn wanted_link(self) -> &'s Link {
        self.latest_change().map_or(self.link(), |it| &it.requested_settings)
    }

    /// Returns the result of changing this run's settings, or `None` if a text is not a value.
    pub(super) fn applied(self, changes: &NewValues<'_>) -> Option<AppliedChange> {
        // A live link keeps the spelling in which it was typed.
        let params = self.declared().params.canonicalize(&self.link().params);
        let with = self.link().with.clone().filter(|_| self.demonstration_spec().is_none());
        let (lesson, origin) = (
            self.lesson()?,
            self.place().origin().filter(|_| self.story().keeps_faults_in_story()),
        );
        let place = origin.and_then(Origin::script_location);
        let old = ConditionalRequests::of(lesson, place, self.link()).unpin_requests_after(
            lesson,
            self.link().clone(),
            Time(0),
        );
        let link = Link { params, with, ..old.clone() };
        let wanted = self.latest_change().map_or(&link, |it| &it.requested_settings);
        let mut applied = setting_change::apply(lesson, (&link, wanted), changes).ok()?;
        if self.exercise().is_some() {
            // An exercise judges each changed setting, so no other one may move. It also gives an
            // omitted setting its own value, so even a default is written.
            let (params, values) = (&self.declared().params, &self.declared().values);
            applied.link = self.link().clone();
            for (name, text) in changes {
                let param = params.get(name)?;
                let value = text.and_then(|text| param.nearest_valid(text, values).ok());
                let text = param.text(value.unwrap_or_else(|| param.default_for(values)));
                applied.link = applied.link.with_param(name, Some(&text));
            }
        } else if self.live().is_none() {
            self.story().adapt_chapter_script(&old, changes, &mut applied);
            let requests = ConditionalRequests::of(lesson, place, &applied.link);
            applied.link = requests.pin_requests_after(lesson, applied.link.clone(), Time(0));
        }
        Some(applied)
    }

    /// Returns the link that opens free play: where the learner left it, and with their settings.
    pub fn free_play_link(self) -> Option<Link> {
        let opening = self.lesson()?.free_play();
        Some(
            self.link_with_choices(self.acting().last_free_play_link().cloned().unwrap_or(opening)),
        )
    }

    /// Returns `link`, which belongs to the other mode, with the settings that the learner chose.
    pub(super) fn link_with_choices(self, link: Link) -> Link {
        let texts = self.choices_missing_from(&link);
        let apply = |lesson| setting_change::apply(lesson, (&link, &link), &borrowed(&texts)).ok();
        let Some(mut applied) = self.lesson().filter(|_| !texts.is_empty()).and_then(apply) else {
            return link;
        };
        if !is_live(&link) {
            self.story().adapt_chapter_script(&link, &borrowed(&texts), &mut applied);
        }
        applied.link
    }

    /// Returns the changes that give `link`, a link of the other mode, the learner's choices.
    /// A setting that they have put back goes back there too, to the value of that mode.
    pub(crate) fn choices_missing_from(self, link: &Link) -> Vec<(&'static str, Option<String>)> {
        if self.changes().choices.touched.is_empty() || self.exercise().is_some() {
            return Vec::new();
        }
        let (params, own) = (&self.declared().params, &self.declared().values);
        let theirs = params.resolve(&link.params).0;
        let own_base = self.base_of(self.link(), self.place().chapter_index());
        let their_base = self.base_of(link, None);
        let change = |param @ Param { name, .. }: &Param| {
            if self.free_play().is_branch() || self.link().param(name) != own_base.param(name) {
                let value = own.get(name);
                return (theirs.get(name) != value).then(|| (*name, Some(param.text(value))));
            }
            let text = their_base.param(name);
            (link.param(name) != text).then(|| (*name, text.map(String::from)))
        };
        params
            .iter()
            .filter(|it| self.changes().choices.touched.contains(&it.name))
            .filter_map(change)
            .collect()
    }

    /// Returns the choices of this newly opened session: the settings in which its link differs
    /// from the chapter or the opening that it is based on. Prepared runs have none.
    pub(super) fn choices_in_link(self) -> Choices {
        if self.story().is_unchanged_original()
            || self.free_play().is_branch()
            || self.lesson().is_none()
            || self.exercise().is_some()
        {
            return Choices::default();
        }
        let (params, own) = (&self.declared().params, &self.declared().values);
        let base = self.base_of(self.link(), self.place().chapter_index());
        let theirs = params.resolve(&base.params).0;
        let is_own =
            |name: &&str| self.link().param(name).is_some() && theirs.get(name) != own.get(name);
        let touched = params.iter().map(|param| param.name).filter(is_own).collect();
        Choices { touched, ..Choices::default() }
    }

    /// Returns the choices of the newly opened session `fresh`, which follows this one.
    pub(super) fn choices_for(self, fresh: &Session) -> Choices {
        let mut choices = self.changes().choices.clone();
        if fresh.live().is_some() == self.live().is_some() {
            if fresh.place().is_in_chapter()
                && fresh.place().chapter_index() != self.place().chapter_index()
            {
                return Choices::default();
            }
            let is_same = |it: &&'static str| fresh.link.param(it) == self.link().param(it);
            let is_opened = fresh.story().experiment().is_some() || fresh.exercise().is_some();
            choices.touched.retain(|it| !is_opened || is_same(it));
        }
        choices
    }
}

pub(crate) fn borrowed<'t>(
    texts: &'t [(&'static str, Option<String>)],
) -> Vec<(&'static str, Option<&'t str>)> {
    texts.iter().map(|(name, text)| (*name, text.as_deref())).collect()
}

/// Returns the changes of `Set::Params`.
pub(super) fn chosen<'t>(
    all: &'t [(&'static str, String)],
) -> Vec<(&'static str, Option<&'t str>)> {
    all.iter().map(|(name, text)| (*name, Some(text.as_str()))).collect()
}
