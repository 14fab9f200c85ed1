//! Decides what the main button offers at a run's last part: the repair of the faults that last to
//! its end, or the request that shows a catch-up.

use super::Teller;
use crate::compare::broken_verdicts;
use crate::edits::repairs::{repair_label, repair_time};
use crate::explain::fault_texts::FaultTexts;
use lesson::telling::{Offer, Telling, intern_all, intern_label};

impl Teller<'_> {
    pub(super) fn offer_repair(&self, telling: &mut Telling) {
        let Some(last) = telling.parts.last().map(|part| part.event) else { return };
        let lasting = self.edits.lasting_faults(self.trace, last);
        // A run that has hit its limit has no room for a further event.
        if !self.trace.end_reason.is_final()
            || lasting.iter().all(|fault| fault.end_event(self.trace).is_some())
        {
            return;
        }
        let texts = FaultTexts { story: self.story, trace: self.trace };
        telling.offer = repair_label(self.edits, texts, last).map(|label| Offer {
            label: intern_label(label),
            skip_label: "Skip the repair",
            request: None,
            restored_guarantees: &[],
        });
    }

    /// Returns `offer` with the guarantees that its request restores, if it is made at `event`.
    pub(super) fn with_restored_guarantees(&self, offer: Offer, event: u32) -> Offer {
        let broken: Vec<&str> = broken_verdicts(self.trace).map(|it| it.name).collect();
        let Some(request) = offer.request.filter(|_| !broken.is_empty()) else { return offer };
        let mut link = self.run.link.clone();
        let time = repair_time(self.edits, self.trace, event);
        link.interventions.push(format!("{}.{request}", time.exact()));
        let after = crate::runs::run(self.run.lesson, &link);
        let restored =
            broken.iter().filter(|it| broken_verdicts(&after).all(|own| own.name != **it));
        Offer { restored_guarantees: intern_all(restored), ..offer }
    }
}
