//! The page's Content Security Policy. It blocks inline scripts, so the build fails if the page has
//! one. The only exception is trunk's auto-reload script under `trunk serve`.

use super::files::File;
use super::index_html::{page_with, replace_one};
use crate::shell::Result;

/// The Content Security Policy. It allows inline style attributes because Yew writes them, and
/// `data:` and `blob:` images because saving a drawing loads a locally generated image.
pub(super) const POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; \
    style-src 'self'; style-src-attr 'unsafe-inline'; img-src 'self' data: blob:; \
    connect-src 'self'; frame-src 'self'; manifest-src 'self'; worker-src 'self'; base-uri 'none'; \
    form-action 'none'";

/// The WebSocket path that identifies trunk's auto-reload script. It has no leading slash, because
/// the script assembles the URL at run time.
const RELOAD_PATH: &str = ".well-known/trunk/ws";

/// Returns the page's HTML for `trunk serve`. `reload_script_at` is the byte offset of trunk's
/// auto-reload script in `html`.
///
/// That script is inline, so the Content Security Policy would block it. To allow it, this function
/// adds `nonce` to both the script and the policy. A hash of the script would not work, because
/// trunk inserts an address into it on every request.
pub(super) fn served_page(
    html: &str,
    reload_script_at: usize,
    nonce: &str,
    files: &[File],
) -> Result<String> {
    reject_inline_script(inline_scripts(html).find(|script| script.at != reload_script_at))?;
    let (before, script) = html.split_at(reload_script_at + SCRIPT.len());
    let html = format!("{before} nonce=\"{nonce}\"{script}");
    let policy = replace_one(POLICY, "script-src ", &format!("script-src 'nonce-{nonce}' "))?;
    page_with(&html, &policy, "", files)
}

pub(super) fn reject_inline_script(script: Option<InlineScript>) -> Result {
    script.map_or(Ok(()), |InlineScript { tag, .. }| {
        Err(format!("The Content Security Policy would block the inline script `{tag}`."))
    })
}

const SCRIPT: &str = "<script";

/// A `<script>` element without a `src` attribute.
pub(super) struct InlineScript<'a> {
    pub(super) at: usize,
    tag: &'a str,
    text: &'a str,
}

impl InlineScript<'_> {
    pub(super) fn is_auto_reload(&self) -> bool {
        self.text.contains(RELOAD_PATH)
    }
}

pub(super) fn inline_scripts(html: &str) -> impl Iterator<Item = InlineScript<'_>> {
    let scripts = html.match_indices(SCRIPT).map(|(at, _)| {
        let element = html[at..].split("</script").next().unwrap_or_default();
        let (tag, text) = element.split_at(element.find('>').map_or(element.len(), |end| end + 1));
        InlineScript { at, tag, text }
    });
    scripts.filter(|script| !script.tag.contains(" src="))
}

#[cfg(test)]
mod tests {
    use super::inline_scripts;
    use crate::seal::tests::PAGE;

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
}
