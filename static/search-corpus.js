// Reads the index that src/guide/search.rs builds, and the queries, as stems.
//
// A lesson's title, abbreviations and products stand for each other. They share the stem `@NAME`,
// which every entry of that lesson has too. So "2PC timeout" looks for "timeout" in that lesson.

// Takes over this module's query string, which differs on each retry of a failed download.
const { QUALITY, Vocabulary, essential, isGeneral, mentions, quality, stemsOf, withAlike, withoutFillers, wordsOf } =
  await import(`./search-words.js${new URL(import.meta.url).search}`);

/**
 * @typedef {import('./search-words.js').Matches} Matches
 *
 * @typedef {object} Entry
 * @property {string} kind A key of KIND_BONUS in search-rules.js.
 * @property {string} title
 * @property {string} place Where the entry belongs, such as its pattern. May be empty.
 * @property {string[]} keywords Other names, which count almost as much as the title.
 * @property {string[]} [names] A pattern's abbreviations and products.
 * @property {string[]} [topics] Use cases and symptoms. A query may have further words.
 * @property {string[]} [cues] Phrases that ask for this entry, once the query has named its lesson.
 * @property {string[]} passages Texts. The words of a query must not be spread over several.
 * @property {string} link A link without `#`.
 * @property {string} [focus] The selector of the control that gets the focus there.
 *
 * @typedef {object} Document An entry as stems.
 * @property {Entry} entry
 * @property {string} owner The name of its lesson or page.
 * @property {boolean} isIntroduction Whether it is a lesson's first question, on how the pattern works.
 * @property {string[]} title
 * @property {string[][]} keywords
 * @property {string[][]} names The essential words of the title, and of each keyword.
 * @property {string[]} scope Its lesson, and the variant that its run has, such as SWIM.
 * @property {string[]} place
 * @property {string[][]} passages
 * @property {Set<string>} all The stems of the title, the keywords, the scope, the place and the passages.
 * @property {string[][]} products
 * @property {string[][]} topics
 * @property {string[][]} cues As words.
 *
 * @typedef {object} Query
 * @property {string[]} typed All its words.
 * @property {string[]} words The words that a result must have. The other lists follow their order.
 * @property {Matches[]} literal The matches of each word.
 * @property {Matches[]} strict Also the lesson that a word names.
 * @property {Matches[]} loose Also the words that are alike.
 * @property {number[]} rarities The inverse document frequency of each word.
 * @property {number[][]} lessons For each lesson's name in the query, the indexes of its words.
 * @property {number[]} own The indexes of the other words.
 * @property {{ name: string[], span: number[] }[]} terms Its glossary terms of several words.
 * @property {string[]} general Its words such as "pattern".
 * @property {boolean} isComparison
 */

const COMPARING = new Set('compare compared comparison differ difference differences different or versus vs'.split(' '));
// After other words, these phrases say nothing about a query's subject.
const PADDING = /(?<=.) (?:distributed systems?|(?:simple|plain) (?:terms|words|english))\b/;
// The values of the settings that choose a variant of a pattern.
const VARIANT = /(?<=[?&](?:detector|protocol|scheme|level)=)[^&]+/g;

/**
 * Returns the name of the lesson or page that an entry belongs to.
 * @type {(entry: Entry) => string}
 */
export const ownerOf = ({ link }) => (link.match(/[?&](?:question|topic)=([^.&]+)/) ?? link.match(/([^/?]+)/))[1];

/**
 * Returns whether the query names this lesson, or none.
 * @type {(query: Query, owner: string) => boolean}
 */
export const isAbout = (query, owner) =>
  query.lessons.length === 0 || query.strict.some((matches) => matches.has(`@${owner}`));

/**
 * Returns the indexes of the consecutive words that spell `name`, or none.
 * @type {(query: Matches[], name: string[]) => number[]}
 */
function spanOf(query, name) {
  const start = query.findIndex((_, from) => name.every((stem, at) => query[from + at]?.get(stem) >= QUALITY.typo));
  return start < 0 ? [] : name.map((_, at) => start + at);
}

export class Corpus {
  vocabulary = new Vocabulary();
  /** @type {Map<string, string[]>} For each stem, the owner of every entry that has it. */
  owners = new Map();
  /** @type {{ name: string[], owner: string, isTitle: boolean }[]} The patterns' names, the longest first. */
  #lessonNames;
  /** @type {Document[]} The glossary's terms of several words. */
  #longTerms;
  /** @type {string[][]} The titles of the patterns and of the glossary's terms. */
  #concepts;

