//! Defines what each predefined query computes, such as a client's holdings or the prices that
//! moved most. Each query is a logical plan, which specifies the joins, filters, columns and sort
//! order. The time window of the `movers` query is in `settings/setup.rs`.

use super::data::schema;
use super::plan::{Plan, Query};
use super::relation::{
    Error, Name, Schema, Schemas, Value, avg, col, count_rows, lit, max, min, sum,
};

/// A predefined query with its parameters.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Question {
    /// The current value of a client's holdings, and the timestamp of the oldest price.
    Holdings {
        /// The client's id.
        client: i64,
    },
    /// Each holding of a client with its price, and the client's risk profile.
    Portfolio {
        /// The client's id.
        client: i64,
    },
    /// The value of the holdings per sector. Symbols without a sector form the NULL group.
    Exposure {
        /// Restricts the result to this sector.
        sector: Option<Name>,
    },
    /// Clients whose holdings are worth more than their limit.
    OverLimit {
        /// Restricts the result to clients with this risk profile.
        risk: Name,
    },
    /// The symbols whose price moved most.
    Movers {
        /// The start of the time window, in microseconds.
        since_us: i64,
        /// Maximum number of symbols.
        limit: u64,
    },
    /// The largest positions.
    Largest {
        /// Maximum number of positions.
        limit: u64,
    },
    /// The symbols with the most positions, and their average position size.
    Crowded {
        /// Maximum number of symbols.
        limit: u64,
    },
}

/// The fixed schemas of the tables that the predefined queries use.
struct FixedSchemas;

impl Schemas for FixedSchemas {
    fn columns_of(&self, table: &str) -> Option<Schema> {
        Some(schema(table))
    }
}

impl Question {
    /// Returns the logical plan of the query.
    pub fn plan(&self) -> Result<Plan, Error> {
        let scan = |table, alias| Query::scan_as(&FixedSchemas, table, alias);
        let priced = || {
            let quotes = scan("quotes", "q");
            scan("positions", "p").join(quotes, col("p.symbol").eq(col("q.symbol")))
        };
        let value = || sum(col("p.quantity") * col("q.price")).named("value");
        let profile = || col("p.client_id").eq(col("r.client_id"));
        match self {
            Question::Holdings { client } => priced()
                .left_join(scan("profiles", "r"), profile())
                .filter(col("p.client_id").eq(*client))
                .group_by(
                    ["p.client_id", "r.risk", "r.value_limit"],
                    [count_rows().named("positions"), value(), min(col("q.as_of")).named("as_of")],
                )
                .build(),
            Question::Portfolio { client } => priced()
                .left_join(scan("profiles", "r"), profile())
                .filter(col("p.client_id").eq(*client))
                .group_by(
                    ["p.symbol", "q.price", "q.as_of", "r.risk"],
                    [sum(col("p.quantity")).named("quantity"), value()],
                )
                .order_by([col("value").desc(), col("p.symbol").asc()])
                .build(),
            Question::Exposure { sector } => {
                let known =
                    priced().left_join(scan("sectors", "s"), col("p.symbol").eq(col("s.symbol")));
                let chosen = match sector {
                    Some(sector) => known.filter(col("s.sector").eq(Value::Text(sector.clone()))),
                    None => known,
                };
                let aggregates = [count_rows().named("positions"), value()];
                chosen.group_by(["s.sector"], aggregates).order_by([col("value").desc()]).build()
            }
            Question::OverLimit { risk } => scan("profiles", "r")
                .join(
                    scan("clients", "c")
                        .join(scan("positions", "p"), col("c.client_id").eq(col("p.client_id"))),
                    col("c.client_id").eq(col("r.client_id")),
                )
                .join(scan("quotes", "q"), col("p.symbol").eq(col("q.symbol")))
                .filter(col("r.risk").eq(Value::Text(risk.clone())))
                .group_by(["c.client_id", "c.name", "r.value_limit"], [value()])
                .filter(col("value").gt(col("r.value_limit")))
                .order_by([col("value").desc(), col("c.client_id").asc()])
                .build(),
            Question::Movers { since_us, limit } => scan("ticks", "t")
                .filter(col("t.as_of").ge(lit(Value::Time(*since_us))))
                .group_by(
                    ["t.symbol"],
                    [min(col("t.price")).named("low"), max(col("t.price")).named("high")],
                )
                .select([
                    col("t.symbol").into(),
                    col("low").into(),
                    col("high").into(),
                    (col("high") - col("low")).named("moved"),
                ] as [super::relation::Named; 4])
                .order_by([col("moved").desc(), col("t.symbol").asc()])
                .limit(*limit)
                .build(),
            Question::Largest { limit } => scan("positions", "p")
                .order_by([
                    col("p.quantity").desc(),
                    col("p.client_id").asc(),
                    col("p.symbol").asc(),
                ])
                .limit(*limit)
                .build(),
            Question::Crowded { limit } => scan("positions", "p")
                .group_by(
                    ["p.symbol"],
                    [count_rows().named("positions"), avg(col("p.quantity")).named("mean")],
                )
                .order_by([col("positions").desc(), col("p.symbol").asc()])
                .limit(*limit)
                .build(),
        }
    }
}
