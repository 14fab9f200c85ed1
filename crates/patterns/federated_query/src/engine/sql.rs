//! Turns a query plan into the SQL that the **Plan** panel shows: one SELECT statement that SQLite
//! accepts, with its line breaks, nested subqueries and quoted names. Expressions are formatted in
//! `relation/display.rs`.
//!
//! ```
//! # testing::facade!(federated_query);
//! use patternscope::patterns::federated_query::plan::Query;
//! use patternscope::patterns::federated_query::relation::{Relation, Schema, Snapshot, Type, col};
//! use patternscope::patterns::federated_query::sql::sql;
//!
//! let emp = Schema::new(&[("ename", Type::Text), ("sal", Type::Integer)]);
//! let tables = Snapshot::new().with("emp", Relation::empty(emp));
//! let rich = Query::scan_as(&tables, "emp", "e").filter(col("sal").gt(2000)).select(["ename"]);
//! assert_eq!(sql(&rich.build().unwrap()), "SELECT e.ename\nFROM emp AS e\nWHERE e.sal > 2000");
//! ```
//!
//! Consecutive operators are merged into one query block (a single SELECT) as long as they follow
//! the order in which SQL evaluates its clauses. A projection usually merges too, because it only
//! changes the select list. When an operator cannot be merged, the block so far becomes a subquery
//! in the FROM clause of a new block.
//!
//! In SQLite, decimals are REAL, booleans are 0 and 1, and times are integer microseconds.
//!
//! A plan refers to a column by a label, such as `e.ename`. In the SQL result, that column is named
//! `ename`, or `e_ename` if another column is also called `ename`.

use super::plan::{Join, JoinKind, Plan, Scan, Window};
use super::relation::{Aggregate, Expr, Name, Named, Schema, unqualified};

/// Returns the plan as a SELECT statement, with one clause per line.
pub fn sql(plan: &Plan) -> String {
    block(plan, &mut 0).to_sql()
}

/// Returns the SQL names of a result's columns, in order.
pub fn column_names(schema: &Schema) -> Vec<String> {
    let labels: Vec<Name> = schema.columns().iter().map(|column| column.label.clone()).collect();
    names(&labels)
}

fn names(labels: &[Name]) -> Vec<String> {
    let unique = |name: &str| labels.iter().filter(|label| unqualified(label) == name).count() == 1;
    let name = |label: &Name| {
        if unique(unqualified(label)) {
            unqualified(label).to_string()
        } else {
            label.replace('.', "_")
        }
    };
    labels.iter().map(name).collect()
}

/// Returns a name as an SQL identifier, quoted if it is a keyword or not a plain identifier.
pub fn quoted(name: &str) -> String {
    // Keywords that SQLite or other databases do not accept as identifiers.
    const KEYWORDS: &str = "add all alter and as asc autoincrement between by case cast check \
        collate commit constraint create cross default deferrable delete desc distinct drop else \
        end escape except exists false foreign from full group having in index indexed inner \
        insert intersect into is isnull join left limit natural not nothing notnull null offset on \
        or order outer primary references returning right select set table then to transaction \
        true union unique update using values when where";
    let word = |c: char| c.is_ascii_alphanumeric() || c == '_';
    let plain = name.chars().all(word) && name.starts_with(|c: char| c.is_ascii_alphabetic());
    let is_keyword = KEYWORDS.split(' ').any(|word| word.eq_ignore_ascii_case(name));
    if plain && !is_keyword {
        name.to_string()
    } else {
        format!("\"{}\"", name.replace('"', "\"\""))
    }
}

