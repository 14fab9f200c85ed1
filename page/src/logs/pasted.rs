//! Saves each pasted log that could be read, and the text that is still in the paste field, with
//! their expressions. The example of logical clocks has its own.

use super::{LogViewer, Props};
use crate::owner::tab;
use logs::{LogFile, LogRegexes};
use saved_work::ownership::Work;
use yew::prelude::*;

const NAME: &str = "Pasted log";
/// Maximum number of pasted logs that are saved. One more replaces the oldest.
const SAVED_MAX: usize = super::opening::LOGS_MAX;

/// A text from the paste field.
#[derive(Clone)]
pub struct Pasted {
    pub text: AttrValue,
    pub expressions: LogRegexes,
    /// Its saved copy, once it has been read.
    pub work: Option<Work>,
}

impl Pasted {
    /// The saved text has a line for each of the two expressions, and then the log.
    fn save(&self, work: &Work) {
        let LogRegexes { event, execution_separator } = &self.expressions;
        let saved = format!("{event}\n{execution_separator}\n{}", self.text);
        tab().save(work, if self.text.trim().is_empty() { "" } else { &saved });
    }

    fn load(work: Work) -> Option<Pasted> {
        let saved = tab().load(&work)?;
        let [event, separator, text] = saved.splitn(3, '\n').collect::<Vec<_>>()[..] else {
            return None;
        };
        let expressions = LogRegexes { event: event.into(), execution_separator: separator.into() };
        Some(Pasted { text: text.to_string().into(), expressions, work: Some(work) })
    }
}

fn kind(props: &Props) -> &'static str {
    if props.is_about_clocks { "clocks" } else { "log" }
}

fn field(props: &Props) -> Work {
    Work::Named(format!("pasted-{}", kind(props)))
}

/// Returns the saved logs, the oldest first.
fn saved_logs(props: &Props) -> Vec<Work> {
    tab().list(&format!("{}-at-", kind(props)))
}

impl LogViewer {
    /// Returns a warning if a pasted text is not saved.
    pub(super) fn storage_warning(&self, props: &Props) -> Html {
        let field = field(props);
        let logs = self.logs.iter().filter_map(|log| log.saved.as_ref());
        let (test, text) = if logs.chain([&field]).any(|work| tab().is_held(work)) {
            ("not-saved", "The browser has no room for a pasted log, so keep your own copy.")
        } else if tab().is_outdated(&field) {
            ("outdated", "The browser could not keep the log that you pasted last.")
        } else {
            return Html::default();
        };
        html! { <p class="notice warn" role="alert" data-test={test}>{ text }</p> }
    }

    /// Returns the field's text and the expressions.
    pub(super) fn typed(&self) -> Pasted {
        Pasted { text: self.pasted.clone(), expressions: self.expressions.clone(), work: None }
    }

    pub(super) fn save_field(&self, props: &Props) {
        self.typed().save(&field(props));
    }

    /// Saves a log that has been read, unless it is saved already, and returns its name.
    pub(super) fn save_log(&self, props: &Props, pasted: Pasted) -> Work {
        if let Some(work) = pasted.work {
            return work;
        }
        let work = Work::Named(format!("{}-at-{}ms", kind(props), js_sys::Date::now()));
        pasted.save(&work);
        saved_logs(props).iter().rev().skip(SAVED_MAX).for_each(|old| tab().save(old, ""));
        work
    }

    pub(super) fn open_text(&mut self, ctx: &Context<Self>, text: &str, expressions: LogRegexes) {
        self.open(ctx, vec![LogFile::new(NAME.to_string(), text.into())], expressions);
    }

    pub(super) fn open_pasted(&mut self, ctx: &Context<Self>, pasted: Pasted) {
        self.open_text(ctx, &pasted.text, pasted.expressions.clone());
        self.last_pasted = Some(pasted);
    }

    /// Opens the saved logs in the place of the pasted ones, and then the field's text unless it is
    /// outdated. Without any, opens the example that the address asks for.
    pub(super) fn open_saved(&mut self, ctx: &Context<Self>) {
        let (props, field) = (ctx.props(), field(ctx.props()));
        tab().adopt(&field, &format!("patternscope-pasted-{}", kind(props)));
        self.logs.retain(|log| log.saved.is_none());
        self.show_latest();
        let typed = Pasted::load(field.clone()).map(|it| Pasted { work: None, ..it });
        self.waiting = saved_logs(props).into_iter().filter_map(Pasted::load).collect();
        let latest = typed.as_ref().or(self.waiting.back());
        self.pasted = latest.map(|it| it.text.clone()).unwrap_or_default();
        self.expressions = latest.map(|it| it.expressions.clone()).unwrap_or_default();
        let is_new = |typed: &Pasted| self.waiting.iter().all(|it| it.text != typed.text);
        let typed = typed.filter(|it| is_new(it) && !tab().is_outdated(&field));
        self.waiting.extend(typed);
        match self.waiting.pop_front() {
            Some(first) => self.open_pasted(ctx, first),
            None if props.is_about_clocks && self.logs.is_empty() => self.open_clock_example(ctx),
            None => {}
        }
    }

    /// Closes the log in the first pane, and deletes its saved copy, also from the paste field.
    pub(super) fn remove_shown(&mut self, props: &Props) {
        let Some(pane) = self.panes.first() else { return };
        if let Some(work) = self.logs.remove(pane.place.0).saved {
            if Pasted::load(work.clone()).is_some_and(|it| it.text == self.pasted) {
                self.pasted = AttrValue::default();
                self.save_field(props);
            }
            tab().save(&work, "");
        }
        self.show_latest();
    }

    fn show_latest(&mut self) {
        self.panes.clear();
        self.set_pane(0, self.logs.len().checked_sub(1).map(|last| (last, 0)));
    }
}
