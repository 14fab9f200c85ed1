//! Tests that written CSV holds no formulas and reads back.

use super::formulas::{CELL_BREAKS, is_inner_formula};
use super::*;

fn read(text: &str) -> Vec<(u32, Vec<String>)> {
    let mut reader = Reader::new(text);
    let next = || {
        let line = reader.line_number;
        Some((line, reader.record(&[',', ';'])?.into_iter().map(|it| it.text).collect()))
    };
    std::iter::from_fn(next).collect()
}

#[test]
fn formulas_are_guarded_and_read_back() {
    let prefixes = ["=", "+", "-", "@", "＝", "＋", "－", "＠", "\t", "\r", "\n", "\n=", " ="];
    for sign in prefixes {
        let text = format!("{sign}SUM(\"a\";1,2)");
        let records = read(&escape(&text));
        let guarded = format!("'{}", text.replace("\n=", "\n'="));
        assert_eq!(records, [(1, vec![guarded])], "{sign:?}");
        assert_eq!(unescape_formula(&records[0].1[0]), text);
    }
    for plain in ["Zoë", "a=b", "'t Hart", ""] {
        assert_eq!([escape(plain), unescape_formula(plain)], [plain, plain]);
    }
}

#[test]
fn a_plain_number_is_no_formula() {
    for number in ["-2", "-2.00", "+0,5", "-.5", "-1,000.00"] {
        assert_eq!(read(&escape(number))[0].1, [number]);
        assert_eq!(unescape_formula(&format!("'{number}")), number);
    }
    for text in ["+2 days", "-2+3", "--2", "=2", "-inf", "-2;=1", "\t-2", "-."] {
        assert!(needs_formula_escape(text), "{text}");
    }
    assert_eq!(line(&["-2", "5+SUM(1)"].map(String::from)), "'-2,5+SUM(1)\n");
}

#[test]
fn guarded_html_needs_no_apostrophe() {
    assert_eq!(escape_formulas_in_html("- a-b &lt;= c"), "&#45; a-b &lt;&#61; c");
    for html in ["==1", "\n @a", "a; \"+-1", "a\t＝b"] {
        assert!(!needs_formula_escape(&escape_formulas_in_html(html)), "{html}");
    }
}

#[test]
fn no_cell_is_a_formula_if_a_spreadsheet_splits_inside_a_field() {
    for text in ["done;=1+1;thanks", "a\t@b", "a\r\n-1", "a; +1", "a;\"=1\"", "=1;;=2"] {
        let written = line(&["x".to_string(), text.to_string()]);
        assert!(!written.split(CELL_BREAKS).any(is_inner_formula), "{written:?}");
        assert_eq!(unescape_formula(&read(&written)[0].1[1]), text);
    }
}

#[test]
fn bullets_get_no_apostrophe_unless_they_could_call_something() {
    let written = |text: &str| read(&escape(text))[0].1[0].clone();
    for plain in ["Très bien.\n- mention atomicity\r\n  + it's on disk, so 2 fit.", "-"] {
        assert_eq!(written(&normalize_bullets(plain)), plain);
    }
    for attack in ["- SUM(1)", "- cmd|' /C x'!A0", "- cmd\t|x", "- 1&", "- 1-", "- 'a", "-a"] {
        assert_eq!(written(&format!("x\n{attack}")), format!("x\n'{attack}"));
    }
    assert_eq!(written(&normalize_bullets("- one\n- two\n")), "• one\n• two");
    assert_eq!(written(&normalize_bullets("x\n- one\n- f(1)\n=2")), "x\n• one\n• f(1)\n'=2");
}

#[test]
fn fields_with_a_delimiter_quote_or_line_break_are_quoted() {
    for text in ["a,b", "a;b", "a\tb", "a\rb", "a\n"] {
        assert_eq!(escape(text), format!("\"{text}\""));
    }
    assert_eq!(escape("a\"b"), "\"a\"\"b\"");
}

#[test]
fn a_table_reads_back_with_any_delimiter() {
    for text in ["a;b", "a,b", "a\tb", "a\r\nb", "a\rb", "\"a\"", "=1+1", "", "Zoë"] {
        let written = format_file([vec![text.to_string(), "x".to_string()]]);
        let fields = Reader::new(&written).record(&[',', ';', '\t']).expect("a record");
        let texts: Vec<String> = fields.iter().map(|field| unescape_formula(&field.text)).collect();
        assert_eq!(texts, [text, "x"]);
        assert!(written.starts_with(&format!("{BOM}{}", escape(text))), "{written:?}");
    }
}

#[test]
fn records_know_their_first_line() {
    let records = read("\u{feff}a,\"b\r\n\"\"c\"\"\"\r\"d,x&amp;y;\n\"\"");
    let expected = [(1, vec!["a", "b\r\n\"c\""]), (3, vec!["\"d", "x&amp;y", ""]), (4, vec![""])];
    assert_eq!(records.len(), expected.len(), "{records:?}");
    for ((line, fields), (expected_line, expected_fields)) in records.iter().zip(expected) {
        assert_eq!((*line, fields.join("|")), (expected_line, expected_fields.join("|")));
    }
}
