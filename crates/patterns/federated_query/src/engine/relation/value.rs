//! SQL values and their types, with their sort order, their size in bytes, and how a value such as
//! a time or NULL is written in the tables of the **Plan** panel.

use super::decimal::Decimal;
use std::fmt;
use std::rc::Rc;

/// The name of a table or a column.
pub type Name = Rc<str>;

/// The type of a column or a value.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Type {
    /// The type of a literal NULL. It is compatible with every other type.
    Unknown,
    /// True or false.
    Boolean,
    /// A 64-bit integer.
    Integer,
    /// A fixed-point number with six decimal places.
    Decimal,
    /// A timestamp, in microseconds since the start of the run.
    Time,
    /// A string, ordered by its UTF-8 bytes. Dates are strings such as `1981-02-20`.
    Text,
}

impl Type {
    /// Returns the common supertype of both types, if any. An integer widens to a decimal.
    pub fn common(self, other: Type) -> Option<Type> {
        match (self, other) {
            (a, b) if a == b => Some(a),
            (Type::Unknown, a) | (a, Type::Unknown) => Some(a),
            (Type::Integer, Type::Decimal) | (Type::Decimal, Type::Integer) => Some(Type::Decimal),
            _ => None,
        }
    }

    /// Returns whether the type is numeric. The type of a literal NULL counts as numeric.
    pub fn is_number(self) -> bool {
        matches!(self, Type::Integer | Type::Decimal | Type::Unknown)
    }

    /// Returns the typical encoded size of a value of this type, in bytes. Size estimates use it
    /// when there are no statistics.
    pub fn bytes(self) -> u64 {
        match self {
            Type::Unknown | Type::Boolean => 1,
            Type::Integer | Type::Decimal | Type::Time => 8,
            Type::Text => 12,
        }
    }
}

impl fmt::Display for Type {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Type::Unknown => "unknown",
            Type::Boolean => "boolean",
            Type::Integer => "integer",
            Type::Decimal => "decimal",
            Type::Time => "time",
            Type::Text => "text",
        })
    }
}

/// An SQL value. Two NULLs are equal under Rust's `==`, as GROUP BY and DISTINCT require. For SQL's
/// `=`, see [`Comparison`](super::Comparison). NULL sorts first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Value {
    /// SQL NULL, an unknown value.
    Null,
    /// True or false.
    Boolean(bool),
    /// An integer.
    Integer(i64),
    /// A fixed-point number with six decimal places.
    Decimal(Decimal),
    /// Microseconds since the start of the run.
    Time(i64),
    /// A string.
    Text(Name),
}

impl Value {
    /// Returns the type of the value.
    pub fn kind(&self) -> Type {
        match self {
            Value::Null => Type::Unknown,
            Value::Boolean(_) => Type::Boolean,
            Value::Integer(_) => Type::Integer,
            Value::Decimal(_) => Type::Decimal,
            Value::Time(_) => Type::Time,
            Value::Text(_) => Type::Text,
        }
    }

    /// Returns whether the value is NULL.
    pub fn is_null(&self) -> bool {
        *self == Value::Null
    }

    /// Returns whether the value is TRUE. A filter drops both FALSE and NULL.
    pub fn is_true(&self) -> bool {
        *self == Value::Boolean(true)
    }

    /// Returns the encoded size in bytes: 1 for NULL and booleans, 8 for numbers and times, and 2
    /// plus the length for text.
    pub fn bytes(&self) -> u64 {
        match self {
            Value::Null | Value::Boolean(_) => 1,
            Value::Integer(_) | Value::Decimal(_) | Value::Time(_) => 8,
            Value::Text(text) => 2 + text.len() as u64,
        }
    }
}

/// Formats the value for display: text without quotes, and a time in seconds.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Null => f.pad("NULL"),
            Value::Boolean(true) => f.pad("TRUE"),
            Value::Boolean(false) => f.pad("FALSE"),
            Value::Integer(number) => write!(f, "{number}"),
            Value::Decimal(number) => write!(f, "{number}"),
            Value::Time(us) => {
                let sign = if *us < 0 { "-" } else { "" };
                let ms = us.unsigned_abs() / 1_000;
                write!(f, "{sign}{}.{:03} s", ms / 1_000, ms % 1_000)
            }
            Value::Text(text) => f.pad(text),
        }
    }
}

impl From<i64> for Value {
    fn from(number: i64) -> Value {
        Value::Integer(number)
    }
}

impl From<i32> for Value {
    fn from(number: i32) -> Value {
        Value::Integer(i64::from(number))
    }
}

impl From<bool> for Value {
    fn from(truth: bool) -> Value {
        Value::Boolean(truth)
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Value {
        Value::Text(text.into())
    }
}

impl From<String> for Value {
    fn from(text: String) -> Value {
        Value::Text(text.into())
    }
}

impl From<Decimal> for Value {
    fn from(number: Decimal) -> Value {
        Value::Decimal(number)
    }
}

/// `None` is NULL.
impl<T: Into<Value>> From<Option<T>> for Value {
    fn from(value: Option<T>) -> Value {
        value.map_or(Value::Null, Into::into)
    }
}
