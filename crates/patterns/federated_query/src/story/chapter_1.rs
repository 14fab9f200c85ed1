//! Chapter 1: queries read a central copy of several sources' data, and the copy is out of date.

use super::chapters::{ENGINE, SCREEN};
use crate::lesson::storyboard::{Chapter, Part, Quiz};
use crate::scene::cue::{CLOSE_UP, FEED, PRICE, RESULT};

pub(super) const PROBLEM: Chapter = Chapter {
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
