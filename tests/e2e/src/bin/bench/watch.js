// Instruments the page for benchmarks. Runs in every document, before the page's own scripts.
window.watch = (() => {
  const find = (name) => document.querySelector(`[data-test=${name}]`);
  const watch = { interactive: 0, frames: [] };

  // Click Play as soon as it appears. The page counts as interactive once the button says Pause.
  const observer = new MutationObserver(() => {
    const play = find("play");
    if (play?.title === "Play") play.click();
    if (play?.title === "Pause") {
      watch.interactive = performance.now();
      observer.disconnect();
    }
  });
  watch.playAtOnce = () =>
    observer.observe(document, { subtree: true, childList: true, attributes: true });

  // A frame's script time covers its callbacks and the microtask in which the page renders. The
  // callback queues that microtask, so it runs before the one queued here.
  const request = window.requestAnimationFrame.bind(window);
  let frame = 0;
  // The pending callbacks while `fastForward` runs the frames in place of the browser.
  let simulated = null;
  window.requestAnimationFrame = (callback) => {
    if (simulated) return simulated.push(callback);
    return request((now) => {
      const begin = performance.now();
      callback(now);
      queueMicrotask(() => {
        if (now !== frame) watch.frames.push(0);
        frame = now;
        watch.frames[watch.frames.length - 1] += performance.now() - begin;
      });
    });
  };

  let playing;
  // Keeps playback running: continues past questions and restarts at the end.
  watch.keepPlaying = (speed) => {
    const select = find("speed");
    select.value = String(speed);
    select.dispatchEvent(new Event("change", { bubbles: true }));
    playing = setInterval(() => {
      const play = find("play");
      if (play.title === "Play") play.click();
    }, 50);
  };

  // Moves the scrubber `times` times. Returns the time from each move until the event is shown.
  watch.jump = async (times) => {
    clearInterval(playing);
    const spent = [];
    for (let time = 0; time < times; time += 1) {
      const scrub = find("scrub");
      // A golden-ratio walk: far jumps, evenly spread.
      const event = Math.floor((((time + 1) * 0.618034) % 1) * Number(scrub.max));
      const shown = () => find("position").textContent.startsWith(`event ${event} `);
      const begin = performance.now();
      scrub.value = String(event);
      scrub.dispatchEvent(new InputEvent("input", { bubbles: true }));
      // The page usually renders in a microtask.
      await new Promise((done) => queueMicrotask(done));
      while (!shown()) await new Promise((done) => setTimeout(done));
      spent.push(performance.now() - begin);
      await new Promise((done) => setTimeout(done, 50));
    }
    return spent;
  };
  // A task queued from an animation frame callback runs after that frame is painted.
  const painted = () => new Promise((done) => request(() => setTimeout(done)));

  const latestAction = () => {
    const titles = [...document.querySelectorAll("[data-test=feed] li > b")];
    return titles.find((title) => title.textContent.startsWith("You "));
  };

  // Clicks a button of free play `times` times. Returns the time until a frame with each click's
  // entry in the feed is painted.
  watch.press = async (name, times) => {
    const spent = [];
    for (let time = 0; time < times; time += 1) {
      const before = latestAction();
      const begin = performance.now();
      find(name).click();
      for (let isShown = false; !isShown; ) {
        if (performance.now() > begin + 5000) throw new Error(`${name} has no effect`);
        await new Promise(request);
        isShown = latestAction() !== before;
        await new Promise((done) => setTimeout(done));
      }
      spent.push(performance.now() - begin);
      await new Promise((done) => setTimeout(done, 200));
    }
    return spent;
  };

  /**
   * Starts a search. Returns the time until it has found a failing run.
   * @param {string} css The button.
   * @returns {Promise<number>}
   */
  watch.breakIt = async (css) => {
    clearInterval(playing);
    const begin = performance.now();
    document.querySelector(css).click();
    // The address shows that the run has opened. The result follows only after its story.
    const hasOpened = () => location.hash.includes("note=breaks");
    while (!hasOpened() && !find("search")?.textContent.includes("A run failed")) {
      if (find("none-found")) throw new Error(`no failing run for ${location.hash}`);
      await new Promise((done) => setTimeout(done, 5));
    }
    return performance.now() - begin;
  };

  /**
   * Presses **Show me** for the price. Returns the time until both scenes are drawn.
   * @returns {Promise<number>}
   */
  watch.showMe = async () => {
    const begin = performance.now();
    document.querySelector("[data-test=price] [data-test=show-me]").click();
    const drawn = new Set();
    while (drawn.size < 2) {
      await painted();
      if (performance.now() > begin + 10000) throw new Error("the scenes do not appear");
      for (const side of [0, 1]) {
        if (find(`show-side-${side}`)?.querySelector(".scene [data-key]")) drawn.add(side);
      }
    }
    return performance.now() - begin;
  };

  /**
   * Opens **All values**. Returns the times until its first and its final figures, and the times
   * between the frames after it has appeared.
   * @returns {Promise<{first: number, last: number, gaps: number[]}>}
   */
  watch.allValues = async () => {
    const begin = performance.now();
    find("open-values").click();
    // Measuring starts once the picture is drawn.
    while (!find("all-values") && performance.now() < begin + 30000) await new Promise(request);
    await painted();
    const gaps = [];
    let [first, before] = [0, await new Promise(request)];
    for (let state = ""; state !== "final"; ) {
      const now = await new Promise(request);
      gaps.push(now - before);
      before = now;
      state = find("all-values")?.dataset.state;
      if (state === "first" || state === "final") first ||= performance.now() - begin;
      if (performance.now() > begin + 30000) throw new Error("the figures are never final");
    }
    return { first, last: performance.now() - begin, gaps };
  };

  const drawing = () => document.querySelector("[data-test=diagram] .drawing");
  const turnWheel = (options) => {
    const { left, top, width, height } = drawing().getBoundingClientRect();
    const place = { clientX: left + width / 2, clientY: top + height / 2 };
    const event = { bubbles: true, cancelable: true, ...place, ...options };
    drawing().dispatchEvent(new WheelEvent("wheel", event));
  };
  // Eight steps in one direction, then eight back.
  const there = (time) => time % 16 < 8;
  const gestures = {
    buttons: (time) => find(there(time) ? "zoom-in" : "zoom-out").click(),
    wheel: (time) => turnWheel({ deltaY: there(time) ? -120 : 120 }),
    pan: (time) => turnWheel({ deltaY: there(time) ? 120 : -120, shiftKey: true }),
  };

  // Performs a gesture `times` times. Returns the time until each result is painted and the
  // diagram's element counts, or null if the gesture never changes the diagram.
  watch.gesture = async (kind, times) => {
    clearInterval(playing);
    if (find("play").title === "Pause") find("play").click();
    find("zoom-all").click();
    await painted();
    if (kind === "pan") find("zoom-in").click();
    await painted();
    const spent = [];
    const elements = [drawing().querySelectorAll("*").length];
    let changed = false;
    for (let time = 0; time < times; time += 1) {
      const before = drawing().innerHTML;
      const begin = performance.now();
      gestures[kind](time);
      await painted();
      spent.push(performance.now() - begin);
      changed ||= drawing().innerHTML !== before;
      elements.push(drawing().querySelectorAll("*").length);
      await new Promise((done) => setTimeout(done, 50));
    }
    return changed ? { spent, elements } : null;
  };

  // Returns the times between frames for as long as `isBusy` holds.
  const gapsWhile = async (isBusy) => {
    await painted();
    const gaps = [];
    let before = await new Promise(request);
    while (isBusy()) {
      const now = await new Promise(request);
      gaps.push(now - before);
      before = now;
    }
    return gaps;
  };

  // Chooses each sweep in Measure's list. Returns the times between frames while they run.
  watch.sweepAll = async () => {
    if (find("play").title === "Pause") find("play").click();
    const list = document.querySelector("#chart");
    const gaps = [];
    for (const { value } of list.querySelectorAll("option[value^=sweep]")) {
      list.value = value;
      list.dispatchEvent(new Event("change", { bubbles: true }));
      gaps.push(...(await gapsWhile(() => find("sweep-run")?.textContent === "Stop")));
    }
    return gaps;
  };

  // Starts every check. Returns the times between frames until the last one finishes.
  watch.proveAll = () => {
    const buttons = [...document.querySelectorAll("[data-test=check-run]")];
    for (const button of buttons) button.click();
    return gapsWhile(() => buttons.some((button) => button.textContent === "Stop"));
  };

  // Returns the times between frames during the next `duration` ms.
  watch.gaps = async (duration) => {
    const gaps = [];
    let before = await new Promise(request);
    for (const end = before + duration; before < end; ) {
      const now = await new Promise(request);
      gaps.push(now - before);
      before = now;
    }
    return gaps;
  };

  // Plays this many seconds of 60 frames each, without waiting for the clock. Timers run early,
  // too. From the first call on, the page gets no other frames.
  watch.fastForward = async (seconds) => {
    clearInterval(playing);
    if (!simulated) {
      simulated = [];
      await painted();
      const set = window.setTimeout.bind(window);
      window.setTimeout = (callback, delay, ...rest) => set(callback, delay / 20, ...rest);
    }
    for (let count = 0; count < seconds * 60; count += 1) {
      frame += 1000 / 60;
      // The page renders in a microtask after each callback.
      for (const callback of simulated.splice(0)) await callback(frame);
      if (count % 6 === 0 && find("play").title === "Play") await find("play").click();
      if (count % 30 === 0) await new Promise((done) => setTimeout(done));
    }
  };

  // Capture the memory that the engine exports, with either instantiation function. Patterns that
  // are loaded separately share that memory and export none.
  for (const name of ["instantiate", "instantiateStreaming"]) {
    const plain = WebAssembly[name];
    WebAssembly[name] = async (...args) => {
      const made = await plain.apply(WebAssembly, args);
      watch.memory ??= (made.instance ?? made).exports.memory;
      return made;
    };
  }
  return watch;
})();
