//! Holds the pattern's title and the text of **About**. That text explains the idea and its
//! trade-offs, says what the model leaves out, and cites the sources.

use lesson::kit::tables::{advantage, citation, disadvantage};
use lesson::{About, TradeOff};

const TITLE: &str = "Vector clocks";
const SCENARIO: &str = "Likes in a social feed";
const IDEA: &str = "\
Two friends like the same post at the same moment, on two different servers. Find out how the \
servers notice, combine their counts and lose neither like, without trusting any clock on the \
wall.";
const OMITTED: &str = "\
There is one post, and the set of servers is fixed. A server's name, its vector clock and the name \
of its entry survive every crash; only the copy of the post can be lost. So the server knows that \
S1 was used and goes on in S1#2. A real server that has lost its disk cannot know that: it draws \
a new random name, or asks the others. A counter does not know who likes the post and accepts \
every click, so it can fall below 0.";

const TRADE_OFFS: &[TradeOff] = &[
    advantage(1, "Concurrent changes are detected, not guessed"),
    advantage(2, "All servers come to the same likes without a coordinator"),
    advantage(5, "A server accepts likes while it is cut off"),
    advantage(7, "Messages may arrive in any order, and more than once"),
    advantage(6, "A reply waits for the comment it answers"),
    disadvantage(4, "The merge has to fit the data: a sum counts likes twice"),
    disadvantage(3, "With wall clocks instead, likes are lost"),
    disadvantage(8, "A server that forgets its entry must never use it again"),
    disadvantage(9, "The vectors grow with the number of servers"),
];

pub(crate) const ABOUT: About = About {
    name: "vector-clock",
    title: TITLE,
    scenario: SCENARIO,
    idea: IDEA,
    omitted: OMITTED,
    trade_offs: TRADE_OFFS,
    sources: &[
        citation(
            "Lamport",
            "Time, clocks, and the ordering of events in a distributed system",
            1978,
        ),
        citation(
            "Fidge",
            "Timestamps in message-passing systems that preserve the partial ordering",
            1988,
        ),
        citation("Mattern", "Virtual time and global states of distributed systems", 1989),
        citation(
            "Birman, Schiper, Stephenson",
            "Lightweight causal and atomic group multicast",
            1991,
        ),
        citation(
            "Shapiro, Preguiça, Baquero, Zawirski",
            "Conflict-free replicated data types",
            2011,
        ),
        citation("Bieniusa and others", "An optimized conflict-free replicated set", 2012),
        citation("Almeida, Shoker, Baquero", "Delta state replicated data types", 2018),
    ],
};
