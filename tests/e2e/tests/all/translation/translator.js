// Defines `window.translator`, which rewrites the page as browsers' translators do. Its language
// is English with accents on the vowels, and with another word order.
const [PLAIN, ACCENTED] = ['aeiouRW', 'ȁȅȉȍȕȐẄ'];
const BLOCKS = 'p, li, h1, h2, h3, td, th, dt, dd, div, button, option, summary, text, title';
const swap = (text, from, to) => text.replace(/./g, (letter) => to[from.indexOf(letter)] ?? letter);
const isText = (node) => node instanceof Text;
const isExcluded = (element) => element.closest('[translate=no], textarea, .code-editor');
const isInline = (node) =>
  node instanceof HTMLElement &&
  !node.matches(BLOCKS) &&
  getComputedStyle(node).display === 'inline';
const isPhrase = (node) => isText(node) || (isInline(node) && [...node.childNodes].every(isPhrase));

/** @type {(node: Node) => Text[]} Returns the texts to translate in a paragraph. */
function textsOf(node) {
  if (isText(node)) return [node];
  if (isExcluded(node)) return [];
  return [...node.childNodes].filter(isPhrase).flatMap(textsOf);
}

/** @type {(content: Node | string) => HTMLElement} */
function font(content) {
  const element = document.createElement('font');
  element.append(content);
  return element;
}

/** @type {(node: ChildNode) => void} */
const detach = (node) => node.replaceWith();

/** @type {Record<string, (block: Element, words: Map<Text, string>) => void>} */
const STYLES = {
  // Wraps new texts in <font>, and replaces inline elements with clones.
  chrome(block, words) {
    const canWrap = block instanceof HTMLElement && !block.matches('option');
    for (const [text, data] of words) text.replaceWith(canWrap ? font(font(data)) : data);
    for (const child of [...block.children].filter(isPhrase)) {
      child.replaceWith(child.cloneNode(true));
    }
  },
  // Takes the nodes out, rewrites the texts meanwhile, and puts the same nodes back.
  firefox(block, words) {
    const children = [...block.childNodes].every(isPhrase) ? [...block.childNodes] : [];
    children.forEach(detach);
    for (const [text, data] of words) text.data = data;
    block.append(...children);
  },
  // Makes new texts, and splits an inline element into itself and a clone.
  safari(block, words) {
    for (const [text, data] of words) text.replaceWith(data.slice(0, 2), data.slice(2));
    for (const child of [...block.children].filter((it) => isPhrase(it) && it.lastChild)) {
      const clone = child.cloneNode();
      clone.append(child.lastChild);
      child.replaceWith(clone);
      clone.before(child);
    }
  },
};

/** @type {(block: Element, style: string) => void} */
function translateBlock(block, style) {
  if (!textsOf(block).some(({ data }) => /[aeiouRW]/.test(data))) return;
  const isSentence = [...block.childNodes].every(isPhrase);
  if (style === 'chrome' && isSentence) block.normalize();
  // Each text gets the words of the next, so restoring only a part of a paragraph loses words.
  const texts = textsOf(block);
  const next = (at) => swap(texts[(at + 1) % texts.length].data, PLAIN, ACCENTED);
  STYLES[style](block, new Map(texts.map((text, at) => [text, next(at)])));
  if (isSentence) block.append(block.firstChild);
}

/** @type {(root: Element, style: string) => void} */
function translateAll(root, style) {
  const blocks = [...root.querySelectorAll('*')].filter((it) => !isPhrase(it));
  for (const block of [root, ...blocks]) translateBlock(block, style);
}

/** @param {Node} piece A piece that Firefox has chosen. */
function translatePiece(piece) {
  if (isText(piece)) piece.data = swap(piece.data, PLAIN, ACCENTED);
  else translateAll(piece, 'firefox');
}

window.translator = {
  BLOCKS,
  /** @param {string} style A key of `STYLES`. */
  translate(style) {
    if (style === 'firefox') window.firefox.forEachPiece(translatePiece);
    else translateAll(document.body, style);
  },
  /** @type {(scope: string) => string[]} Returns the texts that are still in English. */
  untranslated: (scope) =>
    [...document.querySelectorAll(`:is(${scope}) *`)]
      .filter((element) => !element.closest(window.firefox.EXCLUDED))
      .flatMap((element) => [...element.childNodes].filter(isText).map(({ data }) => data))
      .filter((text) => /[aeiou]/.test(text)),
  /** @type {(text: string) => string} Returns what a text and its translation have in common. */
  letters: (text) => [...swap(text, ACCENTED, PLAIN)].sort().join(''),
};
