//! The `settings!` macro, which declares a pattern's settings. For each setting, it generates a
//! struct field, a `Param` that describes the setting for links and forms, and code that fills the
//! field from a link.
//!
//! This example declares the struct `Quorum` with two settings. `n` ranges from 1 to 9 and defaults
//! to 5, and `read_repair` is on by default.
//!
//! ```text
//! settings! {
//!     /// The pattern with its settings.
//!     pub struct Quorum with SETTINGS {
//!         /// Clinics that keep a copy.
//!         n: u16, range(|_| (1, 9)), default(|_| Value::Number(5));
//!         /// Whether a read repairs the stale copies it finds.
//!         read_repair: bool, default(|_| Value::Choice("on"));
//!     }
//!     and {}
//! }
//! ```
//!
//! The calls after the type, such as `range` and `default`, are methods of [`Param`]. By default,
//! links refer to a setting by the name of its field. The keyword `as` sets a different name for
//! links. For example, in `delivery as causal: Delivery;` the field is `delivery` and links use
//! `causal`.
//!
//! The name after `with` (here, `SETTINGS`) refers to a table of each setting's label and
//! description. The table's keys are the names that links use.
//!
//! # Adding a setting to a pattern
//!
//! 1. Add its line to the pattern's `settings!`. Choose the default that leaves every run as it is,
//!    because stored links do not name the setting.
//! 2. Add a `phrase` with its name, label and help to the table, in the pattern's folder `text`.
//! 3. Read the new field in the engine. Links, the tab Settings and the command now accept it.
//! 4. Run `UPDATE=1 cargo test --test all -- golden:: docs::`, which adds it to the reference. No
//!    digest may change.
//!
//! `docs/changing-a-pattern.md` explains how to list it among the design choices.

use crate::lesson::{Choice, Param, Phrase, Values};
use sim::Span;

/// A type that can be the value of a setting.
pub trait Setting: Sized {
    /// Returns the parameter for a setting of this type, with its id, label and description taken
    /// from `phrase`.
    fn param(phrase: &Phrase) -> Param;
    /// Reads the setting `name` from `values`.
    fn read(values: &Values, name: &str) -> Self;
}

impl Setting for u32 {
    fn param(phrase: &Phrase) -> Param {
        Param::number(phrase.id, phrase.title, 0, "").about(phrase.text)
    }

    fn read(values: &Values, name: &str) -> u32 {
        values.count(name)
    }
}

/// A count of nodes.
impl Setting for u16 {
    fn param(phrase: &Phrase) -> Param {
        u32::param(phrase)
    }

    fn read(values: &Values, name: &str) -> u16 {
        u16::try_from(values.count(name)).unwrap_or(u16::MAX)
    }
}

impl Setting for bool {
    fn param(phrase: &Phrase) -> Param {
        Param::switch(phrase.id, phrase.title).about(phrase.text)
    }

    fn read(values: &Values, name: &str) -> bool {
        values.is_on(name)
    }
}

impl Setting for Span {
    fn param(phrase: &Phrase) -> Param {
        Param::span(phrase.id, phrase.title).about(phrase.text)
    }

    fn read(values: &Values, name: &str) -> Span {
        values.span(name)
    }
}

/// A duration that can be switched off.
impl Setting for Option<Span> {
    fn param(phrase: &Phrase) -> Param {
        Span::param(phrase).or_off()
    }

    fn read(values: &Values, name: &str) -> Option<Span> {
        values.span_or_off(name)
    }
}

impl<C: Choice> Setting for C {
    fn param(phrase: &Phrase) -> Param {
        Param::choice::<C>(phrase.id, phrase.title).about(phrase.text)
    }

    fn read(values: &Values, name: &str) -> C {
        values.choice(name)
    }
}

/// Expands to a setting's name in links: the explicit name if there is one, otherwise the field's
/// name.
#[doc(hidden)]
#[macro_export]
macro_rules! name {
    ($field:ident) => {
        stringify!($field)
    };
    ($field:ident $name:ident) => {
        stringify!($name)
    };
}

pub use name;

/// Declares a pattern's settings; see the module documentation.
///
/// The `and { … }` block is required, but may be empty. It holds the settings that need a custom
/// `Param`, each as `field: Type = param, read_fn;`. Fields that are computed from the settings go
/// in an optional last block, `so { … }`, each as `field: Type = compute_fn;`.
#[macro_export]
macro_rules! settings {
    (
        $(#[$about:meta])*
        $vis:vis struct $name:ident with $phrases:ident {
            $(
                $(#[$what:meta])*
                $field:ident $(as $name_in_links:ident)?: $type:ty
                    $(, $shape:ident($($given:expr),*))*;
            )+
        }
        and {
            $($(#[$more:meta])* $other:ident: $kind:ty = $param:expr, $read:expr;)*
        }
        $(so {
            $($(#[$why:meta])* $result:ident: $of:ty = $from:expr;)*
        })?
    ) => {
        $(#[$about])*
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        $vis struct $name {
            $($(#[$what])* pub $field: $type,)+
            $($(#[$more])* pub $other: $kind,)*
            $($($(#[$why])* pub $result: $of,)*)?
        }

        impl $name {
            /// Returns the pattern's parameters.
            pub(super) fn settings() -> $crate::lesson::Params {
                use $crate::lesson::phrase::phrase_by_id;
                use $crate::kit::settings::{Setting, name};

                $crate::lesson::Params::new(vec![
                    $(
                        <$type as Setting>::param(const {
                            phrase_by_id(name!($field $($name_in_links)?), $phrases)
                        })
                            $(.$shape($($given),*))*,
                    )+
                    $($param,)*
                ])
            }

            /// Builds the pattern from parameter values.
            pub(super) fn set(values: &$crate::lesson::Values) -> $name {
                use $crate::kit::settings::{Setting, name};

                $name {
                    $($field: <$type as Setting>::read(values, name!($field $($name_in_links)?)),)+
                    $($other: $read(values),)*
                    $($($result: $from(values),)*)?
                }
            }
        }
    };
}

pub use settings;
