// Runs before the page's own scripts. Delivers half of each wasm file, and the rest only after
// `held.release()`. Also inspects every frame, and emulates Save-Data if the query asks for it.
(() => {
  const held = (window.held = { asked: [], homeFrames: 0, blankFrames: 0, pictureFrames: 0 });
  const gate = new Promise((resolve, reject) => {
    held.release = resolve;
    held.fail = () => reject(new TypeError('The connection was lost.'));
  });
  const original = window.fetch;
  window.fetch = async (url, ...rest) => {
    held.asked.push(String(url));
    const response = await original(url, ...rest);
    if (!String(url).endsWith('.wasm')) return response;
    const bytes = new Uint8Array(await response.arrayBuffer());
    const half = bytes.length >> 1;
    const start = async (stream) => {
      stream.enqueue(bytes.slice(0, half));
      await gate;
      stream.enqueue(bytes.slice(half));
      stream.close();
    };
    return new Response(new ReadableStream({ start }), { headers: response.headers });
  };

  const saveData = location.search.includes('save-data');
  Object.defineProperty(navigator, 'connection', { value: { saveData } });

  const watch = () => {
    if (document.querySelector('#home')?.checkVisibility()) held.homeFrames += 1;
    if (document.querySelector('.stage .scene text')) held.pictureFrames += 1;
    else if (held.pictureFrames > 0) held.blankFrames += 1;
    requestAnimationFrame(watch);
  };
  watch();

  // Returns the position and text of everything that must not move when the engine takes over.
  held.layout = () => {
    const parts = `.brand, .modes button, .present, .chapters a, .bars i, .telling h2,
      .telling > p, .more-detail, .option, .steps .button, .key-setting, .key-settings strong,
      .part-count, .more-settings, .to-settings, .stage, .scene text, .stage-hint,
      .transport .button, .scrub input, .speed, .transport > .time`;
    const lab = document.querySelector('.lab');
    const describe = (element) => {
      const copy = element.cloneNode(true);
      for (const hidden of copy.querySelectorAll('.hidden, title')) hidden.remove();
      const { x, y, width, height } = element.getBoundingClientRect();
      const box = [x, y, width, height].map(Math.round);
      return `${copy.textContent} at ${box} in ${getComputedStyle(element).color}`;
    };
    const shown = [...lab.querySelectorAll(parts)].filter((it) => it.getClientRects().length > 0);
    return [lab.querySelector('.scene').getAttribute('viewBox'), ...shown.map(describe)];
  };
})();
