//! Checks that merging two copies of the post is commutative, associative and idempotent. The check
//! uses the copies that the servers currently hold as its inputs.

use super::violations::broken;
use crate::VectorClocks;
use crate::engine::feed::Post;
use sim::{Protocol, World};

/// Checks the three laws on all pairs and triples of distinct posts, using the servers' own merge.
pub(crate) fn check_merge_laws(
    lesson: &VectorClocks,
    world: &World<VectorClocks>,
) -> Result<(), String> {
    let mut posts: Vec<&Post> = Vec::new();
    for (_, node) in world.nodes() {
        if !posts.contains(&&node.feed.post) {
            posts.push(&node.feed.post);
        }
    }
    let merged = |a: &Post, b: &Post| {
        let mut both = a.clone();
        both.merge(b, lesson.switched_off());
        both
    };
    for (at, a) in posts.iter().enumerate() {
        for b in &posts[at..] {
            let (ab, ba) = (merged(a, b), merged(b, a));
            if ab != ba {
                return Err(broken::not_commutative(a, b, &ab, &ba));
            }
            // `ab` already includes `a` and `b`, so merging either of them with it again, in either
            // order, must change nothing. This checks idempotence, and also associativity for
            // triples with a repeated post.
            for again in [a, b] {
                if merged(again, &ab) != ab || merged(&ab, again) != ab {
                    let (once, twice) = (ab.likes.count(), merged(again, &ab).likes.count());
                    return Err(broken::not_idempotent(a, b, once, again, twice));
                }
            }
        }
        for b in &posts {
            let ab = merged(a, b);
            // Triples with a repeated post were checked above.
            for c in posts.iter().filter(|c| a != *c && b != *c && a != b) {
                if merged(&ab, c) != merged(a, &merged(b, c)) {
                    return Err(broken::not_associative([&a.clock, &b.clock, &c.clock]));
                }
            }
        }
    }
    Ok(())
}
