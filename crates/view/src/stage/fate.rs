//! Tells the items that a transition removes from those that stay. The page gives the former no
//! input, because they may stand for something that the run no longer has.

use lesson::draw::{Capsule, Item, Scene};

/// The state of an item after a transition.
#[derive(Clone, Debug, PartialEq)]
pub enum Fate {
    /// The item fades out, with all its children.
    Leaves,
    /// The item stays. The field has the fate of each child.
    Stays(Vec<Fate>),
}

impl Fate {
    /// Returns the fate of `item` in a transition to the items `target`.
    pub fn of(item: &Item, target: &[Item]) -> Fate {
        let Some(own) = target.iter().find(|other| other.key == item.key) else {
            return Fate::Leaves;
        };
        Fate::Stays(item.children.iter().map(|child| Fate::of(child, &own.children)).collect())
    }

    /// Returns the fate of a message's item in a transition to `target`.
    pub fn of_message(capsule: &Capsule, target: &Scene) -> Fate {
        let stays = target.visible_capsules().any(|it| it.message.id == capsule.message.id);
        if stays { Fate::Stays(Vec::new()) } else { Fate::Leaves }
    }

    /// Returns the fate of the child with this index, which is the item's own unless it is listed.
    pub fn of_child(&self, index: usize) -> &Fate {
        match self {
            Fate::Stays(children) => children.get(index).unwrap_or(self),
            Fate::Leaves => self,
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
        let kept = Fate::of(&clinic, &[item("clinic").child(item("chart"))]);
        assert_eq!(kept, Fate::Stays(vec![Fate::Leaves, Fate::Stays(Vec::new())]));
        let gone = Fate::of(&clinic, &[item("chart")]);
        assert_eq!([&gone, gone.of_child(1)], [&Fate::Leaves; 2]);
    }
}
