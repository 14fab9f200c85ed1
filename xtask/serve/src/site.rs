//! Assembles the page as trunk does, in a staging folder, and moves it into the served folder only
//! if every step has succeeded. `build.json` tells open pages the served version and the last
//! build's error. `reload.js` reads it.

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Instant;

use serde_json::json;
use walkdir::WalkDir;

use crate::program::{self, run_cargo};
use crate::source_page::{self, Asset};
use crate::{Result, io_error};

const PAGE: &str = "index.html";
const STATUS: &str = "build.json";
const RELOAD: &str = "reload.js";

/// The page that is served until a build succeeds.
const EMPTY_PAGE: &str =
    "<!doctype html><head><meta charset=\"utf-8\"><title>patternscope</title></head>";

/// The folders of one server, and the version that it serves.
pub struct Site {
    folder: PathBuf,
    version: String,
}

impl Site {
    pub fn new(folder: &Path) -> Result<Site> {
        let folder = std::path::absolute(folder).map_err(io_error(folder))?;
        let mut site = Site { folder, version: String::new() };
        reset(&site.served())?;
        reset(&site.staging())?;
        write(&site.staging().join(PAGE), EMPTY_PAGE)?;
        site.publish()?;
        Ok(site)
    }

    pub fn served(&self) -> PathBuf {
        self.folder.join("served")
    }

    fn staging(&self) -> PathBuf {
        self.folder.join("staging")
    }

    /// Builds and publishes the page. A failed build is reported and is not an error.
    pub fn rebuild(&mut self) -> Result {
        self.build(None)
    }

    /// Like [`Site::rebuild`], but tells open pages that only the challenges' files are new.
    pub fn rebuild_with_code_files(&mut self) -> Result {
        self.build(Some(self.version.clone()))
    }

    /// `completes` is the version, if any, to which this build only adds the challenges' files.
    fn build(&mut self, completes: Option<String>) -> Result {
        let (start, before) = (Instant::now(), self.version.clone());
        let error = self.assemble().and_then(|()| self.publish()).err();
        let (unfinished, status) = (self.folder.join(STATUS), self.served().join(STATUS));
        let build = json!({ "version": self.version, "error": error, "completes": completes });
        write(&unfinished, build.to_string())?;
        fs::rename(unfinished, &status).map_err(io_error(&status))?;
        match error {
            Some(error) => {
                let cause = error.lines().next().unwrap_or_default();
                println!("-- The build failed, so the page stays as it is: {cause}");
            }
            None if self.version == before => println!("-- The page has not changed."),
            None => println!("-- Built the page in {:.1} s.", start.elapsed().as_secs_f64()),
        }
        Ok(())
    }

    fn assemble(&self) -> Result {
        let staging = self.staging();
        reset(&staging)?;
        let html = source_page::rewrite(&read_text(Path::new(PAGE))?, |asset| self.add(asset))?;
        write(&staging.join(PAGE), html)?;
        // The `post_build` hook of Trunk.toml.
        let mut seal = Command::new("cargo");
        seal.args(["xtask", "seal"]).env("TRUNK_STAGING_DIR", &staging);
        seal.env("TRUNK_SOURCE_DIR", std::env::current_dir().map_err(io_error(&staging))?);
        print!("{}", run_cargo(seal.env("TRUNK_PROFILE", "debug"))?);
        Ok(())
    }

