// Shows a chapter's prerendered opening while the engine loads, and hands over to the engine.
// src/native/site/first_paint.rs writes the openings and their index. A development build has
// neither. static/boot.js calls this file through `window.firstPaint`.
(() => {
  'use strict';

  // These match `Room::legible_in` (crates/lesson/src/draw/scene.rs), and `rooms` and `Fitted::new`
  // (page/src/stage/scene.rs).
  const TEXT_PX = 13;
  const LEGIBLE_PX = 9;
  const NARROW_WORTH = 0.85;
  const WIDE_RATIO = 1.6;
  const WIDE_PX = 480;
  const LAPTOP_PX = 620;
  const ENLARGEMENT_MAX = 1.7;
  // Maximum number of frames to wait for the engine's scene, or for a press to end.
  const FRAMES_MAX = 120;

  const root = document.documentElement;
  const find = (css) => document.querySelector(css);
  const patterns = JSON.parse(find('meta[name=first-paint]')?.content ?? '[]');
  const siteTitle = document.title;
  const downloads = new Map();

  // The element that holds the opening, or null. It is a sibling of <body>, because the engine
  // empties <body> and may need several frames to fill it again.
  let cover = null;
  // Clicks and keys from before the engine was ready. Each is a function that replays the input and
  // returns whether it had an effect.
  let inputs = [];
  let isPressed = false;
  let isOver = false;

  function patternOf(link) {
    const name = link.match(/^#\/?([a-z0-9-]+)/)?.[1];
    return patterns.find((it) => it.name === name || it.aliases.includes(name));
  }

  /**
   * Returns the file with the opening of `link`. Each file has its chapter's number in its name.
   * @param {string} link
   * @returns {string | undefined}
   */
  function fileOf(link) {
    const { name, files = {} } = patternOf(link) ?? {};
    const [, plain, number] = link.match(/^([^?]+)\?chapter=(\d)$/) ?? [];
    if (!files[plain]) return files[link];
    return Object.values(files).find((file) => file.startsWith(`first-${name}-${number}-`));
  }

  // Resolves to the opening of exactly this link, or to null. The lab works without an opening, so
  // a failed download is not an error.
  function download(link) {
    const file = fileOf(link);
    if (!file || isOver) return Promise.resolve(null);
    if (!downloads.has(file)) {
      const opening = fetch(file).then((response) => response.json());
      downloads.set(file, opening.catch(() => (downloads.delete(file), null)));
    }
    return downloads.get(file);
  }

  // Shows the opening of the current address, or else only its pattern's title.
  async function show() {
    if (isOver) return;
    const link = location.hash;
    const pattern = patternOf(link);
    uncover();
    document.title = pattern ? `${pattern.title} · ${siteTitle}` : siteTitle;
    find('.arrival .pattern').textContent = pattern?.title ?? '';
    root.classList.toggle('expecting', Boolean(fileOf(link)));
    const opening = await download(link);
    if (location.hash !== link) return;
    root.classList.remove('expecting');
    if (opening && !isOver && !cover) paint(opening);
  }

  function paint(opening) {
    cover = document.createElement('div');
    cover.className = 'first-paint';
    cover.innerHTML = opening.html;
    cover.addEventListener('click', keepClick);
    root.append(cover);
    root.classList.add('painted');
    const [stage, settings] = ['.stage', '.key-settings'].map((css) => cover.querySelector(css));
    let drawn;
    const observer = new ResizeObserver(() => {
      if (!stage.isConnected) return observer.disconnect();
      const { scene, viewBox } = fit(opening, stage.clientWidth, stage.clientHeight);
      if (scene && scene !== drawn) {
        drawn = scene;
        stage.innerHTML = scene.svg;
        settings.querySelector('strong')?.remove();
        const more = settings.querySelector('.more-settings');
        (more ?? settings).insertAdjacentHTML(more ? 'beforebegin' : 'beforeend', scene.verdict);
      }
      if (scene) stage.firstChild.setAttribute('viewBox', viewBox);
    });
    observer.observe(stage);
  }

  // Returns the scene that the engine will choose for a stage of this size, and its view box.
  function fit({ scenes, smallestText }, width, height) {
    const scaleOf = (scene) => Math.min(width / scene.width, height / scene.height);
    const textPx = (scene) => scaleOf(scene) * smallestText;
    const worth = (scene) => Math.trunc(textPx(scene) * (scene.isNarrow ? NARROW_WORTH : 1) * 100);
    const isWide = width > LAPTOP_PX || (width > WIDE_RATIO * height && width > WIDE_PX);
    const legible = scenes.filter((it) => (it.isNarrow ? !isWide : textPx(it) >= LEGIBLE_PX));
    // The scenes are listed from the largest room to the smallest.
    if (legible.length === 0) legible.push(...scenes.filter((it) => !it.isNarrow).slice(-1));
    const scene =
      legible.find((it) => textPx(it) >= TEXT_PX) ?? legible.sort((a, b) => worth(b) - worth(a))[0];
    if (!scene || width * height === 0) return {};
    const scale = Math.min(scaleOf(scene), (ENLARGEMENT_MAX * TEXT_PX) / smallestText);
    const [wide, high] = [width / scale, height / scale];
    const box = [(scene.width - wide) / 2, (scene.height - high) / 2, wide, high];
    const tenths = (length) => (Math.sign(length) * Math.round(Math.abs(length) * 10)) / 10;
    return { scene, viewBox: box.map(tenths).join(' ') };
  }

  function uncover() {
    cover?.remove();
    [cover, inputs] = [null, []];
    root.classList.remove('painted', 'asked', 'expecting');
  }

  // Returns a function that finds the live counterpart of a control of the opening.
  function counterpart(control) {
    const css = control.dataset.live;
    const controls = [...cover.querySelectorAll('[data-live]')];
    const index = controls.filter((it) => it.dataset.live === css).indexOf(control);
    return () => {
      const all = document.body.querySelectorAll(css);
      return all[index] ?? all[0];
    };
  }

  function keep(input) {
    inputs.push(input);
    root.classList.add('asked');
  }

  function keepClick({ target, shiftKey }) {
    const control = target.closest('[data-live]');
    // Links, folds, the theme button and the search work without the engine.
    if (!control || control.matches('a, summary, .theme, .search-button, [aria-disabled]')) return;
    cover.querySelector('.kept')?.classList.remove('kept');
    control.classList.add('kept');
    const live = counterpart(control);
    keep(() => {
      const element = live();
      if (element?.matches('input, select')) element.focus();
      const options = { bubbles: true, cancelable: true, shiftKey };
      element?.dispatchEvent(new MouseEvent('click', options));
      return Boolean(element);
    });
  }

  function keepKey(event) {
    const { key, shiftKey, target } = event;
    if (!cover || event.ctrlKey || event.metaKey || event.altKey) return;
    if (target.closest('dialog')) return;
    if (key.length > 1 && !/^(Arrow.*|Home|End|Escape)$/.test(key)) return;
    // The engine may be listening already, and must get the key only once.
    event.stopImmediatePropagation();
    // Space on a button becomes a click.
    if (key === ' ' && target.closest('button, summary')) return;
    const options = { key, shiftKey, bubbles: true, cancelable: true };
    // The engine cancels the keys that it handles.
    keep(() => !document.body.dispatchEvent(new KeyboardEvent('keydown', options)));
  }

  // Removes the opening once the engine has drawn the same page below it.
  async function handOver() {
    isOver = true;
    const isReady = () => find('body .stage :is(.scene g > g, .drawing)') && !isPressed;
    for (let frame = 0; cover && !isReady() && frame < FRAMES_MAX; frame += 1) {
      await new Promise(requestAnimationFrame);
    }
    // Let the engine finish rendering, which attaches its key listeners.
    await new Promise((done) => setTimeout(done));
    if (!cover) return uncover();
    const folds = [...cover.querySelectorAll('[open] > summary')].map(counterpart);
    const focused = cover.querySelector('[data-live]:focus-visible');
    const focus = focused && counterpart(focused);
    const { scrollTop } = cover.querySelector('.column');
    const pageTop = cover.scrollTop;
    const early = inputs;
    uncover();
    for (const summary of folds) summary()?.parentElement.setAttribute('open', '');
    if (scrollTop > 0) find('.column')?.scrollTo(0, scrollTop);
    if (pageTop > 0) scrollTo(0, pageTop);
    focus?.()?.focus();
    // Only the last input counts: a reader who sees no reaction tries again, or tries another way.
    early.reverse().some((input) => input());
  }

  // Gives up the opening, because the engine has failed and an error takes its place.
  function cancel() {
    isOver = true;
    uncover();
  }

  function start() {
    new MutationObserver((_, observer) => {
      if (find('.breakdown')) cancel();
      if (find('.arrival')) return;
      observer.disconnect();
      handOver();
    }).observe(document.body, { childList: true });
    addEventListener('hashchange', () => (isOver ? uncover() : show()));
    addEventListener('keydown', keepKey, { capture: true });
    for (const name of ['pointerdown', 'pointerup', 'pointercancel']) {
      addEventListener(name, () => (isPressed = name === 'pointerdown'), { passive: true });
    }
    show();
  }

  // Ask before the rest of the page is parsed, so that this request is ahead of the engine's.
  if (location.protocol !== 'file:') download(location.hash);
  window.firstPaint = { start, cancel, download, patternOf };
})();
