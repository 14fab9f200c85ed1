//! Matches the parts of a new drawing with those of the previous one, so that the page can reuse
//! their SVG elements. Parts with the same [`Key`] are matched in order.

use super::shapes::{Shape, Target, Track};
use sim::sorted::sort_by_key;

/// The source of a shape's element.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// No old shape matches, so the element must be created.
    New,
    /// The element of the old shape with this index, which can stay where it is.
    Kept(usize),
    /// The element of the old shape with this index, which must be moved among its siblings.
    Moved(usize),
}

/// The identity of a part of a drawing: its kind, the item that it represents, and a name.
pub type Key<'s> = (u8, Option<Target>, &'s str);

/// Returns the key of a shape in a diagram, chart or ring. Its name is its first CSS class.
#[inline]
pub fn key(shape: &Shape) -> Key<'_> {
    let (kind, target) = match shape {
        Shape::Line { .. } => (0, None),
        Shape::Path { .. } => (1, None),
        Shape::Circle { .. } => (2, None),
        Shape::Rect { .. } => (3, None),
        Shape::Text { .. } => (4, None),
        Shape::Dial(dial) => (5 + u8::from(dial.track == Track::Line), None),
        // Playback overwrites the position of a moving group's element, so a static group cannot
        // reuse that element.
        Shape::Group(group) => (7 + u8::from(group.motion.is_some()), group.target),
    };
    let class = shape.class();
    let end = class.bytes().position(|byte| byte == b' ').unwrap_or(class.len());
    (kind, target, &class[..end])
}

/// Returns the origin of each part in `new`, with as few moves as this matching allows.
pub fn origins<T>(old: &[T], new: &[T], key: impl Fn(&T) -> Key<'_> + Copy) -> Vec<Origin> {
    let prefix = old.iter().zip(new).take_while(|(old, new)| key(old) == key(new)).count();
    let mut origins = Vec::with_capacity(new.len());
    origins.extend((0..prefix).map(Origin::Kept));
    if prefix == old.len() || prefix == new.len() {
        origins.resize(new.len(), Origin::New);
    } else {
        let rest = old[prefix..].iter().map(key).zip(prefix..).collect();
        match_rest(rest, &mut new[prefix..].iter().map(key), &mut origins);
    }
    origins
}

/// Appends an origin for each key in `new`. `rest` has the keys and indexes of the old parts.
fn match_rest<'s>(
    mut rest: Vec<(Key<'s>, usize)>,
    new: &mut dyn Iterator<Item = Key<'s>>,
    origins: &mut Vec<Origin>,
) {
    let prefix = origins.len();
    sort_by_key(&mut rest, |entry| *entry);
    // The number of matches so far for each key, stored at the index of the key's first entry.
    let mut matched = vec![0; rest.len() + 1];
    for wanted in new {
        let first = rest.partition_point(|(key, _)| *key < wanted);
        let found = rest.get(first + matched[first]).filter(|(key, _)| *key == wanted);
        matched[first] += usize::from(found.is_some());
        origins.push(found.map_or(Origin::New, |(_, index)| Origin::Moved(*index)));
    }
    keep_longest_increasing(&mut origins[prefix..]);
}

/// Marks as many moved shapes as possible as kept. Shapes can stay in place if their old indexes
/// are still in order, so this finds a longest increasing subsequence of those indexes.
fn keep_longest_increasing(origins: &mut [Origin]) {
    // `ends[n]` is the last element of the best subsequence of length n + 1, as (old index, new
    // position). The best subsequence is the one that ends with the smallest old index.
    let mut ends: Vec<(usize, usize)> = Vec::new();
    let mut previous = vec![None; origins.len()];
    for (position, origin) in origins.iter().enumerate() {
        let Origin::Moved(index) = *origin else { continue };
        let length = ends.partition_point(|(end, _)| *end < index);
        previous[position] = length.checked_sub(1).map(|shorter| ends[shorter]);
        match ends.get_mut(length) {
            Some(end) => *end = (index, position),
            None => ends.push((index, position)),
        }
    }
    let mut next = ends.last().copied();
    while let Some((index, position)) = next {
        origins[position] = Origin::Kept(index);
        next = previous[position];
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Group;

    /// Returns one path for each letter, with that letter as its class.
    fn shapes(classes: &str) -> Vec<Shape> {
        classes.chars().map(|class| Shape::path("", class.to_string())).collect()
    }

    #[test]
    fn inserting_removing_or_moving_a_shape_leaves_the_others_in_place() {
        use Origin::{Kept, Moved, New};
        let from_abc = |new| origins(&shapes("abc"), &shapes(new), key);
        assert_eq!(from_abc("axbc"), [Kept(0), New, Kept(1), Kept(2)]);
        assert_eq!(from_abc("bc"), [Kept(1), Kept(2)]);
        assert_eq!(from_abc("bca"), [Kept(1), Kept(2), Moved(0)]);
        assert_eq!(from_abc("cab"), [Moved(2), Kept(0), Kept(1)]);
    }

    #[test]
    fn a_group_keeps_its_element_when_its_state_changes() {
        let event = |at, class: &'static str| {
            let target = Some(Target::Event(at));
            Shape::Group(Group { class: class.into(), target, ..Group::default() })
        };
        let old = [event(1, "event"), event(2, "event future")];
        let new = [event(2, "event now"), event(2, "chip")];
        assert_eq!(origins(&old, &new, key), [Origin::Kept(1), Origin::New]);
    }

    #[test]
    fn every_matching_is_one_to_one_and_keeps_the_order_of_kept_shapes() {
        let mut words = vec![String::new()];
        for index in 0..40 {
            let longer = ['a', 'b', 'c'].map(|letter| format!("{}{letter}", words[index]));
            words.extend(longer);
        }
        for (old, new) in words.iter().flat_map(|old| words.iter().map(move |new| (old, new))) {
            let (mut unused, mut kept): (Vec<_>, _) = (old.chars().map(Some).collect(), Vec::new());
            let mut created = Vec::new();
            for (class, origin) in new.chars().zip(origins(&shapes(old), &shapes(new), key)) {
                match origin {
                    Origin::New => created.push(class),
                    Origin::Kept(index) | Origin::Moved(index) => {
                        assert_eq!(unused[index].take(), Some(class), "{old} to {new}");
                        kept.extend((origin == Origin::Kept(index)).then_some(index));
                    }
                }
            }
            assert!(kept.is_sorted(), "{old} to {new}");
            assert!(created.iter().all(|it| !unused.contains(&Some(*it))), "{old} to {new}");
        }
    }
}
