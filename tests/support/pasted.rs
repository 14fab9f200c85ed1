//! A table of the ways in which mail clients, chats, wikis and users mangle a link. Both the native
//! and the browser tests use it.
//!
//! This module does not depend on the crate.
#![allow(dead_code, reason = "every test uses a part of it")]

/// A mangled form of a link: its name, and the function that applies it to a whole URL.
pub type Form = (&'static str, fn(&str) -> String);

/// A typical shared link with parameters, interventions and a playhead. Tests append its digest.
pub const SHARED: &str = "/quorum?n=4&r=1&w=2&loss=5%25&\
                          do=6ms.write.A.penicillin~12ms.crash.D~40ms.restart.D~45ms.read.B&at=9";

/// Changes inside the URL. The page can open these forms too.
pub const WITHIN: &[Form] = &[
    ("~ encoded", |link| link.replace('~', "%7E")),
    ("~ encoded in lower case", |link| link.replace('~', "%7e")),
    ("~ encoded twice", |link| link.replace('~', "%257E")),
    ("& as in HTML", |link| link.replace('&', "&amp;")),
    ("& as in HTML, twice", |link| link.replace('&', "&amp;amp;")),
    ("; between parameters", |link| link.replace('&', ";")),
    ("a full stop", |link| format!("{link}.")),
    ("a comma", |link| format!("{link},")),
    ("a bracket of the text", |link| format!("{link})")),
    ("a bracket and a full stop", |link| format!("{link}).")),
    ("angle brackets", |link| format!("{link}>")),
    ("a quotation mark", |link| format!("{link}\"")),
    ("a curly quotation mark", |link| format!("{link}”")),
    ("zero-width spaces", |link| link.replace('&', "\u{200b}&")),
    ("no-break spaces", |link| link.replace(".crash", "\u{a0}.crash")),
    ("spaces round =", |link| map_query(link, |query| query.replace('=', " = "))),
    ("a space in a time", |link| link.replace("ms.crash", " ms.crash")),
    ("+ for a space", |link| link.replace("crash.D", "crash.Clinic+D")),
    ("names of nodes", |link| link.replace("crash.D", "crash.Clinic D")),
    ("small letters", |link| link.replace("crash.D", "crash.d")),
    ("capitals", |link| link.replace("quorum?n=", "Quorum?N=").replace("crash", "CRASH")),
    ("a comma in a number", |link| link.replace("12ms", "0,012s")),
    ("sites append", |link| link.replace("&do", "&utm_source=chat&fbclid=x1&do")),
    ("# twice", |link| link.replace("#/", "#/#/")),
    ("? encoded", |link| link.replace('?', "%3F")),
    ("a wide ?", |link| link.replace('?', "？")),
    ("all of it encoded", |link| map_query(link, |query| encoded(query, "?&=~%"))),
    ("quoted-printable, its breaks lost", |link| wrapped(&link.replace('=', "=3D"), 75, "=")),
    ("escaped for Markdown", |link| link.replace('_', "\\_").replace('&', "\\&")),
    ("the end cut off", |link| link[..link.len() - 5].to_string()),
];

/// Changes around the URL, which only the native command sees.
pub const AROUND: &[Form] = &[
    ("as it is", str::to_string),
    ("in brackets", |link| format!("({link})")),
    ("in angle brackets", |link| format!("<{link}>")),
    ("in quotation marks", |link| format!("\"{link}\"")),
    ("in curly quotation marks", |link| format!("“{link}”,")),
    ("in Markdown", |link| format!("[the run]({link})")),
    ("in Markdown, twice", |link| format!("[{link}]({link})")),
    ("in bold type", |link| format!("**{link}**")),
    ("in HTML", |link| format!("<a href=\"{0}\">{0}</a>", link.replace('&', "&amp;"))),
    ("in a chat", |link| format!("<{link}|the run>")),
    ("in a sentence", |link| format!("Look at {link} and tell me.")),
    ("broken at 76", |link| wrapped(link, 76, "\n")),
    ("broken at 76, in an answer", |link| format!("> {}", wrapped(link, 76, "\r\n> "))),
    ("soft breaks", |link| wrapped(link, 75, "=\r\n")),
    ("quoted-printable", |link| wrapped(&link.replace('=', "=3D"), 75, "=\r\n")),
    ("# lost", |link| link.replace("#/", "")),
    ("# encoded", |link| link.replace('#', "%23")),
    ("all of it encoded, in a filter's address", |link| {
        format!("https://filter.example/?url={}&data=05", encoded(link, ":/#?&=~%,"))
    }),
    ("without its host", |link| link[link.find('#').unwrap_or(0)..].to_string()),
];

/// Returns `link` with `change` applied to its query string.
fn map_query(link: &str, change: fn(&str) -> String) -> String {
    let (head, query) = link.split_once('?').unwrap_or((link, ""));
    format!("{head}?{}", change(query))
}

fn encoded(text: &str, symbols: &str) -> String {
    let one = |c: char| {
        if symbols.contains(c) { format!("%{:02X}", u32::from(c)) } else { c.to_string() }
    };
    text.chars().map(one).collect()
}

/// Wraps `text` at `columns` characters.
fn wrapped(text: &str, columns: usize, separator: &str) -> String {
    let chars: Vec<char> = text.chars().collect();
    let lines: Vec<String> = chars.chunks(columns).map(|line| line.iter().collect()).collect();
    lines.join(separator)
}
