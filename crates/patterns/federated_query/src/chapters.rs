//! The story's three chapters, with their runs, text, prediction questions and colored words, and
//! the settings and experiments that the story suggests.
//!
//! Chapter 1 shows the problem: queries read a central copy of several sources' data, and the copy
//! is out of date. In chapter 2, a federated query reads the sources directly. In chapter 3, a
//! source can be stale or missing.
//!
//! No chapter starts at time 0. The page skips ahead to the first query or the first central copy.

use super::scene::cue::{BOUND, CLOSE_UP, FEED, JOIN, LATENCY, PRICE, RESULT, ROWS};
use crate::draw::Color;
use crate::lesson::storyboard::{Chapter, Part, Quiz, Storyboard, Word};

pub(super) static STORYBOARD: Storyboard = Storyboard {
    chapters: &[PROBLEM, PATTERN, LIMIT],
    settings: &[
        ("centralised", "Central copy"),
        ("execution", "Sub-queries"),
        ("freshness", "Freshness bound"),
    ],
    value_names: &[("parallel", "In parallel"), ("sequential", "One by one")],
    words: &[
        Word::node("manager", Color::Id(3), "M"),
        Word::node("central database", Color::Ink, "E"),
        Word::node("query engine", Color::Ink, "E"),
        Word::node("Portfolio DB", Color::Id(0), "P1"),
        Word::node("Feed A", Color::Id(2), "FA1"),
        Word::node("Feed B", Color::Id(1), "FB1"),
        Word::node("Analytics", Color::Id(4), "R1"),
        Word::node("replica", Color::Bad, "FB2"),
        Word::new("sub-query", Color::Request),
        Word::new("freshness bound", Color::Warn),
        Word::new("$180.00", Color::Bad),
        Word::new("$181.79", Color::Bad),
        Word::new("$166.24", Color::Id(1)),
        Word::new("$165.36", Color::Id(1)),
        Word::new("34\u{a0}ms", Color::Answer),
        Word::new("missing", Color::Bad),
    ],
    suggested: &["fail-over", "changed-unit", "say-missing"],
};

const SCREEN: &[&str] = &["screen"];
const ENGINE: &[&str] = &["engine"];
const FEED_B: &[&str] = &["primary-2", "replica-2-1"];

const PROBLEM: Chapter = Chapter {
    title: "The problem",
    query: "centralised=on&replicas=1",
    cues: &[CLOSE_UP],
    hidden_settings: &["execution", "freshness"],
    hides_mechanism: true,
    parts: &[
        Part::new(
            "one-copy",
            24,
            "Four systems, one copy",
            "A [[manager]] wants the value of a client's holdings: shares with names such as ARLO \
             and SAGE. The data is in four systems, the sources. A [[central database]] copies all \
             of it every 10 seconds.",
        )
        .with_focus(ENGINE)
        .with_detail(
            "Portfolio DB lists the holdings, two feeds supply the prices, and Analytics has the \
             client's risk profile, which the query also asks for. A central database like this \
             is called a data warehouse. It suits heavy queries that run all day, because they \
             never reach the sources. But it also copies rows that no query needs: all 200 \
             holdings, when this client has 7.",
        ),
        Part::new(
            "market-drops",
            36,
            "The market drops",
            "The manager has her first result. Then the prices at [[Feed B]], one of two price \
             sources, fall by 8%. SAGE now trades at [[$166.24]], but the copy is stale: it still \
             says [[$180.00]].",
        )
        .with_focus(&["primary-2", "inset"])
        .with_cues(&[FEED, PRICE])
        .with_quiz(Quiz {
            question: "The manager asks again 2.6\u{a0}s from now. Which price will she see for \
                       SAGE?",
            options: &["About $166", "Still $180.00", "None, only an error"],
            answer: 1,
            reason: "The query reads only the copy, and the next copy is still more than 3 seconds \
                     away.",
        }),
        Part::new(
            "from-the-copy",
            44,
            "The manager asks again",
            "The [[central database]] answers from its copy, without asking any source. Its price \
             for SAGE, [[$180.00]], is 6.4 seconds old and $14.64 too high, so the total is wrong \
             too.",
        )
        .with_focus(SCREEN)
        .with_cues(&[FEED, PRICE, RESULT]),
        Part::new(
            "costly-sale",
            48,
            "The manager sells",
            "The [[manager]] sells 135 shares of SAGE. She expects [[$180.00]] per share but gets \
             [[$165.36]], so the sale brings $1,976.40 less than she planned. A copy misses every \
             change made after it was taken.",
        )
        .with_focus(&["manager"])
        .with_cues(&[FEED, PRICE, RESULT])
        .lasting(),
    ],
};

