// Searches the index that src/guide/search.rs builds. search-rules.js ranks its entries. This file
// adds the results that need not have the query's words: the page that a use case points to, the
// topics that the lab does not teach, and what a cue asks for. If no result has all the words, it
// reports the missing ones. It also reports a name that the lab does not know, although it has the words.

// Takes over this module's query string, which differs on each retry of a failed download.
const { search } = new URL(import.meta.url);
const [matching, { Corpus, isAbout, ownerOf }, { BY_NAME_ONLY, KIND_BONUS, RULE, byRank, rateAll, sum }] =
  await Promise.all(['words', 'corpus', 'rules'].map((name) => import(`./search-${name}.js${search}`)));
const {
  QUALITY, areClose, asName, contains, essential, hasPhrase, isEssential, quality, startOf, stemsOf, withAlike,
  withoutFillers, wordsOf,
} = matching;
export const { highlight, snippet } = matching;

/**
 * @typedef {import('./search-words.js').Matches} Matches
 * @typedef {import('./search-corpus.js').Document} Document
 * @typedef {import('./search-corpus.js').Query} Query
 * @typedef {import('./search-rules.js').Result} Result
 *
 * @typedef {object} Found
 * @property {Result[]} results The best one first.
 * @property {Matches[]} query
 * @property {string[]} [omitted] The words that the first result lacks, unless a result has them all.
 *   For an unknown name, all its words.
 */

const SHOWN = ['part', 'experiment', 'scene'];
// Evidence for a page: of a word in one of its whole topics, of a word in any of them, of a word in
// its lesson's texts, and the least sum that counts.
const EVIDENCE = { phrase: 1.5, topic: 0.6, text: 1, least: 0.75 };
// After another word, these make it the name of something, as in "halting problem".
const NAMED_KINDS = new Set('algorithm method pattern patterns principle problem protocol theorem'.split(' '));
// Beside a cue, these words name no lesson.
const UNSPECIFIC = new Set('all design distributed quick system systems'.split(' '));

/** @type {(document: Document, rule: number, lacks: string[]) => Result} */
const resultOf = ({ entry }, rule, lacks) =>
  ({ entry, rule, score: KIND_BONUS[entry.kind], passage: entry.passages[0], lacks });

/** @type {(page: Document) => string[][]} */
const phrasesOf = ({ products, topics }) => [...products, ...topics];

/**
 * Returns whether the query is a longer name with one wrong word, as in "two face commit".
 * @type {(query: Matches[], name: string[]) => boolean}
 */
const isOneWordApart = (query, name) =>
  name.length > 2 && name.length === query.length && name.filter((stem, at) => !query[at].has(stem)).length === 1;

/**
 * Sorts the results, and keeps the first one of each entry.
 * @type {(results: Result[]) => Result[]}
 */
function ranked(results) {
  const seen = new Set();
  return results.sort(byRank).filter(({ entry }) => !seen.has(entry) && seen.add(entry));
}

/**
 * Returns the best of the entries that lack some words, and those that lack the same ones. They must
 * belong to the lesson that the query names. Otherwise they need half of its words, and must belong
 * to the suggested `page`, if there is one.
 * @type {(partial: Result[], query: Query, page: Result | undefined) => Result[]}
 */
function closest(partial, query, page) {
  const lessonWords = query.lessons.flat().map((at) => query.words[at]);
  const isClose = ({ entry, lacks }) => {
    const kept = query.words.filter((word) => !lacks.includes(word));
    // A single letter, such as a node's name, is too little to go on.
    if (BY_NAME_ONLY.includes(entry.kind) || kept.join('').length < 2) return false;
    if (lessonWords.length > 0) return lessonWords.some((word) => kept.includes(word));
    if (page && (ownerOf(entry) !== ownerOf(page.entry) || lacks.length > page.lacks.length)) return false;
    return kept.length >= lacks.length;
  };
  const close = partial.filter(isClose).sort(byRank);
  return close.filter(({ lacks }) => lacks.every((word) => close[0].lacks.includes(word)));
}

export class Index {
  /** @param {import('./search-corpus.js').Entry[]} entries */
  constructor(entries) {
    this.entries = entries;
    this.corpus = new Corpus(entries);
    this.pages = this.corpus.documents.filter(({ topics }) => topics.length > 0);
  }

