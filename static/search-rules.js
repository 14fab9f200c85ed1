// Ranks the entries of the search index for a query. The first of RULE that an entry meets decides
// its rank. Its merit under that rule comes next, and a weighted score only breaks the ties.

// Takes over this module's query string, which differs on each retry of a failed download.
const { search } = new URL(import.meta.url);
const [{ QUALITY, asName, contains, hasPhrase, mentions, quality, stemsOf, wordsOf }, { isAbout, ownerOf }] =
  await Promise.all([import(`./search-words.js${search}`), import(`./search-corpus.js${search}`)]);

/**
 * @typedef {import('./search-words.js').Matches} Matches
 * @typedef {import('./search-corpus.js').Corpus} Corpus
 * @typedef {import('./search-corpus.js').Document} Document
 * @typedef {import('./search-corpus.js').Query} Query
 *
 * @typedef {object} Result
 * @property {import('./search-corpus.js').Entry} entry
 * @property {number} rule A value of RULE.
 * @property {number} [merit]
 * @property {number} score
 * @property {string} passage The passage that matches best.
 * @property {string[]} lacks The words of the query that the entry does not have.
 * @property {number} [inHeading] Number of the query's own words in the title and one keyword.
 * @property {boolean} [isSuggestion] Whether the entry is a page that the words merely point to.
 *
 * @typedef {Pick<Result, 'rule' | 'merit'>} Rank
 */

export const RULE = Object.fromEntries([
  'untaught', // The query names a topic that the lab does not teach.
  'cued', // It asks for a lesson's story, summary, questions or pseudocode.
  'compared', // It compares two things, and the heading of a comparison or a question has both.
  'named', // It is the entry's title or one of its keywords, or a whole topic of a page.
  'namedInLesson', // So is what remains without a lesson's name: "raft snapshot".
  'heading', // The title and one keyword have all its words.
  'term', // It contains a term, a keyword or a use case. The longest one wins.
  'topic', // The use cases of a page have all its words.
  'passage', // The heading and one passage have all its words.
  'partial', // Nothing has all its words, and the entry has the most telling ones.
  'suggested', // Its words point to this page more than to any other.
  'last',
].map((name, rank) => [name, rank]));

export const KIND_BONUS = {
  missing: 0, term: 4, pattern: 3, setting: 2.5, question: 2, comparison: 2, part: 1.5, code: 1, experiment: 1, summary: 0.5,
  exercise: 0, guide: 0, challenge: -8, scene: -7,
};
const WEIGHT = { title: 10, keyword: 8, passage: 3, place: 2, phrase: 3 };
// These kinds explain their keywords. The others only show them.
const EXPLAINING = ['term', 'question'];
// These kinds rise above a passage only by their exact name.
export const BY_NAME_ONLY = ['scene', 'challenge', 'pattern', 'setting'];
// A word that more patterns use, such as "leader", is too common to be a query's subject.
const PATTERNS_MAX = 5;
// A longer query with one of these terms asks what that role does, and not what the word means.
const ROLES = new Set('acceptor broker coordinator follower participant proposer'.split(' '));
// Under the rule `term`, a merit counts words. This much breaks a tie.
const TIE = 0.5;

/** @type {(numbers: number[]) => number} */
export const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);

/** @type {(a: Result, b: Result) => number} */
export const byRank = (a, b) => a.rule - b.rule || (b.merit ?? 0) - (a.merit ?? 0) || b.score - a.score;

/**
 * Returns a result for each entry that has a word of the query, in no order.
 * @type {(corpus: Corpus, query: Query) => Result[]}
 */
export function rateAll(corpus, query) {
  const stems = query.loose.flatMap((matches) => [...matches.keys()]);
  const hasWord = ({ entry, all }) => entry.kind !== 'missing' && stems.some((stem) => all.has(stem));
  const results = corpus.documents.filter(hasWord).map((document) => rate(corpus, document, query));
  const [term] = results.filter(({ rule, entry }) => rule === RULE.term && entry.kind === 'term').sort(byRank);
  return term ? results.map((result) => ({ ...result, ...againstTerm(result, term, query) })) : results;
}

