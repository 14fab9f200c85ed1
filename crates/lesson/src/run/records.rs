//! [`Records`]: the events of a run, which all copies of its trace share.

use super::trace::Record;
use std::ops::{Deref, DerefMut};
use std::rc::Rc;

/// A `Vec` of records that is copied only when it is changed. Each session has its own copy of a
/// trace, and copying the texts of a long run would block the page.
#[derive(Clone, Debug)]
pub struct Records(pub(crate) Rc<Vec<Record>>);

impl Deref for Records {
    type Target = Vec<Record>;

    fn deref(&self) -> &Vec<Record> {
        &self.0
    }
}

impl DerefMut for Records {
    fn deref_mut(&mut self) -> &mut Vec<Record> {
        Rc::make_mut(&mut self.0)
    }
}

impl<'r> IntoIterator for &'r Records {
    type Item = &'r Record;
    type IntoIter = std::slice::Iter<'r, Record>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}
