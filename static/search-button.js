// Opens the search on a click on its button, and on Ctrl+K or Cmd+K. The dialog and the index are
// downloaded on first use. This file is bundled into the lab's script, and the static pages load a
// copy of it.
(() => {
  'use strict';

  let failures = 0;
  /** @type {string | null} The text that was typed while the dialog loads, or else null. */
  let typed = null;

  if (/Mac|iP/.test(navigator.platform)) document.documentElement.classList.add('apple');

  /** @param {Element | null} opener The element that gets the focus back. */
  async function open(opener) {
    if (typed !== null) return;
    typed = '';
    try {
      // A browser remembers a failed import by its URL.
      const dialog = await import(`./search-dialog.js?${failures}`);
      await dialog.open(opener, () => typed);
    } catch {
      failures += 1;
      alert('The search did not arrive. Check your connection, and try again.');
    }
    typed = null;
  }

  addEventListener('click', ({ target }) => {
    const button = target.closest?.('.search-button');
    if (button) open(button);
  });

  /** @param {KeyboardEvent} event */
  function onKey(event) {
    const { key = '', altKey, shiftKey } = event;
    const isCommand = event.ctrlKey || event.metaKey;
    if (isCommand && key.toLowerCase() === 'k' && !altKey && !shiftKey) {
      // An embedded run, a presentation and an assessed worksheet have no search.
      if (!document.querySelector('.search-button') || document.querySelector('.assessed')) return;
      if (!document.querySelector('dialog[open]:not(.search-dialog)')) open(document.activeElement);
    } else if (typed !== null && !isCommand && key.length === 1) {
      // Otherwise the lab would take these keys for its shortcuts.
      typed += key;
    } else {
      return;
    }
    event.preventDefault();
    event.stopImmediatePropagation();
  }
  addEventListener('keydown', onKey, { capture: true });
})();