const PATTERN: Chapter = Chapter {
    title: "The pattern",
    query: "",
    cues: &[CLOSE_UP],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "data-stays",
            9,
            "Leave the data where it is",
            "Now there is no central copy. For each query, a [[query engine]] scans (reads) the \
             sources and joins (combines) their rows. This is called a federated query.",
        )
        .with_focus(ENGINE)
        .with_detail(
            "Each source runs on two machines. The primary has the live data. The replica has a \
             copy, which the primary updates every 2 seconds.",
        ),
        Part::new(
            "four-sub-queries",
            10,
            "One query becomes four",
            "The engine sends a [[sub-query]] to all four sources at once. Each source has a \
             primary with the live data, and a replica that copies it. Replicas answer, so the \
             primaries have less work.",
        )
        .with_focus(ENGINE)
        .with_detail(
            "The engine's catalog lists which source holds which rows. A source that cannot have \
             any of the rows is skipped. Sending requests to many nodes and combining their \
             replies is also called scatter-gather.",
        ),
        Part::new(
            "pushdown",
            18,
            "The sources do the filtering",
            "[[Portfolio DB]] has 200 rows, with the holdings of all clients. It sends only the 7 \
             rows of client 1. Running a filter at the source is called predicate pushdown.",
        )
        .with_cues(&[ROWS])
        .lasting()
        .with_focus(&["replica-0-1"])
        .with_detail(
            "A source can also add up rows, or send only its top 5, instead of sending them all. \
             For an average, each source sends a sum and a count, because an average of averages \
             would be wrong.",
        ),
        Part::new(
            "rows-return",
            20,
            "The rows come back",
            "[[Feed B]] and [[Analytics]] have answered. The join needs the rows of all four \
             sources, so it still waits for [[Portfolio DB]] and [[Feed A]].",
        )
        .with_focus(ENGINE)
        .with_quiz(Quiz {
            question: "The four sub-queries take 34, 34, 30 and 32\u{a0}ms. How long does the \
                       engine wait in all?",
            options: &["34\u{a0}ms", "68\u{a0}ms", "130\u{a0}ms"],
            answer: 0,
            reason: "They run at the same time, and the join needs all of them, so the slowest one \
                     sets the time.",
        }),
        Part::new(
            "slowest",
            22,
            "The last rows arrive",
            "The sub-queries ran in parallel and took [[34\u{a0}ms]]. One by one, they would take \
             130\u{a0}ms. A federated query is as slow as its slowest source.",
        )
        .with_focus(ENGINE)
        .with_cues(&[LATENCY]),
        Part::new(
            "join-and-sum",
            23,
            "Join and sum",
            "The join matches each holding with its price, and the sum is $156,551.05. The \
             [[manager]] waited 57\u{a0}ms: [[34\u{a0}ms]] for the sources, and 23\u{a0}ms for the \
             trip to the engine and back.",
        )
        .with_focus(&["engine", "screen"])
        .with_cues(&[JOIN, RESULT])
        .lasting()
        .with_detail(
            "Each row says how old its price was when the engine read it. The prices come from \
             different moments, so the holdings may never have been worth exactly this total. If \
             the sources keep past versions, the engine can ask them all for the same past \
             moment. That result is consistent, but a little older.",
        )
        .with_runs(&[("Read all prices as of one moment", "moment=common")]),
        Part::new(
            "falls-behind",
            32,
            "A replica falls behind",
            "The connection between Feed B's primary and its [[replica]] is cut, so the replica \
             gets no more updates. SAGE falls to [[$166.24]], but the replica still says \
             [[$181.79]].",
        )
        .with_focus(FEED_B)
        .with_cues(&[FEED, PRICE])
        .with_quiz(Quiz {
            question: "The manager sends the same query again. What does she get?",
            options: &[
                "A result with the primary's price",
                "A result without Feed B",
                "A full result with the old price",
            ],
            answer: 2,
            reason: "The replica is up and answers quickly, so the engine has no reason to ask the \
                     primary.",
        }),
        Part::new(
            "stale-result",
            58,
            "The next result",
            "The result shows SAGE at [[$181.79]], although it trades at [[$165.36]]. The only \
             hint for the [[manager]] is the age beside the price, 5.2 seconds. A stale replica \
             gives a stale result.",
        )
        .with_focus(SCREEN)
        .with_cues(&[FEED, PRICE, RESULT])
        .lasting()
        .with_detail(
            "If the manager now sells her 135 shares, she gets $2,218.05 less than her screen \
             shows. The next chapter keeps such a replica out of the result.",
        ),
    ],
};