  /** @param {Entry[]} entries */
  constructor(entries) {
    const patterns = entries.filter(({ kind }) => kind === 'pattern');
    this.#lessonNames = patterns.flatMap((entry) => this.#namesOf(entry)).sort((a, b) => b.name.length - a.name.length);
    const questions = entries.filter(({ kind, cues }) => kind === 'question' && !cues);
    const introductions = patterns.map((pattern) => questions.find((entry) => ownerOf(entry) === ownerOf(pattern)));
    /** @type {Document[]} */
    this.documents = entries.map((entry) => ({ ...this.#read(entry), isIntroduction: introductions.includes(entry) }));
    this.#longTerms = this.documents.filter(({ entry, names }) => entry.kind === 'term' && names[0].length > 1);
    this.#concepts = [
      ...this.#lessonNames.filter(({ isTitle }) => isTitle).map(({ name }) => name),
      ...this.documents.filter(({ entry }) => entry.kind === 'term').map(({ names }) => names[0]),
    ];
    for (const { owner, title, keywords, passages } of this.documents) {
      for (const stem of new Set([title, ...keywords, ...passages].flat())) {
        if (!this.owners.has(stem)) this.owners.set(stem, []);
        this.owners.get(stem).push(owner);
      }
    }
  }

  /** @type {(text: string) => string[]} */
  #name(text) {
    return this.vocabulary.add(essential(wordsOf(text)));
  }

  /**
   * Returns a pattern's names. `isTitle` marks those that the lab's own texts use.
   * @type {(pattern: Entry) => { name: string[], owner: string, isTitle: boolean }[]}
   */
  #namesOf(pattern) {
    const owner = ownerOf(pattern);
    const titles = [owner, ...pattern.title.split(/[()]/)].filter((text) => text.trim());
    const all = [...titles, ...pattern.names ?? []];
    return all.map((text) => ({ name: this.#name(text), owner, isTitle: titles.includes(text) }));
  }

  /** @type {(entry: Entry) => Omit<Document, 'isIntroduction'>} */
  #read(entry) {
    const stems = (text) => this.vocabulary.add(wordsOf(text));
    const phrase = (text) => this.vocabulary.add(withoutFillers(wordsOf(text)));
    const titles = this.#lessonNames.filter(({ isTitle }) => isTitle);
    const withLessons = (text) => {
      const own = stems(text);
      return [...own, ...titles.filter(({ name }) => mentions(own, name)).map(({ owner }) => `@${owner}`)];
    };
    const owner = ownerOf(entry);
    const title = withLessons(entry.title);
    const keywords = entry.keywords.map(withLessons);
    const scope = [`@${owner}`, ...(entry.link.match(VARIANT) ?? []).flatMap(stems)];
    const place = stems(entry.place);
    const passages = entry.passages.map(withLessons);
    return {
      entry,
      owner,
      title,
      keywords,
      names: [entry.title, ...entry.keywords].map((text) => this.#name(text)),
      scope,
      place,
      passages,
      all: new Set([title, ...keywords, scope, place, ...passages].flat()),
      products: (entry.names ?? []).map(phrase),
      topics: (entry.topics ?? []).map(phrase),
      cues: (entry.cues ?? []).map(wordsOf),
    };
  }

  /** @type {(typed: string[]) => Query} */
  parse(typed) {
    const words = essential(wordsOf(typed.join(' ').replace(PADDING, '')));
    const literal = words.map((word) => this.vocabulary.matches(word));
    const strict = literal.map((matches) => new Map(matches));
    const lessons = [];
    const isFree = (span) => span.length > 0 && span.every((at) => !lessons.flat().includes(at));
    // The longest name wins, so "Redis Cluster" does not also name the lesson of "Redis".
    for (const { name, owner } of this.#lessonNames) {
      const span = spanOf(literal, name);
      if (!isFree(span)) continue;
      lessons.push(span);
      for (const at of span) strict[at].set(`@${owner}`, QUALITY.ending);
    }
    const terms = this.#longTerms.map(({ entry, names }) => ({ name: stemsOf(entry.title), span: spanOf(literal, names[0]) }));
    return {
      typed,
      words,
      literal,
      strict,
      loose: strict.map(withAlike),
      rarities: literal.map((matches) => this.#rarity(matches)),
      lessons,
      own: [...words.keys()].filter((at) => isFree([at])),
      terms: terms.filter(({ span }) => isFree(span)),
      general: typed.filter((word) => isGeneral(word) && !words.includes(word)),
      isComparison: typed.some((word) => COMPARING.has(word)),
    };
  }

  /** @type {(matches: Matches) => number} */
  #rarity(matches) {
    const stems = [...matches.keys()].filter((stem) => matches.get(stem) > QUALITY.prefix);
    const count = stems.flatMap((stem) => this.owners.get(stem) ?? []).length;
    return Math.log(1 + this.documents.length / (2 + count));
  }

  /**
   * Returns whether a title, a keyword, a use case or a passage passes `test`.
   * @type {(test: (stems: string[]) => boolean) => boolean}
   */
  hasText(test) {
    return this.documents.some(({ title, keywords, topics, passages }) =>
      [title, ...keywords, ...topics, ...passages].some(test));
  }

  /**
   * Returns whether a word says what a pattern or a glossary term is about, as "replication" does.
   * @type {(matches: Matches) => boolean}
   */
  isConcept(matches) {
    return this.#concepts.some((name) => quality(matches, name.slice(-1)) >= QUALITY.typo);
  }

  /**
   * Returns the number of patterns whose texts have this stem.
   * @type {(stem: string) => number}
   */
  patternCount(stem) {
    const owners = [...new Set(this.owners.get(stem))];
    return owners.filter((owner) => this.#lessonNames.some((it) => it.owner === owner)).length;
  }
}
