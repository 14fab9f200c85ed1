//! Orders functions so that each repeats as much as possible of the code just before it. gzip can
//! refer back only 32 KB, so it misses a repetition that is further away.

/// The length of the byte sequences by which functions are compared.
const SEQUENCE: usize = 5;
/// A sequence that more functions contain is nearby in any order.
const HOLDERS_MAX: usize = 200;
/// After this many bytes of further code, a shared sequence counts half. Nearer is cheaper.
const HALF_LIFE_BYTES: f32 = 6000.0;

/// Returns the positions of `bodies` in the new order.
pub fn order(bodies: &[&[u8]]) -> Vec<usize> {
    let mut found: Vec<(&[u8], usize)> = Vec::new();
    for (function, body) in bodies.iter().enumerate() {
        found.extend(body.windows(SEQUENCE).map(|sequence| (sequence, function)));
    }
    found.sort_unstable();
    found.dedup();
    // For each function, the holders of each sequence that it shares.
    let mut shared = vec![Vec::new(); bodies.len()];
    for holders in found.chunk_by(|one, next| one.0 == next.0) {
        if (2..=HOLDERS_MAX).contains(&holders.len()) {
            holders.iter().for_each(|(_, function)| shared[*function].push(holders));
        }
    }
    // A long function shares many sequences by chance.
    let weights: Vec<f32> = bodies.iter().map(|body| (body.len() as f32).sqrt().recip()).collect();
    let mut likeness = vec![0.0_f32; bodies.len()];
    let mut left: Vec<usize> = (0..bodies.len()).collect();
    let mut order = Vec::new();
    while let Some(best) =
        (0..left.len()).max_by(|a, b| likeness[left[*a]].total_cmp(&likeness[left[*b]]))
    {
        let function = left.swap_remove(best);
        order.push(function);
        let fading = 0.5_f32.powf(bodies[function].len() as f32 / HALF_LIFE_BYTES);
        likeness.iter_mut().for_each(|it| *it *= fading);
        for holders in &shared[function] {
            let rarity = (holders.len() as f32).recip();
            holders.iter().for_each(|(_, other)| likeness[*other] += weights[*other] * rarity);
        }
    }
    order
}

#[cfg(test)]
mod tests {
    use super::order;

    #[test]
    fn similar_functions_become_neighbors_and_none_is_lost() {
        let bodies = [
            "a quorum of clinics",
            "two-phase commit",
            "x",
            "a quorum of nodes",
            "one-phase commit",
        ];
        let order = order(&bodies.map(str::as_bytes));
        let places = [0, 1, 2, 3, 4].map(|old| order.iter().position(|it| *it == old).unwrap());
        assert_eq!(order.len(), bodies.len());
        assert_eq!([places[0].abs_diff(places[3]), places[1].abs_diff(places[4])], [1, 1]);
    }
}
