//! Query planning and evaluation.
//!
//! A logical plan ([`Plan`], built by [`Query`]) says what a query computes. The [`Catalog`] says
//! which data source holds which rows. From these two, the planner makes a physical plan
//! ([`Federated`]), which says what each source runs and how the results are combined.
//!
//! This example runs a query over tables that you define:
//!
//! ```
//! # testing::facade!(federated_query);
//! use patternscope::patterns::federated_query::plan::{Query, evaluate};
//! use patternscope::patterns::federated_query::relation::*;
//!
//! let emp = Schema::new(&[("name", Type::Text), ("sal", Type::Integer), ("dept", Type::Integer)]);
//! let emp = Relation::read(emp, "CLARK|2450|10\nKING|5000|10\nMILLER|1300|10\nSMITH|800|20")?;
//! let tables = Snapshot::new().with("emp", emp);
//! let plan = Query::scan(&tables, "emp")
//!     .group_by(["dept"], [count_rows(), sum(col("sal")).named("total"), avg(col("sal"))])
//!     .order_by([col("total").desc()])
//!     .build()?;
//! assert_eq!(evaluate(&plan, &tables)?.to_string(), "10|3|8750|2916.666667\n20|1|800|800.00\n");
//! # Ok::<(), Error>(())
//! ```
//!
//! [`evaluate`] runs a plan locally, a [`Cursor`] runs it incrementally, and [`federate`]
//! distributes a plan over the sources. [`Lineage`] tracks the origin of each row, and
//! [`sql`](super::sql::sql) renders a plan as SQL. [`relation`](super::relation) documents the
//! value types and NULL semantics.
//!
//! The table shows the builder step for each SQL clause:
//!
//! | SQL | step |
//! |---|---|
//! | `FROM emp AS e` | `Query::scan_as(&tables, "emp", "e")` |
//! | `WHERE`, `HAVING` | [`filter`](Query::filter) before or after the groups |
//! | `SELECT sal * 12 AS pay` | `select([(col("sal") * 12).named("pay")])` |
//! | `SELECT DISTINCT` | [`distinct`](Query::distinct) |
//! | `JOIN`, `LEFT JOIN` | [`join`](Query::join), [`left_join`](Query::left_join) |
//! | `RIGHT`, `FULL`, `CROSS JOIN` | `right_join`, `full_join`, `cross_join` |
//! | `GROUP BY deptno` | `group_by(["deptno"], [count_rows().named("n"), avg(col("sal"))])` |
//! | no `GROUP BY` | `aggregate([sum(col("sal"))])` |
//! | `ORDER BY sal DESC NULLS FIRST` | `order_by([col("sal").desc().nulls_first()])` |
//! | `LIMIT 3 OFFSET 2` | `limit_after(3, 2)` |
//! | `UNION ALL`, `UNION`, `INTERSECT`, `EXCEPT` | `union_all`, `union`, `intersect`, `except` |
//! | `x IN (SELECT …)`, `NOT IN` | `where_in`, `where_not_in` |
//! | `EXISTS (SELECT …)`, `NOT EXISTS` | `where_exists`, `where_not_exists` |
//! | `(SELECT AVG(sal) FROM emp)` as a value | `cross_join(emp.aggregate([avg(col("sal"))]))` |
//!
//! A plain string is a column name in `select`, `group_by` and `order_by`, but it is a literal
//! everywhere else. To mix named and unnamed expressions in one `select`, write
//! `select([col("ename").into(), (col("sal") * 12).named("pay")])`. A scan labels each column with
//! the table's alias, as in `e.sal`. You can write just `sal` if that name is unambiguous.
//!
//! For an invalid query, [`build`](Query::build) returns an [`Error`](super::relation::Error) with
//! a readable message:
//!
//! ```
//! # testing::facade!(federated_query);
//! # use patternscope::patterns::federated_query::plan::{Query, evaluate};
//! # use patternscope::patterns::federated_query::relation::*;
//! # let emp = Schema::new(&[("ename", Type::Text), ("deptno", Type::Integer)]);
//! # let dept = Schema::new(&[("deptno", Type::Integer), ("dname", Type::Text)]);
//! # let tables = Snapshot::new()
//! #     .with("emp", Relation::read(emp, "KING|10")?)
//! #     .with("dept", Relation::read(dept, "10|ACCOUNTING\n40|OPERATIONS")?);
//! let all = Query::scan_as(&tables, "dept", "d")
//!     .left_join(Query::scan_as(&tables, "emp", "e"), col("d.deptno").eq(col("e.deptno")));
//! let names = all.clone().select(["dname", "ename"]).build()?;
//! assert_eq!(evaluate(&names, &tables)?.to_string(), "ACCOUNTING|KING\nOPERATIONS|NULL\n");
//!
//! let wrong = all.filter(col("wage").gt(1)).build().unwrap_err().to_string();
//! assert!(wrong.starts_with("there is no column wage"));
//! # Ok::<(), Error>(())
//! ```

mod aggregate_pushdown;
mod build;
mod cardinality;
mod catalog;
mod cost_model;
mod derived;
mod evaluate;
mod federate;
mod fingerprint;
mod hash_aggregate;
mod hash_join;
mod join_strategy;
mod lineage;
mod logical;
mod merge_sort;
mod operator;
mod options;
mod parts;
mod physical;
mod placement;
mod rules;

pub use build::Query;
pub use cardinality::Estimate;
pub use catalog::{
    Abilities, Catalog, ColumnStatistics, Filters, Fragment, Operation, Range, Replica, Source,
    SourceId, Statistics, Table,
};
pub use evaluate::{Cursor, Progress, evaluate};
pub use federate::{alternatives, federate};
pub use lineage::Lineage;
pub use logical::{Direction, Join, JoinKind, Nulls, Plan, Scan, SortKey, Window};
pub use options::{Execution, JoinChoice, Mistake, Options};
pub use physical::{Bind, Decision, Federated, Node, Rule, Site, Sources, SubQuery};
