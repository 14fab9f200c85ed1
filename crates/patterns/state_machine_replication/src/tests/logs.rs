//! Table-driven tests of Raft's rules for logs. The tests write a log as the term numbers of its
//! entries. For example, "1 2" is an entry of term 1 followed by an entry of term 2.
//!
//! Some tables come from etcd's Raft library (Apache License 2.0, The etcd Authors 2015). A comment
//! on each such table names the original test, which is in `raft_test.go`, `raft_paper_test.go`,
//! `log_test.go` or `progress_test.go`. The rows are rewritten for this crate's functions.

use crate::engine::log::{Log, Position};
use crate::engine::rules::log_matching::conflict_hint;
use crate::engine::rules::{AppendCheck, append_entries, next_index};

fn at(term: u32, index: u32) -> Position {
    Position::new(term, index)
}

/// Checks how a follower handles AppendEntries. Entries are given by their terms.
///
/// - `log`: the follower's entries and commitIndex.
/// - `entries`: the entries in the message.
/// - `expected`: the resulting matchIndex, entries and commitIndex, or `None` for a mismatch.
#[track_caller]
fn check_append(
    log: (&[u32], u32),
    (prev, entries, leader_commit): (Position, &[u32], u32),
    expected: Option<(u32, &[u32], u32)>,
) {
    let (terms, commit) = log;
    let mut log = Log::of_terms(terms);
    let entries = Log::of_terms(entries).entries().to_vec();
    let check = append_entries(&log, commit, prev, &entries, leader_commit);
    let found = match check {
        AppendCheck::Mismatch(_) => None,
        AppendCheck::Matches { replace_from, matched, commit } => {
            if let Some(from) = replace_from {
                log.replace(from, &entries[(from - prev.index) as usize - 1..]);
            }
            Some((matched, log.entries().iter().map(|entry| entry.term).collect(), commit))
        }
    };
    let expected = expected.map(|(matched, terms, commit)| (matched, terms.to_vec(), commit));
    assert_eq!(found, expected, "{terms:?} committed {commit}: {prev} {entries:?}");
}

#[test]
fn append_entries_matches_truncates_and_commits() {
    // `TestHandleMsgApp`: the log is 1 2, nothing is committed.
    let two = (&[1, 2][..], 0);
    check_append(two, (at(3, 2), &[], 3), None);
    check_append(two, (at(3, 3), &[], 3), None);
    check_append(two, (at(1, 1), &[], 1), Some((1, &[1, 2], 1)));
    check_append(two, (at(0, 0), &[2], 1), Some((1, &[2], 1)));
    check_append(two, (at(2, 2), &[2, 2], 3), Some((4, &[1, 2, 2, 2], 3)));
    check_append(two, (at(2, 2), &[2], 4), Some((3, &[1, 2, 2], 3)));
    check_append(two, (at(1, 1), &[2], 4), Some((2, &[1, 2], 2)));
    check_append(two, (at(1, 1), &[], 3), Some((1, &[1, 2], 1)));
    check_append(two, (at(1, 1), &[2], 3), Some((2, &[1, 2], 2)));
    check_append(two, (at(2, 2), &[], 3), Some((2, &[1, 2], 2)));
    check_append(two, (at(2, 2), &[], 4), Some((2, &[1, 2], 2)));
    // `TestFollowerAppendEntries`.
    check_append(two, (at(2, 2), &[3], 0), Some((3, &[1, 2, 3], 0)));
    check_append(two, (at(1, 1), &[3, 4], 0), Some((3, &[1, 3, 4], 0)));
    check_append(two, (at(0, 0), &[1], 0), Some((1, &[1, 2], 0)));
    check_append(two, (at(0, 0), &[3], 0), Some((1, &[3], 0)));
}

#[test]
fn append_entries_extends_a_committed_prefix() {
    // `TestLogMaybeAppend`: the log is 1 2 3, the first entry is committed.
    let three = (&[1, 2, 3][..], 1);
    check_append(three, (at(2, 3), &[4], 3), None);
    check_append(three, (at(3, 4), &[4], 3), None);
    check_append(three, (at(3, 3), &[], 3), Some((3, &[1, 2, 3], 3)));
    check_append(three, (at(3, 3), &[], 4), Some((3, &[1, 2, 3], 3)));
    check_append(three, (at(3, 3), &[], 2), Some((3, &[1, 2, 3], 2)));
    check_append(three, (at(3, 3), &[], 0), Some((3, &[1, 2, 3], 1)));
    check_append(three, (at(0, 0), &[], 3), Some((0, &[1, 2, 3], 1)));
    check_append(three, (at(3, 3), &[4], 3), Some((4, &[1, 2, 3, 4], 3)));
    check_append(three, (at(3, 3), &[4], 5), Some((4, &[1, 2, 3, 4], 4)));
    check_append(three, (at(3, 3), &[4, 4], 5), Some((5, &[1, 2, 3, 4, 4], 5)));
    check_append(three, (at(2, 2), &[4], 3), Some((3, &[1, 2, 4], 3)));
    check_append(three, (at(1, 1), &[4], 3), Some((2, &[1, 4], 2)));
    check_append(three, (at(1, 1), &[4, 4], 3), Some((3, &[1, 4, 4], 3)));
}

