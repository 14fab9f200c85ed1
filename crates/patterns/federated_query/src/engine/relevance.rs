//! Finds the sources that can contribute rows to the selected query. The query also determines
//! which price feed the story follows, which stock symbol each feed displays, and whether the
//! manager can sell a holding.

use super::answer::{Answer, Read};
use super::prices::cents;
use super::queries::Question;
use super::relation::{Name, Row, Tables, Value};
use crate::Federation;
use sim::sorted::SortedMap;

impl Federation {
    /// Returns whether the query reads prices.
    pub(crate) fn reads_prices(&self) -> bool {
        let tables = self.split.plan.query.tables();
        tables.iter().any(|table| matches!(&**table, "quotes" | "ticks"))
    }

    /// Returns whether the result lists holdings with prices, so that the manager can sell one.
    pub(crate) fn is_sellable(&self) -> bool {
        matches!(self.question, Question::Portfolio { .. })
    }

    /// Returns whether other prices in `read` could change `answer`. If prices select the rows,
    /// that includes a feed which contributed none.
    pub(crate) fn depends_on(&self, answer: &Answer, read: &Read) -> bool {
        answer.uses(read)
            || matches!(self.question, Question::Movers { .. } | Question::OverLimit { .. })
    }

    /// Returns the client whose holdings are queried.
    fn queried_client(&self) -> Option<i64> {
        match &self.question {
            Question::Holdings { client } | Question::Portfolio { client } => Some(*client),
            _ => None,
        }
    }

    /// Returns the feed that the story follows: the last one that is relevant to the query, or
    /// source 1 if none is.
    pub(crate) fn last_feed(&self) -> u8 {
        let mut feeds = self.feeds();
        feeds.retain(|feed| self.is_relevant(*feed));
        feeds.last().copied().unwrap_or(1)
    }

    /// Returns whether a source has rows that may be relevant to the query, judged from the actual
    /// data.
    pub(crate) fn is_relevant(&self, source: u8) -> bool {
        let tables = self.split.plan.query.tables();
        tables.iter().filter(|table| self.has_table(source, table)).any(|table| {
            let Some(client) = self.queried_client() else { return true };
            match &**table {
                "positions" | "clients" => self.holdings(source, client).next().is_some(),
                "quotes" if self.is_read_by_keys(source) => {
                    let portfolios = self.portfolios();
                    let mut holdings = portfolios.iter().flat_map(|it| self.holdings(*it, client));
                    holdings.any(|(symbol, _)| self.price(source, symbol, &[]).is_some())
                }
                _ => true,
            }
        })
    }

    /// Returns whether every sub-query to this source fetches only the rows for keys that an
    /// earlier sub-query returned (a bind join). For example, it fetches only the prices of a
    /// client's stocks.
    fn is_read_by_keys(&self, source: u8) -> bool {
        let mut parts = self.split.parts.iter().filter(|part| part.query.source == source);
        parts.all(|part| !part.depends_on.is_empty())
    }

    /// Returns the sources that are relevant to the query.
    pub(crate) fn relevant_sources(&self) -> Vec<u8> {
        self.all_sources().filter(|source| self.is_relevant(*source)).collect()
    }

    /// Returns a client's symbols and share counts in one portfolio database.
    pub(crate) fn holdings(&self, source: u8, client: i64) -> impl Iterator<Item = (&Name, i64)> {
        let table = self.data.sources[source as usize].table("positions");
        let rows = table.into_iter().flat_map(|table| table.rows());
        rows.filter_map(move |row: &Row| match (&row[0], &row[1], &row[2]) {
            (Value::Integer(id), Value::Text(symbol), Value::Integer(shares)) if *id == client => {
                Some((symbol, *shares))
            }
            _ => None,
        })
    }

    /// Returns the symbol whose price is displayed for a feed: the queried client's most valuable
    /// holding among the feed's symbols, or else the feed's first symbol.
    pub(crate) fn displayed_symbol(&self, feed: u8) -> Option<Name> {
        let quotes = self.data.sources.get(feed as usize)?.table("quotes")?;
        let mut held: SortedMap<&Name, i64> = SortedMap::new();
        let portfolios = self.portfolios();
        let client = self.queried_client();
        let all = client.into_iter().flat_map(|client| {
            portfolios.iter().flat_map(move |source| self.holdings(*source, client))
        });
        for (symbol, shares) in all {
            *held.entry(symbol).or_insert(0) += shares;
        }
        let has_symbol =
            |row: &&Row, symbol: &Name| matches!(&row[0], Value::Text(text) if text == symbol);
        let value = |(symbol, shares): (&&Name, &i64)| {
            let quote = quotes.rows().iter().find(|row| has_symbol(row, symbol))?;
            Some((cents(&quote[1])?.saturating_mul(*shares), (*symbol).clone()))
        };
        let largest = held.iter().filter_map(value).max_by_key(|(value, _)| *value);
        let first = || match quotes.rows().first().map(|row| &row[0]) {
            Some(Value::Text(symbol)) => Some(symbol.clone()),
            _ => None,
        };
        largest.map(|(_, symbol)| symbol).or_else(first)
    }
}
