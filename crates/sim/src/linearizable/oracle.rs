//! Test oracle for the linearizability checker: tries every order of a small history, without
//! pruning or memoization.

use super::{History, Model, Operation, Verdict, check_linearizable};
use crate::random::{Random, StreamPurpose, uniform_below};
use rand_pcg::Pcg32;

/// Whether the operations can be run on `model` one at a time so that each returns its observed
/// answer. An operation must come after those that returned before it was invoked. Operations that
/// never returned may be left out.
pub(crate) fn has_order<M: Model>(model: &M, history: &History<M>) -> bool {
    let all: Vec<&Operation<M::Call, M::Answer>> = history.iter().collect();
    can_complete(model, &model.initial_state(), &all)
}

fn can_complete<M: Model>(
    model: &M,
    state: &M::State,
    remaining: &[&Operation<M::Call, M::Answer>],
) -> bool {
    if remaining.iter().all(|op| op.response.is_none()) {
        return true;
    }
    (0..remaining.len()).any(|at| {
        let op = remaining[at];
        let precedes = |other: &&Operation<M::Call, M::Answer>| {
            other.response.as_ref().is_some_and(|(returned, _)| *returned < op.invocation_index)
        };
        let (after, answer) = model.step(state, &op.call);
        let fits = op.response.as_ref().is_none_or(|(_, observed)| *observed == answer);
        let rest = [&remaining[..at], &remaining[at + 1..]].concat();
        fits && !remaining.iter().any(precedes) && can_complete(model, &after, &rest)
    })
}

/// Asserts that the checker agrees with brute force on `runs` small random histories. Returns the
/// numbers of linearizable and non-linearizable histories.
pub fn assert_matches_brute_force<M: Model>(
    model: &M,
    call: impl Fn(&mut Pcg32) -> M::Call,
    runs: u64,
) -> (u32, u32)
where
    M::Call: std::fmt::Debug,
    M::Answer: std::fmt::Debug,
{
    let (mut yes, mut no) = (0, 0);
    for number in 0..runs {
        let mut rng = Random::stream(0x11ea, StreamPurpose::Test, [number, 0, 0]);
        let history = random_history(model, &call, &mut rng);
        let verdict = check_linearizable(model, &history, 1_000_000);
        let expected = has_order(model, &history);
        let context = format!("history {number}: {verdict:?}: {history:?}");
        match &verdict {
            Verdict::Linearizable => assert!(expected, "{context}"),
            Verdict::NotLinearizable(set) => {
                assert!(!expected, "{context}");
                assert!(
                    !has_order(model, &relax_except(&history, set, None)),
                    "too small: {context}"
                );
                // The reported set must be minimal: relaxing any one of its operations must make
                // the history linearizable.
                let is_needed = |one| has_order(model, &relax_except(&history, set, Some(one)));
                assert!(set.iter().all(is_needed), "too large: {context}");
            }
            Verdict::Unknown => panic!("{context}"),
        }
        *(if expected { &mut yes } else { &mut no }) += 1;
    }
    (yes, no)
}

/// Returns a copy of `history` in which some operations are relaxed: they may take effect at any
/// time or never. Only those in `set` keep their timing and response, except the `removed` one.
fn relax_except<C: Clone, A: Clone>(
    history: &[Operation<C, A>],
    set: &[usize],
    removed: Option<&usize>,
) -> Vec<Operation<C, A>> {
    let keep = |at: &usize| set.contains(at) && removed != Some(at);
    let relaxed =
        |op: &Operation<C, A>| Operation { invocation_index: 0, response: None, ..op.clone() };
    let all = (0..).zip(history);
    all.map(|(at, op)| if keep(&at) { op.clone() } else { relaxed(op) }).collect()
}

/// Generates a linearizable history of two to six calls, each answered at a linearization point
/// between its invocation and its response. Then randomly replaces some answers with answers from
/// other states, and drops some responses.
fn random_history<M: Model>(
    model: &M,
    call: &impl Fn(&mut Pcg32) -> M::Call,
    rng: &mut Pcg32,
) -> Vec<Operation<M::Call, M::Answer>> {
    let count = 2 + uniform_below(rng, 5) as u32;
    let reach = 1 + uniform_below(rng, 5);
    let mut states = vec![model.initial_state()];
    let mut history = Vec::new();
    for at in 0..count {
        let call = call(rng);
        let (after, answer) = model.step(&states[at as usize], &call);
        states.push(after);
        // Invocation times are even and response times are odd, so the two never tie.
        let moment = 20 + 4 * at;
        let invocation_index = moment - 2 * uniform_below(rng, reach) as u32;
        let returned = moment + 1 + 2 * uniform_below(rng, reach) as u32;
        history.push(Operation { call, invocation_index, response: Some((returned, answer)) });
    }
    let mutations = uniform_below(rng, 4);
    for _ in 0..mutations {
        let op = &mut history[uniform_below(rng, count.into()) as usize];
        let state = &states[uniform_below(rng, states.len() as u64) as usize];
        let answer = model.step(state, &op.call).1;
        op.response = op.response.take().map(|(position, _)| (position, answer));
    }
    for op in &mut history {
        if uniform_below(rng, 6) == 0 {
            op.response = None;
        }
    }
    history
}