    /// Stages the files of `asset`, and returns the markup that loads them.
    fn add(&self, asset: Asset) -> Result<String> {
        Ok(match asset {
            Asset::Script(path) => format!("<script src=\"./{}\">", self.copy_hashed(path)?),
            Asset::Style(path) => {
                format!("<link rel=\"stylesheet\" href=\"./{}\"/>", self.copy_hashed(path)?)
            }
            Asset::Copy(path) => {
                let path = Path::new(path);
                write(&self.staging().join(path.file_name().unwrap_or_default()), read(path)?)?;
                String::new()
            }
            Asset::Program { manifest, bin } => {
                let (name, folder) = program::build(manifest, bin, &self.folder.join("program"))?;
                for file in files(&folder) {
                    write(&self.staging().join(&file), read(&folder.join(&file))?)?;
                }
                format!(
                    "<link rel=\"modulepreload\" href=\"./{name}.js\" crossorigin=\"anonymous\">\
                     <link rel=\"preload\" href=\"./{name}_bg.wasm\" crossorigin=\"anonymous\" \
                     as=\"fetch\" type=\"application/wasm\">"
                )
            }
        })
    }

    /// Stages a file under a name that contains the hash of its content, and returns that name.
    fn copy_hashed(&self, path: &str) -> Result<String> {
        let (path, content) = (Path::new(path), read(Path::new(path))?);
        let [stem, extension] = [path.file_stem(), path.extension()].map(Option::unwrap_or_default);
        let name = format!("{}-{}.{}", stem.display(), hash(&content), extension.display());
        write(&self.staging().join(&name), content)?;
        Ok(name)
    }

    /// Moves the staged files into the served folder, and deletes the files of the last build.
    fn publish(&mut self) -> Result {
        let (staging, served) = (self.staging(), self.served());
        let version = version_of(&staging)?;
        let script = format!("<script src=\"./{RELOAD}\" data-version=\"{version}\"></script>");
        let html = read_text(&staging.join(PAGE))?.replacen("</head>", &(script + "</head>"), 1);
        write(&staging.join(PAGE), html)?;
        write(&staging.join(RELOAD), include_str!("reload.js"))?;
        let mut new = files(&staging);
        // The page comes last, so that it never names a file that is missing.
        new.sort_by_key(|file| file == Path::new(PAGE));
        for (from, to) in new.iter().map(|file| (staging.join(file), served.join(file))) {
            create_parent(&to)?;
            fs::rename(from, &to).map_err(io_error(&to))?;
        }
        self.version = version;
        let is_old = |file: &PathBuf| !new.contains(file) && file != Path::new(STATUS);
        let mut old = files(&served).into_iter().filter(is_old).map(|file| served.join(file));
        old.try_for_each(|file| fs::remove_file(&file).map_err(io_error(&file)))
    }
}

/// Returns a hash of the files in `folder`. A wasm file's name already identifies its content.
fn version_of(folder: &Path) -> Result<String> {
    let named = files(folder).into_iter().map(|file| {
        let is_wasm = file.extension().is_some_and(|extension| extension == "wasm");
        Ok((if is_wasm { Vec::new() } else { read(&folder.join(&file))? }, file))
    });
    Ok(hash(&named.collect::<Result<Vec<_>>>()?))
}

pub fn hash(value: &impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    format!("{:016x}", hasher.finish())
}

/// Returns the sorted paths of the files below `folder`, relative to it.
fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = WalkDir::new(folder).sort_by_file_name().into_iter().flatten();
    let files = entries.filter(|entry| entry.file_type().is_file());
    files.filter_map(|file| Some(file.path().strip_prefix(folder).ok()?.to_owned())).collect()
}

/// Makes `folder` an empty folder.
pub fn reset(folder: &Path) -> Result {
    if folder.exists() {
        fs::remove_dir_all(folder).map_err(io_error(folder))?;
    }
    fs::create_dir_all(folder).map_err(io_error(folder))
}

fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).map_err(io_error(path))
}

fn read_text(path: &Path) -> Result<String> {
    fs::read_to_string(path).map_err(io_error(path))
}

fn write(path: &Path, content: impl AsRef<[u8]>) -> Result {
    create_parent(path)?;
    fs::write(path, content).map_err(io_error(path))
}

fn create_parent(path: &Path) -> Result {
    path.parent().map_or(Ok(()), fs::create_dir_all).map_err(io_error(path))
}
