//! Generates random tables and plans. Values are small and often NULL, so that rows match.

use crate::engine::plan::{Query, SortKey};
use crate::engine::relation::{
    Aggregate, Column, Decimal, Expr, Named, Relation, Schema, Snapshot, Type, Value, avg, col,
    count, count_rows, lit, max, min, null, sum, when,
};

/// SplitMix64 (Steele, Lea, Flood 2014).
pub(crate) struct Rng(pub(crate) u64);

impl Rng {
    pub(crate) fn below(&mut self, limit: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (z ^ (z >> 31)) % limit
    }

    pub(crate) fn one_in(&mut self, sides: u64) -> bool {
        self.below(sides) == 0
    }

    pub(crate) fn choose<T: Clone>(&mut self, all: &[T]) -> T {
        all[self.below(all.len() as u64) as usize].clone()
    }
}

pub(crate) const TABLES: [&str; 3] = ["red", "green", "blue"];

fn columns(table: &str) -> Schema {
    use Type::{Boolean, Integer, Text, Time};
    Schema::new(match table {
        "red" => &[("id", Integer), ("k", Integer), ("price", Type::Decimal), ("word", Text)],
        "green" => &[("k", Integer), ("word", Text), ("n", Integer)],
        _ => &[("k", Integer), ("flag", Boolean), ("at", Time), ("price", Type::Decimal)],
    })
}

fn value(kind: Type, rng: &mut Rng) -> Value {
    if rng.one_in(6) {
        return Value::Null;
    }
    let small = rng.below(9) as i64 - 3;
    match kind {
        Type::Unknown => Value::Null,
        Type::Boolean => Value::Boolean(rng.one_in(2)),
        Type::Integer => Value::Integer(small),
        // Multiples of 0.25 are also exact in floating point.
        Type::Decimal => Value::Decimal(Decimal(small * 250_000)),
        Type::Time => Value::Time(small * 1_000),
        Type::Text => rng.choose(&["", "a", "A", "ab", "b", "it's"]).into(),
    }
}

/// Generates the three tables, with up to `max_rows` rows each.
pub(crate) fn tables(rng: &mut Rng, max_rows: u64) -> Snapshot {
    let mut all = Snapshot::new();
    for name in TABLES {
        let schema = columns(name);
        let mut rows = Vec::new();
        for _ in 0..rng.below(max_rows + 1) {
            rows.push(schema.columns().iter().map(|column| value(column.kind, rng)).collect());
        }
        all.set(name, Relation::new(schema, rows).expect("rows that fit"));
    }
    all
}

/// Generator of random plans over the generated tables.
pub(crate) struct PlanGenerator<'d> {
    pub(crate) rng: &'d mut Rng,
    /// Number of names generated so far.
    pub(crate) name_count: u32,
}

