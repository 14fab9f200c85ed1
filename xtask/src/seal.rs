//! `cargo xtask seal`: makes a release page self-contained and usable offline. Trunk calls it at
//! the end of a build (see Trunk.toml).
//!
//! The main steps are:
//!
//! 1. Join the scripts into one file and the style sheets into another, and minify both (see
//!    `bundle` and `minify`).
//! 2. Run the native command to generate the home page in `index.html`, the static documents and
//!    the openings of the chapters.
//! 3. Add `offline.js`, which registers the service worker and offers newer versions to the user.
//! 4. Hash the built files to get the version of this build.
//! 5. Add the Content Security Policy to `index.html`. It allows only the same origin, and no
//!    inline scripts.
//! 6. Write `service-worker.js` for this version. It caches the built files, except link previews.
//! 7. Add a `.br` and a `.gz` copy of each file (see `xtask/compress`).
//!
//! `trunk serve --release` is handled differently. Its page also gets the Content Security Policy,
//! so that violations show up early, but the policy allows trunk's auto-reload script. That page
//! gets no service worker, because one would serve stale code. Other development builds are left
//! unchanged.

mod bundle;
mod minify;

use std::env;
use std::fs;
use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use crate::chunks;
use crate::shell::{self, Result};
use crate::tools::Toolbox;

/// Environment variable that `cargo xtask build` sets for `seal`. It marks the build as a release
/// build, although trunk ran without `--release`. It also tells `seal` to split the wasm binary.
pub const SPLIT: &str = "PATTERNSCOPE_APART";

/// Environment variable with the public address of the site, for the sitemap and link previews.
pub const SITE_URL: &str = "PATTERNSCOPE_SITE_URL";

/// Environment variable with the path of a native command that is already compiled from these
/// sources. Without it, `seal` compiles one.
pub const COMMAND: &str = "PATTERNSCOPE_COMMAND";

/// The Content Security Policy. It allows inline style attributes because Yew writes them, and
/// `data:` and `blob:` images because saving a drawing loads a locally generated image.
const POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; \
    style-src 'self'; style-src-attr 'unsafe-inline'; img-src 'self' data: blob:; \
    connect-src 'self'; frame-src 'self'; manifest-src 'self'; worker-src 'self'; base-uri 'none'; \
    form-action 'none'";

/// The WebSocket path that identifies trunk's auto-reload script. It has no leading slash, because
/// the script assembles the URL at run time.
const RELOAD_PATH: &str = ".well-known/trunk/ws";

struct File {
    /// The path relative to the build folder, with forward slashes.
    name: String,
    bytes: Vec<u8>,
}

/// Seals the build that trunk has just finished, if it is a release build.
pub fn seal() -> Result {
    let folder = trunk_env("TRUNK_STAGING_DIR")?;
    let root = trunk_env("TRUNK_SOURCE_DIR")?;
    let is_release = env::var_os("TRUNK_PROFILE").is_some_and(|profile| profile == "release");
    if env::var_os(SPLIT).is_some() {
        chunks::split_engine(&folder)?;
    } else if !is_release {
        return Ok(());
    }
    bundle::bundle(&folder)?;
    if !is_served(&folder)? {
        minify::minify(&folder)?;
    }
    write_documents(&folder)?;
    copy_previews(&root, &folder)?;
    seal_folder(&folder, &root.join("static"))?;
    compress(&folder)
}

/// Adds `.br` and `.gz` copies of the files, for hosts that send precompressed files. This comes
/// last, so that the service worker does not list them.
fn compress(folder: &Path) -> Result {
    if is_served(folder)? {
        return Ok(());
    }
    let toolbox = Toolbox::open()?;
    shell::run(toolbox.shell.cargo("run --quiet --profile tool --package compress --").arg(folder))
}

/// Returns whether the page in `folder` has trunk's auto-reload script. Slow steps are skipped for
/// such a page, because they would delay every rebuild.
fn is_served(folder: &Path) -> Result<bool> {
    let html = read_text(&folder.join("index.html"))?;
    Ok(inline_scripts(&html).any(|script| script.is_auto_reload()))
}

/// Returns whether a file is a link preview image, which only other sites load.
fn is_preview(name: &str) -> bool {
    name.starts_with("preview") && name.ends_with(".png")
}

