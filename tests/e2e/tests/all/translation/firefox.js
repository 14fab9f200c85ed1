// Defines `window.firefox`, which chooses the pieces that Firefox gives its language model:
//
// - After the first time, it looks only at nodes that were inserted, and at texts that changed.
// - It splits an element that holds anything but inline content, such as a <button>.
// - Within such an element, it skips the pieces that it has translated before.
const EXCLUDED = '[translate=no], code, kbd, var, script, style, noscript, textarea, .code-editor';
const translated = new WeakSet();
const offered = new Set([document.body]);

/** @param {MutationRecord[]} records */
function offer(records) {
  for (const { type, target, addedNodes } of records) {
    for (const node of type === 'childList' ? addedNodes : [target]) {
      translated.delete(node);
      offered.add(node);
    }
  }
}

const observer = new MutationObserver(offer);
observer.observe(document.body, { subtree: true, childList: true, characterData: true });

const hasText = (node) => node.textContent.trim() !== '';
const isBox = (element) =>
  element instanceof SVGElement || !/^(inline|none)$/.test(getComputedStyle(element).display);

/** @type {(element: Element) => boolean} */
function isSplit(element) {
  const hasOwnText = [...element.childNodes].some((it) => it instanceof Text && hasText(it));
  if (!hasOwnText && element.querySelector(EXCLUDED)) return true;
  return [...element.querySelectorAll('*')].some(isBox);
}

/** @type {(node: Node) => Node[]} */
function piecesOf(node) {
  if (translated.has(node) || !hasText(node)) return [];
  if (node instanceof Text) return node.parentElement.closest(EXCLUDED) ? [] : [node];
  if (!(node instanceof Element) || node.closest(EXCLUDED)) return [];
  return isSplit(node) ? [...node.childNodes].flatMap(piecesOf) : [node];
}

/** @type {(node: Node | null) => boolean} */
const isWithinOffered = (node) => node && (offered.has(node) || isWithinOffered(node.parentNode));

window.firefox = {
  EXCLUDED,
  /** @type {Node[]} The pieces of the last translation. */
  pieces: [],
  /** @param {(piece: Node) => void} translate */
  forEachPiece(translate) {
    offer(observer.takeRecords());
    const roots = [...offered].filter((it) => it.isConnected && !isWithinOffered(it.parentNode));
    this.pieces = roots.flatMap(piecesOf);
    for (const piece of this.pieces) {
      translate(piece);
      translated.add(piece);
    }
    offered.clear();
    observer.takeRecords();
  },
};
