//! Finds the gain and the price of a change. An effect is claimed only if its run, with the
//! learner's other settings, differs as its sentence says.

use super::{
    Change, Effect, Effects, Figure, FigureSource, SceneAfterChange, SettingsChange, is_valid,
    with_query,
};
use crate::Session;
use crate::settings::change::{setting_label, value_name};
use lesson::link::Link;
use lesson::{Group, Param};

/// Maximum number of other settings that are tried as the cause of a vanished effect.
const SUSPECTS_MAX: usize = 5;
/// The reservation after a gain. Its sentence was written for a protocol that keeps its rules.
const WITHOUT_RULE: &str = " With a rule off, other runs may differ.";

/// The meaning of a row of the card.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Role {
    Gain,
    Price,
    /// The effect of an [input](super::Setting::is_environmental).
    Effect,
}

/// The origin of a row's sentence.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum ClaimBasis {
    /// Two runs demonstrate it.
    Demonstrated,
    /// The pattern declares it without runs.
    Declared { is_spoiler_free: bool },
    /// The learner's other settings cancel the effect.
    CanceledBySettings,
    /// The pattern neither demonstrates nor declares anything for the role.
    Missing,
}

/// A row of the card.
#[derive(Clone, Debug)]
pub struct Claim {
    pub role: Role,
    /// The sentence. `**` encloses the words that matter most.
    pub text: String,
    pub basis: ClaimBasis,
    /// The changed setting and its effect, if two runs demonstrate the sentence.
    pub demonstrated_effect: Option<(&'static str, Effect)>,
}

impl Claim {
    fn without_runs(role: Role, text: impl Into<String>, basis: ClaimBasis) -> Claim {
        Claim { role, text: text.into(), basis, demonstrated_effect: None }
    }

    /// Whether the sentence could answer the question that `session` shows. A sentence without runs
    /// declares no questions, so it waits for any, unless it is declared spoiler-free.
    pub fn answers_question_of(&self, session: &Session) -> bool {
        let answers = |name: &str| match &self.demonstrated_effect {
            Some((_, effect)) => effect.spoiled_parts.contains(&name),
            None => self.basis != ClaimBasis::Declared { is_spoiler_free: true },
        };
        session.settings().withholds_outcome()
            && session.story().panel_content().question.is_some_and(|it| answers(it.part.name))
    }
}

impl SettingsChange {
    /// Returns the gain and the price, or the effect of an input. Empty if the pattern declares
    /// nothing about the changed settings.
    pub fn claims(&self) -> Vec<Claim> {
        let mut settings = self.names.iter().filter_map(|name| self.declared.setting(name));
        let Some(first) = settings.next() else { return Vec::new() };
        let roles: &[Role] = if first.is_environmental && settings.all(|it| it.is_environmental) {
            &[Role::Effect]
        } else {
            &[Role::Gain, Role::Price]
        };
        let found = self.demonstrated(roles);
        let claim = |role: &Role| {
            let found = found.iter().find(|claim| claim.role == *role).cloned();
            found.or_else(|| self.remark(*role))
        };
        roles.iter().filter_map(claim).collect()
    }

    /// Returns what the pattern declares about the change, for each changed setting.
    pub fn effects(&self) -> impl Iterator<Item = (&'static str, Effects)> {
        let change = self.change();
        let settings = self.names.iter().filter_map(|name| self.declared.setting(name));
        settings.map(move |setting| (setting.name, (setting.effects)(&change)))
    }

    /// Returns the first effect for each of `roles` that has one.
    fn demonstrated(&self, roles: &[Role]) -> Vec<Claim> {
        let mut found: Vec<Claim> = Vec::new();
        let all =
            self.effects().flat_map(|(name, it)| it.all.into_iter().map(move |it| (name, it)));
        for (name, effect) in all {
            let wanted = |role: Role, text: &Option<String>| {
                let role = if roles == [Role::Effect] { Role::Effect } else { role };
                let is_open = roles.contains(&role) && found.iter().all(|it| it.role != role);
                text.clone().filter(|_| is_open).map(|text| (role, text))
            };
            let (better, worse) = (
                wanted(Role::Gain, &effect.text_if_better),
                wanted(Role::Price, &effect.text_if_worse),
            );
            let figures = (better.is_some() || worse.is_some()).then(|| self.figures(&effect));
            let Some(figures) = figures.flatten() else { continue };
            let sentence = match judge(&effect.figure, figures) {
                Some(Role::Gain) => better,
                Some(_) => worse,
                None => None,
            };
            let sentence = sentence.filter(|(_, text)| can_fill(text, figures));
            found.extend(sentence.map(|(role, text)| {
                let text = filled(&text, figures.map(|it| effect.figure.unit.text(it)));
                Claim {
                    role,
                    text,
                    basis: ClaimBasis::Demonstrated,
                    demonstrated_effect: Some((name, effect)),
                }
            }));
        }
        found
    }

    /// Returns the links of the two runs of `effect`.
    pub fn links_of(&self, effect: &Effect) -> [Link; 2] {
        [0, 1].map(|side| with_query(&self.links[side], &effect.queries[side]))
    }

