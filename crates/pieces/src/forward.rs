//! The `forward!` macro, which connects a pattern's declarations to the members of its traits.

/// Writes members of [`Lesson`](lesson::Lesson) from a pattern's declarations, inside its `impl`.
///
/// ```text
/// impl Lesson for Caching {
///     forward! {
///         tables: TABLES,
///         notes: Note::describe,
///         messages: Message::describe,
///     }
/// }
/// ```
///
/// | Key | Value | Member |
/// |---|---|---|
/// | `notes` | The notes' [`describe`](crate::describe!) | `note_kind` |
/// | `messages` | The messages' `describe` | `message_kind` |
/// | `tables` | [`Tables`](crate::Tables) | `TABLES` |
///
/// Inside `impl Protocol`, the key `guarantees` takes the [`Guarantees`](crate::Guarantees), and
/// writes `guarantee_checks` and `broken_assumption`.
#[macro_export]
macro_rules! forward {
    ($($key:ident: $value:expr),+ $(,)?) => {
        $($crate::forward_one!($key, $value);)+
    };
}

/// Writes the members for one key of `forward!`.
#[doc(hidden)]
#[macro_export]
macro_rules! forward_one {
    (notes, $value:expr) => {
        fn note_kind(&self, note: &Self::Note) -> $crate::NoteKind {
            $value(note)
        }
    };
    (messages, $value:expr) => {
        fn message_kind(message: &Self::Message) -> $crate::MessageKind {
            $value(message)
        }
    };
    (tables, $value:expr) => {
        const TABLES: $crate::Tables = $value;
    };
    (guarantees, $value:expr) => {
        fn guarantee_checks(&self) -> Vec<$crate::base::sim::GuaranteeCheck<Self>> {
            $value.checks_for(self)
        }

        fn broken_assumption(
            &self,
            world: &$crate::base::sim::World<Self>,
            guarantee: &'static str,
        ) -> Option<String> {
            $value.excuse(self, world, guarantee)
        }
    };
    ($key:ident, $value:expr) => {
        compile_error!(concat!("`forward!` has no key `", stringify!($key), "`"));
    };
}
