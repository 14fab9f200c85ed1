// Times how long the scene takes to show a changed setting, or to start moving.
// Runs before the page's own scripts.
window.settings = (() => {
  const TIMEOUT_MS = 10_000;
  const scene = () => document.querySelector('[data-test=stage] .scene');

  /**
   * Resolves to the result of `read` for the next frame, and to the time at which it was painted.
   * A resize observer runs after all of a frame's callbacks, and a message after its painting.
   * @template T
   * @param {() => T} read
   * @returns {Promise<T & {time: number}>}
   */
  function nextFrame(read) {
    return new Promise((resolve) => {
      const observer = new ResizeObserver(() => {
        observer.disconnect();
        const seen = read();
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = () => resolve({ ...seen, time: performance.now() });
        port2.postMessage(null);
      });
      observer.observe(document.documentElement);
    });
  }

  /** @param {Element} element */
  const isOpaque = (element) => !element.closest('g[opacity]');

  /**
   * Reads the sum R + W, of which `term` is the first or the second number.
   * @param {number} term
   * @param {string} value
   */
  function readSum(term, value) {
    const number = (text) => text.textContent.match(/^(\d+)\s\+\s(\d+)\s/)?.[term];
    const sums = [...scene().querySelectorAll('text')].filter(number);
    const isNew = sums.length > 0 && sums.every((sum) => number(sum) === value && isOpaque(sum));
    return { drawn: sums.map(number).join(), isNew };
  }

  /**
   * Reads the place of the failover line, and whether its label has this value.
   * @param {string} value
   */
  function readLine(value) {
    const mark = scene().querySelector('[data-key=monitor] [data-key=failover]');
    const isNew = mark.textContent.endsWith(value) && isOpaque(mark);
    return { drawn: mark.querySelector('path').getAttribute('transform'), isNew };
  }

  /**
   * Follows the frames after an input until the scene rests with the new value. Resolves to the
   * times from the input until the drawing first changed, and until it was final.
   * @param {Event} input
   * @param {string} before
   * @param {() => {drawn: string, isNew: boolean}} read
   * @returns {Promise<{first: number, final: number}>}
   */
  async function follow({ timeStamp }, before, read) {
    const frames = [];
    const look = () => ({ ...read(), isMoving: scene().querySelector('[data-moving]') !== null });
    while (!frames.at(-1)?.isNew || frames.at(-1).isMoving) {
      if (performance.now() > timeStamp + TIMEOUT_MS) throw new Error('the new value is not shown');
      frames.push(await nextFrame(look));
    }
    const { drawn } = frames.at(-1);
    if (drawn === before) throw new Error(`the drawing stays at ${before}`);
    const first = frames.find((frame) => frame.drawn !== before);
    const final = frames[frames.findLastIndex((it) => it.drawn !== drawn || !it.isNew) + 1];
    return { first: first.time - timeStamp, final: final.time - timeStamp };
  }

  /**
   * Times the next event of this type. `settings.answer` resolves to the times of `follow`.
   * @param {string} type
   * @param {() => {drawn: string, isNew: boolean}} read
   */
  function expect(type, read) {
    const before = read().drawn;
    window.settings.answer = new Promise((resolve) => {
      const begin = (event) => resolve(follow(event, before, read));
      addEventListener(type, begin, { capture: true, once: true });
    });
  }

  /**
   * Resolves to the time from an input until a frame was painted that differs from `before`.
   * @param {Event} input
   * @param {string} before
   * @returns {Promise<number>}
   */
  async function untilMoved({ timeStamp }, before) {
    while (performance.now() < timeStamp + TIMEOUT_MS) {
      const { drawn, time } = await nextFrame(readLayers);
      if (drawn !== before) return time - timeStamp;
    }
    throw new Error('the scene does not move');
  }

  /** Reads the drawing, without the tooltips and other attributes that cannot be seen. */
  function readLayers() {
    const shapes = [...scene().querySelectorAll('rect:not(.halo), path, text')];
    const opacities = [...scene().querySelectorAll('[opacity]')];
    const all = [...shapes.map((it) => it.outerHTML), ...opacities.map((it) => it.getAttribute('opacity'))];
    return { drawn: all.join() };
  }

  const slider = () => document.querySelector('.key-settings [aria-label="Failover at φ"]');

  return {
    /**
     * Expects a click that gives R (`term` 1) or W (2) this value.
     * @param {number} term
     * @param {number} value
     */
    expectClick: (term, value) => expect('click', () => readSum(term, String(value))),
    /** Expects a click that sets the scene in motion. `settings.answer` resolves to the delay. */
    expectMotion() {
      const before = readLayers().drawn;
      window.settings.answer = new Promise((resolve) => {
        const begin = (event) => resolve(untilMoved(event, before));
        addEventListener('click', begin, { capture: true, once: true });
      });
    },
    /** Expects a move of φ's slider, whose value is in tenths. */
    expectMove: () => expect('pointermove', () => readLine(String(slider().value / 10))),
  };
})();
