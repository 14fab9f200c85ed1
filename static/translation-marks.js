// Prepares the engine's text for a translator. It marks code and symbols with `translate="no"`,
// offers a changed paragraph as a whole, and keeps cloned controls working.
// static/translation.js loads this file once a translator has changed the page. Names and answers
// are marked where they are rendered, so that a translator skips them from the start.

/**
 * @typedef {object} Page The functions of static/translation.js.
 * @property {(node: Node) => Node[] | string} originalOf
 * @property {(change: () => unknown) => unknown} asEngine
 * @property {(node: Node) => void} restoreParagraph
 * @property {(element: Element) => void} restoreIfCloned
 */

const VERBATIM = 'code, pre, kbd, .listing .code, .write-drawer dt, .on-paper.mono, .brand';
const CONTROLS = 'a, button, span[role=button]';
// A symbol or a formula such as R + W > N, or a text that is one letter, such as a node's name.
const SYMBOLS = /(\b(?:[NRW]|Q[12])\b(?:\s[-+−=<>≤≥]\s(?:[NRW]|Q[12]|\d+)\b)*|[φσ]|^[A-Z]$)/;
// A message in a scene that is labeled with its SQL keyword.
const KEYWORD = /^(?:SELECT|INSERT|UPDATE|COMMIT|ROLLBACK)$/;
const WORD = /\p{L}{2}/u;
// Inserting these again would interrupt the reader or a screen reader.
const BUSY = ':focus-within, :active, [role], [aria-live]';
// A browser drops a click whose target is removed while the button is down.
const STYLE = `font { pointer-events: none }
  font :is(${CONTROLS}, input, select) { pointer-events: auto }
  .for-translator { all: unset !important; pointer-events: none !important }`;

/** @type {Page} */
let page;
/** @type {MutationRecord[]} */
let pending = [];
let controlCount = 0;

/**
 * @param {Page} functions
 * @returns {(records: MutationRecord[]) => void} the listener for the engine's changes
 */
export function start(functions) {
  page = functions;
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(STYLE);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  addEventListener('click', forwardClick, { capture: true });
  // Wait until the listener is in place, so that restored paragraphs are offered whole.
  queueMicrotask(() => {
    page.asEngine(() => [...walk(document.body)].forEach(restoreUnmarked));
    prepareChanges();
    [...walk(document.body)].forEach(mark);
  });
  return (records) => {
    if (pending.length === 0 && records.length > 0) queueMicrotask(prepareChanges);
    pending.push(...records);
  };
}

/** @type {(node: Node) => Generator<Node>} Yields the engine's nodes, wherever they are now. */
function* walk(node) {
  yield node;
  if (node instanceof Element) for (const child of page.originalOf(node)) yield* walk(child);
}

/** @param {Node} node A node that the translator may have reached before this file did. */
function restoreUnmarked(node) {
  if (node instanceof Text && SYMBOLS.test(page.originalOf(node))) page.restoreParagraph(node);
  if (node.matches?.(VERBATIM)) {
    const texts = [...walk(node)].filter((it) => it instanceof Text);
    texts.forEach(page.restoreParagraph);
    texts.forEach(insertAgain);
  }
  if (node.matches?.(CONTROLS)) page.restoreIfCloned(node);
}

function prepareChanges() {
  const changed = pending.flatMap((it) => (it.oldValue === null ? [...it.addedNodes] : it.target));
  const nodes = [...new Set(changed)].filter((node) => node.isConnected);
  const units = new Set(nodes.filter((node) => node instanceof Text).map(unitOf));
  page.asEngine(() => units.forEach(insertAgain));
  pending = [];
  new Set(nodes.flatMap((node) => [...walk(node)])).forEach(mark);
}

/** @type {(text: Text) => ChildNode} Returns the node to offer when this text has changed. */
function unitOf(text) {
  const sentence = sentenceOf(text);
  const isOriginal = (node) => !(node instanceof Text) || isUntouched(node);
  return [...walk(sentence)].every(isOriginal) ? sentence : text;
}

/**
 * Firefox takes an element whole only if everything in it is inline. In any other element, it skips
 * the children that it has translated before, even if their text has changed.
 * @param {Text} text
 * @returns {ChildNode} the largest such element around `text` that can be inserted again, or `text`
 *   itself if it has all the words
 */
function sentenceOf(text) {
  let sentence = text;
  for (let it = text.parentElement; isRunningText(it); it = it.parentElement) {
    const isStill = !it.matches(BUSY) && getComputedStyle(it).animationName === 'none';
    if (isStill && it.textContent !== sentence.textContent) sentence = it;
  }
  return sentence;
}

/** @type {(element: Element) => boolean} */
const isInline = (element) => ['inline', 'none'].includes(getComputedStyle(element).display);

/** @type {(element: Element) => boolean} */
const isRunningText = (element) =>
  element instanceof HTMLElement &&
  [...element.children].every((child) => isInline(child) && isRunningText(child));

/**
 * Firefox translates each inserted node by itself. It also cancels the pending translation of a
 * paragraph when a node is inserted there, but not when only a text changes.
 * @param {ChildNode} node
 */
function insertAgain(node) {
  if (node.nextSibling) node.nextSibling.before(node);
  else node.parentNode.append(node);
}

/** @type {(text: Text) => boolean} */
const isUntouched = (text) => text.isConnected && page.originalOf(text) === text.data;

/** @param {Node} node */
function mark(node) {
  if (node instanceof Text && isUntouched(node)) markSymbols(node);
  if (node.matches?.(VERBATIM)) node.translate = false;
  if (node.matches?.(CONTROLS)) node.dataset.original ??= controlCount += 1;
}

/**
 * Replaces a text as a translator would, so it is restored in the same way.
 * @param {Text} text
 */
function markSymbols(text) {
  const parent = text.parentElement;
  if (parent instanceof SVGElement) {
    const isCode = KEYWORD.test(parent.textContent) || parent.closest('g[translate=no]');
    if (WORD.test(parent.textContent) && !isCode) parent.removeAttribute('translate');
    else parent.setAttribute('translate', 'no');
    return;
  }
  if (!SYMBOLS.test(text.data) || !parent.translate || parent.matches('option, textarea')) return;
  const symbol = (piece) => Object.assign(span(piece), { translate: false });
  const pieces = text.data.split(SYMBOLS).map((piece, at) => (at % 2 ? symbol(piece) : piece));
  const nodes = pieces.filter(Boolean);
  // A wrapper keeps the text in one piece, for a translator and in a flex or grid container. But
  // Firefox splits a longer sentence with symbols if wrappers hold all of its text.
  const isAlone = sentenceOf(text) === text || /flex|grid/.test(getComputedStyle(parent).display);
  if (isAlone) text.replaceWith(span(...nodes));
  else text.replaceWith(...nodes);
}

/**
 * Firefox hides a <var> from its language model, and ends a sentence at a <font>.
 * @param {...(Node | string)} content
 */
function span(...content) {
  const element = document.createElement('span');
  element.className = 'for-translator';
  element.append(...content);
  return element;
}

/** @param {MouseEvent} event A click, perhaps on a clone, which has none of Yew's listeners. */
function forwardClick(event) {
  const clicked = event.target.closest?.('[data-original]');
  if (!clicked) return;
  const isOriginal = (node) => node.dataset?.original === clicked.dataset.original;
  const original = [...walk(document.body)].find(isOriginal);
  if (!original || original === clicked) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  page.asEngine(() => page.restoreParagraph(original));
  original.focus();
  original.dispatchEvent(new MouseEvent('click', event));
}
