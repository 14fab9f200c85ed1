// Reloads the development page after a rebuild, and shows the error of a failed one.
(() => {
  'use strict';

  const POLL_MS = 200;
  const RETRY_MS = 2000;
  const { version } = document.currentScript.dataset;

  const dialog = document.createElement('dialog');
  dialog.dataset.test = 'build-error';
  dialog.style.cssText = 'box-sizing: border-box; width: min(64rem, 94vw); margin: auto; ' +
    'padding: 1.5rem; border: 2px solid #c0392b; border-radius: 8px';
  dialog.innerHTML = `
    <h2 style="margin: 0">The build failed</h2>
    <pre tabindex="0" style="max-height: 60vh; margin: 1rem 0; overflow: auto"></pre>
    <form method="dialog"><button class="button" autofocus>Close</button></form>`;
  // The page's shortcuts must not act behind the dialog.
  dialog.addEventListener('keydown', (event) => event.stopPropagation());

  /** @type {string | null} */
  let shownError = null;

  /** @param {string | null} error */
  function show(error) {
    // An error that the user has closed stays closed.
    if (error === shownError) return;
    shownError = error;
    dialog.close();
    if (error === null) return dialog.remove();
    dialog.querySelector('pre').textContent = error;
    // Outside the body, which the page replaces when its engine starts.
    document.documentElement.append(dialog);
    dialog.showModal();
  }

  /** @returns {boolean} Whether the page shows a run that does not need the challenges' files. */
  function showsLesson() {
    const has = (/** @type {string} */ name) => !!document.querySelector(`[data-test=${name}]`);
    return has('stage') && !has('code-pending');
  }

  async function poll() {
    try {
      const build = await (await fetch('build.json', { cache: 'no-store' })).json();
      // The challenges' files arrive minutes after the first start, and must not interrupt a story.
      const canWait = build.completes === version && showsLesson();
      if (build.version !== version && !canWait) return location.reload();
      show(build.error);
      setTimeout(poll, POLL_MS);
    } catch {
      // The server has stopped, and may start again.
      setTimeout(poll, RETRY_MS);
    }
  }

  addEventListener('DOMContentLoaded', poll);
})();
