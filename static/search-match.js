// Searches the index that src/guide/search.rs builds. Matching ignores case, accents, punctuation
// and plurals. A word also matches as a prefix, and an unknown word may have one typo.

/**
 * @typedef {object} Entry
 * @property {string} kind A key of KIND_BONUS.
 * @property {string} title
 * @property {string} place Where the entry belongs, such as its pattern. May be empty.
 * @property {string[]} keywords Other names, which count almost as much as the title.
 * @property {string[]} passages Texts. The words of a query must not be spread over several.
 * @property {string} link A link without `#`.
 *
 * @typedef {object} Result
 * @property {Entry} entry
 * @property {number} score
 * @property {string} passage The passage that matches best.
 * @property {boolean} [isHeading] Whether the title or a keyword has the query as a phrase.
 *
 * @typedef {Map<string, number>} Matches The stems that a query word matches, with a quality up to 1.
 */

const KIND_BONUS = {
  missing: 1000, term: 4, pattern: 3, part: 1.5, question: 1, exercise: 0.5, experiment: 0.5, guide: 0,
  challenge: 0, scene: -7,
};
const SHOWN = ['part', 'experiment', 'scene'];
const WEIGHT = { title: 10, keyword: 8, passage: 3, place: 2, name: 30, phrase: 3 };
const QUALITY = { exact: 1, prefix: 0.6, typo: 0.8 };
// Shorter words are one typo away from too many others.
const TYPO_LENGTH_MIN = 4;
const SNIPPET_LENGTH = 150;
const WORD = /[\p{L}\p{M}\p{N}]+/gu;
const FILLERS = new Set('a an and are do does how in is of or the to vs what when why'.split(' '));

/** @type {(word: string) => string} */
const fold = (word) => word.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().replace(/φ/g, 'phi');

/** @type {(word: string) => string} */
const singular = (word) =>
  word.length < 4 ? word : word.replace(/ies$/, 'y').replace(/(ss|sh|x|tch)es$/, '$1').replace(/([^s])s$/, '$1');

/** @type {(text: string) => string[]} */
const wordsOf = (text) => (text.match(WORD) ?? []).map(fold);

/** @type {(text: string) => string[]} */
const stemsOf = (text) => wordsOf(text).map(singular);

/**
 * Returns whether one insertion, deletion, substitution or transposition turns `a` into `b`.
 * @type {(a: string, b: string) => boolean}
 */
function isOneEditApart(a, b) {
  if (Math.abs(a.length - b.length) > 1) return false;
  let at = 0;
  while (at < a.length && a[at] === b[at]) at += 1;
  const sameAfter = (inA, inB) => a.slice(at + inA) === b.slice(at + inB);
  const isSwapped = a[at] === b[at + 1] && a[at + 1] === b[at] && sameAfter(2, 2);
  return sameAfter(1, 1) || sameAfter(1, 0) || sameAfter(0, 1) || isSwapped;
}

/** @type {(matches: Matches, stems: string[]) => number} */
const quality = (matches, stems) => stems.reduce((best, stem) => Math.max(best, matches.get(stem) ?? 0), 0);

/** @type {(query: Matches[], stems: string[]) => boolean} */
const hasPhrase = (query, stems) =>
  stems.some((_, start) => query.every((matches, at) => matches.has(stems[start + at])));

/** @type {(stems: string[]) => string[]} */
function withoutFillers(stems) {
  const rest = stems.filter((stem) => !FILLERS.has(stem));
  return rest.length > 0 ? rest : stems;
}

export class Index {
  /** @param {Entry[]} entries */
  constructor(entries) {
    this.entries = entries;
    /** @type {Map<string, string>} The stem of every word in the index. */
    this.vocabulary = new Map();
    const read = (text) => {
      const words = wordsOf(text);
      for (const word of words) if (!this.vocabulary.has(word)) this.vocabulary.set(word, singular(word));
      return words.map((word) => this.vocabulary.get(word));
    };
    const name = (text) => withoutFillers(wordsOf(text)).map(singular);
    this.documents = entries.map((entry) => ({
      entry,
      title: read(entry.title),
      names: [entry.title, ...entry.keywords].map(name),
      keywords: entry.keywords.flatMap(read),
      place: read(entry.place),
      passages: entry.passages.map(read),
    }));
  }