impl PlanGenerator<'_> {
    fn fresh_name(&mut self, word: &str) -> String {
        self.name_count += 1;
        format!("{word}{}", self.name_count)
    }

    /// Returns a random query with about `size` operators.
    pub(crate) fn query(&mut self, size: u64) -> Query {
        if size <= 1 {
            let alias = self.fresh_name("t");
            return Query::scan_as(&FixedSchemas, self.rng.choose(&TABLES), &alias);
        }
        match self.rng.below(16) {
            0..=3 => {
                let input = self.query(size - 1);
                let predicate = self.predicate(&schema(&input), 2);
                input.filter(predicate)
            }
            4..=5 => {
                let input = self.query(size - 1);
                let columns = self.projection(&schema(&input));
                input.select(columns)
            }
            6..=9 => self.join(size),
            10..=12 => {
                let input = self.query(size - 1);
                self.aggregation(input)
            }
            13 => self.query(size - 1).distinct(),
            14 => self.union(size),
            _ => {
                let input = self.query(size - 1);
                let (take, skip) = (self.rng.below(6), self.rng.below(3));
                self.ordered(input).limit_after(take, skip)
            }
        }
    }

    /// Returns a single-table query, much of which can be pushed down.
    pub(crate) fn single_table_query(&mut self) -> Query {
        let mut query = self.query(1);
        if self.rng.one_in(2) {
            let predicate = self.predicate(&schema(&query), 1);
            query = query.filter(predicate);
        }
        match self.rng.below(6) {
            0 => query.distinct(),
            1 => {
                let columns = self.projection(&schema(&query));
                self.ordered(query.select(columns)).limit(3)
            }
            2 => self.ordered(query).limit_after(4, 2),
            _ => {
                let grouped = self.aggregation(query);
                if self.rng.one_in(2) { self.ordered(grouped).limit(2) } else { grouped }
            }
        }
    }

    /// Sorts `input` by a total order.
    pub(crate) fn ordered(&mut self, input: Query) -> Query {
        let schema = schema(&input);
        let key = |column: &Column, rng: &mut Rng| {
            let key = col(&column.label);
            let key: SortKey = if rng.one_in(2) { key.desc() } else { key.asc() };
            match rng.below(4) {
                0 => key.nulls_first(),
                1 => key.nulls_last(),
                _ => key,
            }
        };
        let mut keys: Vec<SortKey> =
            schema.columns().iter().map(|column| key(column, self.rng)).collect();
        let by = self.rng.below(keys.len() as u64) as usize;
        keys.rotate_left(by);
        input.order_by(keys)
    }

    fn join(&mut self, size: u64) -> Query {
        let left_size = 1 + self.rng.below(size - 1);
        let (left, right) = (self.query(left_size), self.query((size - left_size).max(1)));
        let (a, b) = (schema(&left), schema(&right));
        let both = Schema::of([a.columns(), b.columns()].concat()).expect("fresh names");
        let mut on = Vec::new();
        for _ in 0..=self.rng.below(2) {
            let (x, y) = (self.rng.choose(a.columns()), self.rng.choose(b.columns()));
            if x.kind == y.kind || x.kind.is_number() && y.kind.is_number() {
                on.push(col(&x.label).eq(col(&y.label)));
            }
        }
        if self.rng.one_in(4) || on.is_empty() {
            on.push(self.predicate(&both, 1));
        }
        let on = Expr::all(on);
        if self.rng.one_in(2) { left.join(right, on) } else { left.left_join(right, on) }
    }

    fn union(&mut self, size: u64) -> Query {
        let first = self.query(size / 2);
        let columns = self.projection(&schema(&first));
        let mut all = first.select(columns);
        for _ in 0..=self.rng.below(2) {
            let next = self.query((size / 2).max(1));
            let from = schema(&next);
            let mut columns = Vec::new();
            for column in schema(&all).columns() {
                let expr = self.value(&from, column.kind, 1);
                columns.push(expr.named(&self.fresh_name(stem(&column.label))));
            }
            all = all.union_all(next.select(columns));
        }
        all
    }

    fn projection(&mut self, input: &Schema) -> Vec<Named> {
        let mut columns = Vec::new();
        for _ in 0..=self.rng.below(3) {
            let kind = self.rng.choose(input.columns()).kind;
            let expr = self.value(input, kind, 2);
            let name = self.fresh_name("c");
            columns.push(expr.named(&name));
        }
        columns
    }

    fn aggregation(&mut self, input: Query) -> Query {
        let from = schema(&input);
        let mut keys = Vec::new();
        for _ in 0..self.rng.below(3) {
            let column = self.rng.choose(from.columns());
            let name = self.fresh_name(stem(&column.label));
            let expr = if self.rng.one_in(3) && stem(&column.label) != "avg" {
                self.value(&from, column.kind, 1)
            } else {
                col(&column.label)
            };
            keys.push(expr.named(&name));
        }
        let mut aggregates = Vec::new();
        for _ in 0..=self.rng.below(3) {
            let (aggregate, word) = self.aggregate(&from);
            aggregates.push(aggregate.named(&self.fresh_name(word)));
        }
        let grouped = input.group_by(keys, aggregates);
        if self.rng.one_in(4) {
            let having = self.predicate(&schema(&grouped), 1);
            return grouped.filter(having);
        }
        grouped
    }

    fn aggregate(&mut self, from: &Schema) -> (Aggregate, &'static str) {
        let column = self.rng.choose(from.columns());
        let any = || col(&column.label);
        let word = if stem(&column.label) == "avg" { "avg" } else { "m" };
        match self.rng.below(6) {
            0 => (count_rows(), "n"),
            1 => (count(any()), "n"),
            2 => (min(any()), word),
            3 => (max(any()), word),
            4 => (sum(self.value(from, Type::Integer, 1)), "s"),
            _ => (avg(self.value(from, Type::Integer, 1)), "avg"),
        }
    }

    /// Returns an expression of this type. Averages are compared and passed on, but never used in
    /// arithmetic, because a float cannot represent their millionths exactly.
    fn value(&mut self, from: &Schema, kind: Type, depth: u32) -> Expr {
        let usable = |column: &&Column| column.kind == kind && stem(&column.label) != "avg";
        let columns: Vec<&Column> = from.columns().iter().filter(usable).collect();
        if self.rng.one_in(5) || columns.is_empty() {
            let value = value(kind, self.rng);
            return if value.is_null() { null() } else { lit(value) };
        }
        let column = col(&self.rng.choose(&columns).label);
        if depth == 0 || self.rng.one_in(2) {
            return column;
        }
        let simple = if kind == Type::Decimal { Type::Integer } else { kind };
        let other = self.value(from, simple, depth - 1);
        match (kind, self.rng.below(5)) {
            (Type::Integer, 0) => column + other,
            (Type::Integer, 1) => column - other,
            (Type::Integer, 2) => column * other,
            (Type::Integer, 3) => column / other,
            (Type::Integer, _) => column % other,
            (Type::Decimal, 0) if depth == 1 => column + other,
            (Type::Decimal, 1) if depth == 1 => column - other,
            (Type::Decimal, 2) if depth == 1 => column * other,
            (Type::Boolean, 0..=2) => self.predicate(from, depth - 1),
            (_, 3) => column.or_else(other),
            _ => when(self.predicate(from, depth - 1), column).otherwise(other),
        }
    }

    /// Returns a random predicate over the columns of `from`.
    pub(crate) fn predicate(&mut self, from: &Schema, depth: u32) -> Expr {
        let column = self.rng.choose(from.columns());
        let left = match depth {
            0 => col(&column.label),
            _ => match stem(&column.label) {
                "avg" => col(&column.label),
                _ => self.value(from, column.kind, depth - 1),
            },
        };
        let choice = self.rng.below(if depth == 0 { 8 } else { 12 });
        let mut right = || self.value(from, column.kind, 0);
        match choice {
            0..=1 => left.eq(right()),
            2 => left.ne(right()),
            3 => left.lt(right()),
            4 => left.ge(right()),
            5 => left.is_null(),
            6 => left.is_in([right(), right(), right()]),
            7 => left.between(right(), right()),
            8..=9 => self.predicate(from, depth - 1).and(self.predicate(from, depth - 1)),
            10 => self.predicate(from, depth - 1).or(self.predicate(from, depth - 1)),
            _ => self.predicate(from, depth - 1).not(),
        }
    }
}

/// Strips the table prefix and numeric suffix from a label: `avg12` becomes `avg`.
fn stem(label: &str) -> &str {
    let bare = label.rsplit('.').next().unwrap_or(label);
    bare.trim_end_matches(|c: char| c.is_ascii_digit())
}

#[track_caller]
pub(crate) fn schema(query: &Query) -> Schema {
    query.clone().build().and_then(|plan| plan.schema()).unwrap_or_else(|why| panic!("{why}"))
}

/// The fixed schemas of the generated tables.
struct FixedSchemas;

impl crate::engine::relation::Schemas for FixedSchemas {
    fn columns_of(&self, table: &str) -> Option<Schema> {
        Some(columns(table))
    }
}