/// Copies the images that the documents' Open Graph tags refer to. A pattern without an image gets
/// that of the home page.
fn copy_previews(root: &Path, folder: &Path) -> Result {
    let patterns = root.join("src/patterns");
    let entries = fs::read_dir(&patterns).map_err(|error| unreadable(&patterns, &error))?;
    let home = root.join("static/preview.png");
    let of_patterns =
        entries.flatten().filter(|it| it.path().join("guide").is_dir()).map(|entry| {
            let name = entry.file_name().to_string_lossy().replace('_', "-");
            let own = entry.path().join("guide/preview.png");
            (if own.is_file() { own } else { home.clone() }, format!("preview-{name}.png"))
        });
    for (from, name) in of_patterns.chain([(home.clone(), "preview.png".to_string())]) {
        let to = folder.join(name);
        fs::copy(from, &to).map_err(|error| format!("Cannot write {}: {error}.", to.display()))?;
    }
    Ok(())
}

/// Runs the native command to generate the static documents.
fn write_documents(folder: &Path) -> Result {
    if is_served(folder)? {
        return Ok(());
    }
    let toolbox = Toolbox::open()?;
    let mut command = match env::var(COMMAND) {
        Ok(program) => toolbox.shell.command(&program, ["--pages"]),
        // Use the unoptimized `tool` profile: the command runs for only a few seconds, and
        // optimizing it would take minutes to compile.
        Err(_) => {
            toolbox.shell.cargo("run --quiet --profile tool --package patternscope -- --pages")
        }
    };
    shell::run(command.arg(folder).args(env::var_os(SITE_URL).filter(|url| !url.is_empty())))
}

fn trunk_env(variable: &str) -> Result<PathBuf> {
    env::var_os(variable).map(PathBuf::from).ok_or_else(|| {
        "`seal` is called by trunk at the end of a build: run `cargo xtask build`.".to_owned()
    })
}

fn seal_folder(folder: &Path, sources: &Path) -> Result {
    let page = folder.join("index.html");
    let html = read_text(&page)?;
    if let Some(script) = inline_scripts(&html).find(InlineScript::is_auto_reload) {
        let files = list_files(folder)?;
        let version = version(&files, "");
        return write(&page, &served_page(&html, script.at, &version, &files)?);
    }
    let offline = read_text(&sources.join("offline.js"))?;
    let worker = read_text(&sources.join("service-worker.js"))?;
    write(&folder.join("offline.js"), &offline)?;
    let files = list_files(folder)?;
    let version = version(&files, &worker);
    write(&page, &sealed_page(&html, &version, &files)?)?;
    write(&folder.join("service-worker.js"), &sealed_worker(&worker, &version, &files))
}

/// Returns all files of the build, sorted so that the version hash is deterministic.
fn list_files(folder: &Path) -> Result<Vec<File>> {
    let mut files = Vec::new();
    let mut folders = vec![folder.to_owned()];
    while let Some(inner) = folders.pop() {
        let entries = fs::read_dir(&inner).map_err(|error| unreadable(&inner, &error))?;
        for entry in entries {
            let path = entry.map_err(|error| unreadable(&inner, &error))?.path();
            if path.is_dir() {
                folders.push(path);
            } else {
                let bytes = fs::read(&path).map_err(|error| unreadable(&path, &error))?;
                files.push(File { name: relative_name(folder, &path)?, bytes });
            }
        }
    }
    files.sort_by(|one, other| one.name.cmp(&other.name));
    Ok(files)
}

/// Returns the relative URL of `path`. Rejects a name that would need percent-encoding.
fn relative_name(folder: &Path, path: &Path) -> Result<String> {
    let name = path.strip_prefix(folder).unwrap_or(path).to_string_lossy().replace('\\', "/");
    let is_plain =
        |character: char| character.is_ascii_alphanumeric() || "-_./".contains(character);
    match name.chars().all(is_plain) {
        true => Ok(name),
        false => Err(format!("The file name `{name}` would need escaping in a URL.")),
    }
}

/// Returns a content hash that distinguishes builds. It is not cryptographic.
fn version(files: &[File], worker: &str) -> String {
    let mut hasher = DefaultHasher::new();
    let mut add = |bytes: &[u8]| {
        hasher.write(&(bytes.len() as u64).to_le_bytes());
        hasher.write(bytes);
    };
    add(worker.as_bytes());
    add(POLICY.as_bytes());
    for file in files {
        add(file.name.as_bytes());
        add(&file.bytes);
    }
    format!("{:016x}", hasher.finish())
}

