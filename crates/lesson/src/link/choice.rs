//! Declares the options of a parameter as an enum. The same enum is then used by links, forms,
//! handlers and tests.
//!
//! ```
//! # use ::lesson as patternscope;
//! use patternscope::lesson::{Choice, choice};
//!
//! choice! {
//!     /// The handling of writes for unreachable clinics.
//!     pub enum Handoff {
//!         Off = "off", "they are lost to them until repaired";
//!         Hints = "hints", "the coordinator keeps hints, which count for nothing";
//!     }
//! }
//! assert_eq!(Handoff::Hints.word(), "hints");
//! assert_eq!(Handoff::read("off"), Some(Handoff::Off));
//! assert_eq!(Handoff::read("of"), None);
//! ```

/// An enum whose variants are the options of a parameter. Declare it with [`choice!`].
pub trait Choice: Copy + PartialEq + 'static {
    /// Every variant, in the order in which the form lists them.
    const ALL: &'static [Self];
    /// Each variant's keyword in links, and its description.
    const WORDS: &'static [(&'static str, &'static str)];

    /// Returns the variant's keyword in links.
    fn word(self) -> &'static str {
        let at = Self::ALL.iter().position(|one| *one == self).expect("ALL has every variant");
        Self::WORDS[at].0
    }

    /// Returns the variant with this keyword.
    fn read(word: &str) -> Option<Self> {
        let at = Self::WORDS.iter().position(|(one, _)| *one == word)?;
        Some(Self::ALL[at])
    }
}

/// Declares an enum whose variants are the options of a parameter.
///
/// Write each variant as `Variant = "word", "description";`. If the descriptions are kept
/// elsewhere, write `enum Name with MEANINGS { Variant = "word"; }`, where `MEANINGS` is a constant
/// that lists (word, description) pairs in the order of the variants.
#[macro_export]
macro_rules! choice {
    ($(#[$about:meta])* $vis:vis enum $name:ident with $means:path {
        $($variant:ident = $word:literal;)+
    }) => {
        $(#[$about])*
        #[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        $vis enum $name {
            $(#[doc = concat!("`", $word, "`")] $variant,)+
        }

        impl $crate::link::choice::Choice for $name {
            const ALL: &'static [Self] = &[$($name::$variant),+];
            const WORDS: &'static [(&'static str, &'static str)] =
                &$crate::lesson::phrase::with_descriptions([$($word),+], $means);
        }
    };
    ($(#[$about:meta])* $vis:vis enum $name:ident {
        $($variant:ident = $word:literal, $means:literal;)+
    }) => {
        $(#[$about])*
        #[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        $vis enum $name {
            $(#[doc = concat!("`", $word, "`: ", $means, ".")] $variant,)+
        }

        impl $crate::link::choice::Choice for $name {
            const ALL: &'static [Self] = &[$($name::$variant),+];
            const WORDS: &'static [(&'static str, &'static str)] = &[$(($word, $means)),+];
        }
    };
}

pub use choice;

choice! {
    /// The options of an on/off parameter.
    pub enum Switch {
        On = "on", "on";
        Off = "off", "off";
    }
}
