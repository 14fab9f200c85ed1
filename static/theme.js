// Applies the reader's colors, and switches them on a click on their button. It blocks rendering, so
// that the first paint has them. This file is bundled into the lab's script, and the static pages
// load a copy of it.
(() => {
  'use strict';

  // The attribute says which colours the reader has chosen; without it the system does.
  const root = document.documentElement;
  const THEMES = ['system', 'light', 'dark'];
  const paint = (theme) => {
    if (theme === 'light' || theme === 'dark') root.dataset.theme = theme;
    else delete root.dataset.theme;
  };
  try {
    paint(localStorage.getItem('patternscope-theme'));
  } catch {
    // Storage is forbidden, so nothing is remembered.
  }

  const label = (button) => {
    button.title = `Colors: ${root.dataset.theme ?? 'system'}`;
    button.setAttribute('aria-label', button.title);
  };
  addEventListener('DOMContentLoaded', () => document.querySelectorAll('.theme').forEach(label));

  // The button is drawn by page/src/theme.rs, and without the engine it is part of the HTML.
  addEventListener('click', (event) => {
    const button = event.target.closest?.('.theme');
    if (!button) return;
    const now = THEMES.indexOf(root.dataset.theme ?? 'system');
    const theme = THEMES[(now + 1) % THEMES.length];
    paint(theme);
    document.querySelectorAll('.theme').forEach(label);
    try {
      localStorage.setItem('patternscope-theme', theme);
    } catch {
      // The choice lasts as long as the page.
    }
  });
})();
