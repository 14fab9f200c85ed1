//! The pseudocode that is shown beside a run.

use crate::SequenceNumber;
use crate::engine::algorithm::{Line, RULES};
use lesson::Algorithm;
use lesson::algorithm::Pseudocode;
use sim::Lines;

const LISTING: &str = "
## Server
on Publish:
  number = number + 1
  send Update(number) to {screens}   # send
## Screen
on Update(new):
  if new <= number: return           # ignore-old
  number = new                       # show";

pub fn algorithm(settings: &SequenceNumber) -> Algorithm {
    Pseudocode::<Line>::parse(LISTING, &RULES, settings.off).finish(Lines::NONE)
}
