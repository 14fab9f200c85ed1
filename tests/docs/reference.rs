//! Generates the pattern reference of docs/reference.md from what the patterns declare.

use crate::docs::manual::anchor;
use course::catalog::{Catalog, CatalogEntry};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::{AnyLesson, ArgKind, ArgSpec, Kind, Param, Params, Value, Values};

/// Settings as the name-value pairs of a link.
type Settings = Vec<(String, String)>;

type Row<const N: usize> = [String; N];

pub fn table<const N: usize>(head: [&str; N], rows: impl IntoIterator<Item = Row<N>>) -> String {
    render(&head, rows.into_iter().map(Vec::from))
}

fn render(head: &[&str], rows: impl Iterator<Item = Vec<String>>) -> String {
    let line = |cells: Vec<String>| {
        let cells: Vec<String> = cells.iter().map(|cell| cell.replace('|', "\\|")).collect();
        format!("| {} |\n", cells.join(" | "))
    };
    let rows: String = rows.map(line).collect();
    format!("| {} |\n{}|\n{rows}\n", head.join(" | "), "|---".repeat(head.len()))
}

pub fn code_list<'w>(words: impl Iterator<Item = &'w str>) -> String {
    words.map(|word| format!("`{word}`")).collect::<Vec<_>>().join(", ")
}

pub fn all_patterns(catalog: &Catalog) -> String {
    // A reader's copy of the tutorial's example is not part of the manual.
    let listed = catalog.listed().iter().filter(|it| it.about.name != test_catalog::EXAMPLE);
    let lessons = listed.clone().filter_map(|it| catalog.get(it.about.name));
    let index = listed.map(|CatalogEntry { about, aliases, .. }| {
        let alias = |(word, settings): &(&str, &str)| match *settings {
            "" => format!("`{word}`"),
            settings => format!("`{word}` (sets `{settings}`)"),
        };
        [
            format!("[{}](#{})", about.title, anchor(about.title)),
            format!("`{}`", about.name),
            aliases.iter().map(alias).collect::<Vec<_>>().join(", "),
        ]
    });
    let common = Params::new(Vec::new());
    let defaults = common.resolve(&[]).0;
    let shared = common.iter().map(|param| setting(param, &defaults));
    let sections: String = lessons.map(|it| Pattern::new(it).section(&common)).collect();
    let options =
        COMMON_OPTIONS.map(|(name, word, about)| [format!("`{name}={word}`"), about.to_owned()]);
    format!(
        "{}Every pattern has these settings:\n\n{}These options mean the same in every pattern \
         that does not explain them:\n\n{}{sections}",
        table(["Pattern", "Name", "Aliases"], index),
        table(SETTING, shared),
        table(["Option", "Meaning"], options)
    )
}

/// The options that most patterns describe in the same words, which the page gives only once.
const COMMON_OPTIONS: [(&str, &str, &str); 4] = [
    ("latency", "constant", "always the mean"),
    ("latency", "uniform", "between half the mean and one and a half times the mean"),
    ("latency", "exponential", "so varied that messages overtake each other"),
    ("mistake", "none", "every rule is kept"),
];

const SETTING: [&str; 4] = ["Setting", "Values", "Default", "Meaning"];

fn setting(param: &Param, values: &Values) -> Row<4> {
    let mut meaning = param.about.to_owned();
    let mut allowed = match param.kind {
        Kind::Number { .. } | Kind::Span => {
            let (least, most) = param.range_for(values);
            format!(
                "{} to {}",
                param.text(param.value_from_amount(least)),
                param.text(param.value_from_amount(most))
            )
        }
        Kind::Choice(words) => {
            if !words.iter().all(|(word, _)| ["on", "off"].contains(word)) {
                for (word, about) in words.iter() {
                    if !COMMON_OPTIONS.contains(&(param.name, word, about)) {
                        meaning += &format!("<br>`{word}`: {about}");
                    }
                }
            }
            code_list(words.iter().map(|(word, _)| *word))
        }
        Kind::Subset(_) => "rules, joined by `~`".to_owned(),
    };
    if param.can_be_off {
        allowed.push_str(", `off`");
    }
    let default = format!("`{}`", param.text(param.default_for(values)));
    [format!("`{}`", param.name), allowed, default, meaning]
}

