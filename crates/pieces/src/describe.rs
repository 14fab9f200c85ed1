//! The `describe!` macro, which declares each note or message in one line.

/// Describes every variant of an enum of notes or messages. Implements `Display`, and adds the
/// method `describe`, which returns a [`NoteKind`](crate::NoteKind) or a
/// [`MessageKind`](crate::MessageKind).
///
/// A line has a pattern with an optional guard, the description, and the arguments of `format!`.
/// The patterns match `*self`, so a field that is not `Copy` needs `ref`.
///
/// ```text
/// describe! {
///     impl Note as NoteKind {
///         Note::Starts(op) => fact("starts").begins(op), "It starts read {}.", op.number;
///         Note::Expires => fact("expired").flag("expired", Tone::Warn), "The copy expires.";
///     }
/// }
/// ```
///
/// If a description depends on the settings, `impl Note as NoteKind, lesson: &Quorum` gives
/// `describe` that parameter. If no line has a text, `Display` is left to the pattern.
///
/// `impl Note as NoteKind with captions` reads each text as the arguments of
/// [`caption!`](lesson::caption!), and adds the method `caption`, from which `Display` follows.
#[macro_export]
macro_rules! describe {
    (impl $type:ty as $kind:ident with captions $(, $lesson:ident: $Lesson:ty)? {
        $($pattern:pat $(if $guard:expr)? => $description:expr, $text:literal $(, $value:expr)*;)+
    }) => {
        $crate::describe! {
            impl $type as $kind $(, $lesson: $Lesson)? {
                $($pattern $(if $guard)? => $description;)+
            }
        }

        impl $type {
            /// Returns the id and the values of this value's text.
            #[allow(unused_variables, reason = "some fields appear only in the description")]
            pub(crate) fn caption(&self) -> $crate::base::Caption {
                match *self {
                    $($pattern $(if $guard)? => $crate::base::caption!($text $(, $value)*),)+
                }
            }
        }

        impl ::std::fmt::Display for $type {
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                f.write_str(&self.caption().text())
            }
        }
    };
    (impl $type:ty as $kind:ty $(, $lesson:ident: $Lesson:ty)? {
        $($pattern:pat $(if $guard:expr)? => $description:expr;)+
    }) => {
        impl $type {
            /// Returns everything about this value that the lab needs besides its text.
            #[allow(unused_variables, reason = "some fields appear only in the text")]
            pub(crate) fn describe(&self $(, $lesson: $Lesson)?) -> $kind {
                match *self {
                    $($pattern $(if $guard)? => $description,)+
                }
            }
        }
    };
    (impl $type:ty as $kind:ty $(, $lesson:ident: $Lesson:ty)? {
        $($pattern:pat $(if $guard:expr)? => $description:expr, $text:literal $(, $value:expr)*;)+
    }) => {
        $crate::describe! {
            impl $type as $kind $(, $lesson: $Lesson)? {
                $($pattern $(if $guard)? => $description;)+
            }
        }

        impl ::std::fmt::Display for $type {
            #[allow(unused_variables, reason = "some fields appear only in the description")]
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                match *self {
                    $($pattern $(if $guard)? => write!(f, $text $(, $value)*),)+
                }
            }
        }
    };
}
