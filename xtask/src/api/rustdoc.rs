//! Builds and reads rustdoc's JSON for the root crate and the workspace's crates that it uses, and
//! follows an item's id to the crate that defines it.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::ROOT;
use crate::chunks::target_folder;
use crate::code_files::io_error;
use crate::json::{field, items};
use crate::shell::{self, Result, Shell};

pub const FLAGS: &str =
    "-Zunstable-options --output-format json --document-hidden-items --cap-lints allow";

/// The documentation of several crates.
pub struct Crates {
    /// One document for each crate. The root crate's is first.
    documents: Vec<Value>,
    /// The document and the id of each definition, by its [`key`].
    definitions: BTreeMap<String, (usize, String)>,
}

/// A module, type, field, function or other entry of a crate's documentation.
#[derive(Clone, Copy)]
pub struct Item<'a> {
    crates: &'a Crates,
    document: usize,
    attributes: &'a Value,
    pub name: &'a str,
    /// Rustdoc's name for the kind of item, such as `struct` or `use`.
    pub kind: &'a str,
    /// The fields that depend on the kind.
    pub details: &'a Value,
}

impl Crates {
    /// Documents the workspace's current sources.
    pub fn build(shell: &Shell) -> Result<Crates> {
        let mut query = shell.cargo("metadata --format-version=1 --no-deps");
        let metadata = parse(&shell::run_for_output(&mut query)?, "`cargo metadata`")?;
        let packages = used_packages(&metadata);
        // Build scripts watch RUSTC_BOOTSTRAP, so a shared folder would be compiled again.
        let target = target_folder(shell)?.join("api");
        let mut command = shell.cargo("doc --no-deps --lib");
        command.args(packages.iter().flat_map(|name| ["-p", name]));
        command.env("RUSTC_BOOTSTRAP", "1").env("RUSTDOCFLAGS", FLAGS);
        shell::run(command.env("CARGO_TARGET_DIR", &target))?;
        Crates::read(&target.join("doc"), &packages)
    }

    /// Reads the documents of `packages` from `folder`. The first package is the root.
    pub fn read(folder: &Path, packages: &[&str]) -> Result<Crates> {
        let mut crates = Crates { documents: Vec::new(), definitions: BTreeMap::new() };
        for (index, package) in packages.iter().enumerate() {
            let file = folder.join(package.replace('-', "_") + ".json");
            let text = fs::read_to_string(&file).map_err(io_error(&file))?;
            let document = parse(&text, &format!("rustdoc for {package}"))?;
            for (id, summary) in document["paths"].as_object().into_iter().flatten() {
                if is_local(summary) {
                    crates.definitions.insert(key(summary), (index, id.clone()));
                }
            }
            crates.documents.push(document);
        }
        Ok(crates)
    }

    /// Returns the root crate's top module.
    pub fn root(&self) -> Option<Item<'_>> {
        self.item(0, &self.documents.first()?["root"].to_string())
    }

    fn item(&self, document: usize, id: &str) -> Option<Item<'_>> {
        let entry = &self.documents[document]["index"][id];
        let (kind, details) = entry["inner"].as_object()?.iter().next()?;
        let name = field(entry, "name");
        Some(Item { crates: self, document, attributes: &entry["attrs"], name, kind, details })
    }
}

impl<'a> Item<'a> {
    /// Returns the item that this one refers to as `id`, unless it is private or an outside crate
    /// defines it.
    pub fn find(self, id: &Value) -> Option<Item<'a>> {
        let id = id.to_string();
        let summary = self.crates.documents[self.document]["paths"].get(&id);
        let imported = summary.filter(|summary| !is_local(summary));
        match imported.and_then(|summary| self.crates.definitions.get(&key(summary))) {
            Some((document, id)) => self.crates.item(*document, id),
            None => self.crates.item(self.document, &id),
        }
    }

    /// Like [`Item::find`], for a list of ids.
    pub fn find_all(self, ids: &Value) -> Vec<Item<'a>> {
        items(ids).filter_map(|id| self.find(id)).collect()
    }

    pub fn is_hidden(self) -> bool {
        items(self.attributes).any(|attribute| attribute["other"] == "#[doc(hidden)]")
    }

    pub fn is_exhaustive(self) -> bool {
        items(self.attributes).all(|attribute| attribute != "non_exhaustive")
    }
}

/// Returns the root package, and then the workspace's packages that it depends on, directly or not.
pub fn used_packages(metadata: &Value) -> Vec<&str> {
    let package = |name: &str| items(&metadata["packages"]).find(|it| it["name"] == name);
    let mut used = Vec::new();
    let mut pending = vec![ROOT];
    while let Some(name) = pending.pop() {
        let Some(package) = package(name) else { continue };
        if !used.contains(&name) {
            used.push(name);
            let normal = items(&package["dependencies"]).filter(|it| it["kind"].is_null());
            pending.extend(normal.map(|dependency| field(dependency, "name")));
        }
    }
    used
}

fn parse(text: &str, source: &str) -> Result<Value> {
    serde_json::from_str(text)
        .map_err(|error| format!("Cannot read the output of {source}: {error}."))
}

/// Returns whether an entry of a document's `paths` is defined in that document's crate.
fn is_local(summary: &Value) -> bool {
    summary["crate_id"] == 0
}

/// Identifies an entry of `paths` across documents, each of which has its own ids.
fn key(summary: &Value) -> String {
    format!("{} {}", summary["kind"], summary["path"])
}
