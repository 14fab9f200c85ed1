//! The `forward!` macro, which connects a pattern's declarations to the methods of its traits.

/// Writes several methods of [`Lesson`](lesson::Lesson) from one declaration, inside its
/// `impl`. The other methods are written by hand beside it.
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
/// | Key | Value | Methods |
/// |---|---|---|
/// | `notes` | The notes' [`describe`](crate::describe!) | `fact`, `flag`, `milestone` and others |
/// | `messages` | The messages' `describe` | `role`, `bytes`, `is_routine` |
/// | `tables` | [`Tables`](crate::Tables) | `phrases`, `statements`, `experiments`, `checks` |
///
/// Inside `impl Protocol`, the key `guarantees` takes the [`Guarantees`](crate::Guarantees), and
/// writes `guarantee_checks` and `broken_assumption`.
#[macro_export]
macro_rules! forward {
    ($($key:ident: $value:expr),+ $(,)?) => {
        $($crate::forward_one!($key, $value);)+
    };
}

/// Writes the methods for one key of `forward!`.
#[doc(hidden)]
#[macro_export]
macro_rules! forward_one {
    (notes, $value:expr) => {
        fn fact(&self, note: &Self::Note) -> &'static str {
            $value(note).fact
        }

        fn flag(&self, note: &Self::Note) -> Option<String> {
            $value(note).flag.map(String::from)
        }

        fn flag_tone(&self, note: &Self::Note) -> $crate::base::lesson::Tone {
            $value(note).tone
        }

        fn milestone(&self, note: &Self::Note) -> Option<$crate::base::lesson::Milestone> {
            $value(note).milestone
        }

        fn sending_verbs(note: &Self::Note) -> &'static [&'static str] {
            $value(note).sending_verbs
        }
    };
    (messages, $value:expr) => {
        fn role(message: &Self::Message) -> $crate::base::lesson::MessageRole {
            $value(message).role
        }

        fn bytes(message: &Self::Message) -> u64 {
            $value(message).bytes
        }

        fn is_routine(message: &Self::Message) -> bool {
            $value(message).is_routine
        }
    };
    (tables, $value:expr) => {
        fn phrases() -> $crate::base::lesson::Phrases {
            const { $value.phrases }
        }

        fn statements() -> $crate::base::lesson::statement::Statements {
            const { $value.statements }
        }

        fn experiments() -> &'static [$crate::base::lesson::Experiment] {
            const { $value.experiments }
        }

        fn checks() -> &'static [$crate::base::lesson::Check] {
            const { $value.checks }
        }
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
