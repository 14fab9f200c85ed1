//! Table-driven tests of votes, quorums and commit indexes. The tests write a log as the term
//! numbers of its entries. For example, "1 2" is an entry of term 1 followed by an entry of term 2.
//!
//! Some tables come from etcd's Raft library (Apache License 2.0, The etcd Authors 2015). A comment
//! on each such table names the original test or data file. The originals are in `raft_test.go`,
//! `raft_paper_test.go`, `log_test.go` or `quorum/testdata`. The rows are rewritten for this
//! crate's functions.

use crate::engine::log::{Log, Position};
use crate::engine::rules::voting::up_to_date;
use crate::engine::rules::{
    Answer, Candidacy, LeaderContact, Refusal, Round, Tally, Voter, acknowledged, commit_index,
    keeps_quorum, majority, tally, vote,
};
use sim::NodeId;

fn at(term: u32, index: u32) -> Position {
    Position::new(term, index)
}

#[test]
fn tally_decides_by_majority() {
    // `majority_vote.txt`, with extra rows. Each character is one voter: `y` is yes, `n` is no, and
    // `-` is no response yet.
    for (votes, expected) in [
        ("", Tally::Won),
        ("-", Tally::Pending),
        ("n", Tally::Lost),
        ("y", Tally::Won),
        ("--", Tally::Pending),
        ("n-", Tally::Lost),
        ("y-", Tally::Pending),
        ("nn", Tally::Lost),
        ("yn", Tally::Lost),
        ("yy", Tally::Won),
        ("---", Tally::Pending),
        ("n--", Tally::Pending),
        ("y--", Tally::Pending),
        ("nn-", Tally::Lost),
        ("yn-", Tally::Pending),
        ("yy-", Tally::Won),
        ("yyn", Tally::Won),
        ("ynn", Tally::Lost),
        ("nnn", Tally::Lost),
        ("yyn-", Tally::Pending),
        ("yynn", Tally::Lost),
        ("yyy-", Tally::Won),
        ("nn--", Tally::Lost),
        ("yyy--", Tally::Won),
        ("nnn--", Tally::Lost),
        ("yynn-", Tally::Pending),
        ("yyny---", Tally::Pending),
        ("-yy-nyn", Tally::Pending),
        ("yynyn-y", Tally::Won),
        ("-yyn-ny", Tally::Pending),
        ("nnyn-ny", Tally::Lost),
        ("yyyyynnnn", Tally::Won),
    ] {
        let vote = |symbol: char| match symbol {
            'y' => Some(Answer::Yes),
            'n' => Some(Answer::No),
            _ => None,
        };
        let votes: Vec<_> = votes.chars().map(vote).collect();
        assert_eq!(tally(&votes), expected, "{votes:?}");
    }
}

#[test]
fn one_round_of_votes_is_tallied() {
    // `TestLeaderElectionInOneRoundRPC`: each row has the cluster size, the responses besides the
    // candidate's own vote, and the expected result.
    for (nodes, others, expected) in [
        (1, "", Tally::Won),
        (3, "yy", Tally::Won),
        (3, "y", Tally::Won),
        (5, "yyyy", Tally::Won),
        (5, "yyy", Tally::Won),
        (5, "yy", Tally::Won),
        (3, "nn", Tally::Lost),
        (5, "nnnn", Tally::Lost),
        (5, "ynnn", Tally::Lost),
        (3, "", Tally::Pending),
        (5, "y", Tally::Pending),
        (5, "nn", Tally::Pending),
        (5, "", Tally::Pending),
    ] {
        let mut votes = vec![None; nodes];
        votes[0] = Some(Answer::Yes);
        for (vote, symbol) in votes[1..].iter_mut().zip(others.chars()) {
            *vote = Some(if symbol == 'y' { Answer::Yes } else { Answer::No });
        }
        assert_eq!(tally(&votes), expected, "{nodes} {others}");
    }
}

#[test]
fn a_majority_is_more_than_half() {
    for (voters, needed) in [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (6, 4), (7, 4), (8, 5), (9, 5)]
    {
        assert_eq!(majority(voters), needed);
        assert!(keeps_quorum(needed, voters) && !keeps_quorum(needed - 1, voters));
    }
}