  /** @type {(text: string) => Required<Found>} */
  search(text) {
    const typed = wordsOf(text);
    const found = this.#respaced(typed, this.#find(typed));
    const results = ranked([...this.#cued(typed), ...found.results]);
    const [first, ...others] = results;
    const { query } = found;
    if (!first) return { results, query, omitted: [] };
    if (results.every(({ lacks }) => lacks.length > 0)) return { results, query, omitted: first.lacks };
    if (!this.#isUnknownName(this.corpus.parse(typed), first)) return { results, query, omitted: [] };
    return { results: [{ ...first, isSuggestion: true }, ...others], query, omitted: typed };
  }

  /**
   * Returns whether the query is the name of something else, whose words the lab has by chance.
   * @type {(query: Query, first: Result) => boolean}
   */
  #isUnknownName({ typed, words, literal, loose, lessons, general }, { entry, rule }) {
    if (lessons.length > 0 || rule <= RULE.compared) return false;
    const kind = general.find((word) => NAMED_KINDS.has(word) && words.includes(typed[typed.indexOf(word) - 1]));
    // A use case or a mention of "factory" does not make the lab teach the "factory pattern".
    if (kind && words.length === 1) {
      if (entry.kind === 'term' && rule === RULE.named) return false;
      const name = [literal[0], this.corpus.vocabulary.matches(kind)];
      return !this.corpus.isConcept(literal[0]) && !this.corpus.hasText((stems) => hasPhrase(name, stems));
    }
    // The words of a name stand together. Those of a question or a symptom need not.
    const isName = words.length === 2 && typed.join(' ').includes(words.join(' '));
    if (!isName || rule <= RULE.namedInLesson || rule === RULE.topic) return false;
    // With another ending, a concept may be an everyday word, as in "linked list".
    const asTyped = literal.map((matches) => new Map([...matches].filter(([, it]) => it !== QUALITY.ending)));
    if (asTyped.some((matches) => this.corpus.isConcept(matches))) return false;
    // A word that the lab lacks may be spelled right, and only resemble one of its words.
    const isCorrected = literal.some((matches) => [...matches.values()].every((it) => it === QUALITY.typo));
    return isCorrected || !this.corpus.hasText((stems) => areClose(loose, stems));
  }

  /** @type {(typed: string[]) => Found} */
  #find(typed) {
    const query = this.corpus.parse(typed);
    if (query.words.length === 0) return { results: [], query: [] };
    const rated = rateAll(this.corpus, query);
    const results = rated.filter(({ rule }) => rule !== RULE.partial);
    const page = this.#byTopic(query);
    results.push(...this.#untaught(query, results));
    if (page) results.push(page);
    if (!results.some(({ rule, lacks }) => rule <= RULE.passage && lacks.length === 0)) {
      results.push(...closest(rated.filter(({ rule }) => rule === RULE.partial), query, page));
    }
    return { results: ranked(results), query: query.loose };
  }

  /**
   * Returns the topics that the query names and the lab does not teach.
   * @type {(query: Query, others: Result[]) => Result[]}
   */
  #untaught({ words, literal }, others) {
    // What the lab shows under this very name comes first.
    const isShown = others.some(({ entry }) => SHOWN.includes(entry.kind)
      && [entry.title, ...entry.keywords].some((name) => hasPhrase(literal, stemsOf(name))));
    return this.corpus.documents.filter(({ entry }) => entry.kind === 'missing').flatMap((missing) => {
      const [, ...names] = missing.names;
      if (!names.some((name) => contains(literal, name))) {
        // A part of the main name, such as "circuit", puts the topic after all other results.
        return literal.every((matches) => quality(matches, names[0]) > 0) ? [resultOf(missing, RULE.last, [])] : [];
      }
      const rest = [...words.keys()].filter((at) => quality(literal[at], names.flat()) === 0);
      const pattern = this.#otherPattern(rest.map((at) => literal[at]), missing);
      if (!isShown && !pattern) return [resultOf(missing, RULE.untaught, [])];
      const last = resultOf(missing, RULE.last, rest.map((at) => words[at]));
      return pattern ? [resultOf(pattern, RULE.passage, words.filter((_, at) => !rest.includes(at))), last] : [last];
    });
  }

  /**
   * Returns the pattern that the words beside a missing topic name, unless it is that topic's nearest
   * one, as in "zookeeper lock".
   * @type {(rest: Matches[], missing: Document) => Document | undefined}
   */
  #otherPattern(rest, missing) {
    const others = this.pages.filter(({ entry, owner }) => entry.kind === 'pattern' && owner !== missing.owner);
    return others.find((page) => [...phrasesOf(page), ...page.names].some((name) => asName(rest, name) >= QUALITY.ending));
  }

  /**
   * Returns what the words find if their typo is a space too many, or a missing one, or else `found`.
   * @type {(typed: string[], found: Found) => Found}
   */
  #respaced(typed, found) {
    const ruleOf = ({ results }) => results[0]?.rule ?? Infinity;
    if (ruleOf(found) <= RULE.named) return found;
    const words = essential(typed);
    const isKnown = (word) => word.length > 1 && this.corpus.vocabulary.has(word);
    const halves = (word) => [...word].map((_, at) => [word.slice(0, at), word.slice(at)]);
    const split = words.flatMap((word) => (isKnown(word) ? word : halves(word).find((pair) => pair.every(isKnown)) ?? word));
    const joined = words.slice(1).map((word, at) => [...words.slice(0, at), words[at] + word, ...words.slice(at + 2)]);
    const others = [split, [words.join('')], ...joined].filter((it) => it.length !== words.length && it.every(isKnown));
    const isBetter = (other) => ruleOf(other) <= RULE.heading && ruleOf(other) < ruleOf(found);
    return others.map((it) => this.#find(it)).find(isBetter) ?? found;
  }

