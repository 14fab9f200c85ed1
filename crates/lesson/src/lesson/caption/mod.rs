//! [`Caption`]: the words about an event or a note, as an id with values. `text.rs` makes the
//! sentence, and `comparison.rs` decides whether two captions say the same.

mod comparison;
mod text;

pub use comparison::{Comparison, NodeSwap};
use sim::NodeId;
use std::borrow::Cow;
use std::fmt::Display;
use std::ops::Add;

/// Creates a [`Caption`](crate::Caption) from a template, with the syntax of `format!`.
///
/// A placeholder is `{}` or `{variable}`. It takes another caption, fixed words (`&'static str`),
/// or a value that implements `Display`. A caption or a `String` is moved. Borrowed text needs
/// [`Caption::value`](crate::Caption::value).
///
/// ```
/// use lesson::{Caption, caption, sim::NodeId};
///
/// let (node, needed) = (Caption::node(NodeId(1), "Clinic B"), 2);
/// let ack = caption!("{node} receives an ACK. It has {} and needs {needed}.", 1);
/// assert_eq!(ack.text(), "Clinic B receives an ACK. It has 1 and needs 2.");
/// assert_eq!(ack.first_sentence(), "Clinic B receives an ACK.");
/// ```
#[macro_export]
macro_rules! caption {
    ($template:literal $(, $value:expr)* $(,)?) => {{
        #[allow(unused_imports, reason = "a template need not have values of both kinds")]
        use $crate::{CaptionPart as _, CaptionValue as _};
        $crate::Caption::template(
            $template,
            ::std::boxed::Box::new($crate::template_values!($template $(($value))*)),
        )
    }};
}

/// A sentence or a phrase that is not yet text. Create it with [`caption!`](crate::caption!).
///
/// As in gettext, the template is the id. It is only ever compared with other ids, so rewording it
/// changes no comparison. A caption does not implement `Display`, because `format!` would silently
/// turn its nodes into text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    content: Content,
    is_capitalized: bool,
    is_list_item: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Content {
    /// An id, with a caption for each of its placeholders.
    Template(&'static str, Box<[Caption]>),
    /// Fixed words, which are their own id.
    Words(&'static str),
    /// A node, with its name in this sentence.
    Node(NodeId, Cow<'static, str>),
    /// Any other value, such as a count or a message.
    Value(String),
}

impl Caption {
    /// No words, as for a clause that does not apply.
    pub const EMPTY: Caption = Caption::new(Content::Words(""));

    const fn new(content: Content) -> Caption {
        Caption { content, is_capitalized: false, is_list_item: false }
    }

    #[doc(hidden)]
    pub fn template(id: &'static str, values: Box<[Caption]>) -> Caption {
        Caption::new(Content::Template(id, values))
    }

    /// Returns the name of a node. **Step** joins events that differ only in one such node.
    pub fn node(id: NodeId, name: impl Into<Cow<'static, str>>) -> Caption {
        Caption::new(Content::Node(id, name.into()))
    }

    /// Returns a value. A full stop in it ends no sentence.
    pub fn value(value: &dyn Display) -> Caption {
        value.to_string().into()
    }

    /// Joins captions, with `separator` between each two.
    pub(crate) fn joined(all: Vec<Caption>, separator: &'static str) -> Caption {
        all.into_iter().reduce(|earlier, next| earlier + separator + next).unwrap_or_default()
    }

    /// Makes the text begin with a capital letter.
    pub fn capitalized(self) -> Caption {
        Caption { is_capitalized: true, ..self }
    }

    /// Turns a clause into a sentence, with a capital letter and a full stop.
    pub fn sentence(self) -> Caption {
        Caption::template("{}.", Box::new([self])).capitalized()
    }

    /// Marks a note that only names one of many things, which the event's caption sums up.
    pub fn list_item(self) -> Caption {
        Caption { is_list_item: true, ..self }
    }

    /// Whether this is a [list item](Self::list_item).
    pub fn is_list_item(&self) -> bool {
        self.is_list_item
    }

    /// Whether the node `id` is one of the values, at any depth.
    pub fn names_node(&self, id: NodeId) -> bool {
        match &self.content {
            Content::Template(_, values) => values.iter().any(|value| value.names_node(id)),
            Content::Node(own, _) => *own == id,
            Content::Words(_) | Content::Value(_) => false,
        }
    }

    /// Continues a sentence with `ending`, which goes before the template's full stop.
    pub fn continued(mut self, ending: impl Into<Caption>) -> Caption {
        if let Content::Template(id, _) | Content::Words(id) = &mut self.content {
            *id = id.strip_suffix('.').unwrap_or(id);
        }
        Caption::template("{}{}.", Box::new([self, ending.into()]))
    }

    /// Replaces each of the template's values that is the node `id` by `name`.
    pub fn with_name(mut self, id: NodeId, name: &Caption) -> Caption {
        if let Content::Template(_, values) = &mut self.content {
            let is_named =
                |it: &&mut Caption| matches!(it.content, Content::Node(own, _) if own == id);
            values.iter_mut().filter(is_named).for_each(|value| *value = name.clone());
        }
        self
    }
}

impl Default for Caption {
    fn default() -> Caption {
        Caption::EMPTY
    }
}

impl From<&'static str> for Caption {
    fn from(words: &'static str) -> Caption {
        Caption::new(Content::Words(words))
    }
}

impl From<String> for Caption {
    fn from(value: String) -> Caption {
        Caption::new(Content::Value(value))
    }
}

impl<T: Into<Caption>> Add<T> for Caption {
    type Output = Caption;

    fn add(self, rest: T) -> Caption {
        Caption::template("{}{}", Box::new([self, rest.into()]))
    }
}

/// The types that `caption!` moves into a caption. Method resolution prefers this trait to
/// [`CaptionValue`], whose receiver needs a further reference.
#[doc(hidden)]
pub trait CaptionPart: Into<Caption> {
    fn into_caption(self) -> Caption {
        self.into()
    }
}

impl<T: Into<Caption>> CaptionPart for T {}

/// The types that `caption!` formats as a value.
#[doc(hidden)]
pub trait CaptionValue: Display + Sized {
    #[allow(clippy::wrong_self_convention, reason = "it must have the name of `CaptionPart`'s")]
    fn into_caption(&self) -> Caption {
        Caption::value(self)
    }
}

impl<T: Display> CaptionValue for T {}

#[cfg(test)]
mod tests;