/// Returns the release page's HTML.
fn sealed_page(html: &str, version: &str, files: &[File]) -> Result<String> {
    reject_inline_script(inline_scripts(html).next())?;
    let offline = format!("<meta name=\"offline\" content=\"./offline.js?{version}\">\n    ");
    page_with(html, POLICY, &offline, files)
}

/// Returns the page's HTML for `trunk serve`. `reload_script_at` is the byte offset of trunk's
/// auto-reload script in `html`.
///
/// That script is inline, so the Content Security Policy would block it. To allow it, this function
/// adds `nonce` to both the script and the policy. A hash of the script would not work, because
/// trunk inserts an address into it on every request.
fn served_page(html: &str, reload_script_at: usize, nonce: &str, files: &[File]) -> Result<String> {
    reject_inline_script(inline_scripts(html).find(|script| script.at != reload_script_at))?;
    let (before, script) = html.split_at(reload_script_at + SCRIPT.len());
    let html = format!("{before} nonce=\"{nonce}\"{script}");
    let policy = replace_one(POLICY, "script-src ", &format!("script-src 'nonce-{nonce}' "))?;
    page_with(&html, &policy, "", files)
}

fn reject_inline_script(script: Option<InlineScript>) -> Result {
    script.map_or(Ok(()), |InlineScript { tag, .. }| {
        Err(format!("The Content Security Policy would block the inline script `{tag}`."))
    })
}

fn page_with(html: &str, policy: &str, metas: &str, files: &[File]) -> Result<String> {
    let engine = files.iter().find(|file| file.name.ends_with(chunks::ENGINE));
    let engine = engine.ok_or("The built page has no engine (no file ends with _bg.wasm).")?;
    // The policy must precede everything that it governs. `<head>` is optional, so look for
    // `<meta`.
    let (start, rest) = html.split_once("<meta").ok_or("The built index.html has no `<meta`.")?;
    let html = format!(
        "{start}<meta http-equiv=\"Content-Security-Policy\" content=\"{policy}\">\n    \
         {metas}<meta{rest}"
    );
    // Insert the long list of chunks further down, before the title. At the top, it could push the
    // charset declaration out of the first 1,024 bytes, where it must be.
    let chunks_meta =
        format!("<meta name=\"chunks\" content='{}'>\n    <title>", chunk_list(engine, files));
    // Split at the first `<title>` only, because the SVG drawings on the home page have titles,
    // too.
    let (head, body) = html.split_once("<title>").ok_or("The built index.html has no title.")?;
    let html = defer_preloads(&format!("{head}{chunks_meta}{body}"));
    let progress = format!("<progress max=\"{}\"", engine.bytes.len());
    replace_one(&html, "<progress", &progress)
}

/// If the page has a static home page, defers the preloads of the script and the engine until
/// static/boot.js asks for them. A visitor who only reads the home page does not load them.
fn defer_preloads(html: &str) -> String {
    if !html.contains("id=\"home\"") {
        return html.to_owned();
    }
    let defer = |tag: &str| {
        let kinds = ["modulepreload", "preload"].iter().filter(|_| !tag.contains("as=\"style\""));
        kinds.fold(tag.to_owned(), |tag, kind| {
            tag.replace(&format!("rel=\"{kind}\""), &format!("rel=\"later\" data-rel=\"{kind}\""))
        })
    };
    html.split_inclusive('>').map(defer).collect()
}

/// Returns the name, URL and size of each lazily loaded module, for static/boot.js.
fn chunk_list(engine: &File, files: &[File]) -> Value {
    let start = engine.name.trim_end_matches(chunks::ENGINE);
    let entry = |file: &File| {
        let name = file.name.strip_prefix(start)?.strip_prefix('-')?.strip_suffix(".wasm")?;
        Some(json!([name, [format!("./{}", file.name), file.bytes.len()]]))
    };
    files.iter().filter_map(entry).collect()
}

const SCRIPT: &str = "<script";

/// A `<script>` element without a `src` attribute.
struct InlineScript<'a> {
    at: usize,
    tag: &'a str,
    text: &'a str,
}

impl InlineScript<'_> {
    fn is_auto_reload(&self) -> bool {
        self.text.contains(RELOAD_PATH)
    }
}

