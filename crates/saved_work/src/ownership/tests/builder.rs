//! Tests the builder's ways back: the previous draft, and removed items.

use super::browser::Memory;
use crate::ownership::{Computer, Removal, StorageKey, Tab, Work};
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
    tab.set_computer(Computer::Own, &Work::Builder).expect("an answer");
    tab.save_builder_draft(&titled("Mine"), None);
    (tab, ["Ready 1", "Ready 2"].map(titled))
}

#[test]
fn looking_at_ready_or_empty_worksheets_keeps_the_own_one() {
    let (tab, ready) = start(&Memory::default());
    for opened in [&ready[0], &ready[1], &Worksheet::default(), &ready[0], &titled("File")] {
        assert_eq!(tab.endangered_draft(opened, &ready), None);
        tab.replace_builder_draft(opened, &ready);
        assert_eq!(tab.builder_draft(), *opened);
        assert_eq!(tab.previous_builder_draft(), Some(titled("Mine")));
    }
}

#[test]
fn the_previous_draft_is_endangered_only_if_it_is_the_last_copy_of_own_work() {
    let (tab, ready) = start(&Memory::default());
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
    let (tab, ready) = start(&Memory::default());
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
    let memory = Memory::default();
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

#[test]
fn a_restored_option_replaces_no_later_edit_and_overfills_no_worksheet() {
    let item = titled("Mine").items.remove(1);
    let kind = Kind::Choice { options: vec!["Two".into(), "Four".into()], key: None };
    let rest = Item { kind, ..item.clone() };
    let edited = Item { text: "Count them.".into(), ..rest.clone() };
    let removal = Removal { at: 1, item: item.clone(), rest: Some(rest.clone()) };
    let restored = |items: Vec<Item>| {
        let mut sheet = Worksheet { items, ..Worksheet::default() };
        (removal.restore(&mut sheet), sheet.items)
    };
    assert_eq!(restored(vec![rest]), (Some(0), vec![item.clone()]));
    assert_eq!(restored(vec![edited.clone()]), (Some(1), vec![edited.clone(), item]));
    assert_eq!(restored(vec![edited.clone(); ITEMS_MAX]), (None, vec![edited; ITEMS_MAX]));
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
        tab.set_computer(computer, &Work::Builder).expect("an answer");
        assert_eq!(tab.builder_draft(), shown);
    }
}
