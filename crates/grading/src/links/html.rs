//! Reads HTML with a standard tokenizer: the text and links of a web page or a text box, and the
//! entities and inline tags that a link has in a cell of the class list.

use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};
use std::convert::Infallible;

/// Elements that start and end a line.
const BLOCKS: &str = "address article aside blockquote body br button caption center dd details \
    dialog div dl dt fieldset figcaption figure footer form h1 h2 h3 h4 h5 h6 header hgroup hr \
    legend li main menu nav ol option p pre section summary table textarea tr ul";
/// Elements that separate words, but not as a line break does, which may be inside a link.
const BOXES: &str = "td th img input svg video audio iframe object embed";
const HEADINGS: &str = "h1 h2 h3 h4 h5 h6";
const HIDDEN: &str = "title style script noscript iframe noembed";
/// Elements whose content is not text.
const MEDIA: &str = "img svg video audio iframe object embed";
/// Maximum length of an entity's name or number.
const ENTITY_MAX: usize = 32;

/// The content of a web page.
#[derive(Default)]
pub(crate) struct Page {
    pub(crate) text: String,
    /// The text without the headings, such as the one that Canvas adds.
    pub(crate) paragraphs: String,
    /// The text of each `<pre>`.
    pub(crate) listings: Vec<String>,
    /// The addresses of its links and redirects.
    pub(crate) targets: Vec<String>,
    /// Whether it shows a picture, a video or another file.
    pub(crate) has_media: bool,
}

impl Page {
    /// Reads a page or a fragment. A body without tags is taken as it is, because Moodle does not
    /// escape the text from its plain editor.
    pub(crate) fn read(html: &str) -> Page {
        let start = tokens(html).find_map(|token| match token {
            Token::StartTag(tag) if tag.name.as_slice() == b"body" => Some(tag.span.end),
            _ => None,
        });
        let (head, body) = start.and_then(|at| html.split_at_checked(at)).unwrap_or(("", html));
        let body = body[..body.to_ascii_lowercase().rfind("</body").unwrap_or(body.len())].trim();
        if is_markup(body) {
            return Page::render(html);
        }
        Page { text: body.to_string(), paragraphs: body.to_string(), ..Page::render(head) }
    }

    fn render(html: &str) -> Page {
        let (mut page, mut open) = (Page::default(), Open::default());
        for token in tokens(html) {
            match token {
                Token::String(text) => page.push(&string(&text.value), &open),
                // As in `<https://…>` or `(a<b) => …`.
                Token::StartTag(tag) if !is_name(&tag.name) => {
                    page.push(html.get(tag.span.start..tag.span.end).unwrap_or_default(), &open);
                }
                Token::StartTag(tag) => {
                    page.separate(&tag.name, &open);
                    page.targets.extend(target(&tag));
                    page.has_media |= is_among(&tag.name, MEDIA);
                    page.listings.extend(is_among(&tag.name, "pre").then(String::new));
                    open.flag(&tag.name).into_iter().for_each(|it| *it = true);
                }
                Token::EndTag(tag) => {
                    open.flag(&tag.name).into_iter().for_each(|it| *it = false);
                    page.separate(&tag.name, &open);
                }
                _ => {}
            }
        }
        page
    }

    fn separate(&mut self, element: &[u8], open: &Open) {
        if is_among(element, BOXES) {
            self.push("\t", open);
        } else if is_among(element, BLOCKS) && !self.text.ends_with('\n') {
            self.push("\n", open);
        }
    }

    fn push(&mut self, text: &str, open: &Open) {
        if open.is_hidden {
            return;
        }
        // Editors insert these to keep spaces, and to allow line breaks.
        let text = text.replace('\u{a0}', " ").replace(['\u{ad}', '\u{200b}'], "");
        self.text.push_str(&text);
        if !open.is_heading {
            self.paragraphs.push_str(&text);
        }
        if let Some(listing) = self.listings.last_mut().filter(|_| open.is_listing) {
            listing.push_str(&text);
        }
    }
}

/// The elements around a text.
#[derive(Default)]
struct Open {
    is_hidden: bool,
    is_heading: bool,
    is_listing: bool,
}

impl Open {
    fn flag(&mut self, element: &[u8]) -> Option<&mut bool> {
        let flags = [
            (HIDDEN, &mut self.is_hidden),
            (HEADINGS, &mut self.is_heading),
            ("pre", &mut self.is_listing),
        ];
        flags.into_iter().find(|it| is_among(element, it.0)).map(|it| it.1)
    }
}

