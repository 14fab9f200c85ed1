//! Removes items and options from the draft. Each removal can be undone, the latest first, without
//! undoing the edits since.

use super::{Builder, Msg, item};
use crate::owner::tab;
use course::worksheet::limits::ITEMS_MAX;
use course::worksheet::{Item, Kind};
use saved_work::ownership::Removal;
use yew::prelude::*;

impl Builder {
    pub(super) fn edit(&mut self, at: usize, item: Item) {
        Removal::follow_edit(&mut self.removals, &self.sheet.items[at], &item);
        tab().save_removals(&self.removals);
        self.sheet.items[at] = item;
    }

    pub(super) fn remove(&mut self, at: usize) {
        let item = self.sheet.items.remove(at);
        self.record(Removal { at, item, rest: None });
        (self.status, self.expanded) = (format!("Removed item {}.", at + 1), None);
        let next = self.sheet.items.len().checked_sub(1).map(|last| last.min(at));
        self.focus = Some(next.map_or("#items".to_string(), |at| item::selector(at, ".toggle")));
    }

    pub(super) fn remove_option(&mut self, at: usize, option: usize) {
        let mut rest = self.sheet.items[at].clone();
        let Kind::Choice { options, key } = &mut rest.kind else { return };
        let text = options.remove(option);
        *key = key.filter(|key| *key != option).map(|key| key - usize::from(key > option));
        if text.trim().is_empty() {
            self.edit(at, rest);
        } else {
            let item = std::mem::replace(&mut self.sheet.items[at], rest.clone());
            self.record(Removal { at, item, rest: Some(rest) });
        }
        self.status = format!("Removed option {} of item {}.", option + 1, at + 1);
        self.focus = Some(item::selector(at, ".option-row .text"));
    }

    fn record(&mut self, removal: Removal) {
        self.removals.push(removal);
        tab().save_removals(&self.removals);
    }

    pub(super) fn restore(&mut self) {
        let Some(removal) = self.removals.last() else { return };
        let Some(at) = removal.restore(&mut self.sheet) else {
            self.status = format!("A worksheet can have {ITEMS_MAX} items, so none was restored.");
            return;
        };
        self.expanded = removal.rest.as_ref().map(|_| at);
        self.status = format!("Restored item {}.", at + 1);
        self.focus = Some(item::selector(at, ".toggle"));
        self.removals.pop();
        tab().save_removals(&self.removals);
    }

    pub(super) fn restore_button(&self, send: &Callback<Msg>) -> Html {
        let Some(Removal { item, rest, .. }) = self.removals.last() else { return Html::default() };
        html! {
            <button class="button small" data-test="restore-item" title={item.title.clone()}
                onclick={send.reform(|_: MouseEvent| Msg::Restore)}>
                { if rest.is_some() { "Restore the option" } else { "Restore the item" } }
            </button>
        }
    }
}
