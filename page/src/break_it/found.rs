//! The box that explains a run that **Break it** found, and offers its remedy. It starts the run's
//! story when that opens, and appears once the story is told. In free play, it leads to that story.

use crate::algorithm::optional_rules::rules_off;
use crate::browser::href;
use crate::drawer::{Change, use_drawer};
use crate::panel::Panel;
use crate::text::prose;
use crate::widgets::experiment::use_experiment;
use crate::widgets::icon::icon;
use crate::widgets::player::reduced_motion;
use crate::widgets::scroll::scroll_into_view;
use lesson::link::Link;
use patternscope::patterns::catalog;
use session::found_run::story_link;
use session::{Action, Move, Play, Session};
use sim::Time;
use std::rc::Rc;
use yew::prelude::*;

/// The box.
#[component]
pub fn Found(panel: &Panel) -> Html {
    super::add_styles();
    let session = &panel.session;
    let experiment = use_experiment(&session.link);
    let content = use_memo((experiment.clone(), session.story().found_time()), |_| {
        let lesson = catalog().get(&session.link.pattern)?;
        let story = session.live().and(session.story().found_time()).and_then(|time| {
            let at = Some(time.max(Time(1)).exact().to_string());
            story_link(lesson, &Link { cursor_event: at, ..session.link.clone() })
        });
        Some((session.story().found_run(lesson)?, session.story().fix_by_resetting(lesson), story))
    });
    use_start(panel, experiment);
    let is_story = session.story().follows_found_run_story();
    let is_due =
        !is_story || session.story().is_at_story_end() && !session.story().is_part_still_moving();
    use_effect_with(is_due && is_story, |_| scroll_into_view(".column > .found", (0.0, 0.0)));
    let Some((run, remedy, story)) = (*content).as_ref().filter(|_| is_due) else {
        return html! {};
    };
    let plain = Link { notes: Vec::new(), origin: None, ..session.link.clone() };
    html! {
        <section class="found" aria-label="Result of Break it" data-test="found">
            <div role="status">
                <h2>{ &run.title }</h2><p>{ prose(&run.text) }</p>{ missing_rule(session) }
            </div>
            if !is_story {
                <button class="button square small bare" aria-label="Dismiss"
                    onclick={panel.on(Action::Open(Box::new(plain)))}>{ icon("cross") }</button>
            }
            <p class="found-actions">
                if let Some(link) = story {
                    <a class="button small" data-test="play-again" href={href(link)}>
                        { "Play it from the start" }</a>
                }
                if let Some((settings, link)) = remedy {
                    <a class="button small primary" data-test="remedy" href={href(link)}>
                        { format!("Replay it with {settings}") }</a>
                }
                if session.acting().can_branch() {
                    <a class="button small" data-test="found-play"
                        href={href(&session.acting().live_link_until(session.cursor()))}>
                            { "Free play" }</a>
                }
            </p>
        </section>
    }
}

/// Explains a rule that is off in a run that fails: the one that protects its guarantee, if any.
fn missing_rule(session: &Session) -> Html {
    let story = catalog().get(&session.link.pattern).and_then(|lesson| lesson.story());
    let broken = session.story().found_verdict().map(|verdict| verdict.name);
    let lines = rules_off(session);
    let protecting =
        lines.iter().filter(|line| line.rule.map(|rule| rule.protected_guarantee) == broken);
    let rule = protecting.chain(&lines).find_map(|line| story?.rule_off_text(line.id));
    html! {
        if let Some(rule) = rule.filter(|_| session.story().found_time().is_some()) {
            <p data-test="found-rule">
                <b>{ format!("{}. ", rule.title) }</b>{ prose(rule.text) }</p>
        }
    }
}

/// Plays the story of each found run whose link names no moment. With reduced motion, it shows the
/// last part instead.
#[hook]
fn use_start(panel: &Panel, experiment: Rc<Link>) {
    let (Panel { session, send }, drawer) = (panel.clone(), use_drawer());
    use_effect_with(experiment, move |_| {
        let is_unmoved = session.link.cursor_event.is_none() && !session.transport.can_pause();
        let starts = session.story().follows_found_run_story() && is_unmoved;
        // The search may have started in the drawer.
        let change = if starts { Change::Close } else { Change::MoveOn };
        if let Some(drawer) = drawer {
            drawer.dispatch(change);
        }
        if let Some(last) = session.story().stops().last().filter(|_| starts) {
            send.emit(if reduced_motion() {
                Action::Move(Move::To(last.event))
            } else {
                Action::Play(Play::Toggle)
            });
        }
    });
}
