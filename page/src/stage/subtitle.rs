//! The subtitle below the scene: the words that the session chooses, a broken guarantee that no
//! banner names, and above them the cut connections. `announcer.rs` decides when screen readers
//! hear it.

use super::Props as Run;
use super::announcer::Announcer;
use super::broken_guarantee::banner_headline;
use crate::by_address::ByAddress;
use crate::schedule::redraw::use_after_scene;
use crate::story::paragraph::colored;
use crate::text;
use gloo_timers::callback::Timeout;
use session::clip::Clip;
use session::{Passage, Session, Subtitle, ViewOptions};
use view::stage::describe_cuts;
use yew::prelude::*;

pub use session::clip::to_sentence;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub run: Run,
    /// The player's viewing, which its own equality does not cover.
    pub viewing: ViewOptions,
}

/// The subtitle below a scene with settings. Like the story, it lets the scene answer a change
/// first.
#[component]
pub fn SubtitleAfterScene(Props { run, viewing }: &Props) -> Html {
    let session = use_after_scene(&run.session);
    let shown = (ByAddress(session.clone()), *viewing, run.send.clone());
    let html = use_memo(shown, |_| subtitle(&Run { session, ..run.clone() }));
    Html::clone(&html)
}

/// The subtitle of the current moment.
pub fn subtitle(run: &Run) -> Html {
    let session = &run.session;
    let panel = run.panel();
    let subtitle = session.playback().subtitle(run.player.viewing());
    // List the cut connections as text, because a scene draws only some of the connections.
    let cuts = session.storyboard().map(|_| describe_cuts(&session.trace, session.cursor()));
    let cuts = cuts.unwrap_or_default().join("; ");
    let banner = banner_headline(session).map(|headline| format!("{headline}."));
    let violation =
        session.playback().violation_headline().filter(|it| Some(it) != banner.as_ref());
    let has_news = !cuts.is_empty() || violation.is_some();
    let class = classes!(
        "subtitle",
        (subtitle == Subtitle::NotStarted && !has_news).then_some("silent"),
        (subtitle == Subtitle::Part && !has_news).then_some("beside-part"),
    );
    let passage = |passage: Passage| match passage.color {
        Some(color) => colored(&panel, passage, color),
        None => text::prose(passage.text),
    };
    let sentence = |words: &str| {
        let passages = session.story().passages(words);
        html! { <span key={words}>{ for passages.into_iter().map(passage) }</span> }
    };
    let mut words = match &subtitle {
        Subtitle::Sentence(words) => sentence(words),
        Subtitle::FastForward(label) => html! {
            <span class="fast-forward" data-test="fast-forward">{ label }</span>
        },
        Subtitle::Part | Subtitle::Blank | Subtitle::NotStarted => html! {},
    };
    if let Some(clip) = session.clip()
        && let Some(approach) = &clip.approach
    {
        let before = approach.subtitle.as_deref().map(sentence).unwrap_or_default();
        let ms = (approach.ms * session.transport.clip_ms() / clip.ms()) as u32;
        words = html! { <OnArrival clip={ByAddress(clip.clone())} {ms} {before} after={words} /> };
    }
    html! {
        <section {class} aria-label="What happened">
            { time(session) }
            <div class="words">
                if !cuts.is_empty() {
                    <strong class="cuts" data-test="cuts">{ text::capitalize(&cuts) }</strong>
                }
                <p class="sentence" data-test="caption">
                    { words }
                    if let Some(headline) = violation {
                        <strong class="breaks">{ format!(" {headline}") }</strong>
                    }
                </p>
            </div>
            // Free play has live regions of its own.
            if session.live().is_none() || session.embedded() {
                <Announcer ..panel.clone() />
            }
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct ArrivalProps {
    clip: ByAddress<Clip>,
    /// The screen time after which the message of `clip` lands.
    ms: u32,
    before: Html,
    after: Html,
}

/// The words before and after a message lands.
#[component]
fn OnArrival(ArrivalProps { clip, ms, before, after }: &ArrivalProps) -> Html {
    let landed = use_state(|| None);
    let (land, ms) = (landed.setter(), *ms);
    use_effect_with(clip.clone(), move |clip| {
        let clip = clip.clone();
        let flight = Timeout::new(ms, move || land.set(Some(clip)));
        move || drop(flight)
    });
    if landed.as_ref() == Some(clip) { after.clone() } else { before.clone() }
}

/// The time of the current event.
pub fn time(session: &Session) -> Html {
    let time = text::time(session.trace.record(session.cursor()).time);
    html! { <p class="time" aria-hidden="true">{ time }</p> }
}
