//! Checks that each kind of chart has the same words on the screen, in its SVG and in its CSV, that
//! those words are true of its runs, and that its link opens the same chart.

use lesson::link::Link;
use measure::variants::VariantComparison;
use session::charts::figures::ChartFigures;
use session::charts::survey::{self, Choices, Study};
use session::charts::values::{self, Entry};
use session::charts::{Description, comparison};
use session::trade_offs::{Measurements, split_assumptions};
use session::{Session, SharedView};
use test_catalog::{catalog, trade_offs};
use view::handout::Handout;

/// A chart's words and the headings of its table, as the page shows them, and its file.
struct Chart {
    description: Description,
    headings: Vec<String>,
    file: Handout,
    /// The address that **Share** gives it.
    address: String,
}

/// Opens a chart's address as the page does, with few runs.
fn open(address: &str) -> Chart {
    let (link, view) = SharedView::split(address);
    let session = Session::open(&catalog(), Link::parse(&link)).expect("a pattern");
    let mut section = view.tab.expect("a tab").replace("measure.", "");
    let (lesson, (id, assumed)) =
        (catalog().get(session.trace.pattern).unwrap(), split_assumptions(&section));
    let (description, headings, file) = if let Some(name) = id.strip_prefix("values-") {
        let declared = trade_offs(session.trace.pattern);
        let sheet = session.trade_offs().setting_chart(None, declared, name, &assumed).unwrap();
        let names = sheet.setting_names.clone();
        let entry = Entry { labels: names.clone(), names, is_choice: name == "protocol" };
        let description = values::describe(&session, declared, (&entry, &sheet), &assumed);
        let mut all = Measurements::default();
        sheet.measurement_plans().iter().for_each(|plan| all.measure(lesson, plan, 1));
        // The page lays out a grid, so only the browser tests see its headings in the SVG.
        let columns = sheet.columns.iter().filter(|_| entry.names.len() == 1);
        let headings = columns.map(|column| column.label.to_string()).collect();
        let figures = ChartFigures::new(sheet.into(), description, &all);
        (figures.description.clone(), headings, values::handout(&figures, &entry, Vec::new()))
    } else if let Some(name) = id.strip_prefix("each-") {
        let mut variants = VariantComparison::new(lesson, &session.link, name).unwrap();
        while variants.advance(lesson) {}
        let headings = comparison::lines(&variants).into_iter().map(|it| it.label).collect();
        let file = comparison::handout(&session, &variants, |_| true);
        (comparison::describe(&session, &variants, |_| true), headings, file)
    } else if let Some(choices) = Choices::parse(&section) {
        let (mut study, plots) =
            (Study::of_seeds(&session, &choices, 3).unwrap(), [choices.plot(&session)]);
        while study.survey.advance(lesson) {}
        section = choices.section(&session);
        let stats = survey::summarize(&study.survey, &plots[0]);
        let headings = survey::table(&study.survey, &plots[0], &stats).remove(0);
        (study.describe(&plots), headings, study.handout(&plots))
    } else {
        let sweep = &lesson.tables().sweeps[0];
        let mut study = Study::of_sweep(&session, sweep).unwrap();
        study.survey.runs_per_row = 1;
        while study.survey.advance(lesson) {}
        let headings = sweep.plots.iter().map(|it| study.survey.label(it.metric).into()).collect();
        (study.describe(sweep.plots), headings, study.handout(sweep.plots))
    };
    let address =
        SharedView::of(&session, Some(format!("measure.{section}"))).address(&session.share());
    Chart { description, headings, file, address }
}

/// Returns the text of markup or of a CSV without its white space, at which lines may wrap.
fn squeezed(text: &str) -> String {
    let outside_tags = text.split('<').map(|it| it.split_once('>').map_or(it, |it| it.1));
    let text = String::from_iter(outside_tags).replace("&gt;", ">").replace("&#39;", "'");
    text.replace("&apos;", "'").split_whitespace().collect()
}

const FIRST_READ: &str = "#/quorum?chapter=2&r=1&w=1&tab=measure.seeds~figure:fresh";

#[test]
fn the_screen_the_files_and_the_link_have_one_chart() {
    for address in [
        &format!("{FIRST_READ},each:w"),
        "#/quorum?off=newest&tab=measure.seeds~figure:none,story:off",
        "#/quorum?n=3&tab=measure.values-r~down:3,delay:1ms",
        "#/failure-detector?tab=measure.values-phi~gc:500ms,delay:400ms",
        "#/two-phase-commit?tab=measure.values-protocol",
        "#/two-phase-commit?do=30ms.crash.C&tab=measure.each-protocol",
        "#/two-phase-commit?tab=measure.sweep",
    ] {
        let Chart { description, headings, file, address: shared } = open(address);
        let Description { title, warnings, lead, notes, method } = description.clone();
        let csv = file.csv_records(&shared).concat().concat();
        let svg = squeezed(&file.picture(&shared, "").svg);
        for text in [vec![title, lead], warnings, notes, method, headings].concat() {
            let text = String::from_iter(text.split_whitespace());
            assert!(svg.contains(&text), "the SVG of {address} lacks {text}");
            assert!(String::from_iter(csv.split_whitespace()).contains(&text), "{address}: {text}");
        }
        let reopened = open(&shared);
        assert_eq!((reopened.description, reopened.file.records), (description, file.records));
    }
}

#[test]
fn a_file_lists_the_delays_of_the_story_only_if_its_runs_have_them() {
    let [own, varied] = ["", ",each:w"].map(|each| open(&format!("{FIRST_READ}{each}")));
    let lists_delay = |it: &Chart| it.description.method.concat().contains("will be slow");
    assert_eq!([lists_delay(&own), lists_delay(&varied)], [true, false], "{:?}", own.description);
    assert!(varied.description.title.ends_with("First read is up to date"));
    let head = &varied.file.records[0];
    assert!(head.contains(&"largest".into()) && !head.contains(&"99.9th percentile".into()));
}

#[test]
fn an_assumption_that_a_chart_cannot_meet_is_named() {
    for (query, chart, warning) in [
        ("n=5", "r~down:3,delay:1ms", None),
        ("n=3", "r~down:3", Some("Clinics down cannot be 3 with these settings, so 1 is assumed.")),
        ("contact=quorum", "r~down:1", Some("so 0 is assumed")),
        ("", "n~down:1", Some("cannot assume “Clinics down 1”")),
        ("", "r~delay:7ms", Some("cannot assume “Mean delay 7ms”")),
        ("", "r~dwon", Some("cannot assume “dwon”")),
    ] {
        let all =
            open(&format!("#/quorum?{query}&tab=measure.values-{chart}")).description.warnings;
        assert_eq!(all.len(), usize::from(warning.is_some()), "{chart}: {all:?}");
        assert!(warning.is_none_or(|text| all[0].contains(text)), "{chart}: {all:?}");
    }
}
