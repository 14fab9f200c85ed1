//! The last three versions of each row, for the scene. The database itself drops a version as soon
//! as it is undone, or no transaction can read it.

use crate::engine::note::Write;
use crate::engine::rows::Row;
use crate::engine::table::Version;

pub(crate) const VERSIONS_SHOWN: usize = 3;

#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Fate {
    Uncommitted,
    Current,
    Replaced,
    /// Replaced by a transaction whose read had missed it.
    Lost,
    Undone,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct RecentVersions([Vec<(Version, Fate)>; 4]);

impl Default for RecentVersions {
    fn default() -> RecentVersions {
        RecentVersions(Row::ALL.map(|row| vec![(Version::first(row), Fate::Current)]))
    }
}

impl RecentVersions {
    /// Returns the versions of `row`, oldest first. The current one is always among them.
    pub(crate) fn of(&self, row: Row) -> &[(Version, Fate)] {
        &self.0[row.index()]
    }

    pub(crate) fn add(&mut self, write: &Write) {
        let versions = &mut self.0[write.row.index()];
        if versions.len() == VERSIONS_SHOWN {
            let oldest = usize::from(versions[0].1 == Fate::Current);
            versions.remove(oldest);
        }
        versions.push((write.new, Fate::Uncommitted));
    }

    pub(crate) fn set_fate(&mut self, row: Row, version: Version, fate: Fate) {
        if let Some(it) = self.0[row.index()].iter_mut().find(|it| it.0.number == version.number) {
            it.1 = fate;
        }
    }
}
