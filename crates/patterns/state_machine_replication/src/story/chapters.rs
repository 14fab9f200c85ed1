//! Declares the story: the order of the chapters, the settings above the scene, the colored words
//! and the suggested experiments. `tests/branches.txt` shows every wording of the chapters.

use super::chapter_1::PROBLEM;
use super::chapter_2::PATTERN;
use super::chapter_3::LIMIT;
use super::meaning::meaning;
use super::outage::outage;
use super::outcomes::outcomes;
use super::script::conditional_lines;
use crate::Raft;
use crate::scene::key_moments::{CHANGE_ORDER, KEY_MOMENTS};
use crate::scene::{GUIDED, TIMER};
use crate::text::rules_off::RULES_OFF;
use lesson::draw::Color;
use lesson::split_story;
use lesson::storyboard::ColoredWord;
use lesson::telling::Story;

pub(crate) static STORY: Story<Raft> =
    split_story!(Raft, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF, outage)
        .requests(conditional_lines)
        .nouns(&[
            ("Event stream", "the event stream"),
            ("Database", "the database"),
            ("Operator", "the operator’s computer"),
        ])
        .settings(&[
            ("replication", "Replication"),
            ("nodes", "Nodes"),
            ("election", "Min. timeout"),
        ])
        .value_names(&[
            ("raft", "Raft"),
            ("none", "None"),
            ("reads=index", "ask a majority"),
            ("reads=lease", "trust a lease"),
            ("workload=story", "the story"),
            ("workload=election", "the leader crashes"),
            ("workload=idle", "none"),
            ("workload=steady", "nonstop readings"),
        ])
        .colored_words(WORDS)
        .fast_forwarding(&[
            ("majority-commits", 108..124, "Sensor 2's reading becomes entry 4"),
            ("same-state", 127..164, "the followers apply the alert and entry 4"),
            ("leader-fails", 271..278, "the heartbeats stop, and a reading is lost"),
            ("new-leader", 279..311, "Node A asks for votes"),
            ("all-is-well", 0..79, "Node C is elected, and commits a reading"),
            ("heals", 210..307, "the larger side commits a reading"),
        ])
        .key_moments(KEY_MOMENTS)
        .changing_in(CHANGE_ORDER)
        .suggested_experiments(&["leader-crashes", "majority", "false-alert"])
        .layout_cues(&[GUIDED, TIMER]);

const WORDS: &[ColoredWord] = &[
    ColoredWord::for_node("Node A", Color::Ink, "A"),
    ColoredWord::for_node("Node B", Color::Ink, "B"),
    ColoredWord::for_node("Node C", Color::Ink, "C"),
    ColoredWord::for_node("Node D", Color::Ink, "D"),
    ColoredWord::for_node("Node E", Color::Ink, "E"),
    ColoredWord::for_node("Sensor 1", Color::Ink, "S1"),
    ColoredWord::for_node("Sensor 2", Color::Ink, "S2"),
    ColoredWord::for_node("operator", Color::Id(2), "OP"),
    ColoredWord::new("term 1", Color::Id(0)),
    ColoredWord::new("term 2", Color::Id(1)),
    ColoredWord::new("AppendEntries", Color::Id(0)),
    ColoredWord::new("no-op", Color::Id(0)),
    ColoredWord::new("running", Color::Answer),
    ColoredWord::new("shut down", Color::Ink),
    ColoredWord::new("overheats", Color::Bad),
    ColoredWord::new("3 of 5", Color::Answer),
    ColoredWord::new("2 of 5", Color::Warn),
    ColoredWord::new("never committed", Color::Bad),
];
