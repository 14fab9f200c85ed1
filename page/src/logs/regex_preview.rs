//! The live preview under "How to read it": a log's first few lines, and what the user's regular
//! expression matches. It updates after a pause in typing, and cuts off long lines.

use super::regex_search::RegexSearch;
use gloo_timers::callback::Timeout;
use logs::{LogRegexes, RegexMatch, RegexSearchRequest, SearchMatches};
use yew::prelude::*;

/// Pause in typing after which the search starts, in milliseconds.
const DEBOUNCE_MS: u32 = 150;
/// The preview shows the log's first `LINES` lines, and cuts each line or table cell to `CHARS_MAX`
/// characters.
const LINES: usize = 4;
const CHARS_MAX: usize = 200;

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The start of the log.
    pub text: AttrValue,
    pub expressions: LogRegexes,
}

pub enum Msg {
    Search,
    Found(Result<SearchMatches, String>),
}

#[derive(Default)]
pub struct Preview {
    timer: Option<Timeout>,
    search: Option<(RegexSearch, Vec<String>)>,
    result: Option<SearchResult>,
}

/// The names of the expression's capture groups and its matches, or an error message.
type SearchResult = Result<(Vec<String>, Vec<RegexMatch>), String>;

impl Component for Preview {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Preview {
        ctx.link().send_message(Msg::Search);
        Preview::default()
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        let link = ctx.link().clone();
        self.timer = Some(Timeout::new(DEBOUNCE_MS, move || link.send_message(Msg::Search)));
        self.search = None;
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Props { text, expressions } = ctx.props();
        match msg {
            Msg::Search if expressions.event.trim().is_empty() => self.result = None,
            Msg::Search => match RegexSearchRequest::preview(text, expressions) {
                Ok(search) => {
                    let running = RegexSearch::start(&search, &ctx.link().callback(Msg::Found));
                    self.search = running.map(|running| (running, search.names));
                }
                Err(why) => self.result = Some(Err(why)),
            },
            Msg::Found(found) => {
                let Some((_, names)) = self.search.take() else { return false };
                let first = |found: SearchMatches| {
                    let part = found.parts.iter().find(|it| !it.matches.is_empty())?;
                    Some(part.matches.iter().collect())
                };
                let none = || "The expression finds no event at the start of the log.".to_string();
                self.result = Some(found.and_then(|it| Ok((names, first(it).ok_or_else(none)?))));
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let lines: Vec<String> = ctx.props().text.lines().take(LINES).map(truncate).collect();
        let row = |RegexMatch(line, _, groups): &RegexMatch| {
            let cell =
                |it: &Option<String>| html! { <td>{ truncate(it.as_deref().unwrap_or("")) }</td> };
            html! { <tr><td class="soft">{ line }</td>{ for groups.iter().map(cell) }</tr> }
        };
        html! {
            <div class="log-preview" data-test="log-preview">
                <p class="soft">{ "The log starts with" }</p>
                <pre class="mono">{ lines.join("\n") }</pre>
                <div role="status">{ match &self.result {
                    None => html! {},
                    Some(Err(why)) => html! { <p class="notice warn">{ why }</p> },
                    Some(Ok((names, matches))) => html! {
                        <table>
                            <caption class="soft">{ "The expression finds" }</caption>
                            <thead><tr>
                                <th>{ "line" }</th>
                                { for names.iter().map(|name| html! { <th>{ name }</th> }) }
                            </tr></thead>
                            <tbody>{ for matches.iter().map(row) }</tbody>
                        </table>
                    },
                } }</div>
            </div>
        }
    }
}

fn truncate(text: &str) -> String {
    let mut chars = text.chars();
    let start: String = chars.by_ref().take(CHARS_MAX).collect();
    start + chars.next().map_or("", |_| "…")
}