fn argument(arg: &ArgSpec) -> String {
    let values = match arg.kind {
        ArgKind::Word(examples) => format!("text, such as `{}`", examples[0]),
        ArgKind::Number(least, most, _) => format!("{least} to {most}"),
        ArgKind::Node(kind) => format!("code of a {kind}"),
        ArgKind::CardRowName(_, example) => format!("a name, such as `{example}`"),
    };
    format!("{} ({values})", arg.label)
}

/// A pattern under one choice of settings.
struct Variant {
    settings: Settings,
    values: Values,
    /// The run, stopped after its first event. It already lists the nodes, guarantees and metrics.
    start: Trace,
}

struct Pattern<'l> {
    lesson: &'l dyn AnyLesson,
    params: Params,
    /// One variant each for the defaults, every choice, every choice that another choice enables,
    /// and every experiment.
    variants: Vec<Variant>,
}

impl<'l> Pattern<'l> {
    fn new(lesson: &'l dyn AnyLesson) -> Self {
        let mut pattern = Pattern { lesson, params: lesson.params(), variants: Vec::new() };
        let single = pattern.with_one_choice(&Settings::new());
        let nested = single.iter().flat_map(|base| pattern.with_one_choice(base)).collect();
        let mut all = [vec![Settings::new()], single, nested].concat();
        let name = lesson.about().name;
        let experiments = lesson.tables().experiments.iter();
        all.extend(
            experiments
                .map(|experiment| Link::parse(&format!("{name}?{}", experiment.query)).params),
        );
        pattern.variants = all.into_iter().map(|settings| pattern.variant(settings)).collect();
        pattern
    }

    /// Returns one copy of `base` per choice, with that choice added. If `base` is not empty, only
    /// the settings that it enables are varied.
    fn with_one_choice(&self, base: &Settings) -> Vec<Settings> {
        let (defaults, values) = (self.params.resolve(&[]).0, self.params.resolve(base).0);
        let is_varied = |param: &&Param| base.is_empty() || !param.applies(&defaults);
        let mut all = Vec::new();
        for param in self.params.applicable(&values).filter(is_varied) {
            let Kind::Choice(words) = param.kind else { continue };
            let words = words.iter().map(|(word, _)| *word);
            for word in words.filter(|word| param.is_option_available(&values, Value::Choice(word)))
            {
                all.push([base.clone(), vec![(param.name.to_owned(), word.to_owned())]].concat());
            }
        }
        all
    }

    fn variant(&self, settings: Settings) -> Variant {
        let link = Link { params: settings.clone(), ..Link::of(self.lesson.about().name) };
        let (values, start) = (self.params.resolve(&settings).0, self.lesson.run_within(&link, 1));
        Variant { settings, values, start }
    }

    /// Returns the rows of all variants, deduplicated by their first cell. Each row comes with the
    /// fewest settings under which it appears.
    fn union<const N: usize>(
        &self,
        rows: impl Fn(&Variant) -> Vec<Row<N>>,
    ) -> Vec<(Row<N>, Settings)> {
        let mut union: Vec<(Row<N>, Settings)> = Vec::new();
        for variant in &self.variants {
            for mut row in rows(variant) {
                if union.iter().any(|(known, _)| known[0] == row[0]) {
                    continue;
                }
                let mut needs = variant.settings.clone();
                for setting in variant.settings.iter().filter(|_| variant.settings.len() > 1) {
                    let fewer = needs.iter().filter(|other| *other != setting).cloned().collect();
                    let fewer = self.variant(fewer);
                    if let Some(same) = rows(&fewer).into_iter().find(|it| it[0] == row[0]) {
                        (row, needs) = (same, fewer.settings);
                    }
                }
                union.push((row, needs));
            }
        }
        union
    }

    fn section(&self, common: &Params) -> String {
        let tables = [
            table_with_needs(["Node kind", "Codes"], self.union(nodes)),
            table_with_needs(SETTING, self.settings(common)),
            table_with_needs(["Command", "Node kind", "Action", "Arguments"], self.commands()),
            table_with_needs(["Rule", "Purpose", "Protects"], self.rules()),
            table_with_needs(["Guarantee", "Statement", "Checked"], self.union(guarantees)),
            table_with_needs(["Metric", "Meaning"], self.union(metrics)),
        ];
        let sweeps = code_list(self.lesson.tables().sweeps.iter().map(|sweep| sweep.name));
        let sweeps = if sweeps.is_empty() { sweeps } else { format!("Sweeps: {sweeps}.\n\n") };
        format!("## {}\n\n{}{sweeps}", self.lesson.about().title, tables.concat())
    }

