//! Declares the order in which a picture changes: in a key moment, a part whose picture is built up
//! one cause after another, and in any other move.
//!
//! A pattern declares its key moments in its module `scene::key_moments`, each with the part's id
//! and up to four groups of item keys. Every group must match an item in each room.
//!
//! ```text
//! KeyMoment::new("quorums-overlap", &["write-row", "read-row", "overlap-*, result-*"])
//! ```
//!
//! In any other move, the node that acts changes first, and then the other items.
//! `Story::changing_in` refines that, so that the banknotes move before a balance changes.

/// The order in which the items of a part's scene light up and change.
///
/// A group is a list of keys, separated by commas. A key is a path through an item's children, as
/// in `inset/result`, and `*` stands for any text within one step of that path. A key that starts
/// with `+` matches only the items that change. An item belongs to the first group that matches it
/// or its parent, and a group that matches nothing is skipped.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct KeyMoment {
    /// The id of the part.
    pub part: &'static str,
    /// The groups, in order.
    pub item_key_groups: &'static [&'static str],
    /// Whether it also plays if a change gives the part another title or focus.
    pub fits_any_run: bool,
    /// The id of the part with which a short film of it ends. By default, that is its own.
    pub film_end_part: &'static str,
}

impl KeyMoment {
    /// Creates a key moment for the part with this id.
    pub const fn new(part: &'static str, item_key_groups: &'static [&'static str]) -> KeyMoment {
        KeyMoment { part, item_key_groups, fits_any_run: false, film_end_part: part }
    }

    /// Lets it play whatever the part says. Its keys must then name no particular node.
    pub const fn in_any_run(self) -> KeyMoment {
        KeyMoment { fits_any_run: true, ..self }
    }

    /// Lets a short film go on to the later part with this id, which shows the result.
    pub const fn filmed_until(self, film_end_part: &'static str) -> KeyMoment {
        KeyMoment { film_end_part, ..self }
    }
}

/// The items that change before, with and after the values of the node that acts. Each field is a
/// group, as in a [`KeyMoment`], with paths of at most two steps.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub struct AnimationOrder {
    /// The items that lead to those values, such as the banknotes of a balance.
    pub cause_keys: &'static str,
    /// The other items that change together with those values, such as a total of all balances.
    pub simultaneous_keys: &'static str,
    /// The parts of that node which follow from them, such as its lock.
    pub effect_keys: &'static str,
}

impl AnimationOrder {
    /// The usual order: the node that acts changes first, and then everything else.
    pub const DEFAULT: AnimationOrder =
        AnimationOrder { cause_keys: "", simultaneous_keys: "", effect_keys: "" };
}
