//! Compares the scoreboard of the likes with the servers' notes and cards.

use std::assert_matches;

use super::board::Board;
use lesson::Picture;
use lesson::live::Figure;
use sim::{NodeId, Status};

pub(super) fn check(board: &Board<'_>) {
    let Board { link, trace, event } = *board;
    let notes = || (0..=event).flat_map(|at| &trace.record(at).notes);
    let [likes, unlikes] =
        ["likes", "unlikes"].map(|it| notes().filter(|n| n.fact_id == it).count());
    let figure = |id| board.figure(id).expect(id);
    assert_eq!(figure("given"), Figure::Text(format!("{likes} − {unlikes}")), "{link}");
    assert_matches!(figure("likers"), Figure::Count(users) if users as usize <= likes, "{link}");

    let (ids, statuses) = ((0..).map(NodeId), trace.state_queries().statuses(event));
    let cards: Vec<_> =
        ids.take(statuses.len()).map(|id| trace.state_queries().card(event, id)).collect();
    let shown = cards.iter().zip(&statuses).filter_map(|(card, status)| match card.picture {
        Some(Picture::Likes { count }) if *status != Status::Down => Some(count),
        _ => None,
    });
    let shown: Vec<i64> = shown.collect();
    match shown.iter().min().zip(shown.iter().max()) {
        None => assert_eq!(figure("shown"), Figure::None, "{link}"),
        // Larger counts are abbreviated.
        Some((least, most)) if (0..10_000).contains(least) && *most < 10_000 => {
            let text = if least == most { least.to_string() } else { format!("{least} to {most}") };
            assert_eq!(figure("shown"), Figure::Text(text), "{link}");
        }
        Some(_) => {}
    }

    let agree = cards.iter().all(|it| (&it.badge, &it.line) == (&cards[0].badge, &cards[0].line));
    assert_eq!(figure("agree") != Figure::None, agree && likes > 0, "{event} of {link}");
    if agree && link.param("merge") != Some("set-of-users") && !shown.is_empty() {
        let is_right = shown[0] == likes.saturating_sub(unlikes) as i64;
        assert_eq!(figure("error") == Figure::Text("0".into()), is_right, "{event} of {link}");
    }
}
