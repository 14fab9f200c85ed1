//! Static hosts for the page: tower-http's file service, as in `--serve`, below a path prefix and
//! on a fresh origin. `Host` lists the kinds of host that tests can imitate.

use std::io;
use std::net::{SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::thread::{self, JoinHandle};

use http::header::{
    ACCESS_CONTROL_ALLOW_ORIGIN, CACHE_CONTROL, CONTENT_TYPE, HeaderValue, LAST_MODIFIED, LOCATION,
};
use http::{Request, Response, StatusCode};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use tokio::sync::oneshot;
use tower_http::services::ServeDir;
use tower_http::services::fs::ServeFileSystemResponseBody as Body;
use tower_service::Service;

/// The path prefix of the site. It is not the host's root, so that absolute links in the page
/// break.
const MOUNT: &str = "/some/where/";
/// Number of bytes read from a file at a time.
const READ_BYTES: usize = 1 << 20;

/// A static host's rules for mapping URLs to files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Host {
    /// Serves `index.html` for a folder.
    Plain,
    /// Redirects `x.html` to `x` and `index.html` to its folder, as Cloudflare Pages does.
    CleanUrls,
    /// Serves files by their full names only, as an object store does.
    NoIndexes,
    /// Like `Plain`, but sends the `.gz` copy of a file if there is one.
    Gzip,
    /// Like `Plain`, but `offline.js` is empty, so no service worker downloads the whole site.
    OnlineOnly,
}

/// A running host. Dropping it closes its port and all its connections.
pub struct StaticServer {
    address: SocketAddr,
    running: Option<(oneshot::Sender<()>, JoinHandle<()>)>,
}

impl StaticServer {
    pub fn start(folder: PathBuf) -> Result<Self, String> {
        Self::start_as(Host::Plain, folder)
    }

    /// Serves the folder the way `host` would.
    pub fn start_as(host: Host, folder: PathBuf) -> Result<Self, String> {
        if !folder.join("index.html").is_file() {
            let folder = folder.display();
            return Err(format!("There is no page in {folder}: run `cargo xtask build` first."));
        }
        Self::spawn(host, &folder)
            .map_err(|error| format!("The page cannot be served on a local port: {error}."))
    }

    fn spawn(host: Host, folder: &Path) -> io::Result<Self> {
        let (listener, address) = listen_on_new_port()?;
        listener.set_nonblocking(true)?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let listener = runtime.block_on(async { tokio::net::TcpListener::from_std(listener) })?;
        runtime.spawn(accept(listener, host, files(host, folder)));
        let (stop, stopped) = oneshot::channel();
        let thread = thread::spawn(move || runtime.block_on(stopped).unwrap_or_default());
        Ok(Self { address, running: Some((stop, thread)) })
    }

    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Returns the URL of the page, without a fragment.
    pub fn url(&self) -> String {
        format!("http://{}{MOUNT}", self.address)
    }
}

impl Drop for StaticServer {
    fn drop(&mut self) {
        if let Some((stop, thread)) = self.running.take() {
            drop(stop);
            let _ = thread.join();
        }
    }
}

/// Listens on a port that this process has not used before, because browsers keep storage per
/// origin.
fn listen_on_new_port() -> io::Result<(TcpListener, SocketAddr)> {
    static HAD: Mutex<Vec<SocketAddr>> = Mutex::new(Vec::new());
    let mut used = HAD.lock().unwrap_or_else(PoisonError::into_inner);
    loop {
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let address = listener.local_addr()?;
        if !used.contains(&address) {
            used.push(address);
            return Ok((listener, address));
        }
    }
}

fn files(host: Host, folder: &Path) -> ServeDir {
    let files = ServeDir::new(folder)
        .with_buf_chunk_size(READ_BYTES)
        .append_index_html_on_directories(host != Host::NoIndexes);
    if host == Host::Gzip { files.precompressed_gzip() } else { files }
}

async fn accept(listener: tokio::net::TcpListener, host: Host, files: ServeDir) {
    loop {
        // An error only means that the browser closed the connection.
        let Ok((stream, _)) = listener.accept().await else { continue };
        let _ = stream.set_nodelay(true);
        let files = files.clone();
        let service = service_fn(move |request| respond(host, files.clone(), request.map(drop)));
        tokio::spawn(http1::Builder::new().serve_connection(TokioIo::new(stream), service));
    }
}

async fn respond(
    host: Host,
    mut files: ServeDir,
    mut request: Request<()>,
) -> io::Result<Response<Body>> {
    let empty = |head: http::response::Builder| head.body(Body::default());
    let mut response = match route(host, &request.uri().to_string()) {
        Route::File(path) => {
            *request.uri_mut() = path.parse().map_err(io::Error::other)?;
            let Ok(response) = files.call(request).await;
            Ok(response)
        }
        Route::Redirect(url) => {
            empty(Response::builder().status(StatusCode::PERMANENT_REDIRECT).header(LOCATION, url))
        }
        Route::EmptyScript => empty(Response::builder().header(CONTENT_TYPE, "text/javascript")),
        Route::NotFound => empty(Response::builder().status(StatusCode::NOT_FOUND)),
    }
    .map_err(io::Error::other)?;
    let headers = response.headers_mut();
    // A date has whole seconds, so revalidation would miss a file that a test has just changed.
    headers.remove(LAST_MODIFIED);
    headers.insert(CACHE_CONTROL, HeaderValue::from_static("no-cache"));
    // A sandboxed frame has an origin of its own.
    headers.insert(ACCESS_CONTROL_ALLOW_ORIGIN, HeaderValue::from_static("*"));
    Ok(response)
}

