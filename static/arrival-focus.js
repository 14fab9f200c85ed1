// Moves the focus to what a link leads to, once the page shows it. The link may be followed before
// the engine is there, so this does not depend on it.
//
// A link names its target with a selector in `data-focus`. The search calls `window.focusOnArrival`.
(() => {
  'use strict';

  const LOADING = '.arrival, .first-paint, .coming, :is(.column, .drawer) .later';
  // Number of frames after which a loaded page is taken to have settled.
  const FRAMES_MAX = 120;

  let frame = 0;
  const cancel = () => cancelAnimationFrame(frame);

  /** @type {(target: HTMLElement) => boolean} Returns false if the target is hidden. */
  function focus(target) {
    if (target.tabIndex < 0) target.tabIndex = -1;
    target.focus({ preventScroll: true });
    if (document.activeElement !== target) return false;
    // After a click or a tap, the browser would not show where the focus is.
    target.dataset.arrived = '';
    target.addEventListener('blur', () => delete target.dataset.arrived, { once: true });
    return true;
  }

  /**
   * @param {string} css The first visible match gets the focus, and so does one that replaces it.
   * @param {number} restFrames Frames to wait on a loaded page, if the old view has a match too.
   */
  function focusOnArrival(css, restFrames = 0) {
    cancel();
    let rest = 0;
    let focused;
    const look = () => {
      rest = document.querySelector(LOADING) ? 0 : rest + 1;
      if (rest > restFrames && !focused?.isConnected) focused = [...document.querySelectorAll(css)].find(focus);
      if (rest < FRAMES_MAX) frame = requestAnimationFrame(look);
    };
    frame = requestAnimationFrame(look);
  }

  addEventListener('click', ({ target, ctrlKey, metaKey, shiftKey }) => {
    const link = target.closest?.('a[data-focus]');
    if (link && !ctrlKey && !metaKey && !shiftKey) focusOnArrival(link.dataset.focus);
  }, { capture: true });
  // The reader has gone on by themselves.
  for (const name of ['pointerdown', 'keydown']) addEventListener(name, cancel, { capture: true });
  window.focusOnArrival = focusOnArrival;
})();
