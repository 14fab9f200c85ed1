//! Tests copy detection: near copies are flagged, and independent solutions are not.

use crate::grading::{book, flagged};
use grading::hand_in::ExerciseGrader;
use lesson::link::Link;
use patternscope::patterns::catalog;
use rand_pcg::Pcg32;
use sim::random::uniform_below;

const LOST_WRITE: &str = "quorum?exercise=lost-write";
const SOLUTION: &str =
    "0.delay.A-C.1.60ms~20ms.crash.A~25ms.restart.A~26ms.crash.B~28ms.restart.B~30ms.read.B";

fn flagged_among(exercise: &str, solutions: &[&str]) -> Vec<usize> {
    let row =
        |(at, interventions): (usize, &&str)| format!("s{at} \"{exercise}&do={interventions}\"\n");
    flagged(&book(exercise, &solutions.iter().enumerate().map(row).collect::<String>()))
}

#[test]
fn a_disguise_does_not_hide_a_copy() {
    let reversed = SOLUTION.rsplit('~').collect::<Vec<_>>().join("~");
    for copy in [
        SOLUTION.to_string(),
        SOLUTION.replace("25ms", "25.001ms"),
        SOLUTION.replace("25ms", "24ms"),
        SOLUTION.replace("20ms", "0.02s").replace("0.delay", "1ms.delay"),
        reversed,
        format!("{SOLUTION}~0.delay.B-C.99.5ms~90ms.restart.A~200ms.read.C"),
    ] {
        assert_eq!(flagged_among(LOST_WRITE, &[SOLUTION, &copy]), [1], "{copy}");
    }
}

#[test]
fn the_natural_solution_is_not_flagged_but_a_nudged_one_is() {
    for size in [2, 3, 40] {
        for (exercise, natural) in [
            ("quorum?exercise=stale-read", "40ms.read.B"),
            ("quorum?exercise=choose-quorum", "&r=3&w=3"),
            ("quorum?exercise=new-then-old", "0.hold.A-B.1~0.hold.A-C.1~0.hold.A-C.3"),
            ("2pc?exercise=half-a-transfer", "25ms.crash.N2"),
        ] {
            assert_eq!(flagged_among(exercise, &vec![natural; size]), [0_usize; 0], "{exercise}");
        }
    }
    let nudged = ["25.001ms.crash.N2", "25ms.crash.N2", "25ms.crash.N2", "26ms.crash.N2"];
    assert_eq!(flagged_among("2pc?exercise=half-a-transfer", &nudged), [0]);
}

#[test]
fn an_unfinished_attempt_is_not_a_copy_of_a_full_solution() {
    let part = "20ms.crash.A~25ms.restart.A~30ms.read.B";
    assert_eq!(flagged_among(LOST_WRITE, &[SOLUTION, part]), [0_usize; 0]);
}

#[test]
fn a_student_does_not_copy_from_their_own_earlier_hand_in() {
    let list = format!("Ada {LOST_WRITE}&do={SOLUTION}\n").repeat(2);
    assert_eq!(flagged(&book(LOST_WRITE, &list)), [0_usize; 0]);
}

/// An intervention: its time in microseconds, and its action in link syntax.
type Intervention = (u64, String);

/// Exercises, each with the plans that its solvers follow. `*` stands for a duration.
const PLANS: [(&str, &[&str]); 4] = [
    (
        LOST_WRITE,
        &[
            "delay.A-C.1.* crash.A restart.A crash.B restart.B read.B",
            "delay.A-C.1.* crash.A crash.B restart.A restart.B read.A",
            "delay.A-B.1.* crash.A restart.A crash.C restart.C read.A",
        ],
    ),
    ("quorum?exercise=sloppy-quorum", &["split.A,D,E read.B", "split.B,C read.C"]),
    ("two-phase-commit?exercise=half-a-transfer", &["crash.C", "crash.N2"]),
    ("quorum?exercise=stale-read", &["read.B", "read.C"]),
];

struct Class {
    exercise: &'static str,
    grader: ExerciseGrader,
    random: Pcg32,
}

impl Class {
    fn roll(&mut self, sides: u64) -> u64 {
        uniform_below(&mut self.random, sides)
    }

    fn link(&self, interventions: &[Intervention]) -> String {
        let interventions: Vec<String> = interventions
            .iter()
            .map(|(us, intervention)| format!("{us}us.{intervention}"))
            .collect();
        format!("{}&do={}", self.exercise, interventions.join("~"))
    }

    fn solves(&mut self, interventions: &[Intervention]) -> bool {
        let link = self.link(interventions);
        self.grader.grade_line(&catalog(), 1, &link).is_some_and(|row| row.solved)
    }