enum Route {
    /// A path below the served folder, with a leading slash.
    File(String),
    Redirect(String),
    EmptyScript,
    NotFound,
}

fn route(host: Host, url: &str) -> Route {
    let (path, query) = url.split_at(url.find('?').unwrap_or(url.len()));
    let Some(name) = path.strip_prefix(MOUNT) else { return Route::NotFound };
    let clean = path.strip_suffix("index.html").or_else(|| path.strip_suffix(".html"));
    match (host, clean) {
        (Host::CleanUrls, Some(clean)) => Route::Redirect(format!("{clean}{query}")),
        (Host::CleanUrls, None) if !name.is_empty() && !name.contains('.') => {
            Route::File(format!("/{name}.html"))
        }
        (Host::OnlineOnly, _) if name == "offline.js" => Route::EmptyScript,
        _ => Route::File(format!("/{name}")),
    }
}

#[cfg(test)]
mod tests {
    use std::io::{Read, Write};
    use std::net::TcpStream;
    use std::{env, fs, process};

    use super::*;

    /// Serves a folder in which each file contains its own name, and returns the responses.
    fn get<const N: usize>(host: Host, urls: [&str; N]) -> [String; N] {
        let test = thread::current().id();
        let outer = env::temp_dir().join(format!("patternscope-hosts-{}-{test:?}", process::id()));
        let folder = outer.join("site");
        fs::create_dir_all(&folder).unwrap();
        for name in ["index.html", "x.html", "x.wasm", "x.wasm.gz", "offline.js", "../outside"] {
            fs::write(folder.join(name), name).unwrap();
        }
        let server = StaticServer::start_as(host, folder).unwrap();
        let responses = urls.map(|url| {
            let url = url.replace("OUTER", &outer.to_string_lossy());
            let mut stream = TcpStream::connect(server.address).unwrap();
            let headers = "Accept-Encoding: gzip\r\nConnection: close";
            write!(stream, "GET {url} HTTP/1.1\r\n{headers}\r\n\r\n").unwrap();
            io::read_to_string(stream).unwrap()
        });
        fs::remove_dir_all(outer).unwrap();
        responses
    }

    #[track_caller]
    fn assert_file(response: &str, content: &str) {
        let is_whole = response.ends_with(&format!("\r\n\r\n{content}"));
        assert!(response.starts_with("HTTP/1.1 200") && is_whole, "{response}");
    }

    #[test]
    fn only_files_below_the_mount_are_served() {
        let [found] = get(Host::Plain, ["/some/where/x.wasm?x=1"]);
        assert_file(&found, "x.wasm");
        assert!(found.contains("content-type: application/wasm"), "{found}");
        let urls =
            ["/x.wasm", "/some/where/y", "/some/where/../outside", "/some/where/OUTER/outside"];
        for response in get(Host::Plain, urls) {
            assert!(response.starts_with("HTTP/1.1 404"), "{response}");
        }
    }

    #[test]
    fn hosts_differ_in_redirects_and_folder_indexes() {
        let urls = ["/some/where/x.html?b", "/some/where/index.html", "/some/where/x", MOUNT];
        let [document, index, clean, folder] = get(Host::CleanUrls, urls);
        assert!(document.contains("location: /some/where/x?b\r\n"), "{document}");
        assert!(index.contains("location: /some/where/\r\n"), "{index}");
        assert_file(&clean, "x.html");
        assert_file(&folder, "index.html");
        let [document, _, _, folder] = get(Host::Plain, urls);
        assert_file(&document, "x.html");
        assert_file(&folder, "index.html");
        let [_, index, _, folder] = get(Host::NoIndexes, urls);
        assert_file(&index, "index.html");
        assert!(folder.starts_with("HTTP/1.1 404"), "{folder}");
    }

    #[test]
    fn hosts_differ_in_compression_and_offline_use() {
        let urls = ["/some/where/x.wasm", "/some/where/offline.js?1"];
        let [engine, offline] = get(Host::Gzip, urls);
        assert_file(&engine, "x.wasm.gz");
        assert!(engine.contains("content-encoding: gzip"), "{engine}");
        assert_file(&offline, "offline.js");
        let [engine, offline] = get(Host::OnlineOnly, urls);
        assert_file(&engine, "x.wasm");
        assert_file(&offline, "");
    }

    /// The offline tests would otherwise still reach the host over a kept connection.
    #[test]
    fn dropping_a_server_closes_its_open_connections() {
        let server = StaticServer::start(crate::workspace()).unwrap();
        let mut stream = TcpStream::connect(server.address).unwrap();
        stream.write_all(b"GET /absent HTTP/1.1\r\n\r\n").unwrap();
        stream.read_exact(&mut [0]).unwrap();
        drop(server);
        assert!(io::read_to_string(stream).unwrap().ends_with("\r\n\r\n"));
    }
}
