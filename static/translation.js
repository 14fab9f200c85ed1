// Lets a browser translate the page while the engine keeps changing it.
//
// The engine holds on to the nodes that it made, and a translator replaces, rewrites, reorders and
// clones them. So this file records what others change, and restores a paragraph just before the
// engine uses a part of it. The translator then finds a whole new paragraph in English.
//
// It wraps the engine's imports, not the DOM's prototypes, which a translator may share. It needs
// no sign from the translator, because browsers have none in common.
(() => {
  'use strict';

  // The engine's imports, by what they use of their first argument: its content, its place among
  // its siblings, or its state, which a clone would not follow.
  const CONTENT = /_(insertBefore|prepend|(append|remove|first|last)Child)_/;
  const TEXT = /_set_(nodeValue|textContent|innerHTML|defaultValue)_/;
  const PLACE = /_(remove|nextSibling)_/;
  const STATE = /_((set|remove|toggle)Attribute|set_value|set_checked|focus)_/;
  // Elements that the lab's other scripts fill.
  const SCRIPTED = '.code-editor, [data-picture], .breakdown';
  const CHANGES = { subtree: true, childList: true, characterDataOldValue: true };

  /** @type {WeakMap<Node, Node[] | string>} The engine's children or text of each changed node. */
  const originals = new WeakMap();
  /** @type {WeakMap<Node, Node>} The engine's parent of each node that was moved or removed. */
  const homes = new WeakMap();
  /** @type {WeakSet<Node>} Elements that were laid out as part of a translated paragraph. */
  const inlines = new WeakSet();
  /** @type {WeakSet<Node>} */
  const changedParagraphs = new WeakSet();
  const observer = new MutationObserver(record);
  let isTranslated = false;
  let isPaused = false;
  /** @type {((records: MutationRecord[]) => void) | undefined} */
  let onOwnChanges;

  /** @type {(node: Node) => Node | null} */
  const parentOf = (node) => homes.get(node) ?? node.parentNode;
  /** @type {(node: Node) => Node[] | string} */
  const contentOf = (node) => node.nodeValue ?? [...node.childNodes];
  /** @type {(node: Node) => Node[] | string} */
  const originalOf = (node) => originals.get(node) ?? contentOf(node);
  /** @type {(node: Node) => boolean} */
  const isInline = (node) => node instanceof Text || inlines.has(node);
  /** @type {(node: Node) => boolean} */
  const flows = (node) =>
    node instanceof HTMLElement && getComputedStyle(node).display === 'inline';

  /** @type {(change: MutationRecord) => boolean} */
  function replacesText({ target, oldValue, removedNodes }) {
    const element = target instanceof Element ? target : target.parentElement;
    if (!target.isConnected || element.closest(SCRIPTED)) return false;
    return Boolean(oldValue) || [...removedNodes].some((node) => node.textContent);
  }

  /** @param {MutationRecord[]} records Changes that the engine did not make. */
  function record(records) {
    // Scripts and extensions add their dialogs to the body, which has no text of its own.
    const changes = records.filter(({ target }) => target !== document.body);
    if (!changes.some(replacesText)) return;
    for (const { target, removedNodes } of changes) {
      for (const node of removedNodes) if (!homes.has(node)) homes.set(node, target);
    }
    for (const [node, content] of rewind(changes)) {
      if (!originals.has(node)) originals.set(node, content);
      let block = node;
      while (block instanceof Text || flows(block)) block = parentOf(block);
      if (block) findInlines(block);
      changedParagraphs.add(paragraphOf(node));
    }
    // Translation also works without the marks, so a failed download is not an error.
    if (!isTranslated) import('./translation-marks.js').then(startMarking, () => {});
    isTranslated = true;
  }

  /** @param {typeof import('./translation-marks.js')} marks */
  function startMarking(marks) {
    onOwnChanges = marks.start({ originalOf, asEngine, restoreParagraph, restoreIfCloned });
  }

  /**
   * @param {MutationRecord[]} changes
   * @returns {Map<Node, Node[] | string>} the content of each target before these changes
   */
  function rewind(changes) {
    const contents = new Map();
    for (const change of [...changes].reverse()) {
      const { target, oldValue, previousSibling, addedNodes, removedNodes } = change;
      const content = oldValue ?? contents.get(target) ?? contentOf(target);
      if (oldValue === null) {
        const [added] = addedNodes;
        const at = added ? content.indexOf(added) : content.indexOf(previousSibling) + 1;
        content.splice(at, addedNodes.length, ...removedNodes);
      }
      contents.set(target, content);
    }
    return contents;
  }

  /** @param {Node} parent */
  function findInlines(parent) {
    for (const child of [...parent.childNodes].filter(flows)) {
      inlines.add(child);
      findInlines(child);
    }
  }

  /** @type {(node: Node) => Node} Returns the smallest ancestor that can be restored by itself. */
  function paragraphOf(node) {
    let paragraph = node;
    for (let part = node, parent; (parent = parentOf(part)); part = parent) {
      if (homes.has(part) || (part === paragraph && isInline(part))) paragraph = parent;
    }
    return paragraph;
  }

  /** @param {Node | null} node */
  function restoreParagraph(node) {
    const paragraph = node && paragraphOf(node);
    if (changedParagraphs.delete(paragraph)) restore(paragraph, isInline);
  }

  /** @param {Element} element An element that was only moved keeps its translation. */
  function restoreIfCloned(element) {
    let part = element;
    while (part && !homes.has(part)) part = part.parentNode;
    if (!part) return;
    const isClone = (it) => it !== element && it.cloneNode().isEqualNode(element.cloneNode());
    const others = [...paragraphOf(part).querySelectorAll(element.localName)];
    if (!element.isConnected || others.some(isClone)) restoreParagraph(part);
  }

  /**
   * @param {Node} node
   * @param {(child: Node) => boolean} includes Selects the descendants, besides the moved ones.
   */
  function restore(node, includes) {
    const content = originalOf(node);
    const isChanged = originals.delete(node);
    if (typeof content === 'string') {
      if (isChanged) node.data = content;
      return;
    }
    if (isChanged) setChildren(node, content);
    for (const child of content) {
      if (homes.delete(child)) restore(child, () => true);
      else if (includes(child)) restore(child, includes);
    }
  }

  /**
   * Like `replaceChildren`, but moves few nodes, and not the one that holds the focus.
   * @param {Element} parent
   * @param {ChildNode[]} children
   */
  function setChildren(parent, children) {
    for (const child of [...parent.childNodes]) if (!children.includes(child)) child.remove();
    let next = null;
    for (const child of [...children].reverse()) {
      const canStay = child.nextSibling === next || child.contains(document.activeElement);
      if (child.parentNode !== parent || !canStay) {
        if (next) next.before(child);
        else parent.append(child);
      }
      next = child;
    }
  }

  /** @type {(change: () => unknown) => unknown} Makes a change that is not to be undone. */
  function asEngine(change) {
    record(observer.takeRecords());
    const result = change();
    const own = observer.takeRecords();
    onOwnChanges?.(own);
    return result;
  }

  // Stops observing until this render ends, so that an untranslated page creates no records.
  function pause() {
    record(observer.takeRecords());
    if (isTranslated) return;
    isPaused = true;
    observer.disconnect();
    queueMicrotask(() => {
      isPaused = false;
      observer.observe(document.body, CHANGES);
    });
  }

  /** @type {(node: Node, child?: unknown) => void} */
  function restoreContent(node, child) {
    restoreParagraph(node);
    if (child instanceof Node) restoreParagraph(parentOf(child));
  }

  /** @type {(name: string) => Function | undefined} Returns what must precede this import. */
  function preparation(name) {
    if (CONTENT.test(name) || TEXT.test(name)) return restoreContent;
    if (PLACE.test(name)) return (node) => restoreParagraph(parentOf(node));
    if (STATE.test(name)) return restoreIfCloned;
    // A getter of a string takes the address for its result first.
    if (/_textContent_/.test(name)) return (_, node) => restore(paragraphOf(node), () => true);
  }

  /** @param {Record<string, Function>} imports */
  function wrap(imports) {
    for (const [name, call] of Object.entries(imports)) {
      const prepare = preparation(name);
      if (!prepare) continue;
      const callPrepared = (...values) => asEngine(() => (prepare(...values), call(...values)));
      imports[name] = (...values) => {
        if (!isPaused && !isTranslated) pause();
        return isTranslated ? callPrepared(...values) : call(...values);
      };
    }
  }

  /**
   * For static/boot.js. wasm-bindgen shows its imports only to `WebAssembly.instantiate`.
   * @param {WebAssembly.Module} engine The module that is instantiated next.
   */
  window.allowTranslation = (engine) => {
    const { instantiate } = WebAssembly;
    WebAssembly.instantiate = (module, imports) => {
      if (module === engine) {
        WebAssembly.instantiate = instantiate;
        Object.values(imports).forEach(wrap);
      }
      return instantiate(module, imports);
    };
  };
})();