  /**
   * Returns the entries that the query asks for with a cue, as in "2pc pros and cons". If it names
   * no lesson, these are the entries of all lessons.
   * @type {(typed: string[]) => Result[]}
   */
  #cued(typed) {
    const asked = this.corpus.documents.filter(({ cues }) => cues.some((cue) => startOf(cue, typed) >= 0));
    if (asked.length === 0) return [];
    const isInCue = (at) => asked.some(({ cues }) => cues.some((cue) => {
      const start = startOf(cue, typed);
      return start >= 0 && at >= start && at < start + cue.length;
    }));
    const subjectOf = (words) => this.#find(words).results.find(({ rule }) => rule <= RULE.topic)?.entry;
    const beside = typed.filter((word, at) => !isInCue(at) && isEssential(word));
    // "System design" has questions of its own, but no summary.
    const page = subjectOf(beside);
    const named = asked.find(({ entry }) => entry === page && entry.kind === 'guide');
    if (named) return [resultOf(named, RULE.cued, [])];
    const rest = beside.filter((word) => !UNSPECIFIC.has(word));
    const subject = subjectOf(rest);
    if (!subject) return asked.map((document) => resultOf(document, rest.length === 0 ? RULE.namedInLesson : RULE.last, rest));
    // A lesson's summary is not about each of its terms, as in "saga drawbacks".
    const isWholeLesson = ['pattern', 'guide'].includes(subject.kind) || this.corpus.parse(rest).own.length === 0;
    const own = asked.filter(({ owner }) => owner === ownerOf(subject));
    return own.map((document) => resultOf(document, isWholeLesson ? RULE.cued : RULE.passage, []));
  }

  /**
   * Returns the page for which the query has the most evidence, if that is enough.
   * @type {(query: Query) => Result | undefined}
   */
  #byTopic(query) {
    // A topic keeps its general words, as in "practice problems".
    const typed = withoutFillers(query.typed).map((word) => withAlike(this.corpus.vocabulary.matches(word)));
    const hints = query.literal.map((matches) => this.#mentions(matches));
    const weigh = (page) => {
      const phrases = phrasesOf(page).filter((stems) => contains(typed, stems));
      const names = page.names.filter((stems) => contains(query.loose, stems) || isOneWordApart(query.literal, stems));
      const evidence = query.loose.map((matches, at) => {
        const inPhrases = [...phrases, ...names].map((stems) => quality(matches, stems) * Math.sqrt(stems.length));
        return EVIDENCE.phrase * Math.max(0, ...inPhrases) + (hints[at].get(page.owner) ?? 0);
      });
      const merit = Math.max(0, ...phrases.flatMap((stems) => [asName(typed, stems), asName(query.loose, stems)]));
      return { page, merit, evidence: sum(evidence) };
    };
    const meant = this.pages.map(weigh).filter(({ page, merit }) => merit > 0 || isAbout(query, page.owner));
    const [best] = meant.sort((a, b) => b.merit - a.merit || b.evidence - a.evidence);
    if (!best || best.evidence < EVIDENCE.least) return undefined;
    const { page, merit } = best;
    const stems = [...phrasesOf(page), ...page.names].flat();
    const result = resultOf(page, RULE.suggested, query.words.filter((_, at) => quality(query.loose[at], stems) === 0));
    // "What is 2PC" asks for more than the story's first page.
    const isAsked = query.lessons.length > 0 && query.typed.length > query.words.length;
    if (merit > 0) return { ...result, rule: isAsked ? RULE.namedInLesson : RULE.named, merit };
    const isMisspelled = result.lacks.length === 1 && page.names.some((name) => isOneWordApart(query.literal, name));
    if (isMisspelled) return { ...result, rule: RULE.heading };
    // Beside a lesson's name, the other words ask for a place in that lesson.
    if (query.lessons.length > 0) return { ...result, isSuggestion: true };
    const useCase = Math.max(0, ...page.topics.filter((it) => contains(typed, it)).map((it) => it.length));
    if (useCase > 0) return { ...result, rule: RULE.term, merit: useCase };
    return result.lacks.length === 0 ? { ...result, rule: RULE.topic } : { ...result, isSuggestion: true };
  }

  /**
   * Returns the evidence that one word alone gives for each lesson or page. A word that is spread
   * over many gives little.
   * @type {(matches: Matches) => Map<string, number>}
   */
  #mentions(matches) {
    const evidence = new Map();
    const share = (owners, weight) => {
      for (const owner of owners) evidence.set(owner, (evidence.get(owner) ?? 0) + weight);
    };
    const best = Math.max(0, ...matches.values());
    const stems = [...matches.keys()].filter((stem) => matches.get(stem) >= Math.min(best, QUALITY.ending));
    const pages = this.pages.filter((page) => phrasesOf(page).flat().some((stem) => stems.includes(stem)));
    share(pages.map(({ owner }) => owner), best * EVIDENCE.topic / pages.length);
    const owners = stems.flatMap((stem) => this.corpus.owners.get(stem) ?? []);
    // One or two mentions may be chance.
    share(owners, best * EVIDENCE.text / (owners.length + 2));
    return evidence;
  }
}
