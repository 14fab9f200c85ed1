//! Pairs equal requests of two runs. Their keys only count them, so a request that the reader
//! removes, or lists first, shifts the keys of the others.

use lesson::run::Trace;
use lesson::run::trace::{InterventionSource, PlannedIntervention};
use lesson::telling::{Outcome, request_keys};

/// Gives each row about a request of `baseline` the key that this request has in `trace`.
pub(super) fn align_keys(trace: &Trace, baseline: &Trace, outcomes: &mut [Outcome]) {
    let has_equal = |index: usize| {
        baseline.interventions.iter().any(|it| it.text == trace.interventions[index].text)
    };
    let (mut own, mut usual) = (request_keys(trace, &has_equal), request_keys(baseline, &|_| true));
    let mut pairs: Vec<(String, String)> = Vec::new();
    // A fault may move a request of the script, so those without a twin are paired in order.
    for needs_twin in [true, false] {
        usual.retain(|(index, key)| {
            let request = &baseline.interventions[*index];
            let partner = own.iter().position(|(index, _)| {
                let other = &trace.interventions[*index];
                other.text == request.text && (!needs_twin || is_twin(other, request))
            });
            pairs.extend(partner.map(|at| (key.clone(), own.remove(at).1)));
            partner.is_none()
        });
    }
    pairs.extend(usual.into_iter().map(|(_, key)| (key.clone(), format!("usual {key}"))));
    for row in outcomes.iter_mut().filter_map(|outcome| outcome.row.as_mut()) {
        let aligned = pairs.iter().find_map(|(old, new)| {
            let rest = row.key.strip_prefix(old.as_str())?;
            (rest.is_empty() || rest.starts_with('/')).then(|| format!("{new}{rest}"))
        });
        if let Some(key) = aligned {
            row.key = key;
        }
    }
}

/// Whether `request` is due at the time of the `usual` one, and not by coincidence.
fn is_twin(request: &PlannedIntervention, usual: &PlannedIntervention) -> bool {
    let is_from_link = matches!(request.source, InterventionSource::Link(_));
    request.time == usual.time && (is_from_link || request.source == usual.source)
}