const LIMIT: Chapter = Chapter {
    title: "Where it breaks",
    query: "freshness=3s&do=7.5s.crash.FB1",
    cues: &[CLOSE_UP, FEED],
    hidden_settings: &[],
    hides_mechanism: false,
    parts: &[
        Part::new(
            "set-bound",
            9,
            "Set a freshness bound",
            "This time every sub-query carries a [[freshness bound]]: the data must be at most 3 \
             seconds old. A replica normally gets an update every 2 seconds, so it meets the \
             bound.",
        )
        .with_focus(ENGINE)
        .with_cues(&[BOUND]),
        Part::new(
            "behind-again",
            44,
            "The replica falls behind again",
            "As before, the [[replica]] of [[Feed B]] misses its updates while prices fall. Its \
             data is 5.2 seconds old when the [[manager]] sends her next query.",
        )
        .with_focus(FEED_B)
        .with_cues(&[BOUND]),
        Part::new(
            "too-old",
            50,
            "The sub-query reaches the replica",
            "The [[replica]] rejects the sub-query, because its data is 5.2 seconds old and the \
             bound is 3 seconds. The engine then sends the sub-query to the primary of \
             [[Feed B]].",
        )
        .with_focus(&["replica-2-1"])
        .with_cues(&[BOUND])
        .lasting(),
        Part::new(
            "from-primary",
            60,
            "The primary answers",
            "The primary of [[Feed B]] returns the real price, [[$165.36]]. Freshness costs an \
             extra round trip and puts more load on the primary.",
        )
        .with_focus(&["screen", "primary-2"])
        .with_cues(&[LATENCY, RESULT])
        .lasting(),
        Part::new(
            "primary-down",
            87,
            "The primary crashes",
            "The primary of [[Feed B]] crashes, and its [[replica]] is still too old. Three \
             sources answer the next query within 33\u{a0}ms, but the join waits for the fourth.",
        )
        .with_focus(FEED_B)
        .with_cues(&[LATENCY])
        .with_quiz(Quiz {
            question: "Neither Feed B's primary nor its replica can send fresh prices. What does \
                       the manager get?",
            options: &[
                "A full result with old prices",
                "A result marked as partial",
                "No result at all",
            ],
            answer: 1,
            reason: "The bound rules out the replica, and a timeout ends the wait for the primary. \
                     The engine joins the rows it has and names the missing source.",
        }),
        Part::new(
            "partial-result",
            90,
            "The engine stops waiting",
            "After a 500\u{a0}ms timeout, the engine returns a partial result with 4 of the 7 \
             holdings. It warns that [[Feed B]] is [[missing]]. A second replica with fresh data \
             would have made the result complete.",
        )
        .with_focus(SCREEN)
        .with_cues(&[LATENCY, RESULT])
        .lasting()
        .with_detail(
            "If another replica has fresh data, the engine asks it, and the result is complete. \
             The worst choice is to leave a source out silently, because the total then looks \
             complete but is too low.",
        )
        .with_runs(&[
            (
                "Play it with a second replica that stays fresh",
                "freshness=3s&replicas=3&skip=2~6&do=2.8s.cut.FB1-FB2~8.2s.crash.FB1",
            ),
            ("Leave the source out silently", "freshness=3s&off=say-missing&do=7.5s.crash.FB1"),
        ]),
    ],
};