#[test]
fn a_short_or_late_message_truncates_nothing() {
    let long = (&[1, 1, 1, 2, 2][..], 2);
    check_append(long, (at(0, 0), &[1, 1], 2), Some((2, &[1, 1, 1, 2, 2], 2)));
    check_append(long, (at(1, 3), &[2], 4), Some((4, &[1, 1, 1, 2, 2], 4)));
    check_append(long, (at(1, 1), &[], 5), Some((1, &[1, 1, 1, 2, 2], 2)));
    check_append(long, (at(1, 3), &[2, 2, 2], 9), Some((6, &[1, 1, 1, 2, 2, 2], 6)));
    check_append(long, (at(1, 3), &[3], 2), Some((4, &[1, 1, 1, 3], 2)));
}

#[test]
fn entries_covered_by_a_snapshot_are_skipped() {
    // The snapshot covers three entries of term 1, and two entries of term 2 follow it.
    let entries = Log::of_terms(&[2, 2]).entries().to_vec();
    let log = Log::new(at(1, 3), entries);
    let more = |terms: &[u32]| Log::of_terms(terms).entries().to_vec();
    let check = |prev, terms: &[u32]| append_entries(&log, 3, prev, &more(terms), 9);
    let matches =
        |replace_from, matched, commit| AppendCheck::Matches { replace_from, matched, commit };
    assert_eq!(check(at(1, 1), &[1]), matches(None, 2, 3), "all of it is in the snapshot");
    assert_eq!(check(at(1, 1), &[1, 1, 2]), matches(None, 4, 4));
    assert_eq!(check(at(1, 2), &[1, 3]), matches(Some(4), 4, 4), "and the rest conflicts");
    assert_eq!(check(at(1, 3), &[2, 2, 2]), matches(Some(6), 6, 6));
    assert_eq!(check(at(2, 6), &[2]), AppendCheck::Mismatch(at(2, 5)));
}

#[test]
fn the_first_conflicting_entry_is_found() {
    // `TestFindConflict`: the log is 1 2 3. Each row has the index of the first entry sent and the
    // terms of the entries sent. The last column is the index of the first sent entry that is
    // missing from the log or conflicts with it.
    let log = Log::of_terms(&[1, 2, 3]);
    for (first, terms, expected) in [
        (1, &[][..], None),
        (1, &[1, 2, 3], None),
        (2, &[2, 3], None),
        (3, &[3], None),
        (1, &[1, 2, 3, 4, 4], Some(4)),
        (2, &[2, 3, 4, 5], Some(4)),
        (3, &[3, 4, 4], Some(4)),
        (4, &[4, 4], Some(4)),
        (1, &[4, 4], Some(1)),
        (2, &[1, 4, 4], Some(2)),
        (3, &[1, 2, 4, 4], Some(3)),
    ] {
        let prev = at(log.term(first - 1).unwrap_or(0), first - 1);
        let entries = Log::of_terms(terms).entries().to_vec();
        match append_entries(&log, 0, prev, &entries, 0) {
            AppendCheck::Matches { replace_from, .. } => {
                assert_eq!(replace_from, expected, "{terms:?}")
            }
            AppendCheck::Mismatch(hint) => panic!("{terms:?}: {hint}"),
        }
    }
}

#[test]
fn conflict_hint_finds_the_last_possible_match() {
    // `TestFindConflictByTerm`: the hint is the last position at which two logs may still match.
    // The columns are the local log, a remote entry's index and term, and the hint's index. The
    // hint's term comes from the local log, and is 0 if unknown.
    let whole = Log::of_terms(&[2, 2, 5, 5, 5]);
    let short = Log::new(at(3, 10), Log::of_terms(&[3, 3, 4, 4, 4]).entries().to_vec());
    for (log, index, term, expected) in [
        (&whole, 100, 2, 100),
        (&whole, 5, 6, 5),
        (&whole, 5, 5, 5),
        (&whole, 5, 4, 2),
        (&whole, 5, 2, 2),
        (&whole, 5, 1, 0),
        (&whole, 1, 2, 1),
        (&whole, 1, 1, 0),
        (&whole, 0, 0, 0),
        (&short, 30, 3, 30),
        (&short, 14, 9, 14),
        (&short, 14, 4, 14),
        (&short, 14, 3, 12),
        (&short, 14, 2, 9),
        (&short, 11, 5, 11),
        (&short, 10, 5, 10),
        (&short, 10, 3, 10),
        (&short, 10, 2, 9),
        (&short, 9, 2, 9),
        (&short, 4, 2, 4),
        (&short, 0, 0, 0),
    ] {
        let found = conflict_hint(log, at(term, index));
        assert_eq!(found, at(log.term(expected).unwrap_or(0), expected), "{index} {term}");
    }
}

