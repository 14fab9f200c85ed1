//! Recovers a link that a mail filter, a search engine or a shared document has wrapped in a
//! redirect, up to 8 layers deep. Redirects are recognized by their form, not by their host:
//!
//! ```text
//! …/url?q=https://lab…/%23/quorum?do%3D…&sa=D     percent-encoded, in a parameter or the path
//! …/?u=aHR0cHM6Ly9sYWI…&p=1                       in Base64
//! …/v2/url?u=https-3A__lab…-23_quorum-3Fdo-3D…    Proofpoint, version 2
//! …/v3/__https://lab…/*/quorum?do=…__;Iw!!…$      Proofpoint, version 3
//! ```
//!
//! A shortened link does not contain its target, so it cannot be recovered.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lesson::link::decode;

/// Maximum number of nested redirects.
const LAYERS_MAX: usize = 8;
/// Maximum number of times that one redirect may have percent-encoded its target.
const ENCODINGS_MAX: usize = 3;
/// The start of `http` in Base64.
const BASE64_HTTP: &str = "aHR0c";

/// Returns the address to which `url` finally leads, or `None` if it is not a redirect.
pub(crate) fn target(url: &str) -> Option<String> {
    std::iter::successors(unwrap(url), |inner| unwrap(inner)).take(LAYERS_MAX).last()
}

/// Removes the outermost redirect.
fn unwrap(url: &str) -> Option<String> {
    let address = url.strip_prefix("http")?;
    // Anything after the `#` belongs to the lab's link, even if it looks like another address.
    let route = ["#", "%23"].iter().filter_map(|hash| address.find(hash)).min();
    let head = &address[..route.unwrap_or(address.len())];
    if let Some(at) = head.find("/v3/__") {
        return proofpoint_v3(&address[at + "/v3/__".len()..]);
    }
    let inner = head.match_indices("http").map(|(at, _)| at).find(|at| is_url(&head[*at..]));
    match (inner, address.find("#/")) {
        // The redirect has left the fragment outside.
        (Some(_), Some(at)) => Some(address[at..].to_string()),
        (None, Some(_)) => None,
        (Some(at), None) => Some(embedded(&address[at..])),
        (None, None) => match head.find(BASE64_HTTP) {
            Some(at) => from_base64(&address[at..]),
            // A target without a scheme.
            None => route.filter(|_| head.contains('=')).map(|at| embedded(&address[at..])),
        },
    }
}

/// Whether `text` starts with a URL's scheme, in any of the encodings.
fn is_url(text: &str) -> bool {
    let rest = text.trim_start_matches("http").trim_start_matches('s');
    let starts =
        |colon: &&str| rest.get(..colon.len()).is_some_and(|it| it.eq_ignore_ascii_case(colon));
    [":", "%3A", "%253A", "%25253A", "-3A"].iter().any(starts)
}

/// Decodes the target at the start of `text`, and drops the redirect's own parts after it.
fn embedded(text: &str) -> String {
    let value = text.split('&').next().unwrap_or_default();
    if value.contains('=') && !value.contains("%26") {
        // The target was not encoded, so each `&` is its own.
        return text.to_string();
    }
    if value.contains("-3A__") {
        return decode(&value.replace('-', "%").replace('_', "/"));
    }
    // If the target's own slashes are encoded, a literal one continues the redirect's path.
    let has_own_slashes = value.contains("://") || !value.starts_with("http");
    let value = if has_own_slashes { value } else { value.split('/').next().unwrap_or_default() };
    let mut target = decode(value);
    for _ in 1..ENCODINGS_MAX {
        if target.starts_with("http") && !target.contains("://") {
            target = decode(&target);
        }
    }
    target
}

fn from_base64(text: &str) -> Option<String> {
    let value = decode(text.split('&').next()?).replace('+', "-").replace('/', "_");
    let is_digit = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
    let digits = value.split(|c| !is_digit(c)).next()?;
    String::from_utf8(URL_SAFE_NO_PAD.decode(digits).ok()?).ok()
}

/// Decodes `TARGET__;BYTES!!…`. In the target, `*` stands for the next of the bytes, which are in
/// Base64. `**A` stands for the next 2, `**B` for the next 3, and so on.
fn proofpoint_v3(text: &str) -> Option<String> {
    const RUN_LENGTHS: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    let (masked, rest) = text.rsplit_once("__;")?;
    let mut bytes = URL_SAFE_NO_PAD.decode(rest.split('!').next()?).ok()?.into_iter();
    let (mut target, mut masked) = (Vec::new(), masked.as_bytes());
    loop {
        masked = match masked {
            [b'*', b'*', length, rest @ ..] => {
                let count = RUN_LENGTHS.iter().position(|it| it == length)? + 2;
                target.extend(bytes.by_ref().take(count));
                rest
            }
            [byte, rest @ ..] => {
                target.push(if *byte == b'*' { bytes.next()? } else { *byte });
                rest
            }
            [] => return String::from_utf8(target).ok(),
        };
    }
}
