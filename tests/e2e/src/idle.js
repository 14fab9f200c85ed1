// Calls a function if the page is idle. Resolves to its `value` or its `error`, or else to a
// description of the page's pending `work`.
// Arguments: the number of frames to watch, the selector of an element that must exist and must not
// move during them (or null), and the function.
const [frames, css, action] = arguments;

// Yew yields after 16 ms of rendering, and runs are derived in slices. Both continue from a timer
// without delay, so on a slow machine the page lags behind its input until no such timer is left.
function trackTimers() {
  const [set, clear] = [window.setTimeout.bind(window), window.clearTimeout.bind(window)];
  const pending = new Set();
  window.setTimeout = (callback, delay, ...rest) => {
    if (delay > 0 || typeof callback !== 'function') return set(callback, delay, ...rest);
    const id = set(() => {
      pending.delete(id);
      callback(...rest);
    });
    pending.add(id);
    return id;
  };
  window.clearTimeout = (id) => {
    pending.delete(id);
    clear(id);
  };
  return { pending, sleep: (ms) => new Promise((done) => set(done, ms)) };
}

const isFirstCall = !window.e2eTimers;
const { pending, sleep } = (window.e2eTimers ??= trackTimers());
const box = () => css && JSON.stringify(document.querySelector(css)?.getBoundingClientRect());

function work() {
  if (pending.size > 0 || document.querySelector('[data-behind]')) return 'it is still rendering';
  if (css && !document.querySelector(css)) return `there is no ${css}`;
  const busy = '.later[role=status], .coming[role=status], .effect[aria-busy=true]';
  const loading = document.querySelector(busy);
  return loading && `it says "${loading.textContent}"`;
}

async function watch() {
  // Timers set before tracking began have to fire first. Nested ones are delayed by 4 ms.
  await sleep(isFirstCall ? 5 : 0);
  // Waiting here costs less than another call from the driver.
  for (let turn = 0; turn < 20 && work(); turn += 1) await sleep(5);
  const before = box();
  for (let frame = 0; frame < frames && !document.hidden && !work(); frame += 1) {
    await new Promise((done) => window.requestAnimationFrame(done));
    await sleep(0);
    if (box() !== before) return `${css} is still moving`;
  }
  return work();
}

return (async () => {
  const left = await watch();
  if (left) return { work: left };
  try {
    return { value: await action() };
  } catch (error) {
    return { error: String(error) };
  }
})();
