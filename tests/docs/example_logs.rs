//! Checks that the example logs in docs/your-own-logs.md parse and show the same message exchange.

use crate::docs::manual::Page;
use logs::{Input, LogRegexes};

#[test]
fn the_example_table_and_json_log_have_two_hosts_and_two_messages() {
    let page = Page::open("docs/your-own-logs.md");
    for language in ["csv", "json"] {
        let block = page.blocks.iter().find(|block| block.language == language);
        let text = &block.expect("an example in this format").text;
        let Ok(Input::Log(log)) = Input::detect(text, &LogRegexes::default()) else {
            panic!("the {language} example is not recognized");
        };
        let trace = &log.executions[0].trace;
        assert_eq!((trace.cast.len(), trace.messages.len()), (2, 2), "{language}");
    }
}
