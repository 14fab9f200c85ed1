//! Tests the builder's ways back: the previous draft, and removed items.

use super::browser::Memory;
use crate::ownership::{Computer, Removal, StorageKey, Tab};
use course::worksheet::limits::ITEMS_MAX;
use course::worksheet::{Item, Kind, Worksheet};

fn titled(title: &str) -> Worksheet {
    let file = format!(
        "worksheet 1\ntitle {title}\nquestion Why?\nanswer Overlap\n\
         choice How many?\noption Two\nright Three\noption Four"
    );
    Worksheet::from_draft(&file).expect("a worksheet")
}

/// Returns a tab on an own computer whose draft is “Mine”, and two ready worksheets.
fn start(memory: &Memory) -> (Tab, [Worksheet; 2]) {
    let tab = Tab::new(Box::new(memory.clone()));
    tab.save_builder_draft(&titled("Mine"), None);
    (tab, ["Ready 1", "Ready 2"].map(titled))
}

#[test]
fn looking_at_ready_or_empty_worksheets_keeps_the_own_one() {
    let (tab, ready) = start(&Memory::own());
    for opened in [&ready[0], &ready[1], &Worksheet::default(), &ready[0], &titled("File")] {
        assert_eq!(tab.endangered_draft(opened, &ready), None);
        tab.replace_builder_draft(opened, &ready);
        assert_eq!(tab.builder_draft(), *opened);
        assert_eq!(tab.previous_builder_draft(), Some(titled("Mine")));
    }
}

#[test]
fn the_previous_draft_is_endangered_only_if_it_is_the_last_copy_of_own_work() {
    let (tab, ready) = start(&Memory::own());
    tab.replace_builder_draft(&ready[0], &ready);
    tab.save_builder_draft(&titled("Ready 1, edited"), None);
    for opened in [&ready[1], &Worksheet::default(), &titled("File")] {
        assert_eq!(tab.endangered_draft(opened, &ready), Some(titled("Mine").to_file()));
    }
    for opened in ["Mine", "Ready 1, edited"].map(titled) {
        assert_eq!(tab.endangered_draft(&opened, &ready), None);
    }
    tab.set(StorageKey::BuilderDraftBackup, &ready[1].to_file());
    assert_eq!(tab.endangered_draft(&titled("File"), &ready), None);
}

#[test]
fn restoring_swaps_two_own_drafts_and_drops_a_ready_one() {
    let (tab, ready) = start(&Memory::own());
    let drafts = || (tab.builder_draft(), tab.previous_builder_draft());
    tab.replace_builder_draft(&ready[0], &ready);
    tab.restore_builder_draft(&ready);
    assert_eq!(drafts(), (titled("Mine"), None));
    tab.replace_builder_draft(&titled("File"), &ready);
    tab.restore_builder_draft(&ready);
    assert_eq!(drafts(), (titled("Mine"), Some(titled("File"))));
}

#[test]
fn removals_outlast_a_reload_and_go_with_the_draft() {
    let memory = Memory::own();
    let (tab, _) = start(&memory);
    let removals: Vec<Removal> =
        titled("Mine").items.into_iter().map(|item| Removal { at: 0, item, rest: None }).collect();
    tab.save_removals(&removals);
    let (tab, mut sheet) = (Tab::new(Box::new(memory.clone())), titled("Mine"));
    sheet.items.clear();
    for removal in tab.removals().iter().rev() {
        assert_eq!(removal.restore(&mut sheet), Some(0));
    }
    assert_eq!(sheet, titled("Mine"));
    tab.delete_builder_draft();
    assert!(!format!("{:?}{:?}", memory.browser, memory.tab).contains("Overlap"));
}

fn choice(options: &[&str], key: Option<usize>) -> Item {
    let options = options.iter().map(ToString::to_string).collect();
    Item { kind: Kind::Choice { options, key }, ..titled("Mine").items.remove(1) }
}

#[test]
fn options_return_into_their_question_and_keep_the_edits_since() {
    let [whole, three, two] = [
        choice(&["A", "B", "C", "D"], Some(1)),
        choice(&["A", "C", "D"], None),
        choice(&["C", "D"], None),
    ];
    let removal =
        |item: &Item, rest: &Item| Removal { at: 0, item: item.clone(), rest: Some(rest.clone()) };
    for (title, key, right) in [("Renamed", None, 1), ("How many?", Some(1), 3)] {
        let mut removals = [removal(&whole, &three), removal(&three, &two)];
        let edited = Item { title: title.into(), ..choice(&["C", "E"], key) };
        Removal::follow_edit(&mut removals, &two, &edited);
        let mut sheet = Worksheet { items: vec![whole.clone(), edited], ..Worksheet::default() };
        assert!(removals.iter().rev().all(|it| it.restore(&mut sheet) == Some(1)));
        let expected = Item { title: title.into(), ..choice(&["A", "B", "C", "E"], Some(right)) };
        assert_eq!(sheet.items, [whole.clone(), expected]);
    }
}

#[test]
fn a_restored_item_overfills_no_worksheet() {
    let item = choice(&["A", "B"], None);
    let mut sheet = Worksheet { items: vec![item.clone(); ITEMS_MAX], ..Worksheet::default() };
    assert_eq!(Removal { at: 0, item, rest: None }.restore(&mut sheet), None);
    assert_eq!(sheet.items.len(), ITEMS_MAX);
}

#[test]
fn a_stored_draft_stays_hidden_until_the_computer_is_known_to_be_own() {
    let memory = Memory::default();
    let key = "patternscope-worksheet-draft".to_string();
    memory.browser.borrow_mut().insert(key, titled("Old").to_file());
    let tab = Tab::new(Box::new(memory));
    assert_eq!(tab.builder_draft(), Worksheet::default());
    for (computer, shown) in
        [(Computer::Shared, Worksheet::default()), (Computer::Own, titled("Old"))]
    {
        tab.set_computer(computer).expect("an answer");
        assert_eq!(tab.builder_draft(), shown);
    }
}