  /** @type {(word: string) => Matches} */
  #matches(word) {
    const [found, own] = [new Map(), singular(word)];
    for (const [known, stem] of this.vocabulary) {
      if (stem === own) found.set(stem, QUALITY.exact);
      else if (known.startsWith(word) && !found.has(stem)) found.set(stem, QUALITY.prefix);
    }
    // A short word that is complete, such as "cap" or "R", is not meant as a prefix.
    if (found.has(own) && word.length < TYPO_LENGTH_MIN) return new Map([[own, QUALITY.exact]]);
    if (found.has(own) || word.length < TYPO_LENGTH_MIN) return found;
    const typo = found.size > 0 ? QUALITY.prefix / 2 : QUALITY.typo;
    if (found.size > 0 && word.length === TYPO_LENGTH_MIN) return found;
    for (const [known, stem] of this.vocabulary) {
      const isNear = isOneEditApart(word, known) || isOneEditApart(own, stem);
      if (isNear && !found.has(stem)) found.set(stem, typo);
    }
    return found;
  }

  /**
   * Returns the results for `text`, best first, and the parsed query.
   * @type {(text: string) => { results: Result[], query: Matches[] }}
   */
  search(text) {
    const words = withoutFillers(wordsOf(text));
    const attempt = (spelling) => {
      const query = spelling.map((word) => this.#matches(word));
      const results = this.documents.map((document) => rate(document, query)).filter(Boolean);
      // What the lab shows under this very name comes before a topic that it does not teach.
      if (results.some(({ entry, isHeading }) => isHeading && SHOWN.includes(entry.kind))) {
        for (const result of results) if (result.entry.kind === 'missing') result.score = -Infinity;
      }
      return { results: results.sort((a, b) => b.score - a.score), query };
    };
    const found = attempt(words);
    if (found.results.length > 0 || words.length === 0) return found;
    // The typo may be a space too many, or a missing one.
    const joined = words.join('');
    const isKnown = (word) => word.length > 1 && this.vocabulary.has(word);
    const halves = [...joined].map((_, at) => [joined.slice(0, at), joined.slice(at)]);
    const split = halves.find((pair) => pair.every(isKnown));
    return attempt(words.length === 1 && split ? split : [joined]);
  }
}

/**
 * Scores one entry. Returns null unless every word of the query matches.
 * @type {(document: Index['documents'][number], query: Matches[]) => Result | null}
 */
function rate({ entry, title, names, keywords, place, passages }, query) {
  if (query.length === 0) return null;
  const bonus = KIND_BONUS[entry.kind];
  if (entry.kind === 'missing') {
    const isNamed = names.slice(1).some((name) => namesTopic(query, name));
    // A part of the main name, such as "circuit", puts the topic after all other results.
    const isBegun = query.every((matches) => quality(matches, names[1]) > 0);
    return isNamed || isBegun ? { entry, score: isNamed ? bonus : 0, passage: entry.passages[0] } : null;
  }
  // A label is found by its own words. Its passage only says where it is drawn.
  if (entry.kind === 'scene' && query.some((matches) => quality(matches, [...title, ...keywords]) === 0)) return null;
  const inHeading = query.map((matches) => Math.max(
    WEIGHT.title * quality(matches, title),
    WEIGHT.keyword * quality(matches, keywords),
    WEIGHT.place * quality(matches, place),
  ));
  let best = null;
  passages.forEach((stems, at) => {
    const inPassage = query.map((matches) => WEIGHT.passage * quality(matches, stems));
    const scores = inPassage.map((score, word) => score + inHeading[word]);
    if (scores.includes(0)) return;
    const isPhrase = query.length > 1 && (hasPhrase(query, stems) || hasPhrase(query, title));
    const score = scores.reduce((a, b) => a + b) / query.length + (isPhrase ? WEIGHT.phrase : 0);
    if (!best || score > best.score) best = { entry, score, passage: entry.passages[at] };
  });
  if (!best) return null;
  const asName = (name) =>
    name.length === query.length ? Math.min(...query.map((matches) => quality(matches, name))) : 0;
  const named = Math.max(...names.map((name, at) => asName(name) * (at === 0 ? 1 : 0.8)));
  const isHeading = names.some((name) => hasPhrase(query, name));
  return { ...best, isHeading, score: best.score + bonus + WEIGHT.name * named };
}

/**
 * Returns whether the query contains all words of a topic's name. The first must be complete, so
 * that the first letters of another word do not announce a missing topic.
 * @type {(query: Matches[], name: string[]) => boolean}
 */
const namesTopic = (query, name) => name.every((stem, at) =>
  query.some((matches) => matches.has(stem) && (at > 0 || matches.get(stem) > QUALITY.prefix || matches.size === 1)));

/**
 * Splits `text` into pieces, and says for each whether it matches the query.
 * @type {(text: string, query: Matches[]) => [string, boolean][]}
 */
export function highlight(text, query) {
  const pieces = [];
  let end = 0;
  for (const { 0: word, index } of text.matchAll(WORD)) {
    if (!query.some((matches) => matches.has(singular(fold(word))))) continue;
    const gap = text.slice(end, index);
    end = index + word.length;
    if (pieces.length > 0 && /^[ -]$/.test(gap)) pieces.at(-1)[0] += gap + word;
    else pieces.push([gap, false], [word, true]);
  }
  return [...pieces, [text.slice(end), false]];
}

/**
 * Returns a short passage whole, and of a long one the sentence with the most matches.
 * @type {(passage: string, query: Matches[]) => string}
 */
export function snippet(passage, query) {
  if (passage.length <= SNIPPET_LENGTH) return passage;
  const count = (sentence) => query.filter((matches) => quality(matches, stemsOf(sentence)) > 0).length;
  const sentences = passage.split(/(?<=[.?!]”?) (?=[A-Z“φ])/);
  return sentences.reduce((best, sentence) => (count(sentence) > count(best) ? sentence : best));
}
