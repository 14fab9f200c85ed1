//! The titles that a pattern gives to messages. A long run has thousands of messages, and the page
//! shows only a few, so each title is written on first use.

use super::trace::{Message, Trace};
use std::cell::OnceCell;
use std::rc::Rc;

type Write = Rc<dyn Fn(usize) -> Option<String>>;

/// The title of each message, by its index in `Trace::messages`.
#[derive(Clone)]
pub(crate) struct Titles {
    written: Vec<OnceCell<Option<String>>>,
    write: Write,
}

impl Titles {
    /// Creates the titles of `count` messages. `write` returns the title for an index.
    pub(crate) fn new(count: usize, write: Write) -> Titles {
        Titles { written: vec![OnceCell::new(); count], write }
    }

    /// Creates the titles of a run whose messages have only labels.
    pub(crate) fn none() -> Titles {
        Titles::new(0, Rc::new(|_| None))
    }
}

impl Trace {
    /// Returns the text that the page shows for a message of this run: the
    /// [title](crate::Wording::message_title) that the pattern gives it, or else its label.
    pub fn message_title<'t>(&'t self, message: &'t Message) -> &'t str {
        let Titles { written, write } = &self.titles;
        let titled = &self.messages[..written.len().min(self.messages.len())];
        let first = titled.partition_point(|other| other.send_event < message.send_event);
        let id = (first..titled.len()).chain(0..first).find(|id| titled[*id].name == message.name);
        let title = id.and_then(|id| written[id].get_or_init(|| write(id)).as_deref());
        title.unwrap_or(&message.label)
    }
}