fn tokens(html: &str) -> impl Iterator<Item = Token<usize>> {
    let mut emitter = DefaultEmitter::<usize>::new_with_span();
    emitter.naively_switch_states(true);
    Tokenizer::new_with_emitter(html, emitter).map(|Ok(token): Result<_, Infallible>| token)
}

fn string(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

fn is_among(element: &[u8], list: &str) -> bool {
    list.split(' ').any(|it| it.as_bytes() == element)
}

/// Whether an element can have this name. Word writes `<o:p>`.
fn is_name(name: &[u8]) -> bool {
    let is_word = |it: &[u8]| !it.is_empty() && it.iter().all(u8::is_ascii_alphanumeric);
    name.split(|byte| b"-:".contains(byte)).all(is_word)
}

/// Whether `body` is HTML, as opposed to plain text or code, in which `a<b && c>d` is no tag.
fn is_markup(body: &str) -> bool {
    let is_tag = |token: Token<usize>| match token {
        Token::EndTag(tag) => is_name(&tag.name),
        Token::StartTag(tag) => {
            let is_known = [BLOCKS, BOXES, "wbr"].iter().any(|it| is_among(&tag.name, it));
            target(&tag).is_some() || is_known && tag.attributes.keys().all(|it| is_name(it))
        }
        _ => false,
    };
    // An editor escapes each arrow, so the tags beside a raw one are in the code's strings.
    if body.contains("=>") {
        (body.starts_with('<') || body.ends_with('>')) && tokens(body).any(is_tag)
    } else {
        body.contains("=&gt;") || tokens(body).any(is_tag)
    }
}

/// Returns the address to which a link or a `<meta http-equiv="refresh">` leads.
fn target(tag: &StartTag<usize>) -> Option<String> {
    let attribute = |name: &str| tag.attributes.get(name.as_bytes()).map(|it| string(&it.value));
    let address = if is_among(&tag.name, "a area") {
        attribute("href")?
    } else {
        attribute("http-equiv").filter(|it| it.eq_ignore_ascii_case("refresh"))?;
        let content = attribute("content")?;
        let after_delay = content.split_once([';', ','])?.1;
        let named =
            after_delay.split_once('=').filter(|it| it.0.trim().eq_ignore_ascii_case("url"));
        named.map_or(after_delay, |it| it.1).trim().trim_matches(['\'', '"']).to_string()
    };
    // A browser ignores these in an address.
    Some(address.trim().replace(['\t', '\n', '\r'], ""))
}

/// Decodes the entity at the start of `text`, and returns the text after it too. Its semicolon may
/// be missing only at the end of `text`, because `&center=1` is a link's parameter.
pub(super) fn entity(text: &str) -> Option<(String, &str)> {
    if let Some(rest) = text.strip_prefix("&amp;") {
        return Some(("&".to_string(), rest));
    }
    let name = text.strip_prefix('&')?;
    let in_name = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'#';
    let (name, rest) = name.split_at(name.bytes().take(ENTITY_MAX).take_while(in_name).count());
    let rest = if rest.is_empty() { rest } else { rest.strip_prefix(';')? };
    let decoded = tokens(&format!("&{name};")).find_map(|token| match token {
        Token::String(text) => Some(string(&text.value)),
        _ => None,
    })?;
    // An unknown name stays, as a whole or in part.
    (decoded == ";" || !decoded.ends_with(';')).then_some((decoded, rest))
}

/// Decodes each [`entity`] in `text`.
pub(super) fn decode_entities(mut text: &str) -> String {
    let mut out = String::new();
    while let Some(at) = text.find('&') {
        let (decoded, rest) = entity(&text[at..]).unwrap_or(("&".to_string(), &text[at + 1..]));
        out.extend([&text[..at], &decoded]);
        text = rest;
    }
    out + text
}

/// Returns the text up to the first space or block, if `html` starts with a tag such as `<b>`.
pub(super) fn rest_of_word(html: &str) -> String {
    let mut word = String::new();
    let is_inline = |name: &[u8]| {
        is_name(name) && ![BLOCKS, BOXES, HIDDEN].iter().any(|list| is_among(name, list))
    };
    for token in html.starts_with('<').then(|| tokens(html)).into_iter().flatten() {
        match token {
            Token::StartTag(tag) if !is_inline(&tag.name) => break,
            Token::EndTag(tag) if !is_inline(&tag.name) => break,
            Token::String(text) => {
                let text = string(&text.value);
                let end = text.find(char::is_whitespace);
                word.push_str(&text[..end.unwrap_or(text.len())]);
                if end.is_some() {
                    break;
                }
            }
            _ => {}
        }
    }
    word
}
