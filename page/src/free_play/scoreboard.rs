//! The scoreboard: the pattern's figures, and a bar for each of the latest requests.

use patternscope::lesson::Tone;
use patternscope::live::{Figure, Journal, Request, Score, ScoreName, duration};
use patternscope::session::Session;
use yew::prelude::*;

/// The height of the longest bar, and the distance from one bar to the next.
const HEIGHT: u64 = 26;
const PITCH: usize = 15;

/// The scoreboard.
pub fn scoreboard(session: &Session) -> Html {
    let Some(run) = session.trace.live().filter(|run| !run.setup.scores.is_empty()) else {
        return html! {};
    };
    let before = session.scores_before();
    let figure = |(index, (name, score)): (usize, (ScoreName, Score))| {
        let (value, remark) = score.text(session.act_time());
        let was = before.get(index).and_then(Option::as_ref);
        let remark = was.map_or(remark, |was| format!("was {was}"));
        let tone = match score.tone {
            _ if matches!(score.figure, Figure::None | Figure::Rate(_, 0)) => Some("unknown"),
            Tone::Good => Some("tone-good"),
            Tone::Warn => Some("tone-warn"),
            Tone::Bad => Some("tone-bad"),
            Tone::Plain | Tone::Active => None,
        };
        html! {
            <div class="live-figure">
                <span>{ name.label }</span><b class={tone}>{ value }</b><small>{ remark }</small>
            </div>
        }
    };
    let scores = run.scores_at(session.cursor);
    let requests: Vec<Request> = run.journal.requests_at(session.cursor).collect();
    let class = classes!("live-score", (run.setup.scores.len() > 3).then_some("many"));
    html! {
        <section {class} aria-label="Scoreboard" data-test="scoreboard">
            { for scores.enumerate().map(figure) }
            if !run.setup.requests.is_empty() {
                <Bars label={run.setup.requests} {requests} />
            }
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct BarsProps {
    label: &'static str,
    requests: Vec<Request>,
}

#[component]
fn Bars(BarsProps { label, requests }: &BarsProps) -> Html {
    let longest = requests.iter().map(|request| request.wait.0).max().unwrap_or(0).max(1);
    let bar = |index: usize| {
        let x = index * PITCH;
        let Some(Request { wait, is_bad }) = requests.get(index) else {
            return html! { <path class="unused" d={format!("M{x} 39h11")} /> };
        };
        let height = (wait.0 * HEIGHT / longest).max(3);
        let top = 40 - height;
        html! {
            <g class={if *is_bad { "tone-bad" } else { "tone-good" }}>
                <title>{ duration(*wait) }</title>
                <rect x={x.to_string()} y={top.to_string()} width="11" height={height.to_string()}
                    rx="2" />
                if *is_bad {
                    <path d={format!("M{} {}l7 7m0-7l-7 7", x + 2, top - 11)} />
                }
            </g>
        }
    };
    let bad = requests.iter().filter(|request| request.is_bad).count();
    let summary = format!("{bad} of the last {} went wrong", requests.len());
    html! {
        <div class="live-recent">
            <span>{ *label }</span>
            <svg viewBox={format!("0 0 {} 41", Journal::RECENT * PITCH - 4)} role="img"
                aria-label={summary}>{ for (0..Journal::RECENT).map(bar) }</svg>
        </div>
    }
}
