//! Takes every kind of work, and one that the crate has never heard of, through random answers,
//! reloads and hosts.

use super::browser::{CHALLENGE, Memory, Window, sheet};
use super::replies;
use crate::ownership::{Computer, Saved, Work};
use course::worksheet::{Answer, Worksheet};
use lesson::live::Dice;

const MARKING: &str = "patternscope-marking-inputs";

struct Kind {
    is_secret: bool,
    write: fn(&mut Window, &str),
    read: fn(&mut Window) -> String,
}

fn enter_id(window: &mut Window) {
    window.open_worksheet();
    if window.tab.submission(&sheet("")).is_none() {
        window.tab.sign_in(&sheet(""), "ada").expect("a valid ID");
    }
}

fn open_item(window: &mut Window) -> &mut Window {
    enter_id(window);
    window.open_item();
    window
}

fn practice(window: &mut Window) -> &mut Window {
    ["#/challenges", CHALLENGE].iter().for_each(|it| window.visit(it));
    window
}

fn interview(window: &mut Window) -> &mut Window {
    window.visit("#/interview");
    window
}

const KINDS: [Kind; 8] = [
    Kind {
        is_secret: false,
        write: |window, text| practice(window).write(text),
        read: |window| format!("{:?}", practice(window).code()),
    },
    Kind {
        is_secret: false,
        write: |window, text| open_item(window).write(text),
        read: |window| format!("{:?}", open_item(window).code()),
    },
    Kind {
        is_secret: false,
        write: |window, text| {
            let answer = Answer::Text(text.into());
            open_item(window).tab.edit_submission(&sheet(""), |work| work.answers[1] = answer);
        },
        read: |window| format!("{:?}", open_item(window).tab.submission(&sheet(""))),
    },
    Kind {
        is_secret: false,
        write: |window, text| _ = replies::write(interview(window), "q", text),
        read: |window| replies::shown(interview(window), "q"),
    },
    Kind {
        is_secret: true,
        write: |window, text| {
            window.tab.save_builder_draft(&Worksheet { title: text.into(), ..sheet("") }, None);
        },
        read: |window| window.tab.builder_draft().title,
    },
    Kind {
        is_secret: true,
        write: |window, text| {
            window.tab.write(MARKING, text);
            window.tab.report(&Work::Marking, Saved::Stored);
        },
        read: |window| window.tab.read(MARKING).unwrap_or_default(),
    },
    Kind {
        is_secret: false,
        write: |window, text| window.tab.save(&Work::Named("poem".into()), text),
        read: |window| window.tab.load(&Work::Named("poem".into())).unwrap_or_default(),
    },
    Kind {
        is_secret: true,
        write: |window, text| window.tab.save(&Work::secret("exam"), text),
        read: |window| window.tab.load(&Work::secret("exam")).unwrap_or_default(),
    },
];

#[test]
fn all_of_a_person_s_work_is_where_the_answer_says() {
    for seed in 0..effort::cases(100) {
        let (mut dice, memory) = (Dice::new(seed, 0, 0), Memory::default());
        memory.is_host_shared.set(seed.is_multiple_of(3));
        let mut window = Window::new(&memory, &sheet(""));
        let mut texts: [Option<String>; KINDS.len()] = Default::default();
        for step in 0..16 {
            match dice.between(0, 11) as usize {
                8 => window.reload(),
                9 | 10 => window.tab.set_computer(Computer::Own).expect("room"),
                11 => window.tab.set_computer(Computer::Shared).expect("room"),
                at => (KINDS[at].write)(&mut window, texts[at].insert(format!("Text{step}x"))),
            }
            let (mut is_at_risk, place) = (false, format!("seed {seed}, step {step}"));
            for (kind, text) in KINDS.iter().zip(&texts) {
                let Some(text) = text else { continue };
                let is_lasting = window.tab.computer() == Some(Computer::Own)
                    && !(kind.is_secret && memory.is_host_shared.get());
                is_at_risk |= !is_lasting;
                assert!((kind.read)(&mut window).contains(text), "{text}, {place}");
                assert_eq!(memory.has_stored(text), is_lasting, "{text}, {place}");
                let mut next = Window::new(&memory.copy(), &sheet(""));
                assert_eq!((kind.read)(&mut next).contains(text), is_lasting, "{text}, {place}");
            }
            assert_eq!(window.tab.has_work_at_risk(), is_at_risk, "{place}");
            assert_eq!(window.tab.hidden_work(), [], "{place}");
        }
    }
}

#[test]
fn another_tab_s_answer_is_taken_over_only_by_a_tab_without_one() {
    for (kind, first) in KINDS.iter().flat_map(|it| [(it, None), (it, Some(Computer::Shared))]) {
        let memory = Memory::default();
        let mut window = Window::new(&memory, &sheet(""));
        first.inspect(|it| window.tab.set_computer(*it).expect("room"));
        (kind.write)(&mut window, "First");
        Window::new(&memory, &sheet("")).tab.set_computer(Computer::Own).expect("room");
        window.reload();
        assert!((kind.read)(&mut window).contains("First") && !memory.has_stored("First"));
        window.tab.follow_answer().expect("room");
        assert!((kind.read)(&mut window).contains("First"));
        assert_eq!(window.tab.computer(), first.or(Some(Computer::Own)));
        assert_eq!(memory.has_stored("First"), first.is_none());
    }
}

#[test]
fn large_work_leaves_the_browser_s_room_to_others() {
    let (memory, work) = (Memory::own(), Work::Named("log-1".into()));
    let mut window = Window::new(&memory, &sheet(""));
    let large = "Large".repeat(100_000);
    window.tab.save(&work, &large);
    window.reload();
    assert_eq!((window.tab.list("log-"), window.tab.load(&work)), (vec![work], Some(large)));
    assert!(window.tab.has_work_at_risk() && !memory.has_stored("Large"));
    assert!(!window.tab.has_failed_write());
}
