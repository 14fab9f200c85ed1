//! Tests the layout of the ring view: where the nodes are placed, and whether they are drawn as
//! cards, small boxes (tags) or discs.

use super::*;

const PLAIN: SpaceRequirements<'_> = SpaceRequirements {
    largest_form: NodeForm::Card,
    has_self_messages: true,
    card_size_for_cells: None,
    compact_card_size: None,
    badge_widths: &[],
    dial_widths: &[],
    tag_size: Point::new(0.0, 0.0),
};

fn cast(kinds: &[(&'static str, u16)]) -> Vec<NodeInfo> {
    let actors = |(kind, count): &(&'static str, u16)| {
        let kind = *kind;
        (0..*count).map(move |k| NodeInfo {
            code: format!("{}{k}", &kind[..1]),
            name: format!("{kind} {k}"),
            kind,
        })
    };
    kinds.iter().flat_map(actors).collect()
}

#[test]
fn nodes_are_in_bounds_and_do_not_overlap() {
    for count in (1..=20).chain([40, 80, 200]) {
        for kinds in [vec![("clinic", count)], vec![("client", 2), ("server", count)]] {
            for (width, height) in [(760.0, 380.0), (360.0, 320.0), (320.0, 560.0)] {
                for has_self_messages in [false, true] {
                    let stage = Point::new(width, height);
                    for card_size_for_cells in
                        [None, Some(Point::new(150.0, CARD_HEIGHT + CELLS_HEIGHT))]
                    {
                        for largest_form in [NodeForm::Card, NodeForm::Disc] {
                            let needs = SpaceRequirements {
                                largest_form,
                                has_self_messages,
                                card_size_for_cells,
                                ..PLAIN
                            };
                            check(&Ring::new(&cast(&kinds), stage, needs), stage);
                        }
                    }
                }
            }
        }
    }
}

fn check(ring: &Ring, stage: Point) {
    let (w, h) = (ring.width / 2.0, ring.height / 2.0);
    for (at, a) in ring.centers.iter().enumerate() {
        assert!(a.x - w >= 0.0 && a.x + w <= stage.x, "{ring:?}");
        assert!(a.y - h >= 0.0 && a.y + h <= stage.y, "{ring:?}");
        for b in &ring.centers[at + 1..] {
            let apart = match ring.form {
                NodeForm::Disc => a.distance(*b) > ring.width,
                _ => (a.x - b.x).abs() > 2.0 * w || (a.y - b.y).abs() > 2.0 * h,
            };
            assert!(apart, "{a:?} {b:?} {:?}", ring.form);
        }
    }
}

#[test]
fn the_form_depends_on_the_available_space() {
    let form = |count, width, height| {
        let stage = Point::new(width, height);
        let needs = PLAIN;
        Ring::new(&cast(&[("clinic", count)]), stage, needs).form
    };
    for count in 1..=9 {
        assert_eq!(form(count, 760.0, 380.0), NodeForm::Card, "{count}");
    }
    let stage = Point::new(840.0, 328.0);
    let ring = Ring::new(
        &cast(&[("clinic", 10)]),
        stage,
        SpaceRequirements { has_self_messages: false, ..PLAIN },
    );
    assert_eq!(ring.form, NodeForm::Card, "as on a window of 1440 by 900");
    assert_eq!(form(20, 760.0, 380.0), NodeForm::Tag);
    assert_eq!(form(200, 760.0, 380.0), NodeForm::Disc);
    assert_eq!(form(5, 360.0, 320.0), NodeForm::Card);
    assert_eq!(form(9, 360.0, 320.0), NodeForm::Tag);
}

#[test]
fn cells_are_shown_if_they_fit_but_never_shrink_cards_to_tags() {
    let stage = Point::new(760.0, 380.0);
    let ring = |count, card_size_for_cells| {
        let needs = SpaceRequirements { card_size_for_cells, ..PLAIN };
        Ring::new(&cast(&[("server", count)]), stage, needs)
    };
    let (card_size_for_cells, strip) =
        (Point::new(150.0, CARD_HEIGHT + CELLS_HEIGHT), Point::new(0.0, STRIP_CARD_HEIGHT));
    for count in 1..=12 {
        let (with, without) = (ring(count, Some(card_size_for_cells)), ring(count, None));
        assert_eq!(with.form, without.form, "{count}");
        assert!(!without.has_cells && (with.has_cells || count > 6), "{count}");
        assert_eq!(with.height - without.height, if with.has_cells { CELLS_HEIGHT } else { 0.0 });
        let low = Some(Point::new(0.0, COMPACT_CARD_HEIGHT));
        let needs =
            SpaceRequirements { card_size_for_cells: Some(strip), compact_card_size: low, ..PLAIN };
        let with = Ring::new(&cast(&[("server", count)]), stage, needs);
        assert_eq!(with.form, without.form, "{count}");
        assert_eq!(with.has_cells, with.form == NodeForm::Card, "no card is without its strip");
    }
}

#[test]
fn one_is_in_the_middle_two_are_side_by_side() {
    let stage = Point::new(760.0, 380.0);
    let needs = SpaceRequirements { has_self_messages: false, ..PLAIN };
    let centers = |count| Ring::new(&cast(&[("node", count)]), stage, needs).centers;
    assert_eq!(centers(1), [Point::new(380.0, 190.0)]);
    let two = centers(2);
    assert!(two[0].x < 200.0 && two[1].x > 560.0 && (two[0].y - two[1].y).abs() < 1e-6);
    let five = centers(5);
    assert!(five[0].y < five[1].y && (five[0].x - 380.0).abs() < 1e-6);
}

#[test]
fn nodes_of_one_kind_are_adjacent() {
    let mut mixed = cast(&[("shop", 2), ("bank", 3)]);
    mixed.swap(1, 3);
    let angles = angles(&mixed, KIND_GAP);
    let mut order: Vec<usize> = (0..mixed.len()).collect();
    order.sort_by(|a, b| angles[*a].total_cmp(&angles[*b]));
    let kinds: Vec<&str> = order.iter().map(|at| mixed[*at].kind).collect();
    assert_eq!(kinds, ["shop", "shop", "bank", "bank", "bank"]);
}