/// A query block (one SELECT) under construction.
struct Block {
    /// The SQL expression for each output label.
    columns: Vec<(Name, SqlExpr)>,
    from: String,
    /// The names of the tables in FROM.
    aliases: Vec<Name>,
    filters: Vec<String>,
    groups: Option<Vec<String>>,
    havings: Vec<String>,
    distinct: Distinct,
    order: Vec<(String, &'static str)>,
    window: Option<Window>,
    /// Whether the select list is `*`, meaning all columns of the only table in FROM.
    list: SelectList,
    /// The block's complete SQL if it is a union to which no further operator has been applied.
    /// Such a union is printed as is, without a surrounding SELECT.
    union_sql: Option<String>,
}

/// The SQL expression for a label.
#[derive(Clone)]
struct SqlExpr {
    sql: String,
    kind: ExprKind,
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum ExprKind {
    /// A column of a table in FROM.
    Plain,
    /// An aggregate, which needs no parentheses as an operand.
    Aggregate,
    /// Any other computed expression.
    Computed,
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum SelectList {
    Star,
    Columns,
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum Distinct {
    Yes,
    No,
}

fn block(plan: &Plan, nested: &mut u32) -> Block {
    match plan {
        Plan::Scan(scan) => Block::scan(scan),
        Plan::Nothing(schema) => {
            let labels: Vec<Name> = schema.columns().iter().map(|c| c.label.clone()).collect();
            let nulls: Vec<String> =
                names(&labels).iter().map(|name| format!("NULL AS {}", quoted(name))).collect();
            Block::of(&format!("SELECT {} WHERE FALSE", nulls.join(", ")), &labels, nested)
        }
        Plan::Filter(input, predicate) => {
            let mut block = block(input, nested);
            if block.window.is_some() {
                block = block.into_subquery(nested);
            }
            let condition = block.render_conjunct(predicate);
            let grouped = block.groups.is_some();
            let clause = if grouped { &mut block.havings } else { &mut block.filters };
            clause.push(condition);
            block.union_sql = None;
            block
        }
        Plan::Project(input, columns) => block(input, nested).project(columns, nested),
        Plan::Join(join) => join_block(join, nested),
        Plan::Aggregate(input, keys, aggregates) => {
            block(input, nested).aggregate(keys, aggregates, nested)
        }
        Plan::Sort(input, keys) => {
            let mut block = block(input, nested);
            if block.window.is_some() {
                block = block.into_subquery(nested);
            }
            let mut order: Vec<_> = keys
                .iter()
                .map(|key| (block.render_expr(&key.expr).sql, key.modifiers()))
                .collect();
            // Keep the earlier sort keys as tie-breakers, because the sort is stable.
            order.append(&mut block.order);
            Block { order, union_sql: None, ..block }
        }
        Plan::Limit(input, window) => {
            let block = block(input, nested);
            let window = block.window.map_or(*window, |inner| compose_windows(inner, *window));
            Block { window: Some(window), union_sql: None, ..block }
        }
        Plan::Distinct(input) => {
            let mut block = block(input, nested);
            if block.window.is_some() || !block.order.is_empty() {
                block = block.into_subquery(nested);
            }
            Block { distinct: Distinct::Yes, union_sql: None, ..block }
        }
        Plan::Union(branches) => union(branches, nested),
    }
}

/// Composes two nested LIMIT/OFFSET clauses into one.
fn compose_windows(inner: Window, outer: Window) -> Window {
    let remaining = match inner.take {
        Window::ALL => Window::ALL,
        take => take.saturating_sub(outer.skip),
    };
    Window { skip: inner.skip.saturating_add(outer.skip), take: remaining.min(outer.take) }
}

fn join_block(join: &Join, nested: &mut u32) -> Block {
    let is_joinable = |block: &Block| block.groups.is_none() && block.has_no_modifiers();
    let (mut left, mut right) = (block(&join.left, nested), block(&join.right, nested));
    if !is_joinable(&left) {
        left = left.into_subquery(nested);
    }
    // In a left join, a right side with computed columns must become a subquery. Otherwise those
    // columns would be computed after the join, and might not be NULL for an unmatched row.
    let computed = right.columns.iter().any(|(_, text)| text.kind != ExprKind::Plain);
    let pads_computed = join.kind == JoinKind::Left && computed;
    let clash = right.aliases.iter().any(|alias| left.aliases.contains(alias));
    if !is_joinable(&right) || right.aliases.len() > 1 || pads_computed || clash {
        right = right.into_subquery(nested);
    }
    left.columns.append(&mut right.columns);
    let mut on: Vec<String> =
        join.on.conjuncts().iter().map(|part| left.render_conjunct(part)).collect();
    match join.kind {
        JoinKind::Inner => left.filters.append(&mut right.filters),
        JoinKind::Left => on.append(&mut right.filters),
    }
    let keyword = if join.kind == JoinKind::Inner { "JOIN" } else { "LEFT JOIN" };
    let on = if on.is_empty() { "TRUE".to_string() } else { on.join(" AND ") };
    left.from = format!("{}\n{keyword} {} ON {on}", left.from, right.from);
    left.aliases.append(&mut right.aliases);
    left.list = SelectList::Columns;
    left.union_sql = None;
    left
}

fn union(branches: &[Plan], nested: &mut u32) -> Block {
    let mut texts = Vec::new();
    let mut labels: Vec<Name> = Vec::new();
    for branch in branches {
        let mut block = block(branch, nested);
        if !block.order.is_empty() || block.window.is_some() {
            block = block.into_subquery(nested);
        }
        if labels.is_empty() {
            labels = block.columns.iter().map(|(label, _)| label.clone()).collect();
        }
        texts.push(block.to_sql());
    }
    let text = texts.join("\nUNION ALL\n");
    let mut block = Block::of(&text, &labels, nested);
    block.union_sql = Some(text);
    block
}

impl Block {
    fn scan(scan: &Scan) -> Block {
        let labels: Vec<Name> = scan.schema.columns().iter().map(|c| c.label.clone()).collect();
        let alias = quoted(&scan.alias);
        let from = if scan.alias == scan.table {
            quoted(&scan.table)
        } else {
            format!("{} AS {alias}", quoted(&scan.table))
        };
        Block::over(from, &scan.alias, &labels)
    }

    /// Returns a block over a single FROM item with these labels.
    fn over(from: String, alias: &str, labels: &[Name]) -> Block {
        let text = |name: String| {
            let sql = format!("{}.{}", quoted(alias), quoted(&name));
            SqlExpr { sql, kind: ExprKind::Plain }
        };
        let columns = labels.iter().cloned().zip(names(labels).into_iter().map(text)).collect();
        Block {
            columns,
            from,
            aliases: vec![alias.into()],
            filters: Vec::new(),
            groups: None,
            havings: Vec::new(),
            distinct: Distinct::No,
            order: Vec::new(),
            window: None,
            list: SelectList::Star,
            union_sql: None,
        }
    }

    /// Returns a block whose FROM clause is the subquery `select`. `nested` counts the subqueries
    /// so far, to give each a unique alias.
    fn of(select: &str, labels: &[Name], nested: &mut u32) -> Block {
        *nested += 1;
        let alias = format!("nested_{nested}");
        let from = format!("(\n  {}\n) AS {alias}", select.replace('\n', "\n  "));
        Block::over(from, &alias, labels)
    }

    /// Wraps this block as a subquery in the FROM clause of a new block.
    fn into_subquery(self, nested: &mut u32) -> Block {
        let labels: Vec<Name> = self.columns.iter().map(|(label, _)| label.clone()).collect();
        Block::of(&self.to_sql(), &labels, nested)
    }

    /// Returns whether the block has no DISTINCT, ORDER BY or LIMIT.
    fn has_no_modifiers(&self) -> bool {
        self.distinct == Distinct::No && self.order.is_empty() && self.window.is_none()
    }

    /// Renders an expression over this block's labels.
    fn render_expr(&self, expr: &Expr) -> SqlExpr {
        let found = |label: &str| self.columns.iter().find(|(other, _)| **other == *label);
        if let Expr::Column(label) = expr
            && let Some((_, text)) = found(label)
        {
            return text.clone();
        }
        let mut sql = String::new();
        expr.write(&mut sql, &|label| match found(label) {
            Some((_, text)) if text.kind == ExprKind::Computed => format!("({})", text.sql),
            Some((_, text)) => text.sql.clone(),
            None => quoted(label),
        });
        SqlExpr { sql, kind: ExprKind::Computed }
    }

    /// Renders an expression as an operand of AND, with parentheses if it is an OR.
    fn render_conjunct(&self, expr: &Expr) -> String {
        let text = self.render_expr(expr).sql;
        if matches!(expr, Expr::Or(_)) { format!("({text})") } else { text }
    }

    fn project(mut self, columns: &[Named], nested: &mut u32) -> Block {
        let is_scalar_aggregate = self.groups.as_ref().is_some_and(Vec::is_empty);
        if self.distinct == Distinct::Yes || is_scalar_aggregate {
            self = self.into_subquery(nested);
        }
        let column = |named: &Named| (named.name.clone(), self.render_expr(&named.expr));
        let columns = columns.iter().map(column).collect();
        Block { columns, list: SelectList::Columns, union_sql: None, ..self }
    }

    fn aggregate(mut self, keys: &[Named], aggregates: &[Aggregate], nested: &mut u32) -> Block {
        if self.groups.is_some() || self.window.is_some() || self.distinct == Distinct::Yes {
            self = self.into_subquery(nested);
        }
        // The order of rows within a group is irrelevant.
        self.order.clear();
        let mut columns = Vec::new();
        let mut groups = Vec::new();
        for key in keys {
            let text = self.render_expr(&key.expr);
            groups.push(avoid_ordinal(&text.sql));
            columns.push((key.name.clone(), text));
        }
        for aggregate in aggregates {
            let argument =
                aggregate.argument.as_ref().map(|argument| self.render_expr(argument).sql);
            let argument = argument.unwrap_or_else(|| "*".to_string());
            let sql = aggregate.to_sql(&argument);
            columns.push((aggregate.name.clone(), SqlExpr { sql, kind: ExprKind::Aggregate }));
        }
        Block { columns, groups: Some(groups), list: SelectList::Columns, union_sql: None, ..self }
    }

    /// Renders the block as SQL.
    fn to_sql(&self) -> String {
        if let Some(union_sql) = &self.union_sql {
            return union_sql.clone();
        }
        let labels: Vec<Name> = self.columns.iter().map(|(label, _)| label.clone()).collect();
        let names = names(&labels);
        let column = |((_, text), name): (&(Name, SqlExpr), &String)| {
            let name = quoted(name);
            let own = text.kind == ExprKind::Plain && text.sql.ends_with(&format!(".{name}"));
            if own { text.sql.clone() } else { format!("{} AS {name}", text.sql) }
        };
        let listed = match self.list {
            SelectList::Star => "*".to_string(),
            SelectList::Columns => {
                self.columns.iter().zip(&names).map(column).collect::<Vec<_>>().join(", ")
            }
        };
        let mut sql = String::from("SELECT ");
        sql.push_str(if self.distinct == Distinct::Yes { "DISTINCT " } else { "" });
        sql.push_str(&listed);
        sql.push_str("\nFROM ");
        sql.push_str(&self.from);
        let mut clause = |keyword: &str, parts: &[String], between: &str| {
            if !parts.is_empty() {
                sql.push_str(&format!("\n{keyword} {}", parts.join(between)));
            }
        };
        clause("WHERE", &self.filters, " AND ");
        clause("GROUP BY", self.groups.as_deref().unwrap_or_default(), ", ");
        clause("HAVING", &self.havings, " AND ");
        let key = |(sql, modifiers): &(String, &'static str)| {
            // Sort by the output alias if the key is a computed output column.
            let own = self.columns.iter().position(|(_, text)| text.sql == *sql);
            match own.filter(|at| self.columns[*at].1.kind != ExprKind::Plain) {
                Some(at) => format!("{}{modifiers}", quoted(&names[at])),
                None => format!("{}{modifiers}", avoid_ordinal(sql)),
            }
        };
        clause("ORDER BY", &self.order.iter().map(key).collect::<Vec<_>>(), ", ");
        if let Some(window) = self.window {
            // In SQLite, `LIMIT -1` means no limit.
            let take = i64::try_from(window.take).unwrap_or(-1);
            let mut parts = vec![take.to_string()];
            if window.skip > 0 {
                parts.push(format!("OFFSET {}", window.skip));
            }
            clause("LIMIT", &parts, " ");
        }
        sql
    }
}

/// Wraps an integer literal in a CAST, because GROUP BY and ORDER BY would read a bare integer as a
/// column position.
fn avoid_ordinal(sql: &str) -> String {
    match sql.parse::<i64>() {
        Ok(number) => format!("CAST({number} AS INTEGER)"),
        Err(_) => sql.to_string(),
    }
}
