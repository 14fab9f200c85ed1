//! The pattern's scores. The first few stand below the scene. The drawer's State has the others,
//! and a bar for each of the latest requests.

use lesson::Tone;
use lesson::live::{Figure, Journal, LiveRun, Score, ScoreSpec, ScoredRequest, duration};
use session::Session;
use yew::prelude::*;

/// The height of the longest bar, and the distance from one bar to the next.
const HEIGHT: u64 = 26;
const PITCH: usize = 15;
/// Number of scores below the scene.
const MAIN_SCORES: usize = 4;

/// The main scores. `test` is their test id.
pub fn scoreboard(session: &Session, test: &'static str) -> Html {
    let Some(run) = session.trace.live().filter(|run| !run.setup.scores.is_empty()) else {
        return html! {};
    };
    html! {
        <section class="live-score" aria-label="Scoreboard" data-test={test}>
            { for figures(session, run).take(MAIN_SCORES) }
        </section>
    }
}

/// The other scores, and the latest requests.
pub fn more_scores(session: &Session) -> Html {
    let has_more = |run: &&LiveRun| {
        run.setup.scores.len() > MAIN_SCORES || !run.setup.request_bars_label.is_empty()
    };
    let Some(run) = session.trace.live().filter(has_more) else { return html! {} };
    let requests: Vec<ScoredRequest> = run.journal.requests_at(session.cursor()).collect();
    html! {
        <section class="live-more" aria-label="More scores" data-test="more-scores">
            { for figures(session, run).skip(MAIN_SCORES) }
            if !run.setup.request_bars_label.is_empty() {
                <Bars label={run.setup.request_bars_label} {requests} />
            }
        </section>
    }
}

fn figures(session: &Session, run: &LiveRun) -> impl Iterator<Item = Html> {
    let before = session.settings().scores_before();
    let figure = move |(index, (name, score)): (usize, (ScoreSpec, Score))| {
        let (value, remark) = score.text_and_remark(session.intervention_time());
        let was = before.get(index).and_then(Option::as_ref);
        let remark = was.map_or(remark, |was| format!("was {was}"));
        let tone = match score.tone {
            _ if matches!(score.value, Figure::None | Figure::Ratio(_, 0)) => Some("unknown"),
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
    run.scores_at(session.cursor()).enumerate().map(figure)
}

#[derive(Properties, PartialEq)]
struct BarsProps {
    label: &'static str,
    requests: Vec<ScoredRequest>,
}

#[component]
fn Bars(BarsProps { label, requests }: &BarsProps) -> Html {
    let longest = requests.iter().map(|request| request.wait.0).max().unwrap_or(0).max(1);
    let bar = |index: usize| {
        let x = index * PITCH;
        let Some(ScoredRequest { wait, is_bad }) = requests.get(index) else {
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
            <svg viewBox={format!("0 0 {} 41", Journal::RECENT_REQUESTS * PITCH - 4)} role="img"
                aria-label={summary}>{ for (0..Journal::RECENT_REQUESTS).map(bar) }</svg>
        </div>
    }
}
