//! Generates random parameter values for tests.

use super::{Kind, Param, Params, Value, Values};
use rand_pcg::Pcg32;
use sim::random::uniform_below;

impl Param {
    /// Returns a random value for tests. It is within bounds and biased toward small values.
    pub fn draw(&self, rng: &mut Pcg32, values: &Values) -> Value {
        if let Kind::Choice(options) = self.kind {
            return Value::Choice(options[uniform_below(rng, options.len() as u64) as usize].0);
        }
        if let Kind::Subset(options) = self.kind {
            let one = 1 << uniform_below(rng, options.len() as u64);
            return Value::Subset(if uniform_below(rng, 3) == 0 { one } else { 0 });
        }
        if self.can_be_off && uniform_below(rng, 3) == 0 {
            return Value::Off;
        }
        let (min, max) = self.range_for(values);
        let width = (max - min) as u64;
        let reach = uniform_below(rng, width.saturating_add(1));
        self.value_from_amount(min + uniform_below(rng, reach.saturating_add(1)) as i64)
    }
}

impl Params {
    /// Returns random values for tests. Parameters that do not apply get their default.
    pub fn draw(&self, rng: &mut Pcg32) -> Values {
        let mut values = Values::default();
        for param in &self.0 {
            let drawn = param.draw(rng, &values);
            let is_applicable = param.applies(&values) && param.is_option_available(&values, drawn);
            values.set(param.name, if is_applicable { drawn } else { param.default_for(&values) });
        }
        values
    }
}
