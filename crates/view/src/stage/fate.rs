//! Tells the items that a transition removes from those that stay. The page gives the former no
//! input, because they may stand for something that the run no longer has.

use lesson::draw::{Capsule, Item, Scene};

/// The state of an item after a transition.
#[derive(Clone, Debug, PartialEq)]
pub enum ItemFate {
    /// The item fades out, with all its children.
    FadesOut,
    /// The item stays. The field has the fate of each child.
    Stays(Vec<ItemFate>),
}

impl ItemFate {
    /// Returns the fate of `item` in a transition to the items `target`.
    pub fn of(item: &Item, target: &[Item]) -> ItemFate {
        let Some(own) = target.iter().find(|other| other.key == item.key) else {
            return ItemFate::FadesOut;
        };
        ItemFate::Stays(
            item.children.iter().map(|child| ItemFate::of(child, &own.children)).collect(),
        )
    }

    /// Returns the fate of a message's item in a transition to `target`.
    pub fn of_message(capsule: &Capsule, target: &Scene) -> ItemFate {
        let stays = target.visible_capsules().any(|it| it.message.id == capsule.message.id);
        if stays { ItemFate::Stays(Vec::new()) } else { ItemFate::FadesOut }
    }

    /// Returns the fate of the child with this index, which is the item's own unless it is listed.
    pub fn of_child(&self, index: usize) -> &ItemFate {
        match self {
            ItemFate::Stays(children) => children.get(index).unwrap_or(self),
            ItemFate::FadesOut => self,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::draw::Room;

    #[test]
    fn an_item_leaves_if_the_target_lacks_it_or_its_parent() {
        let item = |key: &str| Item::new(key, Room::Wide.area());
        let clinic = item("clinic").child(item("door")).child(item("chart"));
        let kept = ItemFate::of(&clinic, &[item("clinic").child(item("chart"))]);
        assert_eq!(kept, ItemFate::Stays(vec![ItemFate::FadesOut, ItemFate::Stays(Vec::new())]));
        let gone = ItemFate::of(&clinic, &[item("chart")]);
        assert_eq!([&gone, gone.of_child(1)], [&ItemFate::FadesOut; 2]);
    }
}