fn inline_scripts(html: &str) -> impl Iterator<Item = InlineScript<'_>> {
    let scripts = html.match_indices(SCRIPT).map(|(at, _)| {
        let element = html[at..].split("</script").next().unwrap_or_default();
        let (tag, text) = element.split_at(element.find('>').map_or(element.len(), |end| end + 1));
        InlineScript { at, tag, text }
    });
    scripts.filter(|script| !script.tag.contains(" src="))
}

fn replace_one(text: &str, from: &str, to: &str) -> Result<String> {
    match text.matches(from).count() {
        1 => Ok(text.replace(from, to)),
        count => Err(format!("Expected one `{from}` in the built index.html, found {count}.")),
    }
}

fn sealed_worker(worker: &str, version: &str, files: &[File]) -> String {
    let names: Vec<_> =
        files.iter().map(|file| &file.name).filter(|name| !is_preview(name)).collect();
    format!("const VERSION = {};\nconst FILES = {};\n{worker}", json!(version), json!(names))
}

fn read_text(path: &Path) -> Result<String> {
    fs::read_to_string(path).map_err(|error| unreadable(path, &error))
}

fn unreadable(path: &Path, error: &std::io::Error) -> String {
    format!("Cannot read {}: {error}.", path.display())
}

fn write(path: &Path, text: &str) -> Result {
    fs::write(path, text).map_err(|error| format!("Cannot write {}: {error}.", path.display()))
}

#[cfg(test)]
mod tests {
    use super::{
        File, POLICY, defer_preloads, inline_scripts, relative_name, seal_folder, sealed_page,
        sealed_worker, version,
    };
    use std::fs;
    use std::path::Path;

    const PAGE: &str = "<head><meta a><meta b><title></title>\
        <script src=\"./boot.js\"></script></head><progress></progress>";

    fn file(name: &str, bytes: &[u8]) -> File {
        File { name: name.to_owned(), bytes: bytes.to_owned() }
    }

