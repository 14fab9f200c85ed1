//! Opens and closes **Show me**, **All values** and the previous run. Restores the change of
//! settings that a link shows.

use crate::inspection::state::Selecting;
use crate::reducer::on_demand;
use crate::settings::showing::{DemonstrationSpec, Subject};
use crate::{Changes, Session, Show, Transport};
use lesson::Params;
use lesson::link::Link;
use sim::Time;
use std::rc::Rc;

/// The state of everything that can be open over a run or beside it.
pub(super) struct Showing<'s> {
    changes: &'s mut Changes,
    /// A demonstration shares the link's `with` with a comparison.
    selecting: Selecting<'s>,
    /// A demonstration holds the playback.
    transport: &'s mut Transport,
    params: &'s Params,
    has_demonstration: bool,
    /// Whether the link names a demonstration, even an invalid one.
    asks_to_show: bool,
    is_live: bool,
    is_exercise: bool,
    changed_at: Option<Time>,
}

impl Showing<'_> {
    /// Handles `show`. Returns `None` if it names a setting that the pattern does not have.
    pub(super) fn show(mut self, show: &Show) -> Option<()> {
        match show {
            Show::PreviousRun(is_shown) => self.changes.set_shows_previous_run(*is_shown),
            Show::DiscardPreviousRun => {
                self.changes.set_previous_run(None);
                self.changes.set_before(None);
                self.selecting.report.forget_digest();
                if self.asks_to_show {
                    self.set_demonstration(None);
                }
            }
            Show::Demonstration(spec) => self.set_demonstration(spec.as_ref()),
            Show::AllValues(Some(name)) if self.params.get(name).is_none() => return None,
            Show::AllValues(_) if self.is_exercise => {}
            Show::AllValues(setting) => {
                self.changes.show_all_values(*setting);
                self.close_demonstration();
            }
            Show::Escape if self.has_demonstration => self.set_demonstration(None),
            Show::Escape if self.selecting.selection.target().is_some() => {
                self.selecting.set_target(None);
            }
            Show::Escape if self.changes.setting_in_all_values().is_some() => {
                self.changes.show_all_values(None);
            }
            Show::Escape => self.selecting.set_cut(None),
        }
        Some(())
    }

    pub(super) fn close_demonstration(&mut self) {
        if self.has_demonstration {
            self.set_demonstration(None);
        }
    }

    /// Opens `spec` over the paused run, or closes what is open. Free play then goes on if it
    /// was running.
    fn set_demonstration(&mut self, spec: Option<&DemonstrationSpec>) {
        let runs = self.is_live && (self.transport.is_playing() || self.transport.is_held());
        self.selecting.set_compared(None);
        self.selecting.link.with = spec.map(|spec| spec.text(self.changed_at));
        self.transport.set_held(runs && spec.is_some());
        self.transport.set_playing(runs && spec.is_none());
    }
}

impl Session {
    pub(super) fn showing(&mut self) -> Showing<'_> {
        let settings = self.settings();
        Showing {
            has_demonstration: settings.demonstration_spec().is_some(),
            asks_to_show: settings.asks_to_show(),
            changed_at: settings.live_change_time(),
            is_live: self.live().is_some(),
            is_exercise: self.exercise().is_some(),
            params: &self.declared.params,
            changes: &mut self.changes,
            transport: &mut self.transport,
            selecting: Selecting {
                selection: &mut self.selection,
                link: &mut self.link,
                report: &mut self.report,
                trace: &self.trace,
                cursor: self.playhead.cursor(),
            },
        }
    }

    /// Returns this session, whose settings were changed while `earlier` was shown. The same
    /// subject is shown for the new change.
    pub(crate) fn with_demonstration_of(mut self, earlier: &Session) -> Session {
        let subject = earlier.settings().demonstration_spec().map(|spec| spec.subject);
        if subject.is_none() && !self.settings().asks_to_show() {
            return self;
        }
        let subject = subject.filter(|it| !matches!(it, Subject::CountedRun(..)));
        let spec = subject.and_then(|subject| self.settings().demonstration_spec_for(subject));
        self.transport.set_held(earlier.transport.is_held());
        self.showing().set_demonstration(spec.as_ref());
        self
    }

    /// Restores the change that an opened link shows, or complains that there is none.
    pub(crate) fn with_shown_change(mut self) -> Session {
        let Some(text) = self.link.with.clone().filter(|_| self.settings().asks_to_show()) else {
            return self;
        };
        (on_demand::later().restore_demonstration)(&self, &text).unwrap_or_else(|why| {
            let why = format!("{why}, so the run itself is shown");
            self.report.complain("with", &text, &why);
            self
        })
    }

    /// Returns this session as if its settings had just been changed from `text`, which is a result
    /// of `earlier_settings`. Returns `None` if that is no possible change.
    pub fn with_earlier_settings(&self, text: &str) -> Option<Session> {
        let has_time = !text.split('~').next()?.contains(':');
        let text = format!("own{}{text}", if has_time { '.' } else { '~' });
        (on_demand::later().restore_demonstration)(self, &text).ok()
    }

    pub(crate) fn restored(&self, text: &str) -> Result<Session, &'static str> {
        if self.exercise().is_some() || self.link.pattern == challenges::PATTERN_NAME {
            return Err("exercises and challenges have no demonstrations");
        }
        let (shown, changed_at) =
            DemonstrationSpec::parse(text).ok_or("that is not the form of a demonstration")?;
        let (params, mut link) =
            (&self.declared.params, Link { run: None, ..self.settings().own_link() });
        let mut names = Vec::new();
        for (name, value) in shown.settings.iter().chain(&shown.secondary_settings) {
            names.push(params.get(name).ok_or("this pattern has no such setting")?.name);
            link = link.with_param(name, Some(value));
        }
        names.truncate(shown.settings.len());
        let mut next = self.clone().playing_if(false);
        if matches!(shown.subject, Subject::CountedRun(..)) {
            next.changes.show_all_values(next.changes.setting_in_all_values().or(names.pop()));
            return Ok(next);
        }
        if next.settings().demonstration_spec_for(shown.subject.clone()).as_ref() != Some(&shown) {
            let complaints = |link: &Link| params.resolve(&link.params).1;
            if complaints(&link).iter().any(|it| !complaints(&self.link).contains(it)) {
                return Err("the setting cannot have had that value");
            }
            next.changes.set_before(next.settings().restored_change(link, names).map(Rc::new));
            next.settings()
                .demonstration_spec_for(shown.subject)
                .ok_or("that is no change of the settings")?;
        }
        if let Some(time) = changed_at {
            next.changes.set_changed_at(time.min(self.intervention_time()));
        }
        Ok(next)
    }
}
