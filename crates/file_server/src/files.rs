//! Answers HTTP requests with the files in a folder. Handles compression (Brotli or gzip), browser
//! caching (`Cache-Control` and `ETag`), and an in-memory cache of limited size.
//!
//! Files are read whole into memory, one at a time, so that a slow client never keeps a file open.
//!
//! Every request reads its file again, so a new build is served at once. The cache only avoids
//! compressing or storing the same content twice.
//!
//! Brotli compression is too slow to run on demand, so a file is sent with Brotli only if the build
//! has left a `.br` copy of it.

use brotli_decompressor::Decompressor;
use flate2::Compression;
use flate2::write::GzEncoder;
use http_body_util::{BodyExt, Full};
use hyper::body::{Bytes, Incoming};
use hyper::header::{
    ACCEPT_ENCODING, ACCEPT_RANGES, CACHE_CONTROL, CONTENT_ENCODING, CONTENT_LENGTH, CONTENT_TYPE,
    ETAG, HeaderName, HeaderValue, IF_MODIFIED_SINCE, IF_NONE_MATCH, IF_RANGE, RANGE, VARY,
};
use hyper::{HeaderMap, Method, Request, Response, StatusCode};
use std::hash::{DefaultHasher, Hasher};
use std::io::{self, Read, Write};
use std::path::Path;
use tokio::sync::Mutex;
use tower_http::services::ServeDir;
use tower_service::Service;

/// The cache is emptied once its files exceed this total uncompressed size, in bytes. A built page
/// is far smaller.
const CACHE_BYTES_MAX: usize = 128 << 20;
/// Number of bytes read from a file at a time.
const READ_BYTES: usize = 1 << 20;
/// Media types that are compressed already.
const COMPRESSED: [&str; 6] =
    ["image/png", "image/jpeg", "image/gif", "image/webp", "font/woff", "video/"];

/// The files of a folder.
pub struct Files {
    /// Each request holds this lock while it reads, so at most one file is open at a time.
    reader: Mutex<Reader>,
}

struct Reader {
    folder: ServeDir,
    cache: Vec<Content>,
    /// Whether files are sent as they are, without compression or revalidation.
    is_plain: bool,
}

/// The content of a file. All responses that send it share its memory.
#[derive(Clone)]
struct Content {
    plain: Bytes,
    /// The compressed content, or `None` if gzip does not make it smaller.
    gzip: Option<Bytes>,
    /// The content of the file's `.br` copy, if it has a current one.
    brotli: Option<Bytes>,
    hash: u64,
}

impl Files {
    /// Serves `folder` with compression and revalidation.
    pub fn new(folder: &Path) -> Files {
        let folder = ServeDir::new(folder).with_buf_chunk_size(READ_BYTES);
        Files { reader: Mutex::new(Reader { folder, cache: Vec::new(), is_plain: false }) }
    }

    /// Sends every file whole and uncompressed. For a development build on loopback, compressing
    /// or hashing a file would take much longer than sending it.
    pub fn plain(folder: &Path) -> Files {
        let mut files = Files::new(folder);
        files.reader.get_mut().is_plain = true;
        files
    }

    pub(super) async fn respond(&self, request: Request<Incoming>) -> Response<Full<Bytes>> {
        let request = request.map(drop);
        let path = request.uri().path().to_string();
        let mut response = self.reader.lock().await.respond(request).await.unwrap_or_else(|why| {
            let _ = writeln!(io::stderr(), "patternscope: {path}: {why}");
            let mut response = Response::new(Bytes::new());
            *response.status_mut() = StatusCode::INTERNAL_SERVER_ERROR;
            response
        });
        // Make browsers revalidate every file, not only HTML, because scripts such as the service
        // worker keep their names across builds.
        response.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("no-cache"));
        response.map(Full::new)
    }
}

impl Reader {
    async fn respond(&mut self, mut request: Request<()>) -> io::Result<Response<Bytes>> {
        // Treat HEAD as GET, because the response headers depend on the file's content. Hyper still
        // leaves out the body of the response.
        if request.method() == Method::HEAD {
            *request.method_mut() = Method::GET;
        }
        // Prefer the ETag to the date. If the server switches to an older build, the date would
        // wrongly say that the browser's copy is still current. It would also miss two builds in
        // one second.
        if self.is_plain || request.headers().contains_key(IF_NONE_MATCH) {
            request.headers_mut().remove(IF_MODIFIED_SINCE);
        }
        // Answer a resumed download with the whole file, because the part that the client has may
        // be from another build or in another encoding.
        if request.headers().contains_key(IF_RANGE) {
            request.headers_mut().remove(RANGE);
        }
        let (path, request_headers) = (request.uri().path().to_string(), request.headers().clone());
        let Ok(response) = self.folder.call(request).await;
        let (mut head, body) = response.into_parts();
        let mut body = body.collect().await?.to_bytes();
        if head.status == StatusCode::OK && !self.is_plain {
            let content = self.content(&path, body, &head.headers).await?;
            body = encode(&content, &request_headers, &mut head.headers);
            let etag = format!("\"{:016x}\"", content.hash);
            // The ETag is weak, because all encodings share it.
            let weak = HeaderValue::try_from(format!("W/{etag}")).map_err(io::Error::other)?;
            head.headers.insert(ETAG, weak);
            let matches = |tag: &str| tag == "*" || tag.trim_start_matches("W/") == etag;
            if list(&request_headers, IF_NONE_MATCH).any(matches) {
                head.status = StatusCode::NOT_MODIFIED;
                head.headers.remove(CONTENT_LENGTH);
                body = Bytes::new();
            }
        }
        Ok(Response::from_parts(head, body))
    }

