// Searches the index that src/guide/search.rs builds. Matching ignores case, accents, punctuation
// and endings. A word also matches as a prefix, and an unknown word may have one typo, or two if
// it is long.
//
// A result has every word of the query, except for two: the page that the query's topic points to,
// and that page's summary or questions, if the query asks for them. Without any result, the search
// leaves out one word.

/**
 * @typedef {object} Entry
 * @property {string} kind A key of KIND_BONUS.
 * @property {string} title
 * @property {string} place Where the entry belongs, such as its pattern. May be empty.
 * @property {string[]} keywords Other names, which count almost as much as the title.
 * @property {string[]} [topics] Use cases, symptoms and products. A query may have further words.
 * @property {string[]} [cues] Phrases that ask for this entry, once the query has named its lesson.
 * @property {string[]} passages Texts. The words of a query must not be spread over several.
 * @property {string} link A link without `#`.
 *
 * @typedef {object} Result
 * @property {Entry} entry
 * @property {number} score
 * @property {string} passage The passage that matches best.
 * @property {boolean} [isHeading] Whether the title or a keyword has the query as a phrase.
 *
 * @typedef {object} Found
 * @property {Result[]} results The best one first.
 * @property {Matches[]} query
 * @property {string} [omitted] The word that the search had to leave out.
 *
 * @typedef {Map<string, number>} Matches The stems that a query word matches, with a quality up to 1.
 */

const KIND_BONUS = {
  missing: 1000, term: 4, pattern: 3, part: 1.5, question: 1, exercise: 0.5, experiment: 0.5, guide: 0,
  summary: 0.5, challenge: -8, scene: -7,
};
const SHOWN = ['part', 'experiment', 'scene'];
const WEIGHT = { title: 10, keyword: 8, passage: 3, place: 2, name: 30, phrase: 3 };
const QUALITY = { exact: 1, ending: 0.85, prefix: 0.6, typo: 0.8, twoTypos: 0.5, alike: 0.7 };
// A page that the topic points to outranks mentions in a passage, but not a title with every word.
const SCORE = { topic: 9.5, cue: 25, belowTopic: 9 };
// Evidence for a page: of a word in one of its whole topics, of a word in any of them, of a word in
// its lesson's texts, and the least sum that counts.
const EVIDENCE = { phrase: 1.5, topic: 0.6, text: 1, least: 0.75 };
// Shorter words are one typo, or two, away from too many others.
const TYPO_LENGTH_MIN = 4;
const TWO_TYPOS_LENGTH_MIN = 8;
const SNIPPET_LENGTH = 150;
const WORD = /[\p{L}\p{M}\p{N}]+/gu;
const FILLERS = new Set(`a about an and are be between can compare comparison define definition difference do does
  example explain explained for how i if in is it me meaning my of or our s should that the their they to tutorial
  versus vs we what when why with`.split(/\s+/));
// Beside a cue, these words name no lesson.
const GENERAL = new Set('all design distributed pattern patterns quick system systems'.split(' '));
// In a symptom, the words of a group stand for each other.
const ALIKE = [
  'node server machine instance host', 'crash crashed die died dead fail failed down', 'stale old outdated',
  'twice duplicate duplicated double again', 'lost lose disappear disappeared vanish vanished missing',
  'database db', 'leader primary master', 'replica follower secondary slave', 'write update save edit change',
  'reload refresh', 'message event', 'stuck blocked hang frozen', 'multiple several many', 'big large huge',
].map((group) => group.split(' '));

/** @type {(word: string) => string} */
const fold = (word) => word.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().replace(/φ/g, 'phi');

/** @type {(word: string) => string} */
const singular = (word) =>
  word.length < 4 ? word : word.replace(/ies$/, 'y').replace(/(ss|sh|x|tch)es$/, '$1').replace(/([^s])s$/, '$1');

/**
 * Returns what "charge", "charged" and "charging" have in common.
 * @type {(stem: string) => string}
 */
