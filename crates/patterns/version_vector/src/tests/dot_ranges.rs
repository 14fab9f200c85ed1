//! Compares the range representation of a set of writes with a plain set.

use crate::checks::dot_ranges::DotRanges;
use sim::{Dot, NodeId};

#[test]
fn ranges_behave_like_sets() {
    let dot =
        |bit: u16| Dot { participant: NodeId(bit / 4), sequence_number: u64::from(bit % 4) + 1 };
    let dots = |mask: u32| (0..7).filter(move |bit| mask >> bit & 1 == 1).map(dot);
    let set = |mask| {
        let mut all = DotRanges::default();
        dots(mask).rev().for_each(|dot| all.add(&DotRanges::of(dot)));
        all
    };
    for a in 0..128 {
        assert!(set(a).iter().eq(dots(a)) && set(a).len() == u64::from(a.count_ones()));
        assert!((0..8).map(dot).filter(|dot| set(a).contains(*dot)).eq(dots(a)));
        for b in 0..128 {
            let mut union = set(a);
            union.add(&set(b));
            assert_eq!((union, set(a).without(&set(b))), (set(a | b), set(a & !b)));
        }
    }
}
