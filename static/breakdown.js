// Shows the error dialog after a panic or a trap, with the link that reproduces it. The engine's
// state may be corrupt by then, so nothing here calls it. static/boot.js handles `data-reload`.
(() => {
  'use strict';

  // In the tab's storage: the page that broke last, and whether the next load skips saved work.
  const BROKEN_PAGE = 'patternscope-broken-page';
  const SKIP_SAVED = 'patternscope-skip-saved';
  const TITLE = 'Something in patternscope broke';
  const ADVICE = 'This is our mistake, not yours. Reload the page to go on, or go to the home ' +
    'page if this link breaks it again. If you report it, please send these lines: the link shows ' +
    'us what you saw.';
  const REPEATED = 'This page has broken before, so your saved work may be the cause. Opening it ' +
    'without that work deletes nothing, but the tab then saves nothing until you reload it.';

  /**
   * @param {(storage: Storage) => unknown} use
   * @returns {unknown} the result, or null if the tab's storage is blocked or full
   */
  function inTab(use) {
    try {
      return use(sessionStorage);
    } catch {
      return null;
    }
  }

  /** @returns {string} the address without its query, such as `#/mark-hand-ins` */
  const currentPage = () => location.hash.split('?')[0] || '#/';

  /** @returns {boolean} */
  const hasHappenedHere = () => inTab((tab) => tab.getItem(BROKEN_PAGE)) === currentPage();

  /**
   * @param {Element} parent
   * @param {string} name
   * @param {Record<string, string>} attributes
   * @param {string} [text]
   * @returns {HTMLElement}
   */
  function add(parent, name, attributes, text = '') {
    const element = document.createElement(name);
    for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
    element.textContent = text;
    return parent.appendChild(element);
  }

  /** @param {string} message */
  function show(message) {
    // Later errors follow from the first one.
    if (document.querySelector('dialog.breakdown')) return;
    const isRepeated = hasHappenedHere();
    inTab((tab) => tab.setItem(BROKEN_PAGE, currentPage()));
    const names = { class: 'breakdown', 'aria-label': TITLE, 'data-test': 'breakdown' };
    const dialog = add(document.body, 'dialog', names);
    add(dialog, 'h2', {}, TITLE);
    add(dialog, 'p', {}, ADVICE);
    const report = `${location.hash}\n\n${message}`;
    add(dialog, 'textarea', { readonly: '', rows: '6', 'aria-label': 'What to report' }, report);
    if (isRepeated) add(dialog, 'p', { class: 'repeated' }, REPEATED);
    const form = add(dialog, 'form', { method: 'dialog', class: 'row' });
    const reload = { type: 'button', class: 'button', 'data-reload': '' };
    add(form, 'button', { ...reload, class: 'button primary' }, 'Reload');
    if (isRepeated) {
      const skip = add(form, 'button', reload, 'Open without saved work');
      skip.onclick = () => inTab((tab) => tab.setItem(SKIP_SAVED, 'yes'));
    }
    add(form, 'button', { ...reload, 'data-reload': '#/' }, 'Go to the home page');
    add(form, 'button', { class: 'button' }, 'Close');
    // Any other open dialog would make a plain one inert.
    dialog.showModal();
  }

  /**
   * An exception that unwinds the engine, such as a stack overflow, stops it just as a trap does.
   * @param {unknown} error
   * @returns {boolean}
   */
  function hasStoppedEngine(error) {
    // wasm-bindgen throws this before it enters a callback, which leaves the engine intact.
    const isLateCallback = /^closure invoked/.test(error?.message);
    return isTrap(error) || (/wasm-function\[/.test(error?.stack) && !isLateCallback);
  }

  /**
   * @param {unknown} error
   * @returns {boolean}
   */
  const isTrap = (error) => error?.name === 'RuntimeError';

  addEventListener('error', ({ error }) => {
    if (hasStoppedEngine(error)) show(String(error));
  });
  // A rejected request of the engine, as for full screen, has it on its stack too, but is harmless.
  addEventListener('unhandledrejection', ({ reason }) => {
    if (isTrap(reason)) show(String(reason));
  });

  // The lab works without storage, and warns where that matters.
  if (inTab((tab) => tab.getItem(SKIP_SAVED))) {
    sessionStorage.removeItem(SKIP_SAVED);
    for (const name of ['localStorage', 'sessionStorage']) {
      Object.defineProperty(window, name, { value: null });
    }
  }

  // For page/src/breakdown.rs.
  window.breakdown = {
    show,
    hasHappenedHere,
    forget: () => inTab((tab) => tab.removeItem(BROKEN_PAGE)),
  };
})();
