//! The card that compares the run with the one before a changed setting, and says whether the
//! settings are safe.

use super::search::{BreakIt, Start};
use super::trade_offs::TradeOffs;
use crate::algorithm::optional_rules::{is_explicitly_off, off_setting, rules_off};
use crate::browser::href;
use crate::panel::Panel;
use crate::text::{capitalize, prose};
use crate::widgets::experiment::use_experiment;
use crate::widgets::icon::icon;
use crate::widgets::scroll::scroll_into_view;
use patternscope::fault_search::given_up;
use patternscope::lesson::Group;
use patternscope::lesson::algorithm::Line;
use patternscope::link::Link;
use patternscope::patterns::catalog;
use patternscope::session::change::Change;
use patternscope::session::{Action, Session};
use yew::prelude::*;

/// Height of the bars that stay at the top of the column while it scrolls, in pixels.
const STICKY_PX: f64 = 72.0;

/// The guarantees that the settings put at risk.
#[derive(PartialEq)]
struct Risk {
    /// The guarantees that are given up. If there are none, a rule is off.
    names: Vec<String>,
    /// The sentence that names the rules that are off, if no guarantee is given up.
    rules: String,
    /// The most important guarantee at risk, and the reason if the settings give it up.
    text: String,
}

/// The card.
#[component]
pub fn Card(panel: &Panel) -> Html {
    super::add_styles();
    let session = &panel.session;
    let experiment = use_experiment(&session.link);
    let is_withheld = session.has_changed_setting() && session.withholds_outcome();
    let facts = use_memo((experiment, session.has_changed_setting(), is_withheld), |_| {
        let change = session.change();
        (risk(session, change.as_ref()).or_else(|| rule_risk(session)), change)
    });
    let (risk, change) = &*facts;
    use_effect_with(change.as_ref().map(|it| (it.title.clone(), is_withheld)), |shown| {
        match shown {
            // The question above the card must stay in view.
            Some((_, true)) => scroll_into_view(".column .effect-facts", (0.0, 12.0)),
            Some(_) => scroll_into_view(":is(.column, .live-room) > .effect", (STICKY_PX, 48.0)),
            None => return,
        }
        // Below a panel on a phone, the card may have taken the place of the control in use.
        scroll_into_view(":is(.sheet-of-panel, .listing) :is(input, select):focus", (8.0, 40.0));
    });
    if risk.is_none() && change.is_none() {
        return html! {};
    }
    let settings = Link { params: session.link.params.clone(), ..Link::of(&session.link.pattern) };
    let key = settings.to_string();
    html! {
        <section class="effect" aria-label="Your settings" data-test="change">
            <div role="status">{ for change.as_ref().map(|it| comparison(panel, it)) }</div>
            if let Some(risk) = risk {
                <div class="effect-risk" data-test="risk">
                    <p><b>{ headline(session, risk) }</b>{ " " }{ prose(&risk.text) }</p>
                    <BreakIt key={key.clone()} link={settings.clone()}
                        guarantees={risk.names.clone()} start={Start::Urged} />
                </div>
            } else {
                <BreakIt key={key.clone()} link={settings.clone()} start={Start::ByItself} />
            }
            if change.is_some() && risk.is_none() {
                <TradeOffs {key} link={settings} />
            }
        </section>
    }
}

fn comparison(panel: &Panel, change: &Change) -> Html {
    html! {
        <div class="effect-facts">
            <h3>{ prose(&change.title) }</h3>
            <a href={href(&change.undo)} data-test="undo-change">{ "Undo" }</a>
            <button class="button square small bare" aria-label="Dismiss"
                onclick={panel.on(Action::Settle)}>{ icon("cross") }</button>
            if !change.meaning.is_empty() {
                <p class="soft" data-test="meaning">{ &change.meaning }</p>
            }
            { match &change.facts {
                Ok((before, now)) => html! {
                    <dl>
                        <dt>{ "Before" }</dt><dd data-test="before">{ prose(before) }</dd>
                        <dt>{ "Now" }</dt><dd data-test="now">{ prose(now) }</dd>
                    </dl>
                },
                Err(same) => html! { <p data-test="now">{ *same }</p> },
            } }
        </div>
    }
}

/// Finds the guarantees that the default settings, or those before the change, promise, and that
/// the current ones do not.
fn risk(session: &Session, change: Option<&Change>) -> Option<Risk> {
    let lesson = catalog().get(&session.link.pattern)?;
    let default = Link::of(&session.link.pattern);
    let earlier = [&default].into_iter().chain(change.map(|it| &it.undo));
    let lost: Vec<_> = earlier.flat_map(|link| given_up(lesson, link, &session.link)).collect();
    let first = lesson.statements().most_important(lost.iter())?;
    let why = capitalize(first.promised.as_ref().err()?.trim_end_matches('.'));
    let text = format!("{why}. So this is not promised: “{}”.", first.title.trim_end_matches('.'));
    let names = lost.iter().map(|verdict| verdict.name.to_string()).collect();
    Some(Risk { names, rules: String::new(), text })
}

/// Finds the guarantee that a switched-off rule protects. It stays promised, so that its violation
/// is blamed on the rule.
fn rule_risk(session: &Session) -> Option<Risk> {
    let lines = rules_off(session);
    let protected: Vec<&str> = lines.iter().filter_map(|line| Some(line.rule?.breaks)).collect();
    protected.first()?;
    let verdicts = session.trace.verdicts.iter().filter(|it| protected.contains(&it.name));
    let subject = if lines.len() == 1 { "It protects" } else { "They protect" };
    let text = match session.trace.statements().most_important(verdicts) {
        Some(first) => format!("{subject} this: “{}”.", first.title.trim_end_matches('.')),
        None => String::new(),
    };
    let mut names: Vec<String> = lines.iter().map(|line| rule_name(session, line)).collect();
    names.dedup();
    let start = if lines.len() == 1 { "A rule is" } else { "Rules are" };
    Some(Risk { names: Vec::new(), rules: format!("{start} off: {}.", names.join("; ")), text })
}

/// Names a rule by the setting that switches it off, or else quotes its line.
fn rule_name(session: &Session, line: &Line) -> String {
    let (params, values) = (&session.declared.params, &session.declared.values);
    let setting = off_setting(session, line).filter(|_| !is_explicitly_off(session, line));
    match setting.and_then(|name| params.get(name)).filter(|it| it.group != Group::Mistake) {
        Some(param) => match param.text(values.get(param.name)).as_str() {
            "off" => param.label.to_string(),
            value => format!("{} is set to {value}", param.label),
        },
        None => format!("“{}”", line.text(params, values).trim().trim_end_matches(':')),
    }
}

fn headline<'r>(session: &Session, risk: &'r Risk) -> &'r str {
    if risk.names.is_empty() {
        return &risk.rules;
    }
    if !session.is_run_fine() || session.live.is_some() || session.withholds_outcome() {
        "These settings are not safe."
    } else {
        "This run is fine, but the settings are not safe."
    }
}
