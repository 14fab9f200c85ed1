//! Lists everything that a program can name through the root crate, following re-exports and type
//! aliases. Types in signatures and implemented traits are not listed.
//!
//! | Line | A program can |
//! |---|---|
//! | `path` | Name the item |
//! | `path/2` | Call the function with 2 arguments, counting `self` |
//! | `path{a,b}` | Write a literal, a match or an implementation with exactly these members |

use std::collections::BTreeSet;

use serde_json::Value;

use super::ROOT;
use super::rustdoc::{Crates, Item};
use crate::json::{field, items};

/// Limit on nesting, because modules that re-export each other have endless paths.
const MAX_DEPTH: usize = 10;

#[derive(Clone, Copy, PartialEq)]
pub enum Scope {
    Documented,
    /// Also the items under `#[doc(hidden)]`.
    Public,
}

pub fn list(crates: &Crates, scope: Scope) -> BTreeSet<String> {
    let mut walk = Walk { scope, lines: BTreeSet::new() };
    if let Some(root) = crates.root() {
        walk.visit(root, ROOT, 0);
    }
    walk.lines
}

struct Walk {
    scope: Scope,
    lines: BTreeSet<String>,
}

impl Walk {
    fn includes(&self, item: Item) -> bool {
        self.scope == Scope::Public || !item.is_hidden()
    }

    fn visit(&mut self, item: Item, path: &str, depth: usize) {
        if !self.includes(item) {
            return;
        }
        if item.kind == "function" {
            let parameters = items(&item.details["sig"]["inputs"]).count();
            self.lines.insert(format!("{path}/{parameters}"));
            return;
        }
        self.lines.insert(path.to_owned());
        if depth > MAX_DEPTH {
            return;
        }
        if let Some(members) = required_members(item) {
            let mut names: Vec<&str> = members.iter().map(|member| member.name).collect();
            names.sort_unstable();
            self.lines.insert(format!("{path}{{{}}}", names.join(",")));
        }
        if item.kind == "type_alias"
            && let Some(target) = item.find(&item.details["type"]["resolved_path"]["id"])
        {
            self.visit(target, path, depth + 1);
        }
        for member in self.members(item) {
            if member.kind == "use" {
                self.visit_reexport(member, path, depth + 1);
            } else {
                self.visit(member, &format!("{path}::{}", member.name), depth + 1);
            }
        }
    }

    fn visit_reexport(&mut self, reexport: Item, module: &str, depth: usize) {
        if !self.includes(reexport) {
            return;
        }
        let path = if reexport.details["is_glob"] == true {
            module.to_owned()
        } else {
            format!("{module}::{}", field(reexport.details, "name"))
        };
        if let Some(target) = reexport.find(&reexport.details["id"]) {
            self.visit(target, &path, depth);
        } else {
            self.lines.insert(path);
        }
    }

    /// Returns the items whose paths continue that of `item`.
    fn members<'a>(&self, item: Item<'a>) -> Vec<Item<'a>> {
        let mut members = match item.kind {
            "module" | "trait" => item.find_all(&item.details["items"]),
            "enum" => item.find_all(&item.details["variants"]),
            "struct" | "variant" => fields(item).map(|fields| fields.public).unwrap_or_default(),
            _ => Vec::new(),
        };
        for block in item.find_all(&item.details["impls"]) {
            if block.details["trait"].is_null() && self.includes(block) {
                members.extend(block.find_all(&block.details["items"]));
            }
        }
        members
    }
}

struct Fields<'a> {
    public: Vec<Item<'a>>,
    has_private: bool,
}

/// Returns the fields of a struct or a variant, or `None` for a unit.
fn fields(item: Item<'_>) -> Option<Fields<'_>> {
    let shape = item.details["kind"].as_object()?.values().next()?;
    // A tuple is a list of ids, with null for a private field.
    if shape.is_array() {
        let has_private = items(shape).any(Value::is_null);
        return Some(Fields { public: item.find_all(shape), has_private });
    }
    let has_private = shape["has_stripped_fields"] == true;
    Some(Fields { public: item.find_all(&shape["fields"]), has_private })
}

/// Returns the members that a literal, a match without a wildcard or an implementation must list.
/// Returns `None` if another crate can write none of these.
fn required_members(item: Item<'_>) -> Option<Vec<Item<'_>>> {
    if !item.is_exhaustive() {
        return None;
    }
    match item.kind {
        "trait" => {
            let members = item.find_all(&item.details["items"]);
            Some(members.into_iter().filter(|member| !has_default(*member)).collect())
        }
        "enum" => Some(item.find_all(&item.details["variants"])),
        "struct" | "variant" => fields(item).filter(|it| !it.has_private).map(|it| it.public),
        _ => None,
    }
}

fn has_default(member: Item) -> bool {
    match member.kind {
        "assoc_const" => !member.details["value"].is_null(),
        "assoc_type" => !member.details["type"].is_null(),
        _ => member.details["has_body"] == true,
    }
}
