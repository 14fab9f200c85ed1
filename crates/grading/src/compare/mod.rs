//! The fourth stage: compares the judged hand-ins with each other and with the class list, and
//! flags those that look copied or forged. It changes no points.

mod copied_code;
mod copied_solutions;
mod copied_texts;
mod flags;
mod other_variants;
mod padded_ids;

use crate::judge::Judged;
use course::catalog::Catalog;
use other_variants::VariantSearch;

/// The flags of one entry.
#[derive(Clone, Default)]
pub(crate) struct Finding {
    pub(crate) flags: Vec<String>,
    /// The line, in the list, of another hand-in that this one may be copied from.
    pub(crate) copy_of: Option<u32>,
    /// For each flagged answer, the indexes of its task and of the entry that it resembles.
    pub(crate) similar: Vec<(usize, usize)>,
}

/// The result of this stage.
#[derive(Default)]
pub(crate) struct Findings {
    /// One for each judged entry.
    pub(crate) entries: Vec<Finding>,
    pub(crate) warnings: Vec<String>,
}

/// The state of this stage, which takes one task after the other.
pub(crate) struct Comparing {
    task: usize,
    /// `None` until the task's answers have been compared.
    search: Option<VariantSearch>,
    pub(crate) result: Findings,
}

impl Comparing {
    pub(crate) fn new(judged: Judged<'_>) -> Comparing {
        let mut result = Findings { entries: judged.id_findings(), warnings: Vec::new() };
        judged.flag_padded_ids(&mut result);
        Comparing { task: 0, search: None, result }
    }

    /// Does one step of the work, and returns whether there is more.
    pub(crate) fn advance(&mut self, judged: Judged<'_>, catalog: &Catalog) -> bool {
        match &mut self.search {
            None => {
                judged.flag_copies(self.task, &mut self.result);
                self.search = Some(VariantSearch::default());
            }
            Some(search) => {
                if !search.advance(judged, catalog, self.task, &mut self.result) {
                    (self.task, self.search) = (self.task + 1, None);
                }
            }
        }
        self.task < judged.tasks.len()
    }
}
