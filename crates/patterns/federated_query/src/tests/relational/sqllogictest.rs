//! Queries from sqllogictest (Hipp et al., since 2008) with their published results. Long results
//! are published as a digest of their values, one per line.
//!
//! Subqueries are rewritten as joins: the mean of all rows is joined to every row, and rows that
//! satisfy a condition are counted by grouping.

use super::sqlite::{assert_agrees, database};
use crate::engine::plan::Query;
use crate::engine::relation::{
    Expr, Named, Relation, Schema, Snapshot, Type, Value, avg, col, count, count_rows, lit, max,
    min, null, sum, when,
};
use md5::{Digest, Md5};

/// The table of `select1.test`. Each row is a permutation of five consecutive numbers.
const T1: &str = "104|100|102|101|103\n107|105|106|108|109\n111|112|113|114|110
115|118|119|116|117\n121|124|123|122|120\n127|129|125|128|126
131|130|134|133|132\n138|139|137|136|135\n142|143|141|140|144
149|145|147|148|146\n153|151|150|154|152\n159|158|155|156|157
163|160|161|164|162\n168|167|166|169|165\n174|170|172|171|173
179|175|176|178|177\n182|181|184|183|180\n188|186|187|185|189
191|194|193|190|192\n199|198|195|196|197\n201|200|202|203|204
205|206|208|207|209\n213|211|214|212|210\n216|218|215|217|219
220|223|224|222|221\n229|228|225|226|227\n234|232|231|233|230
239|236|235|238|237\n243|240|244|241|242\n245|249|247|248|246";

fn t1() -> Snapshot {
    let columns = ["a", "b", "c", "d", "e"].map(|name| (name, Type::Integer));
    Snapshot::new().with("t1", Relation::read(Schema::new(&columns), T1).expect("numbers"))
}

fn numbers<const N: usize>() -> [Expr; N] {
    ["a", "b", "c", "d", "e"][..N]
        .iter()
        .map(|name| col(&format!("t1.{name}")))
        .collect::<Vec<_>>()
        .try_into()
        .expect("N of them")
}

/// Returns the weighted sum `a + b*2 + c*3 …` of the first `N` columns.
fn weighted<const N: usize>() -> Expr {
    let terms = (1..).zip(numbers::<N>()).map(|(weight, number)| number * weight);
    terms.reduce(|all, next| all + next).expect("a term")
}

fn row_mean() -> Expr {
    let [a, b, c, d, e] = numbers();
    (a + b + c + d + e) / 5
}

fn level() -> Expr {
    let [a, b] = numbers();
    when(a.clone().lt(b.clone() - 3), 111)
        .when(a.clone().le(b.clone()), 222)
        .when(a.lt(b + 3), 333)
        .otherwise(444)
}

fn successor_case() -> Expr {
    let [a, b, c, d, e] = numbers();
    let next = || a.clone() + 1;
    let first = when(next().eq(b), 111).when(next().eq(c), 222);
    first.when(next().eq(d), 333).when(next().eq(e), 444).otherwise(555)
}

/// `CASE WHEN c > (SELECT avg(c) FROM t1) THEN a*2 ELSE b*10 END`
fn above_mean() -> Expr {
    let [a, b, c] = numbers();
    when(c.gt(col("mean")), a * 2).otherwise(b * 10)
}

fn between(value: Expr, low: Expr, high: Expr) -> Expr {
    value.between(low, high)
}

/// Extends each row with the mean of c, the number of rows with a smaller b (`below`), and the
/// number with a larger c and a smaller d (`beyond`).
fn with_subquery_columns(tables: &Snapshot) -> Query {
    let [a, b, c, d, e] = numbers();
    let scan = |alias| Query::scan_as(tables, "t1", alias);
    let row = || [a.clone(), b.clone(), c.clone(), d.clone(), e.clone(), col("mean")];
    scan("t1")
        .cross_join(scan("m").aggregate([avg(col("m.c")).named("mean")]))
        .left_join(scan("x"), col("x.b").lt(b.clone()))
        .group_by(row(), [count(col("x.b")).named("below")])
        .left_join(scan("y"), col("y.c").gt(c.clone()).and(col("y.d").lt(d.clone())))
        .group_by([&row()[..], &[col("below")]].concat(), [count(col("y.c")).named("beyond")])
}

