//! The conditions `has=NAME`, which only the settings or the typed state can decide.

use crate::Isolation;
use crate::engine::note::{Note, Step};
use lesson::{Conditions, Shot};

pub(crate) const CONDITIONS: Conditions<Isolation> =
    Conditions { names: &["writes"], holds, ..Conditions::DEFAULT };

fn holds(_: &Isolation, shot: &Shot<'_, Isolation>, name: &str) -> bool {
    let ended =
        shot.find_current_note(|_, Note(tx, step)| matches!(step, Step::Ended(_)).then_some(*tx));
    let transaction = ended.and_then(|tx| shot.world.history().get(tx));
    name == "writes" && transaction.is_some_and(|it| !it.writes.is_empty())
}
