// Matches the words of a query to the words of the index, for the search. Matching
// ignores case, accents, punctuation and endings. A word also matches as a prefix, and an unknown
// word may have one typo, or two if it is long.

/** @typedef {Map<string, number>} Matches The stems that a query word matches, with a quality up to 1. */

export const QUALITY = { exact: 1, ending: 0.85, prefix: 0.6, typo: 0.8, twoTypos: 0.5, alike: 0.7 };
// Shorter words are one typo, or two, away from too many others.
const TYPO_LENGTH_MIN = 4;
const TWO_TYPOS_LENGTH_MIN = 8;
// Words that are further apart in a text do not form a phrase.
const DISTANCE_MAX = 2;
const SNIPPET_LENGTH = 150;
const WORD = /[\p{L}\p{M}\p{N}]+/gu;
const FILLERS = new Set(`a about an and are be between can compare comparison define definition difference do does
  example explain explained for how i if in is it me meaning my of or our s should that the their they to tutorial
  versus vs we what when why with`.split(/\s+/));
// These words count only in a use case, such as "just saved" or "where to start".
const MINOR = new Set(`actually as at been by compared could did differ differences different examples explanation
  from get gets has have into its just mean means on really show so there this us was were whats where which who will
  would you`.split(/\s+/));
// These words say what kind of thing a term is, or what the reader wants to know about it.
const GENERAL = new Set(`algorithm algorithms approach based basics concept demo extension intro introduction issue make
  mechanism method need needed needs pattern patterns phenomenon principle problem problems protocol protocols purpose
  relation rpc scenario simple simply strategies strategy technique theorem understand use used uses using visualization
  work works`.split(/\s+/));
// The words of a group stand for each other.
const ALIKE = [
  'node server machine instance host', 'crash crashed die died dead fail failed failure down', 'stale old outdated',
  'twice duplicate duplicated double again', 'lost lose loss disappear disappeared vanish vanished missing',
  'database db', 'leader primary master', 'replica follower secondary slave', 'write update save edit change',
  'reload refresh', 'message event', 'stuck blocked hang frozen', 'multiple several many', 'big large huge',
  'prevent prevention avoid fix solve solution mitigate mitigation handle', 'choose pick select', 'add added join',
  'partition split', 'expire expiry expiration', 'recover recovery restart', 'one 1 single', 'two 2', 'three 3',
].map((group) => group.split(' '));
// The first word is also told as the others, but not the reverse.
const TOLD_AS = [
  'replica clinic warehouse copy', 'consumer packer', 'proposer robot', 'process node',
].map((group) => group.split(' '));

/** @type {(word: string) => string} */
const fold = (word) => word.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().replace(/φ/g, 'phi');

/** @type {(word: string) => string} */
const singular = (word) =>
  word.length < 4 ? word : word.replace(/(?<=..)ies$/, 'y').replace(/(ss|sh|x|tch)es$/, '$1').replace(/([^s])s$/, '$1');

/**
 * Returns what "charge", "charged" and "charging" have in common.
 * @type {(stem: string) => string}
 */
const root = (stem) => stem.replace(/(?<=...)(ing|ed|e)$/, '').replace(/(.)\1$/, '$1');

/** @type {(text: string) => string[]} */
export const wordsOf = (text) => (text.match(WORD) ?? []).map(fold);

/** @type {(text: string) => string[]} */
export const stemsOf = (text) => wordsOf(text).map(singular);

/**
 * Returns the words that are not in `ignored`, or all words if none would be left.
 * @type {(words: string[], ignored: Set<string>) => string[]}
 */
function without(words, ignored) {
  const rest = words.filter((word) => !ignored.has(word));
  return rest.length > 0 ? rest : words;
}

/** @type {(words: string[]) => string[]} */
export const withoutFillers = (words) =>
  without(words.filter((word, at) => !(word.startsWith('happen') && words[at - 1] === 'what')), FILLERS);

/**
 * Returns the words that a result must have: "outbox" of "what is the outbox pattern".
 * @type {(words: string[]) => string[]}
 */
export const essential = (words) => without(without(withoutFillers(words), MINOR), GENERAL);

/** @type {(word: string) => boolean} */
export const isEssential = (word) => [FILLERS, MINOR, GENERAL].every((ignored) => !ignored.has(word));

/** @type {(word: string) => boolean} */
export const isGeneral = (word) => GENERAL.has(word);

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
 * Returns the index in `words` at which `cue` starts, or -1. A long word may have a typo.
 * @type {(cue: string[], words: string[]) => number}
 */