/// Formats a value for a sqllogictest column of type I (integer) or R (real).
fn format_value(value: &Value, kind: char) -> String {
    match (value, kind) {
        (Value::Integer(number), 'R') => format!("{number}.000"),
        (other, _) => other.to_string(),
    }
}

/// Asserts that the values, in this order, match the published result: `30 values hashing to …`.
#[track_caller]
fn check(kinds: &str, rows: Query, columns: &[Expr], order: &[usize], published: &str) {
    let name = |at: usize| format!("v{at}");
    let columns = (1..).zip(columns).map(|(at, expr)| expr.clone().named(&name(at)));
    let chosen = rows.select(columns.collect::<Vec<Named>>());
    let plan = chosen.order_by(order.iter().map(|at| col(&name(*at)))).build().expect("a plan");
    let tables = t1();
    let answer = assert_agrees(&database(&tables), &tables, &plan);
    let values = answer.rows().iter().flat_map(|row| row.iter().zip(kinds.chars()));
    let text: String = values.map(|(value, kind)| format_value(value, kind) + "\n").collect();
    let found = format!("{} values hashing to {}", text.lines().count(), md5(&text));
    assert_eq!(found, published);
}

#[test]
fn select1_has_the_published_digests() {
    let tables = t1();
    let all = || with_subquery_columns(&tables);
    let [a, b, c, d, e] = &numbers::<5>();
    let v = |expr: &Expr| expr.clone();
    let (below, beyond) = (|| col("below"), || col("beyond"));
    let near = || between(v(c), v(b) - 2, v(d) + 2);
    let far = || between(v(d), lit(110), lit(150)).not();
    let aside = || v(e).gt(v(c)).or(v(e).lt(v(d)));
    check(
        "I",
        all(),
        &[above_mean()],
        &[1],
        "30 values hashing to 3c13dee48d9356ae19af2515e05e6b54",
    );
    check(
        "IR",
        all(),
        &[weighted::<5>(), row_mean()],
        &[1, 2],
        "60 values hashing to 010239dc0b8e04fa7aa927551a6a231f",
    );
    check(
        "IIIRI",
        all().filter(aside().and(v(d).gt(v(e))).and(below().gt(0))),
        &[weighted::<5>(), level(), (v(b) - v(c)).abs(), row_mean(), weighted::<3>()],
        &[4, 2, 1, 3, 5],
        "80 values hashing to d521bd8b9808333cf03a5a59692a240b",
    );
    check(
        "IIIII",
        all().filter(far().or(near()).or(aside())),
        &[v(c), v(d) - v(e), successor_case(), weighted::<4>(), v(e)],
        &[1, 5, 3, 2, 4],
        "145 values hashing to 1e4da6adbf79506920a0b1e379d830d8",
    );
    check(
        "IIII",
        all().filter(v(c).le(v(d) - 2).or(v(c).ge(v(d) + 2))),
        &[weighted::<4>(), successor_case(), beyond(), v(c)],
        &[4, 2, 1, 3],
        "60 values hashing to a2af299d7b2197866b7c8f6854b77ab5",
    );
    check(
        "IIIIIII",
        all().filter(below().gt(0).or(v(b).gt(v(c))).or(far())),
        &[
            successor_case(),
            level(),
            weighted::<4>(),
            weighted::<3>(),
            v(c),
            above_mean(),
            (v(b) - v(c)).abs(),
        ],
        &[4, 1, 5, 2, 6, 3, 7],
        "210 values hashing to a259991ed1248a55a07838ce36a7c257",
    );
    check(
        "IIIII",
        all().filter(near().or(v(c).gt(v(d)))),
        &[beyond(), v(d), weighted::<4>(), v(a) - v(b), below()],
        &[3, 5, 4, 1, 2],
        "125 values hashing to 58b4ab36ed442f3837188b38cd02486a",
    );
}

