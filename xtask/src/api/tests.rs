//! Tests the API check on small crates that the real rustdoc documents. Like the step, these tests
//! are skipped on another Rust version than that of CI.

use std::collections::BTreeSet;
use std::fs;

use serde_json::json;

use super::items::{Scope, list};
use super::rustdoc::{Crates, FLAGS, used_packages};
use super::{ROOT, additions, require};
use crate::lints::has_ci_rust;
use crate::shell::{self, Shell};

/// Documents a root crate and its dependency `inner`, in a temporary folder with this name.
fn document(name: &str, root: &str, inner: &str) -> Option<Crates> {
    if !has_ci_rust(&Shell::new(".".into())) {
        eprintln!("skipped: rustdoc's JSON may have another format in this Rust version");
        return None;
    }
    let folder = std::env::temp_dir().join(format!("api-{name}-{}", std::process::id()));
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("patternscope.rs"), root).unwrap();
    fs::write(folder.join("inner.rs"), inner).unwrap();
    let shell = Shell::new(folder.clone());
    for (program, args) in [
        ("rustc", "inner.rs --emit metadata --cap-lints allow".to_owned()),
        ("rustdoc", format!("inner.rs {FLAGS}")),
        ("rustdoc", format!("patternscope.rs --extern inner=libinner.rmeta {FLAGS}")),
    ] {
        let mut command = shell.command(program, args.split(' '));
        command.args(["--edition=2024", "--crate-type=lib"]).env("RUSTC_BOOTSTRAP", "1");
        shell::run(&mut command).unwrap();
    }
    let crates = Crates::read(&folder.join("doc"), &[ROOT, "inner"]).unwrap();
    fs::remove_dir_all(&folder).unwrap();
    Some(crates)
}

/// Returns a list with the root crate and these paths in it.
fn lines(paths: &str) -> BTreeSet<String> {
    let paths = paths.split_whitespace().map(|path| format!("{ROOT}::{path}"));
    paths.chain([ROOT.to_owned()]).collect()
}

#[test]
fn members_are_fixed_only_where_a_program_can_list_them_all() {
    let source = "
        #[derive(Clone)] pub struct Open { pub b: u8, pub a: u8 }
        pub struct Closed { pub a: u8, b: u8 }
        pub struct Pair(pub u8, u8);
        pub enum Fixed { Unit, Tuple(u8) }
        #[non_exhaustive] pub enum Growing { Named { a: u8 } }
        pub trait Role { type T; const A: u8; const B: u8 = 1; fn must(&self); fn may() {} }";
    let Some(crates) = document("members", source, "") else { return };
    let expected = "
        Open Open{a,b} Open::a Open::b Closed Closed::a Pair Pair::0
        Fixed Fixed{Tuple,Unit} Fixed::Unit Fixed::Tuple Fixed::Tuple{0} Fixed::Tuple::0
        Growing Growing::Named Growing::Named{a} Growing::Named::a
        Role Role{A,T,must} Role::T Role::A Role::B Role::must/1 Role::may/0";
    assert_eq!(list(&crates, Scope::Documented), lines(expected));
}

#[test]
fn reexports_and_aliases_are_followed_into_other_crates() {
    let inner = "
        pub mod time { pub struct Clock; impl Clock { pub fn tick(&self) {} fn private() {} } }
        pub fn not_exported() {}";
    let root = "
        pub use inner::time::Clock as Watch;
        pub mod all { pub use inner::time::*; }
        pub type Dial = inner::time::Clock;
        pub use std::rc::Rc;";
    let Some(crates) = document("reexports", root, inner) else { return };
    let expected = "Watch Watch::tick/1 all all::Clock all::Clock::tick/1 Dial Dial::tick/1 Rc";
    assert_eq!(list(&crates, Scope::Documented), lines(expected));
}

#[test]
fn each_breaking_change_is_named_and_stops_a_release() {
    let source = "
        pub fn kept() {}
        pub fn renamed() {}
        pub fn longer(a: u8, added: u8) {}
        pub struct Point { pub x: u8, added: u8 }
        pub enum Vote { Yes, #[doc(hidden)] Added }
        #[non_exhaustive] pub enum Tone { Good }
        pub trait Role { fn added(); }";
    let Some(crates) = document("breaking", source, "") else { return };
    let broken = "Point{x} Role{} Tone{Good} Vote{Yes} longer/1 original/0";
    let released = lines(&format!("kept/0 Point::x Vote::Yes {broken}"));
    let error = require(&released, &crates).unwrap_err();
    let named: Vec<_> =
        error.lines().filter_map(|it| it.strip_prefix("  patternscope::")).collect();
    assert_eq!(named.join(" "), broken);
    assert!(additions(&released, &crates).is_err());
}

#[test]
fn a_hidden_alias_keeps_a_name_but_only_new_documented_items_are_recorded() {
    let source = "
        pub fn renamed() {}
        #[doc(hidden)] pub use renamed as original;
        #[doc(hidden)] pub use renamed as shortcut;
        #[doc(hidden)] pub mod internal { pub fn helper() {} }
        pub struct Clock;
        #[doc(hidden)] impl Clock { pub fn reset() {} }";
    let Some(crates) = document("hidden", source, "") else { return };
    let added = additions(&lines("original/0 Clock"), &crates);
    assert_eq!(added.as_deref(), Ok("patternscope::renamed/0\n"));
}

#[test]
fn only_the_workspace_packages_that_the_root_links_are_documented() {
    let metadata = json!({ "packages": [
        { "name": "sim", "dependencies": [{ "name": "serde" }] },
        { "name": "lesson", "dependencies": [{ "name": "sim" }, { "name": "sim" }] },
        { "name": "fake" },
        { "name": "page", "dependencies": [{ "name": ROOT }] },
        { "name": ROOT, "dependencies": [{ "name": "lesson" }, { "name": "fake", "kind": "dev" }] },
    ] });
    assert_eq!(used_packages(&metadata), [ROOT, "lesson", "sim"]);
}
