//! Changes a setting for the learner, and remembers what they asked for. A setting that had to move
//! can then return, and their choices follow them between the story and free play.

use super::Session;
use crate::lesson::Param;
use crate::lesson::setting_change::{self, Applied};
use crate::link::Link;
use course::catalog::Catalog;
use std::rc::Rc;

/// The learner's choices of settings.
#[derive(Clone, Default)]
pub(super) struct Choices {
    /// The names of the settings that the learner has changed.
    touched: Vec<&'static str>,
    /// The result of the latest change.
    latest: Option<Rc<Applied>>,
    /// The reason why the latest value was not used as it was typed.
    pub(super) note: Option<Rc<str>>,
    /// The name of the setting that the note is about.
    noted: &'static str,
}

type Changes<'c> = [(&'static str, Option<&'c str>)];

impl Session {
    /// Returns the reason why the value that the learner typed last was not used as it was typed.
    #[doc(hidden)]
    pub fn setting_note(&self) -> Option<&str> {
        self.choices.note.as_deref()
    }

    /// Returns the name of the setting that [`setting_note`](Self::setting_note) is about.
    #[doc(hidden)]
    pub fn noted_setting(&self) -> &'static str {
        self.choices.noted
    }

    /// Returns the names of the settings that have another value because the learner chose it.
    #[doc(hidden)]
    pub fn own_settings(&self) -> Vec<&'static str> {
        let base = match &self.exercise {
            Some(exercise) => exercise.start.clone(),
            None => self.base_link(self.left_chapter.or_else(|| self.chapter_behind(&self.link))),
        };
        let theirs = self.declared.params.resolve(&base.params).0;
        let differs = |name: &&str| theirs.get(name) != self.declared.values.get(name);
        self.choices.touched.iter().copied().filter(differs).collect()
    }

    /// Returns the opening link of free play, or else the link of `chapter` or of the defaults.
    fn base_link(&self, chapter: Option<usize>) -> Link {
        match (self.lesson.filter(|_| self.live.is_some()), self.storyboard.zip(chapter)) {
            (Some(lesson), _) => lesson.free_play(),
            (_, Some((storyboard, index))) => storyboard.chapters[index].link(&self.link.pattern),
            _ => Link::default(),
        }
    }

    /// Returns the session with the setting `name` set to `text`, or to its default for `None`.
    pub(super) fn with_setting(
        &self,
        catalog: &Catalog,
        name: &'static str,
        text: Option<&str>,
    ) -> Session {
        let mut next = self.with_settings(catalog, &[(name, text)]);
        let typed = self.declared.params.get(name).zip(text);
        next.choices.noted = name;
        next.choices.note = typed.and_then(|(param, text)| self.note_about(param, text));
        next
    }

    pub(super) fn without_note(mut self) -> Session {
        self.choices.note = None;
        self
    }

    fn with_settings(&self, catalog: &Catalog, changes: &Changes<'_>) -> Session {
        let Some(applied) = self.applied(changes).map(Rc::new) else { return self.clone() };
        let mut next = self.rerun(catalog, applied.link.clone());
        next.choices.latest = Some(applied.clone());
        let names: Vec<&str> = changes.iter().map(|(name, _)| *name).collect();
        next.choices.touch(&names);
        next.with_change_from(catalog, self, &names, &applied)
    }

    fn note_about(&self, param: &Param, text: &str) -> Option<Rc<str>> {
        let (values, label) = (&self.declared.values, self.setting_label(param));
        param.parse(text, values).err()?;
        let (least, most) = param.range_for(values);
        let note = match param.nearest(text, values) {
            Ok(it) if it == param.of(most) => format!("{label} can be at most {}.", param.text(it)),
            Ok(it) if it == param.of(least) => {
                format!("{label} must be at least {}.", param.text(it))
            }
            Ok(it) => format!("{label} was rounded to {}.", param.text(it)),
            Err(why) => format!("{label} stays {}: {why}.", param.text(values.get(param.name))),
        };
        Some(note.into())
    }

    /// Returns the result of changing this run's settings, or `None` if a text is not a value.
    pub(super) fn applied(&self, changes: &Changes<'_>) -> Option<Applied> {
        let latest = self.choices.latest.as_ref().filter(|it| it.link.params == self.link.params);
        let wanted = latest.map_or(&self.link, |it| &it.wanted);
        let mut applied =
            setting_change::apply(self.lesson?, (&self.link, wanted), changes).ok()?;
        if self.exercise.is_some() {
            // An exercise judges each changed setting, so no other one may move. It also gives an
            // omitted setting its own value, so even a default is written.
            let (params, values) = (&self.declared.params, &self.declared.values);
            applied.link = self.link.clone();
            for (name, text) in changes {
                let param = params.get(name)?;
                let value = text.and_then(|text| param.nearest(text, values).ok());
                let text = param.text(value.unwrap_or_else(|| param.default_for(values)));
                applied.link = applied.link.with_param(name, Some(&text));
            }
        } else if self.live.is_none() {
            let chapter = self.chapter.or(self.left_chapter);
            self.adapt_chapter_script(&self.link, chapter, &mut applied);
        }
        Some(applied)
    }

    /// Returns the link that opens free play: where the learner left it, and with their settings.
    #[doc(hidden)]
    pub fn free_play_link(&self) -> Option<Link> {
        let opening = self.lesson?.free_play();
        Some(self.with_choices(self.left_play().cloned().unwrap_or(opening)))
    }

    /// Returns `link`, which belongs to the other mode, with the settings that the learner chose.
    pub(super) fn with_choices(&self, link: Link) -> Link {
        let texts = self.choices_missing_from(&link);
        let apply = |lesson| setting_change::apply(lesson, (&link, &link), &borrowed(&texts)).ok();
        let Some(mut applied) = self.lesson.filter(|_| !texts.is_empty()).and_then(apply) else {
            return link;
        };
        if !crate::live::is_live(&link) {
            self.adapt_chapter_script(&link, None, &mut applied);
        }
        applied.link
    }

    /// Opens the story at `link`, and applies the settings that the learner chose in free play.
    pub(super) fn story_with_choices(&self, catalog: &Catalog, link: Link) -> Session {
        let texts = self.choices_missing_from(&link);
        let story = Session { story: None, ..self.opened(catalog, link) };
        let mut next =
            if texts.is_empty() { story } else { story.with_settings(catalog, &borrowed(&texts)) };
        next.choices.touch(&self.choices.touched);
        next
    }

    /// Returns the learner's settings that have other values in `link`.
    fn choices_missing_from(&self, link: &Link) -> Vec<(&'static str, String)> {
        let (params, own) = (&self.declared.params, &self.declared.values);
        let theirs = params.resolve(&link.params).0;
        let is_missing = |it: &&Param| {
            self.choices.touched.contains(&it.name) && theirs.get(it.name) != own.get(it.name)
        };
        let all = params.iter().filter(is_missing).filter(|_| self.exercise.is_none());
        all.map(|param| (param.name, param.text(own.get(param.name)))).collect()
    }

    /// Returns the choices of this newly opened session: the settings in which its link differs
    /// from the chapter or the opening that it is based on. Prepared runs have none.
    pub(super) fn choices_in_link(&self) -> Choices {
        let is_prepared = self.chapter.is_some() || self.experiment.is_some() || self.is_branch();
        if is_prepared || self.lesson.is_none() || self.exercise.is_some() {
            return Choices::default();
        }
        let (params, own) = (&self.declared.params, &self.declared.values);
        let base = self.base_link(self.chapter_behind(&self.link));
        let theirs = params.resolve(&base.params).0;
        let is_own =
            |name: &&str| self.link.param(name).is_some() && theirs.get(name) != own.get(name);
        let touched = params.iter().map(|param| param.name).filter(is_own).collect();
        Choices { touched, ..Choices::default() }
    }

    /// Returns the choices of the newly opened session `fresh`, which follows this one.
    pub(super) fn choices_for(&self, fresh: &Session) -> Choices {
        let mut choices = Choices { note: None, ..self.choices.clone() };
        if fresh.live.is_some() == self.live.is_some() {
            if fresh.chapter.is_some() && fresh.chapter != self.chapter.or(self.left_chapter) {
                return Choices::default();
            }
            let is_same = |it: &&'static str| fresh.link.param(it) == self.link.param(it);
            let is_opened = fresh.experiment.is_some() || fresh.exercise.is_some();
            choices.touched.retain(|it| !is_opened || is_same(it));
        }
        choices
    }

    /// Returns this session, which opened a link after `before`, with the settings that this link
    /// changed among the learner's choices.
    pub(super) fn with_edited_choices(mut self, before: &Session) -> Session {
        let is_switch = before.free_play_link().is_some_and(|it| it.params == self.link.params);
        let mut edited = self.choices_in_link().touched;
        edited.retain(|it| !is_switch && self.link.param(it) != before.link.param(it));
        self.choices.touch(&edited);
        self
    }
}

impl Choices {
    fn touch(&mut self, names: &[&'static str]) {
        self.touched.retain(|name| !names.contains(name));
        self.touched.extend(names);
    }
}

fn borrowed<'t>(texts: &'t [(&'static str, String)]) -> Vec<(&'static str, Option<&'t str>)> {
    texts.iter().map(|(name, text)| (*name, Some(text.as_str()))).collect()
}