export const startOf = (cue, words) => words.findIndex((_, start) => cue.every((word, at) =>
  isWithinEdits(word, words[start + at] ?? '', word.length < TWO_TYPOS_LENGTH_MIN ? 0 : 1)));

/** @type {(matches: Matches, stems: string[]) => number} */
export const quality = (matches, stems) => stems.reduce((best, stem) => Math.max(best, matches.get(stem) ?? 0), 0);

/** @type {(matches: Matches) => Matches} */
export function withAlike(matches) {
  const groups = ALIKE.filter((group) => quality(matches, group) >= QUALITY.ending);
  groups.push(...TOLD_AS.filter(([first]) => matches.get(first) >= QUALITY.ending));
  return new Map([...groups.flat().map((stem) => [stem, QUALITY.alike]), ...matches]);
}

/** @type {(query: Matches[], stems: string[]) => boolean} */
export const hasPhrase = (query, stems) =>
  stems.some((_, start) => query.every((matches, at) => matches.has(stems[start + at])));

/**
 * Returns whether `stems` has both words of a query close together, in any order.
 * @type {(query: Matches[], stems: string[]) => boolean}
 */
export const areClose = ([one, other], stems) => stems.some((stem, at) => one.get(stem) >= QUALITY.prefix
  && stems.slice(Math.max(0, at - DISTANCE_MAX), at + DISTANCE_MAX + 1)
    .some((near) => near !== stem && other.get(near) >= QUALITY.prefix));

/** @type {(stems: string[], name: string[]) => boolean} */
export const mentions = (stems, name) => stems.some((_, start) => name.every((stem, at) => stems[start + at] === stem));

/**
 * Returns how well the query matches a name, or 0 unless both have the same words.
 * @type {(query: Matches[], name: string[]) => number}
 */
export function asName(query, name) {
  const isSame = name.length === query.length && name.every((stem) => query.some((matches) => matches.has(stem)));
  return isSame ? Math.min(...query.map((matches) => quality(matches, name))) : 0;
}

/**
 * Returns whether the query contains all words of a name. The first must be complete, so that the
 * first letters of another word do not announce that name.
 * @type {(query: Matches[], name: string[]) => boolean}
 */
export const contains = (query, name) => name.every((stem, at) =>
  query.some((matches) => matches.has(stem) && (at > 0 || matches.get(stem) > QUALITY.prefix || matches.size === 1)));

export class Vocabulary {
  /** @type {Map<string, string>} The stem of every word in the index. */
  #stems = new Map();

  /**
   * Adds `words`, and returns their stems.
   * @type {(words: string[]) => string[]}
   */
  add(words) {
    for (const word of words) if (!this.#stems.has(word)) this.#stems.set(word, singular(word));
    return words.map((word) => this.#stems.get(word));
  }

  /** @type {(word: string) => boolean} */
  has(word) {
    return this.#stems.has(word);
  }

  /** @type {(word: string) => Matches} */
  matches(word) {
    const [found, own] = [new Map(), singular(word)];
    const ownRoot = root(own);
    for (const [known, stem] of this.#stems) {
      if (stem === own) found.set(stem, QUALITY.exact);
      else if (stem.startsWith(ownRoot) && root(stem) === ownRoot) found.set(stem, QUALITY.ending);
      else if (known.startsWith(word) && !found.has(stem)) found.set(stem, QUALITY.prefix);
    }
    // A short word that is complete, such as "cap" or "R", is not meant as a prefix.
    if (found.has(own) && word.length < TYPO_LENGTH_MIN) return new Map([[own, QUALITY.exact]]);
    if (found.has(own) || word.length < TYPO_LENGTH_MIN) return found;
    const typo = found.size > 0 ? QUALITY.prefix / 2 : QUALITY.typo;
    if (found.size > 0 && word.length === TYPO_LENGTH_MIN) return found;
    for (const [known, stem] of this.#stems) {
      const isNear = isWithinEdits(word, known, 1) || isWithinEdits(own, stem, 1);
      if (isNear && !found.has(stem)) found.set(stem, typo);
    }
    if (found.size > 0 || word.length < TWO_TYPOS_LENGTH_MIN) return found;
    for (const [known, stem] of this.#stems) {
      if (known[0] === word[0] && isWithinEdits(word, known, 2)) found.set(stem, QUALITY.twoTypos);
    }
    return found;
  }
}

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
