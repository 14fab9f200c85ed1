//! Tells the shared narrator of the reads that got no price, and of the price changes that were not
//! saved or not confirmed.

use crate::engine::protocol::{SERVER_A, SERVER_B, shopper};
use crate::story::facts::requests::{self, End, ReadFailure, Visit, Write, WriteFailure};
use lesson::pluralize;
use sim::NodeId;

const SERVERS: [NodeId; 2] = [SERVER_A, SERVER_B];

/// Returns one sentence for each kind of failure, with the event that decides its latest request.
pub(crate) fn sentences(end: &End<'_>) -> Vec<(u32, String)> {
    let visits = requests::visits(end);
    let writes = requests::writes(end);
    let mut all = Vec::new();
    for failure in [ReadFailure::TimedOut, ReadFailure::Crashed, ReadFailure::Open] {
        all.extend(SERVERS.into_iter().filter_map(|it| failed_reads(end, &visits, it, failure)));
    }
    all.extend(SERVERS.into_iter().filter_map(|it| unstarted_reads(end, &visits, it)));
    for failure in [WriteFailure::Lost, WriteFailure::InTransit, WriteFailure::Unconfirmed] {
        all.extend(failed_writes(&writes, failure).map(|sentence| (end.event, sentence)));
    }
    all
}

fn failed_reads(
    end: &End<'_>,
    visits: &[Visit],
    server: NodeId,
    failure: ReadFailure,
) -> Option<(u32, String)> {
    let own = visits.iter().filter(|it| it.server == server).flat_map(|it| &it.reads);
    let failed = own.clone().filter(|read| read.result.err() == Some(failure));
    let last = failed.clone().max_by_key(|read| read.began)?;
    let subject = match own.count() {
        1 => format!("{}'s read", shopper(server)),
        all => format!("{} of {all} reads at {}", failed.count(), end.trace.name(server)),
    };
    let fate = match failure {
        ReadFailure::TimedOut => "timed out",
        ReadFailure::Crashed => "got no price: the server crashed",
        ReadFailure::Open => "still had no price at the end",
    };
    Some((last.ended, format!("{subject} {fate}.")))
}

/// Tells the rest of a crowd or of a series of reads, if `server` stopped before their turn.
fn unstarted_reads(end: &End<'_>, visits: &[Visit], server: NodeId) -> Option<(u32, String)> {
    let count: u32 = visits.iter().filter(|it| it.server == server).map(|it| it.unstarted).sum();
    let reads = pluralize(count, "further read");
    (count > 0).then(|| (end.event, format!("{} never started {reads}.", end.trace.name(server))))
}

fn failed_writes(writes: &[Write], failure: WriteFailure) -> Option<String> {
    let mut failed = writes.iter().filter(|write| write.failure == Some(failure));
    let first = failed.next()?;
    let subject = match failed.count() {
        0 => format!("The change to ${} was", first.dollars),
        others => format!("{} price changes were", others + 1),
    };
    let fate = match failure {
        WriteFailure::Lost => "never saved",
        WriteFailure::InTransit => "still not saved at the end",
        WriteFailure::Unconfirmed => "saved, but not confirmed",
    };
    Some(format!("{subject} {fate}."))
}