#[test]
fn a_mismatch_returns_a_hint() {
    // `TestFollowerCheckMsgApp`: the log is 1 2.
    let log = Log::of_terms(&[1, 2]);
    let hint = |prev| match append_entries(&log, 0, prev, &[], 0) {
        AppendCheck::Mismatch(hint) => Some(hint),
        AppendCheck::Matches { .. } => None,
    };
    for (prev, expected) in [
        (at(0, 0), None),
        (at(1, 1), None),
        (at(2, 2), None),
        (at(1, 2), Some(at(1, 1))),
        (at(3, 3), Some(at(2, 2))),
    ] {
        assert_eq!(hint(prev), expected, "{prev}");
    }
}

#[test]
fn backtracking_skips_whole_terms() {
    // `TestFastLogRejection`, with extra rows. Each row has the leader's log, the follower's log,
    // the follower's hint, and the position after which the leader resumes.
    for (leader, follower, hint, resume_after) in [
        (&[1, 2, 2, 4, 4, 4, 4][..], &[1, 2, 2, 3, 3, 3, 3, 3, 3, 3, 3][..], at(3, 7), at(2, 3)),
        (&[1, 2, 2, 3, 4, 4, 4, 5], &[1, 2, 2, 3, 3, 3, 3, 3, 3, 3, 3], at(3, 8), at(3, 4)),
        (&[1, 1, 1, 1], &[1, 2, 2, 4], at(1, 1), at(1, 1)),
        (&[1, 1, 1, 1, 1, 1], &[1, 2, 2, 4], at(1, 1), at(1, 1)),
        (&[1, 1, 1, 1], &[1, 2, 2, 4, 4, 4], at(1, 1), at(1, 1)),
        (&[1, 1, 1, 4, 5], &[1, 1, 1, 4], at(4, 4), at(4, 4)),
        (&[2, 5, 5, 5, 5, 5, 5, 5, 5], &[2, 4, 4, 4, 4, 4], at(4, 6), at(2, 1)),
        (&[2, 2, 2, 2, 2], &[2, 4, 4, 4, 4, 4, 4, 4], at(2, 1), at(2, 1)),
        (&[2, 2, 2, 2, 3, 3, 5], &[2, 2, 2, 2], at(2, 4), at(2, 4)),
        (&[1, 4, 4, 5], &[1, 2, 2, 3], at(3, 4), at(1, 1)),
        (&[1, 1, 5], &[1, 1, 2, 3, 4], at(2, 3), at(1, 2)),
        (&[3, 3], &[1, 1], at(1, 2), at(0, 0)),
        (&[5], &[], at(0, 0), at(0, 0)),
    ] {
        let (leader, follower) = (Log::of_terms(leader), Log::of_terms(follower));
        let last = leader.last();
        assert_eq!(append_entries(&follower, 0, last, &[], 0), AppendCheck::Mismatch(hint));
        assert_eq!(conflict_hint(&leader, hint), resume_after, "{hint}");
        assert_eq!(
            next_index(&leader, last.index, hint, 0),
            (resume_after.index + 1).min(last.index)
        );
    }
}

#[test]
fn a_rejection_lowers_next_index() {
    // `TestProgressMaybeDecr`, for a leader that is still searching for where a follower's log
    // matches its own. Each row has matchIndex, the rejected index, the follower's hint and the
    // expected nextIndex. All of the leader's entries are of term 1, so only the hint's index
    // matters.
    let log = Log::of_terms(&[1; 12]);
    for (matched, rejected, hint, expected) in [
        (0, 9, at(1, 9), 9),
        (0, 1, at(1, 1), 1),
        (0, 0, at(0, 0), 1),
        (0, 9, at(1, 2), 3),
        (0, 9, at(0, 0), 1),
        (5, 9, at(1, 3), 6),
        (5, 9, at(1, 7), 8),
    ] {
        let found = next_index(&log, rejected, hint, matched);
        assert_eq!(found, expected, "{matched} {rejected} {hint}");
    }
    let short = Log::new(at(1, 8), Log::of_terms(&[2]).entries().to_vec());
    assert_eq!(next_index(&short, 9, at(1, 3), 0), 4, "before the base: a snapshot follows");
}
