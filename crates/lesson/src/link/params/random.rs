//! Generates random parameter values for tests.

use super::{Kind, Param, Params, Value, Values};
use rand_pcg::Pcg32;
use sim::random::below;

impl Param {
    /// Returns a random value for tests. It is within bounds and biased toward small values.
    pub fn draw(&self, rng: &mut Pcg32, values: &Values) -> Value {
        if let Kind::Choice(options) = self.kind {
            return Value::Choice(options[below(rng, options.len() as u64) as usize].0);
        }
        if let Kind::Several(options) = self.kind {
            let one = 1 << below(rng, options.len() as u64);
            return Value::Several(if below(rng, 3) == 0 { one } else { 0 });
        }
        if self.can_be_off && below(rng, 3) == 0 {
            return Value::Off;
        }
        let (min, max) = self.range_for(values);
        let width = (max - min) as u64;
        let reach = below(rng, width.saturating_add(1));
        self.of(min + below(rng, reach.saturating_add(1)) as i64)
    }
}

impl Params {
    /// Returns random values for tests. Parameters that do not apply get their default.
    pub fn draw(&self, rng: &mut Pcg32) -> Values {
        let mut values = Values::default();
        for param in &self.0 {
            let drawn = param.draw(rng, &values);
            let is_applicable = param.applies(&values) && param.offers(&values, drawn);
            values.set(param.name, if is_applicable { drawn } else { param.default_for(&values) });
        }
        values
    }
}
