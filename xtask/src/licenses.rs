//! Collects license notices: those of a package's dependencies, as `cargo metadata` lists them, and
//! that of Rust's standard library. Equal texts are printed once.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use serde_json::Value;

use crate::code_files::io_error;
use crate::json::{field, items};
use crate::shell::{self, Result, Shell};

/// The starts of the names of license files, in upper case.
const FILES: [&str; 5] = ["COPYING", "COPYRIGHT", "LICENCE", "LICENSE", "NOTICE"];

const STD: &str = "The Rust standard library";
const STD_HOLDERS: &str = "The Rust Project Developers, and the authors of the library's\n\
                           dependencies (see COPYRIGHT-library.html in the Rust distribution)";

/// One license text of one piece of software.
pub struct Notice {
    pub software: String,
    pub text: String,
}

impl Notice {
    pub fn read(software: &str, file: &Path) -> Result<Notice> {
        let bytes = fs::read(file).map_err(io_error(file))?;
        Ok(Notice { software: software.to_owned(), text: String::from_utf8_lossy(&bytes).into() })
    }
}

/// Prints each text under the names of all the software that has it. Ignores white space in
/// comparing texts.
pub fn render(notices: &[Notice]) -> String {
    let mut groups: Vec<(Vec<&str>, Vec<&str>, &str)> = Vec::new();
    for Notice { software, text } in notices {
        let words: Vec<_> = text.split_whitespace().collect();
        match groups.iter_mut().find(|(known, ..)| *known == words) {
            Some((_, names, _)) => names.push(software),
            None => groups.push((words, vec![software], text)),
        }
    }
    let rule = "=".repeat(80);
    let section = |(_, names, text): (_, Vec<&str>, &str)| {
        let text = text.trim_end().trim_start_matches(['\r', '\n']);
        format!("{rule}\n{}\n{rule}\n\n{text}\n\n", names.join("\n"))
    };
    groups.into_iter().map(section).collect()
}

/// Returns the notices for all the Rust code in the workspace's `package`, compiled for `platform`
/// with the Cargo arguments in `features`.
pub fn of_package(
    shell: &Shell,
    package: &str,
    platform: &str,
    features: &[&str],
) -> Result<String> {
    let line = format!("metadata --format-version=1 --filter-platform {platform}");
    let output = shell::run_for_output(shell.cargo(&line).args(features))?;
    let metadata: Value = serde_json::from_str(&output).unwrap_or_default();
    let crates = linked_crates(&metadata, package)
        .ok_or_else(|| format!("`cargo metadata` did not list the dependencies of {package}."))?;
    let own = Notice::read("patternscope", &shell.root().join("LICENSE"))?;
    let mit_terms = mit_terms(shell)?;
    let mut notices = vec![own, mit_notice(shell, STD, STD_HOLDERS)?];
    // The library's character tables. Rust from a Linux distribution may lack this file.
    let sysroot = shell.try_output("rustc", &["--print", "sysroot"]).unwrap_or_default();
    let unicode = Path::new(sysroot.trim()).join("share/doc/rust/licenses/Unicode-3.0.txt");
    notices.extend(Notice::read(STD, &unicode));
    for package in &crates {
        let software = format!("{} {}", field(package, "name"), field(package, "version"));
        let texts = texts(package, &crates, &mit_terms).into_iter();
        notices.extend(texts.map(|text| Notice { software: software.clone(), text }));
    }
    Ok(render(&notices))
}

/// Returns the outside crates that are linked into `root`. Macros, and the dependencies of build
/// scripts and tests, are not.
fn linked_crates<'a>(metadata: &'a Value, root: &str) -> Option<Vec<&'a Value>> {
    let find = |list: &'a Value, id: &str| items(list).find(|it| it["id"] == id);
    let (packages, nodes) = (&metadata["packages"], &metadata["resolve"]["nodes"]);
    let is_own = |package: &Value| package["source"].is_null();
    let root = items(packages).find(|it| it["name"] == root && is_own(it))?;
    let (mut pending, mut linked) = (vec![field(root, "id")], BTreeSet::new());
    while let Some(id) = pending.pop() {
        let is_macro =
            items(&find(packages, id)?["targets"]).any(|it| it["kind"][0] == "proc-macro");
        if !is_macro && linked.insert(id) {
            let is_normal = |dep: &&Value| items(&dep["dep_kinds"]).any(|it| it["kind"].is_null());
            let dependencies = items(&find(nodes, id)?["deps"]).filter(is_normal);
            pending.extend(dependencies.map(|it| field(it, "pkg")));
        }
    }
    Some(items(packages).filter(|it| linked.contains(field(it, "id")) && !is_own(it)).collect())
}

