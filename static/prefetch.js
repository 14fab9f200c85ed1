// Downloads a lesson before it is opened, once the reader shows interest in it. Does nothing if the
// reader has asked the browser to save data. static/boot.js calls `window.watchInterest`.
(() => {
  'use strict';

  const LINKS = ':is(main.home, .top .modes) a[href^="#/"]';
  // Maximum wait for an idle moment, in ms.
  const IDLE_MS = 500;

  const savesData = () => navigator.connection?.saveData === true;

  // `warm(link)` downloads the engine and the code that a link needs.
  window.watchInterest = (warm) => {
    const prefetch = (link) => {
      if (!link || savesData()) return;
      window.firstPaint?.download(link.hash);
      warm(link.hash);
    };
    for (const name of ['pointerover', 'pointerdown', 'focusin']) {
      addEventListener(name, ({ target }) => prefetch(target.closest?.(LINKS)), { passive: true });
    }

    // Staying on the home page counts as interest in every picture, which is small, and in the
    // lesson of the first scenario.
    const stay = () => {
      const home = document.querySelector(':root:not(.away) #home');
      if (!home || savesData()) return;
      for (const card of home.querySelectorAll('a.entry')) window.firstPaint?.download(card.hash);
      prefetch(home.querySelector('a.scenario'));
    };
    const whenIdle = () =>
      window.requestIdleCallback ? requestIdleCallback(stay, { timeout: IDLE_MS }) : stay();
    addEventListener('load', whenIdle, { once: true });
  };
})();