#[test]
fn acknowledged_is_the_highest_index_on_a_majority() {
    // `majority_commit.txt`, with extra rows. Each row has the index that each voter has
    // acknowledged, or 0 if it has not responded, and the expected result.
    for (indexes, expected) in [
        (&[12][..], 12),
        (&[0], 0),
        (&[12, 5], 5),
        (&[12, 0], 0),
        (&[0, 0, 0], 0),
        (&[12, 0, 0], 0),
        (&[12, 5, 0], 5),
        (&[12, 5, 6], 6),
        (&[12, 5, 4], 5),
        (&[5, 5, 0], 5),
        (&[5, 5, 12], 5),
        (&[100, 101, 103], 101),
        (&[101, 104, 103, 103], 103),
        (&[101, 104, 0, 103], 101),
        (&[101, 104, 103, 103, 0], 103),
        (&[101, 102, 103, 103, 0], 102),
        (&[7, 7, 7, 0, 0], 7),
        (&[9, 8, 7, 6, 5, 4, 3, 2, 1], 5),
    ] {
        let known = |index: &u32| Some(*index).filter(|index| *index > 0);
        let indexes: Vec<_> = indexes.iter().map(known).collect();
        assert_eq!(acknowledged(&indexes).unwrap_or(0), expected, "{indexes:?}");
    }
    assert_eq!(acknowledged(&[Some(0), Some(0), None]), Some(0), "known to be nothing is known");
    assert_eq!(acknowledged(&[]), Some(u32::MAX), "nobody to wait for");
}

#[test]
fn only_entries_of_the_current_term_commit_by_counting() {
    // `TestLeaderOnlyCommitsLogFromCurrentTerm`: the log is 1 2, plus the leader's entry of term 3.
    let log = Log::of_terms(&[1, 2, 3]);
    for (acknowledged, expected) in [(1, 0), (2, 0), (3, 3)] {
        let term = log.term(acknowledged);
        assert_eq!(commit_index(0, acknowledged, term, 3), expected, "{acknowledged}");
    }
    assert_eq!(commit_index(5, 3, Some(3), 3), 5, "it never falls");
    assert_eq!(commit_index(0, 9, None, 3), 0, "beyond the log");
}

#[test]
fn the_commit_index_follows_the_match_indexes() {
    // `TestCommit`: each row has the matchIndex values, the log's terms, the leader's term and the
    // expected commitIndex.
    for (matches, terms, term, expected) in [
        (&[1][..], &[1][..], 1, 1),
        (&[1], &[1], 2, 0),
        (&[2], &[1, 2], 2, 2),
        (&[1], &[2], 2, 1),
        (&[2, 1, 1], &[1, 2], 1, 1),
        (&[2, 1, 1], &[1, 1], 2, 0),
        (&[2, 1, 2], &[1, 2], 2, 2),
        (&[2, 1, 2], &[1, 1], 2, 0),
        (&[2, 1, 1, 1], &[1, 2], 1, 1),
        (&[2, 1, 1, 1], &[1, 1], 2, 0),
        (&[2, 1, 1, 2], &[1, 2], 1, 1),
        (&[2, 1, 1, 2], &[1, 1], 2, 0),
        (&[2, 1, 2, 2], &[1, 2], 2, 2),
        (&[2, 1, 2, 2], &[1, 1], 2, 0),
    ] {
        let indexes: Vec<_> = matches.iter().map(|index| Some(*index)).collect();
        let index = acknowledged(&indexes).unwrap_or(0);
        let found = commit_index(0, index, Log::of_terms(terms).term(index), term);
        assert_eq!(found, expected, "{matches:?} {terms:?} {term}");
    }
}

#[test]
fn an_entry_needs_acknowledgments_from_a_majority() {
    // `TestLeaderAcknowledgeCommit`: each row has the cluster size, the number of followers that
    // have the leader's entry, and whether it is committed.
    for (nodes, others, committed) in [
        (1, 0, true),
        (3, 0, false),
        (3, 1, true),
        (3, 2, true),
        (5, 0, false),
        (5, 1, false),
        (5, 2, true),
        (5, 3, true),
        (5, 4, true),
    ] {
        let mut indexes = vec![Some(0); nodes];
        indexes[..=others].fill(Some(1));
        assert_eq!(acknowledged(&indexes), Some(u32::from(committed)), "{nodes} {others}");
    }
}

/// Checks a vote between a voter with a log of `terms` and a candidate whose log ends at `term` and
/// `index`. `refused` says whether the voter is expected to refuse.
#[track_caller]
fn check_vote(terms: &[u32], term: u32, index: u32, refused: bool) {
    let last = Log::of_terms(terms).last();
    assert_eq!(!up_to_date(at(term, index), last), refused, "{terms:?}; {term}, {index}");
    let voter = Voter { term: 3, vote: None, last, hears: LeaderContact::Nobody };
    let from = NodeId(1);
    let candidacy = Candidacy { from, term: 4, last: at(term, index), round: Round::Real };
    let expected = if refused { Err(Refusal::LogBehind) } else { Ok(()) };
    assert_eq!(vote(&voter, &candidacy), expected, "{terms:?}; {term}, {index}");
    let pre = Candidacy { round: Round::Pre, ..candidacy };
    assert_eq!(vote(&voter, &pre), expected, "PreVote asks the same of a log");
}