    /// Runs both sides of `effect`. Returns `None` if one of them does not fit the settings.
    fn figures(&self, effect: &Effect) -> Option<[Option<f64>; 2]> {
        let (links, Figure { source, factor, .. }) = (self.links_of(effect), &effect.figure);
        let read = |link: &Link| {
            if source.needs_trace() {
                return source.read(&self.lesson.run(link));
            }
            let run = self.lesson.measure(link);
            FigureSource::measured(source, &run.metrics, &run.verdicts)
        };
        let fits = links.iter().all(|link| is_valid(self.lesson, &self.params, link));
        fits.then(|| links.each_ref().map(|link| read(link).map(|value| value * factor)))
    }

    /// Returns the row for a role that no run demonstrates.
    fn remark(&self, role: Role) -> Option<Claim> {
        let declared = |(
            _,
            Effects { fallback_gain: gain, fallback_price: price, is_spoiler_free, .. },
        ): (_, Effects)| {
            let text = if role == Role::Price { price } else { gain };
            Some(Claim::without_runs(role, text?, ClaimBasis::Declared { is_spoiler_free }))
        };
        if let Some(claim) = self.effects().find_map(declared) {
            return Some(claim);
        }
        let [before, now] = &self.links;
        let mut others: Vec<&Param> = self.params.applicable(&self.values[1]).collect();
        others.retain(|it| {
            now.param(it.name).is_some_and(|text| before.param(it.name) == Some(text))
        });
        // A setting such as the detector decides whether the changed one applies at all.
        others.retain(|other| {
            let values = self.params.resolve(&now.clone().with_param(other.name, None).params).0;
            self.names.iter().filter_map(|it| self.params.get(it)).all(|it| it.applies(&values))
        });
        let returns_without = |reset: &[&Param]| {
            let without = |link: &Link| {
                reset.iter().fold(link.clone(), |link, param| link.with_param(param.name, None))
            };
            let links = self.links.each_ref().map(without);
            let plain = SettingsChange::new(
                self.lesson,
                self.declared,
                self.names.clone(),
                links.each_ref(),
            );
            !plain.demonstrated(&[role]).is_empty()
        };
        if others.is_empty() || !returns_without(&others) {
            let missing =
                Claim::without_runs(role, "Nothing that a run shows.", ClaimBasis::Missing);
            return (role != Role::Effect).then_some(missing);
        }
        let cause = others.iter().take(SUSPECTS_MAX).find(|it| returns_without(&[it]));
        let text = cause.map_or("Nothing with your other settings.".to_string(), |param| {
            let board = self.lesson.storyboard();
            let value = value_name(board, param, self.values[1].get(param.name));
            if param.name == "off" {
                let rules = if value.contains('~') { "these rules are" } else { "this rule is" };
                return format!("Nothing while {rules} off: **{}**.", value.replace('~', ", "));
            }
            format!("Nothing while **{}** is set to {value}.", setting_label(board, param))
        });
        Some(Claim::without_runs(role, text, ClaimBasis::CanceledBySettings))
    }

    /// Returns the sentence of `claim`, with the figures of the scene that `session` shows if the
    /// pattern can quote them. A gain promises nothing beyond its runs while a rule is off.
    pub fn sentence(&self, claim: &Claim, session: &Session) -> String {
        let quoted = claim.demonstrated_effect.as_ref().and_then(|(_, effect)| {
            let quote = effect.on_screen?;
            let mut direction = session.story().scene_options();
            direction.cues.extend(session.free_play.cue());
            let (trace, event) = (&*session.trace, session.cursor());
            quote(&SceneAfterChange {
                change: self.change(),
                trace,
                event,
                scene_options: &direction,
            })
        });
        let is_broken =
            |it: &Param| it.group == Group::Mistake && self.links[1].param(it.name).is_some();
        let is_limited = claim.role == Role::Gain
            && claim.basis == ClaimBasis::Demonstrated
            && self.params.iter().any(is_broken);
        quoted.unwrap_or_else(|| claim.text.clone()) + if is_limited { WITHOUT_RULE } else { "" }
    }

    fn change(&self) -> Change<'_> {
        Change { before: &self.values[0], now: &self.values[1] }
    }
}

/// Returns whether the second of `figures` is better or worse. `None` if both read the same.
pub(super) fn judge(figure: &Figure, figures: [Option<f64>; 2]) -> Option<Role> {
    let [before, now] = figures;
    let is_better = match (before, now) {
        _ if figure.unit.text(before) == figure.unit.text(now) => return None,
        (Some(before), Some(now)) => (now > before) == figure.is_more_better,
        _ => now.is_some(),
    };
    Some(if is_better { Role::Gain } else { Role::Price })
}

/// Whether the runs have every figure that `template` quotes.
fn can_fill(template: &str, figures: [Option<f64>; 2]) -> bool {
    ["{before}", "{now}"]
        .iter()
        .zip(figures)
        .all(|(it, value)| value.is_some() || !template.contains(it))
}

fn filled(template: &str, [before, now]: [String; 2]) -> String {
    template.replace("{before}", &before).replace("{now}", &now)
}
