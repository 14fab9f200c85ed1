// Defines `window.untouched`, a copy of the page that gets the engine's changes and no others.
// Unlike a second tab, it is always at the same moment of a run that is playing.
//
// It follows the DOM methods that the engine calls. translator.js and static/translation.js change
// the engine's nodes with other methods.
const twins = new WeakMap();
const inert = document.implementation.createHTMLDocument();
const { BLOCKS, letters } = window.translator;

/** @type {(node: unknown) => unknown} Returns a node's copy, and any other value as it is. */
function twinOf(node) {
  if (!(node instanceof Node)) return node;
  if (!twins.has(node)) {
    twins.set(node, inert.importNode(node));
    for (const child of node.childNodes) twins.get(node).append(twinOf(child));
  }
  return twins.get(node);
}

/** @type {(type: Function, name: string) => void} Repeats a method or a setter on the copy. */
function follow({ prototype }, name) {
  const descriptor = Object.getOwnPropertyDescriptor(prototype, name);
  const kind = descriptor.set ? 'set' : 'value';
  const call = descriptor[kind];
  descriptor[kind] = function (...values) {
    const twin = twins.get(this);
    if (twin) call.apply(twin, values.map(twinOf));
    const result = call.apply(this, values);
    if (twin && kind === 'set') twin.replaceChildren?.(...[...this.childNodes].map(twinOf));
    return result;
  };
  Object.defineProperty(prototype, name, descriptor);
}

const copy = twinOf(document.body);
['insertBefore', 'appendChild', 'removeChild'].forEach((name) => follow(Node, name));
['nodeValue', 'textContent'].forEach((name) => follow(Node, name));
['remove', 'prepend', 'innerHTML'].forEach((name) => follow(Element, name));
['setAttribute', 'removeAttribute'].forEach((name) => follow(Element, name));
follow(HTMLTextAreaElement, 'defaultValue');

/** @type {(block: Element) => string} Returns its text, without that of the blocks in it. */
function ownText(block) {
  const parts = [...block.childNodes].filter((node) => !node.matches?.(BLOCKS));
  return parts.map((node) => node.nodeValue ?? ownText(node)).join('');
}

/** @type {(root: Element) => string[]} Returns its paragraphs, and the targets of its links. */
function read(root) {
  const links = new Set([...root.querySelectorAll('a')].map((it) => it.getAttribute('href')));
  return [...[...root.querySelectorAll(BLOCKS)].map(ownText), [...links].join(' ')];
}

window.untouched = {
  /** Throws an error if the page says anything else than its copy. */
  compare() {
    const [shown, wanted] = [document.body, copy].map(read);
    const at = wanted.findIndex((text, index) => letters(text) !== letters(shown[index] ?? ''));
    if (at >= 0) throw new Error(`the page shows "${shown[at]}" instead of "${wanted[at]}"`);
  },
};
