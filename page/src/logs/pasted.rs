//! Keeps the text of the paste field and its expressions in the tab, so that they last through a
//! reload and a visit to another page. The example of logical clocks has a field of its own.

use super::{LogViewer, Props};
use crate::browser::{read_in_tab, window};
use crate::owner::tab;
use logs::{LogFile, LogRegexes};
use saved_work::ownership::{Saved, Work};
use std::cell::RefCell;
use yew::prelude::*;

pub const NAME: &str = "Pasted log";

const NOT_SAVED: &str = "The browser cannot store the pasted log, so a reload would lose it.";
const OUTDATED: &str = "The browser could not store the log that you pasted last. The field \
    below has an older one.";

thread_local! {
    /// The values that the tab's storage has refused, by key.
    static REFUSED: RefCell<Vec<(&'static str, String)>> = const { RefCell::new(Vec::new()) };
}

/// The key's value has a line for each of the two expressions, and then the text.
fn key(props: &Props) -> &'static str {
    if props.is_about_clocks { "patternscope-pasted-clocks" } else { "patternscope-pasted-log" }
}

fn work(props: &Props) -> Work {
    Work::InTab(key(props).to_string())
}

/// Returns a warning if the kept log is not the one that was pasted last.
pub fn warning(props: &Props) -> Option<&'static str> {
    if tab().is_held(&work(props)) {
        return Some(NOT_SAVED);
    }
    tab()
        .is_outdated(&work(props))
        .then_some(OUTDATED)
        .filter(|_| !read_in_tab(key(props)).is_empty())
}

impl LogViewer {
    /// Stores the field's text and the expressions. An empty field removes them.
    pub(super) fn keep_pasted(&self, props: &Props) {
        let (key, LogRegexes { event, execution_separator }) = (key(props), &self.expressions);
        let storage = window().session_storage().ok().flatten();
        REFUSED.with_borrow_mut(|all| all.retain(|it| it.0 != key));
        let value = format!("{event}\n{execution_separator}\n{}", self.pasted);
        let saved = if self.pasted.trim().is_empty() {
            let _ = storage.map(|storage| storage.remove_item(key));
            Saved::Nothing
        } else if storage.is_some_and(|storage| storage.set_item(key, &value).is_ok()) {
            Saved::Stored
        } else {
            REFUSED.with_borrow_mut(|all| all.push((key, value)));
            Saved::InMemory
        };
        tab().report(&work(props), saved);
    }

    /// Fills the field with the kept log, and opens it unless it is outdated. Without one, opens
    /// the example that the address asks for.
    pub(super) fn open_first(&mut self, ctx: &Context<Self>) {
        let key = key(ctx.props());
        let refused = REFUSED.with_borrow(|all| all.iter().find(|it| it.0 == key).cloned());
        let value = refused.map_or_else(|| read_in_tab(key), |it| it.1);
        let [event, separator, text] = value.splitn(3, '\n').collect::<Vec<_>>()[..] else {
            self.pasted = AttrValue::default();
            if ctx.props().is_about_clocks {
                self.open_clock_example(ctx);
            }
            return;
        };
        self.expressions =
            LogRegexes { event: event.into(), execution_separator: separator.into() };
        self.pasted = text.to_string().into();
        if !tab().is_outdated(&work(ctx.props())) {
            self.open(ctx, vec![LogFile::new(NAME.to_string(), text.into())]);
        }
    }
}
