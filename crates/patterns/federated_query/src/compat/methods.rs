//! Keeps the old names of methods that were renamed after a release. Each old method forwards to
//! its replacement.

mod relation_expr {
    use crate::engine::relation::Comparison;

    impl Comparison {
        #[doc(hidden)]
        #[deprecated(note = "now called `flipped`")]
        pub fn turned(self) -> Comparison {
            self.flipped()
        }
    }
}

mod relation_schema {
    use crate::engine::relation::{Error, Schema};

    impl Schema {
        #[doc(hidden)]
        #[deprecated(note = "now called `concat`")]
        pub fn beside(&self, other: &Schema) -> Result<Schema, Error> {
            self.concat(other)
        }
    }
}
