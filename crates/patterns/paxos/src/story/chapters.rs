//! Declares the story: the order of the chapters, the settings above the scene, the colored words
//! and the suggested experiments. `tests/branches.txt` shows every wording of the chapters.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use super::meaning::meaning;
use super::outcomes::outcomes;
use crate::Paxos;
use crate::engine::ballot::Paint;
use crate::engine::cast::{MIA, TOM};
use crate::scene::key_moments::KEY_MOMENTS;
use crate::scene::paint::{crew_color, ink};
use crate::text::rules_off::RULES_OFF;
use lesson::split_story;
use lesson::storyboard::ColoredWord;
use lesson::telling::Story;

pub(crate) static STORY: Story<Paxos> =
    split_story!(Paxos, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF)
        .settings(&[
            ("n", "Acceptors (N)"),
            ("q1", "Promises (Q1)"),
            ("q2", "Accepts (Q2)"),
            ("backoff", "Backoff"),
        ])
        .fast_forwarding(&[
            ("keep-first", 0..7, "Acceptor B crashes, and Acceptor A votes for gold"),
            ("keep-first", 8..10, "Acceptor A stays with gold, and B is down"),
            ("keep-first", 11..18, "no color gets a majority"),
            ("duel-ends", 38..135, "the robots outbid each other until Mia's gives up"),
            ("with-backoff", 15..24, "Tom's ballot goes through undisturbed"),
            ("with-backoff", 25..37, "a promise reports purple, so Mia's robot adopts it"),
            ("lone-vote", 0..11, "Mia's robot gets its promises, and sends Accept"),
            ("two-colors", 16..25, "B and C report no color, so Tom's purple is accepted"),
        ])
        .value_names(&[
            ("protocol=paxos", "Paxos"),
            ("protocol=latest", "latest color wins"),
            ("protocol=first", "first color wins"),
        ])
        .colored_words(WORDS)
        .key_moments(KEY_MOMENTS)
        .suggested_experiments(&["no-overlap", "proposer-crashes", "majority-holds"]);

const WORDS: &[ColoredWord] = &[
    ColoredWord::for_node("Mia", crew_color(MIA), "M"),
    ColoredWord::for_node("Tom", crew_color(TOM), "T"),
    ColoredWord::new("gold", ink(Paint::Gold)),
    ColoredWord::new("purple", ink(Paint::Purple)),
    ColoredWord::new("Purple", ink(Paint::Purple)),
];