/// Repeats one query of the previous test with a real EXISTS operator, which must not duplicate
/// rows.
#[test]
fn exists_is_a_count_that_is_not_zero() {
    let tables = t1();
    let scan = |alias| Query::scan_as(&tables, "t1", alias);
    let [a, b, c, d, e] = numbers();
    let found = scan("t1").where_exists(scan("x"), col("x.b").lt(b.clone()));
    let aside = e.clone().gt(c.clone()).or(e.clone().lt(d.clone()));
    check(
        "IIIRI",
        found.filter(aside.and(d.gt(e))),
        &[weighted::<5>(), level(), (b - c).abs(), row_mean(), weighted::<3>()],
        &[4, 2, 1, 3, 5],
        "80 values hashing to d521bd8b9808333cf03a5a59692a240b",
    );
    let smallest = scan("t1").where_not_exists(scan("x"), col("x.b").lt(col("t1.b")));
    assert_eq!(
        smallest
            .select([a])
            .build()
            .map(|plan| assert_agrees(&database(&tables), &tables, &plan).to_string()),
        Ok("104\n".to_string())
    );
}

fn aggregates() -> Snapshot {
    let columns = ["col0", "col1", "col2"].map(|name| (name, Type::Integer));
    let table = |rows| Relation::read(Schema::new(&columns), rows).expect("numbers");
    Snapshot::new()
        .with("tab0", table("97|1|99\n15|81|47\n87|21|10"))
        .with("tab1", table("51|14|96\n85|5|59\n91|47|68"))
        .with("tab2", table("64|77|40\n75|67|58\n46|51|23"))
}

/// Cases from `random/aggregates/slt_good_0.test`: signs, division, and NULL in unusual positions.
#[test]
fn random_aggregates_have_the_published_rows() {
    let tables = aggregates();
    let tab = |number: u8| Query::scan_as(&tables, &format!("tab{number}"), "t");
    let [x, y, z] = [|| col("t.col0"), || col("t.col1"), || col("t.col2")];
    let one = |query: Query, expr: Expr| query.select([expr.named("v")]);
    let database = database(&tables);
    for (query, published) in [
        (one(tab(0), lit(20) / -97).distinct(), "0"),
        (one(tab(1), -z() / -46).distinct(), "1 2"),
        (one(tab(0), x() / -y()), "-4 -97 0"),
        (one(tab(1), lit(34) / -y() + z()), "53 68 94"),
        (one(tab(1), lit(-62) + y() / -x()), "-62 -62 -62"),
        (one(tab(1), -y() / -x() * 36 * z()), "0 0 0"),
        (one(tab(2), x() + y() * x()), "2392 4992 5100"),
        (one(tab(0).aggregate([sum(-x()).named("s")]), col("s")), "-199"),
        (one(tab(2).aggregate([count_rows().named("n")]), lit(45) / -col("n")), "-15"),
        (
            one(
                tab(0).aggregate([min(x()).named("m"), count_rows().named("n")]),
                col("m") + 41 + col("n") * -48,
            ),
            "-88",
        ),
        (one(tab(1).aggregate([max(lit(7)).named("m")]), -col("m") * 53), "-371"),
        (
            one(
                tab(0).filter(null().is_null().not()).aggregate([count_rows().named("n")]),
                col("n") * -88,
            ),
            "0",
        ),
        (one(tab(0).filter((-y()).ge(null()).not()), y()), ""),
        (one(tab(1).filter(null().le(43).not()), y()), ""),
        (one(tab(1).filter(null().between(66, x()).not()), y()), ""),
        (one(tab(0).filter(null().not_in([z(), -z() * 87])), y()), ""),
        (one(tab(1).filter(lit(69).gt(null()).not()), y()), ""),
        (one(tab(1).filter((-y()).between(-x(), null()).not()), y()), ""),
        (one(tab(2).filter((-z() + y()).is_not_null()), x()), "46 64 75"),
    ] {
        let plan = query.build().expect("a plan");
        let answer = assert_agrees(&database, &tables, &plan).to_string();
        // Published rows are sorted as text.
        let mut found: Vec<&str> = answer.lines().collect();
        found.sort();
        assert_eq!(found.join(" "), published, "{plan:?}");
    }
}

/// Returns the MD5 digest in hexadecimal, which is how sqllogictest publishes long results.
fn md5(text: &str) -> String {
    Md5::digest(text).iter().map(|byte| format!("{byte:02x}")).collect()
}

#[test]
fn md5_matches_the_examples_of_rfc_1321() {
    assert_eq!(md5(""), "d41d8cd98f00b204e9800998ecf8427e");
    assert_eq!(md5("message digest"), "f96b697d7cb7938d525a2f31aaf161d0");
}