/** @type {(corpus: Corpus, document: Document, query: Query) => Result} */
function rate(corpus, document, wholeQuery) {
  const { entry } = document;
  const query = withoutBrokenTerms(document, wholeQuery);
  const match = bestPassage(document, query);
  const hasAllWords = match.lacks.length === 0;
  const rank = byComparison(document, query)
    ?? (hasAllWords ? byName(document, query) : undefined)
    ?? byHeading(document, query)
    ?? byTerm(corpus, document, query, match.lacks)
    ?? { rule: hasAllWords ? RULE.passage : RULE.partial };
  // An entry with the query as its name needs no other evidence.
  const score = KIND_BONUS[entry.kind] + (rank.rule <= RULE.namedInLesson ? 0 : match.score);
  const lacks = rank.rule === RULE.passage ? lacksLiterally(document, query) : match.lacks;
  return { entry, ...rank, score, passage: match.passage, lacks, inHeading: countInHeading(document, query) };
}

/**
 * Returns the query as it counts for one entry. The words of a term, such as "read skew", match
 * nothing unless the entry has them together.
 * @type {(document: Document, query: Query) => Query}
 */
function withoutBrokenTerms({ title, keywords, passages }, query) {
  const hasTerm = ({ name }) => [title, ...keywords, ...passages].some((stems) => mentions(stems, name));
  const broken = query.terms.filter((term) => !hasTerm(term)).flatMap(({ span }) => span);
  const without = (all) => all.map((matches, at) => (broken.includes(at) ? new Map() : matches));
  return { ...query, strict: without(query.strict), loose: without(query.loose) };
}

/**
 * Returns the passage that, with the heading, lacks the fewest words and then scores best.
 * @type {(document: Document, query: Query) => Pick<Result, 'score' | 'passage' | 'lacks'>}
 */
function bestPassage({ entry, title, names, keywords, scope, place, passages }, query) {
  const inHeading = query.loose.map((matches, at) => Math.max(
    WEIGHT.title * quality(matches, title),
    ...keywords.map((stems) => WEIGHT.keyword * quality(matches, stems)),
    WEIGHT.place * quality(query.strict[at], [...scope, ...place]),
  ));
  const matchedInTitle = names[0].filter((stem) => query.loose.some((matches) => matches.has(stem)));
  const titleShare = matchedInTitle.length / Math.max(1, names[0].length);
  const ratePassage = (stems, index) => {
    const scores = query.strict.map((matches, at) => inHeading[at] + WEIGHT.passage * quality(matches, stems));
    const mean = sum(scores.map((score, at) => score * query.rarities[at])) / sum(query.rarities);
    const isPhrase = query.words.length > 1 && [stems, title].some((it) => hasPhrase(query.literal, it));
    const score = mean + WEIGHT.phrase * (titleShare + (isPhrase ? 1 : 0));
    return { score, passage: entry.passages[index], lacks: query.words.filter((_, at) => scores[at] === 0) };
  };
  // A label is found by its own words. Its passage only says where it is drawn.
  const rated = (entry.kind === 'scene' ? [[]] : passages).map(ratePassage);
  return rated.sort((a, b) => a.lacks.length - b.lacks.length || b.score - a.score)[0];
}

/**
 * Returns the words that an entry lacks if only the very words count, including the general ones. A
 * mere mention is otherwise a guess, as for "machine learning" or "sorting algorithm".
 * @type {(document: Document, query: Query) => string[]}
 */
function lacksLiterally(document, query) {
  const { lacks, passage } = bestPassage({ ...document, place: [] }, { ...query, loose: query.strict });
  return [...lacks, ...query.general.filter((word) => !wordsOf(`${document.entry.title} ${passage}`).includes(word))];
}

/**
 * Returns the title, alone and with each keyword. Several keywords do not add up to a phrase.
 * @type {(document: Document) => string[][]}
 */
const headingsOf = ({ title, keywords }) => [title, ...keywords.map((keyword) => [...title, ...keyword])];

/** @type {(document: Document, query: Query) => number} */
function countInHeading(document, { loose, own }) {
  const counted = own.length > 0 ? own.map((at) => loose[at]) : loose;
  return Math.max(...headingsOf(document).map((stems) => counted.filter((matches) => quality(matches, stems) > 0).length));
}

/**
 * Returns how well the query matches the title or a keyword, from 0 to 1.
 * @type {(document: Document, query: Matches[]) => number}
 */
function exactness({ entry, names }, query) {
  // A label of one word, such as "timeout", explains nothing.
  if (entry.kind === 'scene' && names[0].length === 1) return 0;
  // A setting of one word, such as "Retry", yields to whatever explains that word.
  if (entry.kind === 'setting') return Math.max(...names.map((name) => asName(query, name) / (name.length > 1 ? 1 : 2)));
  const isFull = (at) => (at === 0 && entry.kind !== 'challenge') || EXPLAINING.includes(entry.kind);
  return Math.max(...names.map((name, at) => asName(query, name) * (isFull(at) ? 1 : WEIGHT.keyword / WEIGHT.title)));
}