    fn settings(&self, common: &Params) -> Vec<(Row<4>, Settings)> {
        // The page's introduction explains `off`, and the table of rules lists its values.
        let is_own = |name: &str| common.get(name).is_none() && name != "off";
        let own = || self.params.iter().filter(|param| is_own(param.name));
        let rows = self.union(|Variant { values, .. }| {
            own().filter(|it| it.applies(values)).map(|it| setting(it, values)).collect()
        });
        self.assert_complete(&rows, own().map(|param| param.name));
        rows
    }

    fn commands(&self) -> Vec<(Row<4>, Settings)> {
        self.union(|variant| {
            let commands = self.lesson.commands(&variant.values).into_iter();
            let rows = commands.map(|spec| {
                let args = spec.args.iter().map(argument).collect::<Vec<_>>().join(", ");
                [format!("`{}`", spec.verb), spec.to.to_owned(), spec.label.to_owned(), args]
            });
            rows.collect()
        })
    }

    fn rules(&self) -> Vec<(Row<3>, Settings)> {
        let rows = self.union(|Variant { start, .. }| {
            let rules = start.algorithm.lines().filter_map(|line| line.rule);
            let rows = rules.map(|rule| {
                let on = rule
                    .enabling_setting
                    .map(|(name, value)| format!(" Enable with `{name}={value}`."));
                let purpose = format!("{}{}", rule.purpose, on.unwrap_or_default());
                [format!("`{}`", rule.line), purpose, format!("`{}`", rule.protected_guarantee)]
            });
            rows.collect()
        });
        if let Some(Kind::Subset(declared)) = self.params.get("off").map(|param| param.kind) {
            self.assert_complete(&rows, declared.iter().map(|(name, _)| *name));
        }
        rows
    }

    fn assert_complete<const N: usize>(
        &self,
        rows: &[(Row<N>, Settings)],
        names: impl Iterator<Item = &'static str>,
    ) {
        let is_listed = |name: &str| rows.iter().any(|(row, _)| row[0].trim_matches('`') == name);
        let missing: Vec<&str> = names.filter(|name| !is_listed(name)).collect();
        let pattern = self.lesson.about().name;
        assert!(missing.is_empty(), "no choice or experiment of {pattern} uses {missing:?}");
    }
}

fn nodes(variant: &Variant) -> Vec<Row<2>> {
    let cast = &variant.start.cast;
    let codes = |kind| cast.iter().filter(move |it| it.kind == kind).map(|it| it.code.as_str());
    cast.iter().map(|info| [info.kind.to_owned(), code_list(codes(info.kind))]).collect()
}

fn guarantees(variant: &Variant) -> Vec<Row<3>> {
    let rows = variant.start.verdicts.iter().map(|verdict| {
        let id = format!("`{}`", verdict.id.unwrap_or(verdict.name));
        [id, verdict.title.to_owned(), verdict.when.to_owned()]
    });
    rows.collect()
}

fn metrics(variant: &Variant) -> Vec<Row<2>> {
    let metrics = variant.start.metrics.iter();
    metrics.map(|metric| [format!("`{}`", metric.name), metric.label.to_owned()]).collect()
}

/// Renders a table, with a column "Needs" if any row needs settings other than the defaults.
fn table_with_needs<const N: usize>(head: [&str; N], rows: Vec<(Row<N>, Settings)>) -> String {
    if rows.is_empty() {
        return String::new();
    }
    if rows.iter().all(|(_, needs)| needs.is_empty()) {
        return table(head, rows.into_iter().map(|(row, _)| row));
    }
    let with_needs = |(row, needs): (Row<N>, Settings)| {
        let needs: Vec<String> = needs.iter().map(|(name, it)| format!("{name}={it}")).collect();
        row.into_iter().chain([code_list(needs.iter().map(String::as_str))]).collect()
    };
    render(&[&head[..], &["Needs"]].concat(), rows.into_iter().map(with_needs))
}