const root = (stem) => stem.replace(/(?<=...)(ing|ed|e)$/, '').replace(/(.)\1$/, '$1');

/** @type {(text: string) => string[]} */
const wordsOf = (text) => (text.match(WORD) ?? []).map(fold);

/** @type {(text: string) => string[]} */
const stemsOf = (text) => wordsOf(text).map(singular);

/**
 * Returns whether `edits` insertions, deletions, substitutions or transpositions turn `a` into `b`.
 * @type {(a: string, b: string, edits: number) => boolean}
 */
function isWithinEdits(a, b, edits) {
  if (a === b) return true;
  if (edits === 0 || Math.abs(a.length - b.length) > edits) return false;
  let at = 0;
  while (at < a.length && a[at] === b[at]) at += 1;
  const isNearAfter = (inA, inB) => isWithinEdits(a.slice(at + inA), b.slice(at + inB), edits - 1);
  const isSwapped = a[at] === b[at + 1] && a[at + 1] === b[at] && isNearAfter(2, 2);
  return isNearAfter(1, 1) || isNearAfter(1, 0) || isNearAfter(0, 1) || isSwapped;
}

/**
 * Returns the name of the lesson or page that an entry belongs to.
 * @type {(entry: Entry) => string}
 */
const ownerOf = ({ link }) => (link.match(/[?&](?:question|topic)=([^.&]+)/) ?? link.match(/([^/?]+)/))[1];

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
      owner: ownerOf(entry),
      title: read(entry.title),
      names: [entry.title, ...entry.keywords].map(name),
      keywords: entry.keywords.flatMap(read),
      topics: (entry.topics ?? []).map((text) => withoutFillers(wordsOf(text))).map((words) => read(words.join(' '))),
      cues: (entry.cues ?? []).map(wordsOf),
      place: read(entry.place),
      passages: entry.passages.map(read),
    }));
    this.pages = this.documents.filter(({ topics }) => topics.length > 0);
    /** @type {Map<string, string[]>} For each stem, the owner of every entry that has it. */
    this.owners = new Map();
    for (const { owner, title, keywords, passages } of this.documents) {
      for (const stem of new Set([title, keywords, ...passages].flat())) {
        if (!this.owners.has(stem)) this.owners.set(stem, []);
        this.owners.get(stem).push(owner);
      }
    }
  }

  /** @type {(word: string) => Matches} */
  #matches(word) {
    const [found, own] = [new Map(), singular(word)];
    const ownRoot = root(own);
    for (const [known, stem] of this.vocabulary) {
      if (stem === own) found.set(stem, QUALITY.exact);
      else if (stem.startsWith(ownRoot) && root(stem) === ownRoot) found.set(stem, QUALITY.ending);
      else if (known.startsWith(word) && !found.has(stem)) found.set(stem, QUALITY.prefix);
    }
    // A short word that is complete, such as "cap" or "R", is not meant as a prefix.
    if (found.has(own) && word.length < TYPO_LENGTH_MIN) return new Map([[own, QUALITY.exact]]);
    if (found.has(own) || word.length < TYPO_LENGTH_MIN) return found;
    const typo = found.size > 0 ? QUALITY.prefix / 2 : QUALITY.typo;
    if (found.size > 0 && word.length === TYPO_LENGTH_MIN) return found;
    for (const [known, stem] of this.vocabulary) {
      const isNear = isWithinEdits(word, known, 1) || isWithinEdits(own, stem, 1);
      if (isNear && !found.has(stem)) found.set(stem, typo);
    }
    if (found.size > 0 || word.length < TWO_TYPOS_LENGTH_MIN) return found;
    for (const [known, stem] of this.vocabulary) {
      if (known[0] === word[0] && isWithinEdits(word, known, 2)) found.set(stem, QUALITY.twoTypos);
    }
    return found;
  }

  /** @type {(text: string) => Found} */
  search(text) {
    const typed = wordsOf(text);
    const words = withoutFillers(typed);
    let found = this.#find(words);
    if (!found.results.some(({ isHeading }) => isHeading)) found = this.#respaced(words, found);
    const cued = this.#cued(typed);
    const others = found.results.filter(({ entry }) => !cued.some((result) => result.entry === entry));
    const results = [...cued, ...others].sort(byScore);
    return results.length > 0 ? { ...found, results } : this.#withoutOne(words) ?? found;
  }

  /**
   * Finds the entries that have all `words`, and the page that they point to.
   * @type {(words: string[]) => Found}
   */
  #find(words) {
    const query = words.map((word) => this.#matches(word));
    const rated = this.documents.map((document) => rate(document, query)).filter(Boolean);
    // What the lab shows under this very name comes before a topic that it does not teach.
    if (rated.some(({ entry, isHeading }) => isHeading && SHOWN.includes(entry.kind))) {
      for (const result of rated) if (result.entry.kind === 'missing') result.score = -Infinity;
    }
    for (const result of rated) {
      if (result.entry.kind === 'missing' && this.#namesOtherPattern(query, result.entry)) {
        result.score = Math.min(result.score, SCORE.belowTopic);
      }
    }
    const results = [...rated, ...this.#byTopic(query)].sort(byScore);
    const best = new Map([...results].reverse().map((result) => [result.entry, result]));
    return { results: results.filter((result) => best.get(result.entry) === result), query };
  }

  /**
   * Returns whether the query's words beside a missing topic name a pattern other than its nearest
   * one, as in "zookeeper lock".
   * @type {(query: Matches[], missing: Entry) => boolean}
   */
  #namesOtherPattern(query, missing) {
    const own = missing.keywords.flatMap(stemsOf);
    const rest = query.filter((matches) => quality(matches, own) === 0);
    const others = this.pages.filter(({ entry, owner }) => entry.kind === 'pattern' && owner !== ownerOf(missing));
    return others.some(({ topics, names }) => [...topics, ...names].some((name) => asName(rest, name) >= QUALITY.ending));
  }

  /**
   * Returns what `words` find if their typo is a space too many, or a missing one, or else `found`.
   * @type {(words: string[], found: Found) => Found}
   */
  #respaced(words, found) {
    const joined = words.join('');
    const isKnown = (word) => word.length > 1 && this.vocabulary.has(word);
    const halves = [...joined].map((_, at) => [joined.slice(0, at), joined.slice(at)]);
    const split = halves.find((pair) => pair.every(isKnown));
    const other = this.#find(words.length === 1 && split ? split : [joined].filter(Boolean));
    return found.results.length === 0 || other.results[0]?.isHeading ? other : found;
  }

  /**
   * Leaves out the word without which the best result is found.
   * @type {(words: string[]) => Found | undefined}
   */
  #withoutOne(words) {
    const attempts = words.flatMap((omitted, at) => {
      const rest = words.filter((_, other) => other !== at);
      // A single letter, such as a node's name, is too little to go on.
      return rest.join('').length > 1 ? [{ ...this.#find(rest), omitted }] : [];
    });
    const found = attempts.filter(({ results }) => results.length > 0);
    return found.sort((a, b) => byScore(a.results[0], b.results[0]))[0];
  }

  /**
   * Returns the entries that the query asks for with a cue, as in "2pc pros and cons". If it names
   * no lesson, these are the entries of all lessons.
   * @type {(typed: string[]) => Result[]}
   */
  #cued(typed) {
    const asked = this.documents.filter(({ cues }) => cues.some((cue) => startOf(cue, typed) >= 0));
    const isInCue = (at) => asked.some(({ cues }) => cues.some((cue) => {
      const start = startOf(cue, typed);
      return start >= 0 && at >= start && at < start + cue.length;
    }));
    const rest = typed.filter((word, at) => !isInCue(at) && !FILLERS.has(word) && !GENERAL.has(word));
    const isAsked = ({ entry }) => asked.some(({ owner }) => owner === ownerOf(entry));
    const subject = asked.length > 0 && this.#find(rest).results.find((result) => result.score >= SCORE.topic);
    if (subject && !isAsked(subject)) return [];
    const own = asked.filter(({ owner }) => !subject || owner === ownerOf(subject.entry));
    const score = subject || rest.length === 0 ? SCORE.cue : SCORE.belowTopic;
    return own.map(({ entry }) => ({ entry, score, passage: entry.passages[0] }));
  }

  /**
   * Returns the page for which the query has the most evidence, if that is enough.
   * @type {(query: Matches[]) => Result[]}
   */
  #byTopic(query) {
    const mentions = query.map((matches) => this.#mentions(matches));
    const loose = query.map(withAlike);
    const weigh = ({ entry, owner, topics, names }) => {
      const isNamed = (stems) => namesTopic(loose, stems);
      const whole = [...topics.filter(isNamed), ...names.filter((it) => isNamed(it) || isOneWordApart(query, it))];
      const evidence = loose.map((matches, at) => {
        const inPhrases = whole.map((stems) => quality(matches, stems) * Math.sqrt(stems.length));
        return EVIDENCE.phrase * Math.max(0, ...inPhrases) + (mentions[at].get(owner) ?? 0);
      });
      const named = topics.filter((stems) => whole.includes(stems)).map((stems) => asName(query, stems));
      return { entry, exactness: Math.max(0, ...named), evidence: evidence.reduce((a, b) => a + b, 0) };
    };
    const [best] = this.pages.map(weigh).sort((a, b) => b.exactness - a.exactness || b.evidence - a.evidence);
    if (!best || best.evidence < EVIDENCE.least) return [];
    const { entry, exactness } = best;
    return [{ entry, score: SCORE.topic + WEIGHT.name * exactness, passage: entry.passages[0], isHeading: exactness > 0 }];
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
    const pages = this.pages.filter(({ topics }) => topics.flat().some((stem) => stems.includes(stem)));
    share(pages.map(({ owner }) => owner), best * EVIDENCE.topic / pages.length);
    const owners = stems.flatMap((stem) => this.owners.get(stem) ?? []);
    // One or two mentions may be chance.
    share(owners, best * EVIDENCE.text / (owners.length + 2));
    return evidence;
  }
}

