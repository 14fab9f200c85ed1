//! The plain-language sentences that report guarantees and metrics in a run's summary and in
//! exercises.

use crate::lesson::statement::Unit::Count;
use crate::lesson::statement::{Quantity, Statement, Statements, quantity, statement};

pub(crate) const STATEMENTS: Statements = Statements::new(GUARANTEES, METRICS);

/// Each row has a guarantee's id, the sentence if it is violated, and the sentence if it holds. The
/// most noticeable violations come first.
///
/// `met` is a goal, so its sentences mean "reached" and "not reached".
const GUARANTEES: &[Statement] = &[
    statement(
        "complete",
        "a server heard of every like and still showed a wrong count",
        "no server that heard of every like has shown a wrong count",
    ),
    statement(
        "no_more",
        "a server showed more likes than users gave",
        "no server has shown more likes than users gave",
    ),
    statement(
        "causal",
        "a reply appeared before the comment it answers",
        "no reply has appeared before the comment it answers",
    ),
    statement(
        "exact",
        "a server ended up with the wrong number of likes",
        "every server ended up with the right number of likes",
    ),
    statement(
        "converged",
        "the servers ended up with different copies of the post",
        "connected servers ended up with the same copy of the post",
    ),
    statement(
        "same",
        "two servers had the same vector but different likes",
        "no two servers have had the same vector but different likes",
    ),
    statement(
        "grows",
        "a server forgot changes that it had heard of",
        "no entry of a server's vector has decreased",
    ),
    statement(
        "owner",
        "a server's vector was ahead of an entry's owner",
        "no vector has been ahead of an entry's owner",
    ),
    statement(
        "laws",
        "a check found that another order, or a repeat, would change a merge",
        "no merge has depended on order or repetition",
    ),
    statement(
        "ordered",
        "an event's vector clock was not larger than that of its cause",
        "no vector clock has put an event out of causal order",
    ),
    statement(
        "met",
        "all servers showed the same likes",
        "no like has led to equal copies on all servers",
    ),
];

const METRICS: &[Quantity] = &[
    quantity("likes_lost", Count("like", "likes"), "a server is missing {} at the end")
        .if_zero("no like has been lost yet")
        .if_unmeasured("no server is up at the end"),
    quantity("likes_twice", Count("like", "likes"), "a server shows {} too many at the end")
        .if_zero("no server ends with too many likes")
        .if_unmeasured("no server is up at the end"),
    quantity("likes_least", Count("like", "likes"), "a server ends with {}")
        .if_unmeasured("no server is up at the end"),
    quantity(
        "likes_most",
        Count("like", "likes"),
        "the highest count on a server at the end is {}",
    )
    .if_unmeasured("no server is up at the end"),
];
