//! Ana's read after the sale in chapter 2, and the copy that it finds or leaves.

use super::copy::{Contents, Lifetime};
use super::requests::{Page, Read};
use super::steps::{Fill, Notice, Sale, miss, scripted_read};
use crate::engine::message::Source;
use crate::engine::protocol::SERVER_A;
use crate::story::Run;

pub(crate) struct SecondLook {
    pub(crate) at: u32,
    pub(crate) finds: Finds,
    /// Whether only an expiry has kept Ana from the old price.
    pub(crate) is_lucky: bool,
    /// `None` if she leaves no copy, or if a crash erases it.
    pub(crate) lifetime: Option<Lifetime>,
}

#[derive(Copy, Clone)]
pub(crate) enum Finds {
    UpdatedCopy,
    StaleCopy,
    Nothing { refills: bool },
}

impl SecondLook {
    pub(crate) fn find(run: &Run, sale: &Sale) -> Option<SecondLook> {
        let read = scripted_read(run, SERVER_A, 1).filter(|read| read.began > sale.at)?;
        let page = read.result.ok()?;
        match page.source {
            Source::Cache => SecondLook::of_hit(run, sale, &read, page),
            Source::Database => SecondLook::of_miss(run, sale, &read),
        }
    }

    fn of_hit(run: &Run, sale: &Sale, read: &Read, page: Page) -> Option<SecondLook> {
        let finds = match sale.notice {
            Some(Notice::Update) if !page.is_stale => Finds::UpdatedCopy,
            None if page.is_stale => Finds::StaleCopy,
            _ => return None,
        };
        let lifetime = Lifetime::find(run, page.price, read.began);
        Some(SecondLook { at: read.ended, finds, is_lucky: false, lifetime })
    }

    fn of_miss(run: &Run, sale: &Sale, read: &Read) -> Option<SecondLook> {
        let has_expired = matches!(Contents::before(run, miss(run, read)?), Contents::Expired(_));
        let fill = Fill::find(run, read)?;
        let stored = fill.arrived.filter(|_| fill.is_stored);
        Some(SecondLook {
            at: stored.unwrap_or(fill.sent),
            finds: Finds::Nothing { refills: stored.is_some() },
            is_lucky: sale.notice.is_none() && has_expired,
            lifetime: stored.and_then(|at| Lifetime::find(run, fill.page.price, at)),
        })
    }
}
