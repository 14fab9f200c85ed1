// Carries `history.state` over a reload. Chromium drops it if the page writes its address while the
// reload waits for the host. The state says whose work the entry shows, and at which moment it was left.
(() => {
  'use strict';

  const KEY = 'patternscope-left-entry';

  /**
   * Does nothing where the browser blocks storage.
   * @param {(storage: Storage) => void} use
   */
  function withStorage(use) {
    try {
      use(sessionStorage);
    } catch {
      // Then the moment is not stored either.
    }
  }

  addEventListener('pagehide', () => withStorage((storage) => storage.setItem(KEY, history.state ?? '')));

  withStorage((storage) => {
    const state = storage.getItem(KEY);
    storage.removeItem(KEY);
    const isReload = performance.getEntriesByType('navigation')[0]?.type === 'reload';
    if (state && isReload && !history.state) history.replaceState(state, '');
  });
})();