    /// Simulates a student who tries random plans and times until the exercise is solved. Three
    /// students in four intervene at existing events, as the page suggests, and advance only a few
    /// events between interventions. The others type round-number times.
    fn solve(&mut self, plans: &[&str]) -> Vec<Intervention> {
        let (catalog, types_times) = (catalog(), self.roll(4) == 0);
        for _ in 0..2_000 {
            let plan = plans[self.roll(plans.len() as u64) as usize];
            let (mut interventions, mut now) = (Vec::<Intervention>::new(), 0);
            for step in plan.split(' ') {
                if step.ends_with('*') {
                    let round =
                        [50_000, 100_000, 100_000, 200_000, 1_000_000][self.roll(5) as usize];
                    let us = if self.roll(3) == 0 { 30_000 + self.roll(90_000) } else { round };
                    interventions.push((0, step.replace('*', &format!("{us}us"))));
                    continue;
                }
                if types_times {
                    let unit = [1_000, 5_000, 10_000, 100_000][self.roll(4) as usize];
                    now = if now == 0 && self.roll(4) == 0 {
                        1_000
                    } else {
                        (now / unit + 1 + self.roll(3)) * unit
                    };
                } else {
                    let trace =
                        catalog.run(&catalog.normalize(Link::parse(&self.link(&interventions))));
                    let mut times: Vec<u64> =
                        trace.iter().flat_map(|it| &it.records).map(|it| it.time.0).collect();
                    times.retain(|time| *time >= now);
                    times.dedup();
                    let reach = if now == 0 || plan.len() < 30 {
                        times.len() as u64
                    } else {
                        1 + self.roll(3)
                    };
                    now = times.get(self.roll(reach.max(1)) as usize).copied().unwrap_or(now);
                }
                interventions.push((now, step.to_string()));
            }
            if self.solves(&interventions) {
                return interventions;
            }
        }
        panic!("no plan solves {}", self.exercise);
    }

    /// Copies `source` in one of six ways. A disguise that breaks the solution is not used.
    fn copy(&mut self, source: &[Intervention], way: usize) -> Vec<Intervention> {
        let mut interventions = source.to_vec();
        let last = interventions.len() - 1;
        match way {
            1 => interventions[last].0 += 1,
            2 => interventions.reverse(),
            3 => interventions.push((0, "delay.B-C.99.5ms".to_string())),
            4 => interventions[last].0 += 3_000,
            5 => interventions.iter_mut().for_each(|intervention| intervention.0 += 1_000),
            _ => {}
        }
        if self.solves(&interventions) { interventions } else { source.to_vec() }
    }
}

/// At the deep level, prints the detection rates quoted in docs/teaching-reference.md.
#[test]
fn a_simulated_class_has_few_false_flags() {
    const SOLVERS: usize = 96;
    const COPIERS: usize = 24;
    let classes: u64 = effort::by_level(1, 1, 3);
    for (exercise, plans) in PLANS.into_iter().take(effort::by_level(1, PLANS.len(), PLANS.len())) {
        let grader = ExerciseGrader::new(&catalog(), &Link::parse(exercise)).expect(exercise);
        let mut class = Class { exercise, grader, random: Pcg32::new(7, 1) };
        let (mut false_positives, mut detected) = (0, [0; 6]);
        for _ in 0..classes {
            let mut all: Vec<Vec<Intervention>> =
                (0..SOLVERS).map(|_| class.solve(plans)).collect();
            for copier in 0..COPIERS {
                let source = class.roll(SOLVERS as u64) as usize;
                all.push(class.copy(&all[source], copier % 6));
            }
            let row = |(at, interventions): (usize, &Vec<Intervention>)| {
                format!("s{at} \"{}\"\n", class.link(interventions))
            };
            for at in flagged(&book(exercise, &all.iter().enumerate().map(row).collect::<String>()))
            {
                match at.checked_sub(SOLVERS) {
                    Some(copier) => detected[copier % 6] += 1,
                    None => false_positives += 1,
                }
            }
        }
        let (solvers, copiers) = (SOLVERS as u64 * classes, COPIERS as u64 * classes);
        let total: u64 = detected.iter().sum();
        println!(
            "{exercise}: {false_positives} of {solvers} solvers, {total} of {copiers} copiers \
             {detected:?}"
        );
        assert!(false_positives * 20 <= solvers, "{exercise}: {false_positives} false flags");
        assert!(exercise != LOST_WRITE || total * 3 >= copiers, "{total} copies found");
    }
}
