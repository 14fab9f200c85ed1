//! Tests that only the learner's own solutions count as progress, and that forms do not reveal
//! answers.

use course::exercise::parse_all;
use lesson::ArgKind;
use lesson::link::Link;
use saved_work::progress::Progress;
use session::{Action, Edit, Move, Read, Session, Set};
use test_catalog::catalog;

const START: &str = "quorum?exercise=lost-write";
/// A solution of `START` without its final read.
const UNFINISHED: &str = "quorum?exercise=lost-write\
    &do=0.delay.A-C.1.60ms~20ms.crash.A~24ms.restart.A~26ms.crash.B~28ms.restart.B";
const READ: &str = "30ms.read.B";

fn open(link: &str) -> Session {
    Session::open(&catalog(), Link::parse(link)).expect("a known pattern")
}

fn insert(intervention: &str) -> Action {
    Action::Edit(Edit::AddTimed(intervention.to_string()))
}

fn visit(link: &str) -> Action {
    Action::Open(Box::new(Link::parse(link)))
}

/// Opens `link` and applies `actions`, recording progress after each step as the page does.
fn play(progress: &mut Progress, link: &str, actions: &[Action]) -> Session {
    let mut session = open(link);
    session.teaching().record_solution(progress);
    for action in actions {
        session = session.update(&catalog(), action.clone());
        session.teaching().record_solution(progress);
    }
    assert!(session.teaching().attempt().expect("an exercise").is_solved(), "{link} {actions:?}");
    session
}

#[test]
fn a_solution_from_a_link_is_not_progress() {
    let solution = format!("{UNFINISHED}~{READ}");
    for (link, actions) in [
        (solution.as_str(), vec![]),
        (
            &solution,
            vec![
                Action::Move(Move::End),
                Action::Read(Read::LeaveStory),
                Action::Read(Read::BackToStory),
            ],
        ),
        (&solution, vec![insert("90ms.read.A")]),
        (&solution, vec![Action::Edit(Edit::Remove(5)), insert(READ)]),
        (&solution, vec![Action::Edit(Edit::Reset), visit(&solution)]),
        (START, vec![insert("9ms.read.A"), visit(&solution)]),
    ] {
        let mut progress = Progress::default();
        let session = play(&mut progress, link, &actions);
        assert_eq!(progress, Progress::default(), "{link} {actions:?}");
        assert!(session.teaching().is_borrowed_solution(&progress), "{link} {actions:?}");
    }
}

#[test]
fn own_work_is_progress_also_after_a_reload() {
    let solution = format!("{UNFINISHED}~{READ}");
    let all: Vec<Action> = Link::parse(&solution)
        .interventions
        .iter()
        .map(|intervention| insert(intervention))
        .collect();
    let again = [vec![Action::Edit(Edit::Reset)], all.clone()].concat();
    for (link, actions) in [(START, all), (UNFINISHED, vec![insert(READ)]), (&solution, again)] {
        let mut progress = Progress::default();
        let session = play(&mut progress, link, &actions);
        let reloaded = play(&mut progress, &session.address().to_string(), &[]);
        assert_eq!(progress.exercise("quorum.lost-write"), Some(2), "{link}");
        assert!(!reloaded.teaching().is_borrowed_solution(&progress), "{link}");
    }
}

#[test]
fn a_record_is_improved_only_from_an_own_solution() {
    let set = |name, value: &str| Action::Set(Set::Param(name, Some(value.to_string())));
    let (start, name) = ("federated-query?exercise=slow-tail", "federated-query.slow-tail");
    let mut progress = Progress::default();
    let steps = [
        set("workers", "2"),
        set("join", "hash"),
        set("execution", "parallel"),
        set("hedge", "p95"),
    ];
    let own = play(&mut progress, start, &steps).address().to_string();
    let better = format!("{start}&execution=parallel&join=hash&hedge=p95");
    play(&mut progress, &better, &[set("workers", "2"), set("workers", "1")]);
    assert_eq!(progress.exercise(name), Some(4));
    play(&mut progress, &own, &[set("workers", "1")]);
    assert_eq!(progress.exercise(name), Some(3));
}

#[test]
fn a_setting_is_reset_to_the_start_of_its_exercise() {
    let catalog = catalog();
    let mut count = 0;
    for listed in catalog.listed() {
        for exercise in parse_all(listed.about.name, listed.exercises_txt) {
            for (name, _) in exercise.budget.iter().flat_map(|allowed| allowed.settings()) {
                let start = open(&format!("{}?exercise={}", listed.about.name, exercise.id));
                let param = start.declared.params.get(name).expect(name);
                let changed = start.update(&catalog, Set::Param(param.name, None));
                assert_eq!(
                    changed.teaching().starting_value(param),
                    Some(start.declared.values.get(name))
                );
                count += 1;
            }
        }
    }
    assert!(count >= 12, "{count}");
    let free = open("quorum?r=5");
    assert_eq!(free.teaching().starting_value(free.declared.params.get("r").expect("r")), None);
}

#[test]
fn the_suggested_pause_does_not_solve_its_exercise() {
    let start = open("failure-detector?exercise=blame-all");
    let freeze = start.declared.commands.iter().find(|spec| spec.verb == "freeze");
    let ArgKind::Number(least, _, usual) = freeze.expect("a command").args[0].kind else {
        panic!("a pause has a length");
    };
    let solves = |ms: i64| {
        let next = start.update(&catalog(), insert(&format!("5200ms.freeze.M.{ms}")));
        next.teaching().attempt().expect("an exercise").is_solved()
    };
    assert!(solves(usual) && !solves(start.teaching().number_field_default(least, usual)));
    assert_eq!(open("failure-detector").teaching().number_field_default(least, usual), usual);
}

#[test]
fn only_a_task_that_asks_for_the_fewest_hides_their_number() {
    let mut claimed = 0;
    for listed in catalog().listed() {
        for exercise in parse_all(listed.about.name, listed.exercises_txt) {
            let claims = [&exercise.title, &exercise.task].iter().any(|it| it.contains("as few"));
            assert_eq!(exercise.asks_for_fewest(), claims, "{}", exercise.id);
            claimed += usize::from(claims);
        }
    }
    assert!(claimed > 0, "no task contains the phrase");
}

#[test]
fn every_exercise_opens_unsolved_with_a_statement_of_its_own() {
    for listed in catalog().listed() {
        for exercise in parse_all(listed.about.name, listed.exercises_txt) {
            let start = open(&format!("{}?exercise={}", listed.about.name, exercise.id));
            assert!(start.link.same_run(&exercise.start), "{} is untouched", exercise.id);
            let missing = start
                .teaching()
                .attempt()
                .and_then(|attempt| attempt.unsolved_reason)
                .expect(&exercise.id);
            assert!(!missing.contains('“'), "{} quotes a title or label: {missing}", exercise.id);
        }
    }
}