/// Returns the license texts of a crate. Many crates are published without any. Such a crate gets
/// those of another from its repository, or else a text made from its manifest.
fn texts(package: &Value, all: &[&Value], mit_terms: &str) -> Vec<String> {
    let [license, repository] = ["license", "repository"].map(|name| field(package, name));
    let is_sibling = |other: &&Value| {
        !repository.is_empty() && other["repository"] == repository && other["license"] == license
    };
    let siblings = all.iter().copied().filter(is_sibling);
    let mut shipped = [package].into_iter().chain(siblings).map(license_files);
    shipped.find(|texts| !texts.is_empty()).unwrap_or_else(|| {
        let authors = items(&package["authors"]).filter_map(Value::as_str);
        let mut holders = authors.collect::<Vec<_>>().join(", ");
        if holders.is_empty() {
            holders = format!("The authors of {}", field(package, "name"));
        }
        let mut options = license.split(" OR ").flat_map(|it| it.split('/'));
        vec![if !license.contains(" AND ") && options.any(|it| it.trim() == "MIT") {
            mit(&holders, mit_terms)
        } else {
            format!(
                "Copyright (c) {holders}\n\nLicense: {license} (see https://spdx.org/licenses/)\n\
                 Source: {repository}"
            )
        }]
    })
}

fn license_files(package: &Value) -> Vec<String> {
    let folder = Path::new(field(package, "manifest_path")).with_file_name("");
    let is_license = |entry: &fs::DirEntry| {
        let name = entry.file_name().to_string_lossy().to_uppercase();
        FILES.iter().any(|start| name.starts_with(start)) && !name.ends_with(".RS")
    };
    let entries = fs::read_dir(&folder).into_iter().flatten().flatten().filter(is_license);
    let declared = package["license_file"].as_str().map(|name| folder.join(name));
    let files: BTreeSet<_> = entries.map(|entry| entry.path()).chain(declared).collect();
    files.iter().filter_map(|file| Some(Notice::read("", file).ok()?.text)).collect()
}

/// Returns the notice for software under the MIT license that comes without its text.
pub fn mit_notice(shell: &Shell, software: &str, holders: &str) -> Result<Notice> {
    Ok(Notice { software: software.to_owned(), text: mit(holders, &mit_terms(shell)?) })
}

/// Returns the project's own license without its copyright line.
fn mit_terms(shell: &Shell) -> Result<String> {
    let mut text = Notice::read("", &shell.root().join("LICENSE"))?.text;
    Ok(text.split_off(text.find("Permission is").ok_or("LICENSE is not the MIT license.")?))
}

fn mit(holders: &str, terms: &str) -> String {
    format!("MIT License\n\nCopyright (c) {holders}\n\n{terms}")
}

#[cfg(test)]
mod tests {
    use super::{Notice, field, linked_crates, render, texts};
    use serde_json::{Value, json};

    #[test]
    fn equal_texts_are_printed_once_under_all_names() {
        let notices = [("a", "Use it.\n"), ("b", "Keep it."), ("c", "  Use\r\nit.")]
            .map(|(name, text)| Notice { software: name.into(), text: text.into() });
        let text = render(&notices);
        let lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with('='));
        assert_eq!(lines.collect::<Vec<_>>(), ["a", "c", "Use it.", "b", "Keep it."]);
    }

    #[test]
    fn only_outside_crates_that_are_linked_are_listed() {
        let (mut packages, mut nodes) = (Vec::new(), Vec::new());
        let mut add = |id: &str,
                       source: Option<&str>,
                       kind: &str,
                       deps: &[(&str, Option<&str>)]| {
            let dep = |(id, kind): &(_, _)| json!({ "pkg": id, "dep_kinds": [{ "kind": kind }] });
            let targets = json!([{ "kind": [kind] }]);
            packages.push(json!({ "id": id, "name": id, "source": source, "targets": targets }));
            nodes.push(json!({ "id": id, "deps": deps.iter().map(dep).collect::<Value>() }));
        };
        add("page", None, "lib", &[("own", None), ("tester", Some("dev")), ("derive", None)]);
        add("own", None, "lib", &[("direct", None), ("cc", Some("build"))]);
        add("direct", Some("registry"), "lib", &[("indirect", None)]);
        add("derive", Some("registry"), "proc-macro", &[("syn", None)]);
        for id in ["indirect", "tester", "cc", "syn"] {
            add(id, Some("registry"), "lib", &[]);
        }
        let metadata = json!({ "packages": packages, "resolve": { "nodes": nodes } });
        let linked = linked_crates(&metadata, "page").unwrap();
        let names: Vec<_> = linked.iter().map(|it| field(it, "name")).collect();
        assert_eq!(names, ["direct", "indirect"]);
        assert_eq!(linked_crates(&metadata, "absent"), None);
    }

    #[test]
    fn a_crate_without_a_license_file_still_gets_a_notice() {
        let package = |license: &str, folder: &str| {
            let path = format!("{}/{folder}/Cargo.toml", env!("CARGO_MANIFEST_DIR"));
            json!({
                "license": license, "repository": "r", "authors": ["Ada"], "manifest_path": path,
            })
        };
        let sibling = package("Zlib", "..");
        let text = |license| texts(&package(license, "src"), &[&sibling], "TERMS").concat();
        assert_eq!(text("Zlib"), include_str!("../../LICENSE"));
        for license in ["MIT", "Apache-2.0 OR MIT", "MIT/Apache-2.0"] {
            assert!(text(license).ends_with("Ada\n\nTERMS"), "{license}");
        }
        for license in ["BSD-3-Clause", "ISC AND (Zlib OR MIT OR 0BSD)"] {
            assert!(text(license).contains("Ada") && text(license).contains(license), "{license}");
        }
    }
}
