//! Equality by address, for immutable values that are too large to compare.

use std::rc::Rc;

/// A value that is compared by its address.
pub struct ByAddress<T>(pub Rc<T>);

impl<T> PartialEq for ByAddress<T> {
    fn eq(&self, other: &ByAddress<T>) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Clone for ByAddress<T> {
    fn clone(&self) -> ByAddress<T> {
        ByAddress(self.0.clone())
    }
}
