// Lets Enter and Space press a button within a sentence, such as a glossary term.
//
// Such a button is a <span role="button" tabindex="0">. A <button> is never laid out inline, so
// Firefox would translate the words before it, in it and after it separately. One listener serves
// the engine's buttons, the prerendered ones, and a translator's clones.
addEventListener(
  'keydown',
  (event) => {
    const { key, target } = event;
    if (!target.matches?.('span[role=button]')) return;
    // After a click, Space plays the run, as on any button (page/src/shortcuts.rs).
    const isPressed = key === 'Enter' || (key === ' ' && !target.closest('[data-by-hand]'));
    if (!isPressed || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (!event.repeat) target.click();
  },
  { capture: true },
);