#[test]
fn logs_are_compared_by_last_term_then_length() {
    // `TestVoter`.
    check_vote(&[1], 1, 1, false);
    check_vote(&[1], 1, 2, false);
    check_vote(&[1, 1], 1, 1, true);
    check_vote(&[1], 2, 1, false);
    check_vote(&[1], 2, 2, false);
    check_vote(&[1, 1], 2, 1, false);
    check_vote(&[2], 1, 1, true);
    check_vote(&[2], 1, 2, true);
    check_vote(&[2, 2], 1, 1, true);
    // `TestIsUpToDate`: the log is 1 2 3.
    for (term, index, refused) in [
        (4, 2, false),
        (4, 3, false),
        (4, 4, false),
        (2, 2, true),
        (2, 3, true),
        (2, 4, true),
        (3, 2, true),
        (3, 3, false),
        (3, 4, false),
    ] {
        check_vote(&[1, 2, 3], term, index, refused);
    }
    check_vote(&[], 0, 0, false);
}

#[test]
fn a_vote_depends_on_the_log_and_on_an_earlier_vote() {
    // `TestRecvMsgVote` and `TestRecvMsgPreVote`: the voter's log is 2 2, and it is in the
    // candidate's term. Each row has the index and term of the candidate's last entry, the voter's
    // earlier vote, and the expected result.
    let last = Log::of_terms(&[2, 2]).last();
    let (a, b, c) = (NodeId(0), NodeId(1), NodeId(2));
    for (index, term, before, expected) in [
        (0, 0, None, Err(Refusal::LogBehind)),
        (0, 1, None, Err(Refusal::LogBehind)),
        (0, 2, None, Err(Refusal::LogBehind)),
        (0, 3, None, Ok(())),
        (1, 0, None, Err(Refusal::LogBehind)),
        (1, 1, None, Err(Refusal::LogBehind)),
        (1, 2, None, Err(Refusal::LogBehind)),
        (1, 3, None, Ok(())),
        (2, 0, None, Err(Refusal::LogBehind)),
        (2, 1, None, Err(Refusal::LogBehind)),
        (2, 2, None, Ok(())),
        (2, 3, None, Ok(())),
        (3, 0, None, Err(Refusal::LogBehind)),
        (3, 1, None, Err(Refusal::LogBehind)),
        (3, 2, None, Ok(())),
        (3, 3, None, Ok(())),
        (3, 2, Some(b), Ok(())),
        (3, 2, Some(a), Err(Refusal::Voted(a))),
        (3, 3, Some(a), Err(Refusal::Voted(a))),
    ] {
        for round in [Round::Real, Round::Pre] {
            let current = term.max(2);
            let voter = Voter { term: current, vote: before, last, hears: LeaderContact::Nobody };
            let candidacy = Candidacy { from: b, term: current, last: at(term, index), round };
            assert_eq!(vote(&voter, &candidacy), expected, "{round:?} {index} {term} {before:?}");
        }
    }
    for (before, from, expected) in [
        // `TestFollowerVote`.
        (None, a, Ok(())),
        (None, b, Ok(())),
        (Some(a), a, Ok(())),
        (Some(b), b, Ok(())),
        (Some(a), b, Err(Refusal::Voted(a))),
        (Some(c), a, Err(Refusal::Voted(c))),
    ] {
        let voter = Voter { term: 3, vote: before, last, hears: LeaderContact::Nobody };
        let candidacy = Candidacy { from, term: 3, last: at(3, 3), round: Round::Real };
        assert_eq!(vote(&voter, &candidacy), expected, "{before:?} {from:?}");
    }
}

#[test]
fn a_vote_depends_on_the_term_and_on_leader_contact() {
    use LeaderContact::{Leader, Nobody};
    let (a, b) = (NodeId(0), NodeId(1));
    let old = Err(Refusal::OldTerm);
    for (round, term, hears, expected) in [
        (Round::Real, 4, Nobody, old),
        (Round::Real, 5, Nobody, Err(Refusal::Voted(a))),
        (Round::Real, 6, Nobody, Ok(())),
        // A voter that has recently heard from a leader refuses a request for a later term. A
        // request for its own term is handled as usual.
        (Round::Real, 4, Leader, old),
        (Round::Real, 5, Leader, Err(Refusal::Voted(a))),
        (Round::Real, 6, Leader, Err(Refusal::HearsLeader)),
        // A PreVote gets the same answer as a real vote, with one exception. A voter that has
        // recently heard from a leader refuses a PreVote even for the voter's own term.
        (Round::Pre, 4, Nobody, old),
        (Round::Pre, 5, Nobody, Err(Refusal::Voted(a))),
        (Round::Pre, 6, Nobody, Ok(())),
        (Round::Pre, 4, Leader, old),
        (Round::Pre, 5, Leader, Err(Refusal::HearsLeader)),
        (Round::Pre, 6, Leader, Err(Refusal::HearsLeader)),
    ] {
        let voter = Voter { term: 5, vote: Some(a), last: at(2, 2), hears };
        let candidacy = Candidacy { from: b, term, last: at(2, 2), round };
        assert_eq!(vote(&voter, &candidacy), expected, "{round:?} {term} {hears:?}");
    }
}
