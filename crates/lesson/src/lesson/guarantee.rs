//! Declares a guarantee with its wording, its check and its excuses.

use super::statement::{GuaranteeStatement, guarantee_statement};
use super::{Phrase, phrase};
use sim::{GuaranteeCheck, Protocol, World};

/// One guarantee. Its methods are meant to be chained inside `pieces::guarantees!`.
pub struct Guarantee<P: Protocol> {
    #[doc(hidden)]
    pub phrase: Phrase,
    #[doc(hidden)]
    pub exported: (&'static str, &'static str),
    statement: Option<GuaranteeStatement>,
    rank: u8,
    applies: fn(&P) -> bool,
    guarantee_check: Option<fn(&'static str) -> GuaranteeCheck<P>>,
    excuse: fn(&P, &World<P>) -> Option<String>,
}

impl<P: Protocol> Guarantee<P> {
    /// Starts a declaration with a stable id, a title, and a sentence or two of explanation. It
    /// does not compile without [`reported`](Self::reported) and [`checked`](Self::checked).
    pub const fn new(id: &'static str, title: &'static str, about: &'static str) -> Guarantee<P> {
        Guarantee {
            phrase: phrase(id, title, about),
            exported: (id, title),
            statement: None,
            rank: 0,
            applies: |_| true,
            guarantee_check: None,
            excuse: |_, _| None,
        }
    }

    /// Sets the [statements](guarantee_statement) that a run has broken the
    /// guarantee, and that it has not.
    pub const fn reported(self, broken: &'static str, kept: &'static str) -> Guarantee<P> {
        Guarantee { statement: Some(guarantee_statement(self.phrase.id, broken, kept)), ..self }
    }

    /// Sets the function that builds the guarantee's check from its id.
    pub const fn checked(
        self,
        guarantee_check: fn(&'static str) -> GuaranteeCheck<P>,
    ) -> Guarantee<P> {
        Guarantee { guarantee_check: Some(guarantee_check), ..self }
    }

    /// Sets the function that explains a violation by a fault that the pattern is not meant to
    /// handle. It returns `None` if there is no such fault.
    pub const fn excused(self, excuse: fn(&P, &World<P>) -> Option<String>) -> Guarantee<P> {
        Guarantee { excuse, ..self }
    }

    /// Lists the guarantee only in runs whose settings satisfy `applies`.
    pub const fn only_if(self, applies: fn(&P) -> bool) -> Guarantee<P> {
        Guarantee { applies, ..self }
    }

    /// Sets the order of reporting. Of the guarantees that a run breaks, the verdict names the one
    /// with the lowest rank, so rank first what a user notices first. The default is 0, and equal
    /// ranks keep the order of the list.
    pub const fn ranked(self, rank: u8) -> Guarantee<P> {
        Guarantee { rank, ..self }
    }

    /// Reports a violation only if the run breaks none of the guarantees that are not minor.
    pub const fn minor(self) -> Guarantee<P> {
        self.ranked(u8::MAX)
    }

    /// Sets the name in exports, which is otherwise the title. After rewording a released title,
    /// pass the old one.
    pub const fn exported_as(self, name: &'static str) -> Guarantee<P> {
        Guarantee { exported: (self.phrase.id, name), ..self }
    }

    /// Returns the statements of `all`, sorted by rank.
    pub const fn statements<const N: usize>(all: [Guarantee<P>; N]) -> [GuaranteeStatement; N] {
        let mut statements = [guarantee_statement("", "", ""); N];
        let mut index = 0;
        while index < N {
            assert!(all[index].guarantee_check.is_some(), "a guarantee needs `.checked(…)`");
            let statement = all[index].statement.expect("a guarantee needs `.reported(…)`");
            statements[Self::place_by_rank(&all, index)] = statement;
            index += 1;
        }
        statements
    }

    /// Returns the number of guarantees that are reported before the one at `index`.
    const fn place_by_rank(all: &[Guarantee<P>], index: usize) -> usize {
        let rank = all[index].rank;
        let mut place = 0;
        let mut other = 0;
        while other < all.len() {
            if all[other].rank < rank || (all[other].rank == rank && other < index) {
                place += 1;
            }
            other += 1;
        }
        place
    }

    fn guarantee_check(&self) -> Option<GuaranteeCheck<P>> {
        self.guarantee_check.map(|build| build(self.phrase.id))
    }
}

/// A pattern's guarantees. Create them with `pieces::guarantees!`.
pub struct Guarantees<P: Protocol> {
    #[doc(hidden)]
    pub all: &'static [Guarantee<P>],
    #[doc(hidden)]
    pub phrases: &'static [Phrase],
    #[doc(hidden)]
    pub exported: &'static [(&'static str, &'static str)],
    #[doc(hidden)]
    pub statements: &'static [GuaranteeStatement],
}

impl<P: Protocol> Guarantees<P> {
    /// Returns the checks of all guarantees, whatever the settings.
    pub fn guarantee_checks(&self) -> Vec<GuaranteeCheck<P>> {
        self.all.iter().filter_map(Guarantee::guarantee_check).collect()
    }

    /// Implements [`Protocol::guarantee_checks`].
    pub fn checks_for(&self, protocol: &P) -> Vec<GuaranteeCheck<P>> {
        self.all
            .iter()
            .filter(|it| (it.applies)(protocol))
            .filter_map(Guarantee::guarantee_check)
            .collect()
    }

    /// Returns the checks with these ids, for a run that lists them in an order of its own.
    pub fn checks_in_order(&self, ids: &[&str]) -> Vec<GuaranteeCheck<P>> {
        let guarantee_check =
            |id: &&str| self.all.iter().find(|it| it.phrase.id == *id)?.guarantee_check();
        ids.iter().map(|id| guarantee_check(id).expect("the id of a declared guarantee")).collect()
    }

    /// Implements [`Protocol::broken_assumption`].
    pub fn excuse(&self, protocol: &P, world: &World<P>, id: &str) -> Option<String> {
        let guarantee = self.all.iter().find(|it| it.phrase.id == id)?;
        (guarantee.excuse)(protocol, world)
    }
}