    /// Returns the cached content with these bytes, compressing them if they are new.
    async fn content(
        &mut self,
        path: &str,
        plain: Bytes,
        headers: &HeaderMap,
    ) -> io::Result<Content> {
        if let Some(known) = self.cache.iter().find(|known| known.plain == plain) {
            return Ok(known.clone());
        }
        let is_compressed = list(headers, CONTENT_TYPE)
            .any(|media| COMPRESSED.iter().any(|prefix| media.starts_with(prefix)));
        let mut hasher = DefaultHasher::new();
        hasher.write(&plain);
        let hash = hasher.finish();
        let mut content = Content { plain: plain.clone(), gzip: None, brotli: None, hash };
        if !is_compressed {
            // A file may have been edited since the build compressed it.
            content.brotli = self.brotli_copy(path).await.filter(|it| decodes_to(it, &plain));
            let compressed = tokio::task::spawn_blocking(move || gzip(&plain)).await??;
            content.gzip =
                Some(compressed).filter(|compressed| compressed.len() < content.plain.len());
        }
        if self.cache.iter().map(|known| known.plain.len()).sum::<usize>() > CACHE_BYTES_MAX {
            self.cache.clear();
        }
        self.cache.push(content.clone());
        Ok(content)
    }

    /// Reads the `.br` copy of the file at the URL path `path`.
    async fn brotli_copy(&mut self, path: &str) -> Option<Bytes> {
        let index = if path.ends_with('/') { "index.html" } else { "" };
        let request = Request::get(format!("{path}{index}.br")).body(()).ok()?;
        let (head, body) = self.folder.try_call(request).await.ok()?.into_parts();
        let body = body.collect().await.ok()?.to_bytes();
        (head.status == StatusCode::OK).then_some(body)
    }
}

/// Whether `brotli` is a complete Brotli stream of exactly `plain`.
fn decodes_to(brotli: &[u8], plain: &[u8]) -> bool {
    let mut decoded = Vec::new();
    let mut decoder = Decompressor::new(brotli, READ_BYTES).take(plain.len() as u64 + 1);
    decoder.read_to_end(&mut decoded).is_ok() && decoded == plain
}

fn gzip(plain: &[u8]) -> io::Result<Bytes> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(plain)?;
    encoder.finish().map(Bytes::from)
}

/// Returns the smallest body that `request_headers` accept. Sets the matching encoding and length
/// in the response `headers`.
fn encode(content: &Content, request_headers: &HeaderMap, headers: &mut HeaderMap) -> Bytes {
    let offers = [("br", &content.brotli), ("gzip", &content.gzip)];
    let offers = offers.into_iter().filter_map(|(coding, body)| Some((coding, body.as_ref()?)));
    let accepted = offers.filter(|(coding, _)| accepts(request_headers, coding));
    let body = match accepted.min_by_key(|(_, compressed)| compressed.len()) {
        Some((coding, compressed)) => {
            headers.insert(CONTENT_ENCODING, HeaderValue::from_static(coding));
            headers.remove(ACCEPT_RANGES);
            compressed
        }
        None => &content.plain,
    };
    headers.insert(VARY, ACCEPT_ENCODING.into());
    headers.insert(CONTENT_LENGTH, body.len().into());
    body.clone()
}

/// Whether `Accept-Encoding` gives `coding` a weight above 0 (RFC 9110, section 12.5.3).
fn accepts(headers: &HeaderMap, coding: &str) -> bool {
    let weight_of = |wanted: &str| {
        list(headers, ACCEPT_ENCODING).find_map(|item| {
            let (name, weight) = item.split_once(';').unwrap_or((item, "q=1"));
            let weight = weight.split_once('=').and_then(|(_, q)| q.trim().parse::<f32>().ok());
            name.trim().eq_ignore_ascii_case(wanted).then(|| weight.unwrap_or(0.0))
        })
    };
    weight_of(coding).or_else(|| weight_of("*")).is_some_and(|weight| weight > 0.0)
}

/// The items of a comma-separated header.
fn list(headers: &HeaderMap, name: HeaderName) -> impl Iterator<Item = &str> {
    let values = headers.get_all(name).into_iter().filter_map(|value| value.to_str().ok());
    values.flat_map(|value| value.split(',')).map(str::trim)
}