/** @type {(a: Result, b: Result) => number} */
const byScore = (a, b) => b.score - a.score;

/**
 * Returns how well the query matches a name, or 0 unless both have the same words.
 * @type {(query: Matches[], name: string[]) => number}
 */
const asName = (query, name) =>
  name.length === query.length ? Math.min(...query.map((matches) => quality(matches, name))) : 0;

/**
 * Returns whether the query is a longer name with one wrong word, as in "two face commit".
 * @type {(query: Matches[], name: string[]) => boolean}
 */
const isOneWordApart = (query, name) =>
  name.length > 2 && name.length === query.length && name.filter((stem, at) => !query[at].has(stem)).length === 1;

/** @type {(matches: Matches) => Matches} */
function withAlike(matches) {
  const groups = ALIKE.filter((group) => quality(matches, group) >= QUALITY.ending);
  return new Map([...groups.flat().map((stem) => [stem, QUALITY.alike]), ...matches]);
}

/**
 * Returns the index in `words` at which `cue` starts, or -1. A long word may have a typo.
 * @type {(cue: string[], words: string[]) => number}
 */
const startOf = (cue, words) => words.findIndex((_, start) => cue.every((word, at) =>
  isWithinEdits(word, words[start + at] ?? '', word.length < TWO_TYPOS_LENGTH_MIN ? 0 : 1)));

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
  const named = Math.max(...names.map((name, at) => asName(query, name) * (at === 0 ? 1 : 0.8)));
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