/** @type {(document: Document, query: Query) => Rank | undefined} */
function byComparison(document, { isComparison, loose }) {
  const { kind } = document.entry;
  if (!isComparison || loose.length < 2 || !['comparison', 'question'].includes(kind)) return undefined;
  const hasBothSides = headingsOf(document).some((stems) => loose.every((matches) => quality(matches, stems) > 0));
  if (!hasBothSides) return undefined;
  return { rule: RULE.compared, merit: kind === 'comparison' ? 2 : exactness(document, loose) };
}

/** @type {(document: Document, query: Query) => Rank | undefined} */
function byName(document, query) {
  const { entry, owner, isIntroduction } = document;
  const isLessonName = query.strict.every((matches) => matches.has(`@${owner}`));
  // "How does 2PC work" asks for the introduction, "what is 2PC" not for the story, and "2PC" does.
  if (isLessonName && isIntroduction) return { rule: RULE.named, merit: query.typed.includes('how') ? 2 : QUALITY.alike };
  if (isLessonName && entry.kind === 'pattern' && query.typed.length > query.words.length) return undefined;
  const merit = exactness(document, query.loose);
  if (merit > 0) return { rule: RULE.named, merit };
  if (query.own.length === 0 || query.isComparison || BY_NAME_ONLY.includes(entry.kind)) return undefined;
  // A name may be part of the term, as in "idempotency key stripe".
  const rests = [...query.lessons, query.lessons.flat()].map((span) => query.loose.filter((_, at) => !span.includes(at)));
  const rest = rests.find((it) => exactness(document, it) >= QUALITY.twoTypos);
  return rest && { rule: RULE.namedInLesson, merit: rest.length + exactness(document, rest) };
}

/** @type {(document: Document, query: Query) => Rank | undefined} */
function byHeading(document, query) {
  if (BY_NAME_ONLY.includes(document.entry.kind) || countInHeading(document, query) === 0) return undefined;
  const hasWord = (stems, at) => quality(query.loose[at], stems) > 0 || quality(query.strict[at], document.scope) > 0;
  const hasAllWords = headingsOf(document).some((stems) => query.words.every((_, at) => hasWord(stems, at)));
  return hasAllWords ? { rule: RULE.heading } : undefined;
}

/**
 * Ranks an entry by its longest term or keyword in the query. A lesson's name adds nothing to that
 * length, and a keyword does not count if the query names only other lessons.
 * @type {(corpus: Corpus, document: Document, query: Query, lacks: string[]) => Rank | undefined}
 */
function byTerm(corpus, { entry, owner, names }, query, lacks) {
  const isTitleATerm = ['term', 'code'].includes(entry.kind);
  if (BY_NAME_ONLY.includes(entry.kind) || (!isTitleATerm && !isAbout(query, owner))) return undefined;
  const explains = EXPLAINING.includes(entry.kind);
  const isContained = (name) => {
    if (name.length > 1) return contains(explains ? query.loose : query.strict, name);
    return contains(query.literal, name) && !ROLES.has(name[0]) && corpus.patternCount(name[0]) <= PATTERNS_MAX;
  };
  const lengthOf = (name) => Math.min(name.length, query.own.filter((at) => quality(query.loose[at], name) > 0).length);
  const length = Math.max(0, ...names.slice(isTitleATerm ? 0 : 1).filter(isContained).map(lengthOf));
  if (length === 0) return undefined;
  return { rule: RULE.term, merit: length + (explains && lacks.length === 0 ? TIE : 0) };
}

/**
 * Returns the rank of an entry with all words, if it must compete with the query's glossary term.
 * The one whose heading has more of the words wins, and a tie goes to the term. But a question of the
 * term's lesson wins if its title has a word that the term lacks, as in "consumer group ordering".
 * @type {(result: Result, term: Result, query: Query) => Rank | undefined}
 */
function againstTerm({ rule, entry, inHeading }, term, query) {
  const length = Math.floor(term.merit);
  if (rule === RULE.heading && inHeading <= length && !EXPLAINING.includes(entry.kind)) {
    return { rule: RULE.term, merit: inHeading - TIE };
  }
  if (rule !== RULE.passage) return undefined;
  const further = query.own.filter((at) => term.lacks.includes(query.words[at]));
  const isAnswer = entry.kind === 'question' && ownerOf(entry) === ownerOf(term.entry)
    && further.some((at) => quality(query.literal[at], stemsOf(entry.title)) >= QUALITY.ending);
  return inHeading > length || isAnswer ? { rule: RULE.term, merit: Math.max(inHeading, length + 1) } : undefined;
}