    #[test]
    fn the_page_gets_its_policy_first_its_version_and_the_size_of_its_engine() {
        let page =
            sealed_page(PAGE, "v1", &[file("x-a-b.wasm", b"12"), file("x_bg.wasm", b"1234")]);
        let page = page.unwrap();
        assert!(page.starts_with("<head><meta http-equiv=\"Content-Security-Policy\""));
        assert!(page.contains("content=\"./offline.js?v1\""));
        assert!(page.contains("<progress max=\"4\">"));
        assert!(page.contains(r#"name="chunks" content='[["a-b",["./x-a-b.wasm",2]]]'>"#));
        assert!(sealed_page(PAGE, "v1", &[]).is_err(), "no engine");
        assert!(sealed_page("<p>", "v1", &[file("x_bg.wasm", b"")]).is_err(), "no meta");
    }

    #[test]
    fn preloads_are_deferred_only_with_a_home_page() {
        let link = "<link rel=\"preload\" href=\"x\"><link rel=\"modulepreload\">";
        assert_eq!(defer_preloads(link), link);
        let style = "<link rel=\"preload\" as=\"style\"><main id=\"home\">";
        assert_eq!(defer_preloads(style), style);
        let page = defer_preloads(&format!("{link}<main id=\"home\">"));
        assert!(
            page.contains("rel=\"later\" data-rel=\"preload\" href")
                && !page.contains(" rel=\"mod")
        );
    }

    fn first_tag(html: &str) -> Option<&str> {
        inline_scripts(html).next().map(|script| script.tag)
    }

    #[test]
    fn inline_scripts_are_found() {
        assert_eq!(first_tag(PAGE), None);
        assert_eq!(first_tag("<script type=\"module\">a > b"), Some("<script type=\"module\">"));
        assert_eq!(first_tag("<script>"), Some("<script>"));
        assert_eq!(first_tag("<script src=\"a\"></script><script>b</script>"), Some("<script>"));
    }

    /// The relevant lines of trunk's src/autoreload.js in 0.21.14 and 0.22.1, in source and
    /// minified forms.
    const RELOADING: [&str; 3] = [
        "<script>\"use strict\";\nconst url = protocol + '://' + address + base + \
         '.well-known/trunk/ws';</script>",
        "<script>let u=`${p}://`+a+b+`.well-known/trunk/ws`</script>",
        "<script>let u=p+\"://{{__TRUNK_ADDRESS__}}/.well-known/trunk/ws\"</script>",
    ];

    /// Seals a temporary folder that mimics trunk's output. Returns the page and the file names.
    fn sealed_folder(name: &str, html: &str) -> (Result<String, String>, Vec<String>) {
        let folder = std::env::temp_dir().join(format!("seal-{name}-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        fs::write(folder.join("index.html"), html).unwrap();
        fs::write(folder.join("x_bg.wasm"), "1234").unwrap();
        let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("../static");
        let sealed = seal_folder(&folder, &sources);
        let page = sealed.map(|()| fs::read_to_string(folder.join("index.html")).unwrap());
        let entries = fs::read_dir(&folder).unwrap().flatten();
        let mut names: Vec<_> =
            entries.map(|entry| entry.file_name().into_string().unwrap()).collect();
        names.sort();
        fs::remove_dir_all(&folder).unwrap();
        (page, names)
    }

    #[test]
    fn a_served_page_allows_the_reload_script_and_has_no_service_worker() {
        for (at, script) in RELOADING.iter().enumerate() {
            let (page, names) = sealed_folder(&format!("served-{at}"), &format!("{PAGE}{script}"));
            let page = page.unwrap();
            let (_, rest) = page.split_once("script-src 'nonce-").expect("a policy with a nonce");
            let (name, _) =
                rest.split_once("' 'self' 'wasm-unsafe-eval';").expect("the other sources");
            assert!(page.contains(&format!("<script nonce=\"{name}\">")), "{page}");
            assert!(!page.contains("offline"), "{page}");
            assert_eq!(names, ["index.html", "x_bg.wasm"]);
            let other = format!("{PAGE}{script}<script>other()</script>");
            assert!(sealed_folder(&format!("other-{at}"), &other).0.is_err(), "another script");
        }
    }

    #[test]
    fn a_page_to_publish_runs_no_inline_script() {
        let (page, names) = sealed_folder("published", PAGE);
        let page = page.unwrap();
        assert!(page.contains(&format!("content=\"{POLICY}\"")), "{page}");
        assert!(!page.contains("nonce") && !POLICY.contains("nonce"));
        assert_eq!(names, ["index.html", "offline.js", "service-worker.js", "x_bg.wasm"]);
        let refused = sealed_folder("refused", &format!("{PAGE}<script>other()</script>")).0;
        assert!(refused.unwrap_err().contains("`<script>`"));
    }

    #[test]
    fn the_worker_knows_its_version_and_its_files() {
        let files = [file("a/b.png", b""), file("index.html", b""), file("preview-a.png", b"")];
        let worker = sealed_worker("rest", "v1", &files);
        let files = r#"const FILES = ["a/b.png","index.html"];"#;
        assert_eq!(worker, format!("const VERSION = \"v1\";\n{files}\nrest"));
    }

    #[test]
    fn any_change_gives_a_new_version() {
        let all = [
            version(&[file("a", b"x"), file("b", b"y")], "worker"),
            version(&[file("a", b"x"), file("b", b"y")], "another"),
            version(&[file("a", b"y"), file("b", b"x")], "worker"),
            version(&[file("a", b"xb"), file("", b"y")], "worker"),
            version(&[file("a", b"x")], "worker"),
        ];
        for (at, one) in all.iter().enumerate() {
            assert!(!all[..at].contains(one), "{at}");
        }
    }

    #[test]
    fn file_names_are_plain_relative_urls() {
        let name = |path| relative_name(Path::new("dist"), Path::new(path));
        assert_eq!(name("dist/a/b-1.js"), Ok("a/b-1.js".to_owned()));
        assert!(name("dist/a b.js").is_err());
    }

    #[test]
    fn every_pattern_gets_its_preview_under_its_link_name() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        let folder =
            std::env::temp_dir().join(format!("patternscope-previews-{}", std::process::id()));
        fs::create_dir_all(&folder).expect("a temporary folder");
        super::copy_previews(&root, &folder).expect("copied previews");
        // The folders of the golden files have the patterns' link names.
        let golden = fs::read_dir(root.join("tests/golden")).expect("golden files").flatten();
        let names = golden.filter(|it| it.path().join("digests.txt").is_file());
        let files = names.map(|it| format!("preview-{}.png", it.file_name().display()));
        let files = files.chain(["preview.png".to_string()]);
        let missing: Vec<String> = files.filter(|file| !folder.join(file).is_file()).collect();
        fs::remove_dir_all(&folder).expect("a removable folder");
        assert_eq!(missing, [""; 0]);
    }
}
