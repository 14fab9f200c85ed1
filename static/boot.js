// What happens before the engine: the download, and words if it fails.
(() => {
  'use strict';

  const SLOW_MS = 15_000;
  const SLOW_START_MS = 2_000;
  const PAUSE_MS = 1_000;
  const IDLE_MS = 200;
  const isFile = location.protocol === 'file:';
  const find = (css) => document.querySelector(css);
  const root = document.documentElement;

  // The buttons of static/breakdown.js and page/src/chunks/notice.rs. `data-reload` is the
  // fragment to open, or empty for the current one.
  addEventListener('click', (event) => {
    const button = event.target.closest?.('[data-reload]');
    if (!button) return;
    if (button.dataset.reload) location.hash = button.dataset.reload;
    again();
  });

  // A released page has the home page in it, which needs no engine. Who has been here before has the
  // engine, and wants to see how far they have come.
  const isAway = () => !/^#?(\/?|for-teachers)$/.test(location.hash);
  const show = () => root.classList.toggle('away', isAway());
  show();
  addEventListener('hashchange', show);

  async function leaving() {
    if (!find('#home') || isAway() || isKnown()) return;
    await new Promise((go) => addEventListener('hashchange', go, { once: true }));
  }

  function isKnown() {
    try {
      // The engine also asks before a tab with unsaved work is closed.
      const hasWork = Object.keys(sessionStorage).some((key) => key.startsWith('patternscope-at-risk-'));
      return hasWork || localStorage.getItem('patternscope-progress') !== null;
    } catch {
      return false;
    }
  }

  addEventListener('DOMContentLoaded', async () => {
    if (isFile || !isBuilt()) return explain();
    window.firstPaint?.start();
    window.watchInterest?.(warm);
    await leaving();
    addEventListener('hashchange', () => find('.arrival:not(.failed)') && warm(location.hash));
    const slow = setTimeout(() => say('This takes longer than usual', REASONS.slow), SLOW_MS);
    try {
      await start();
    } catch (error) {
      if (error?.name === 'RuntimeError') reportError(error);
      say(...reason(error));
    }
    clearTimeout(slow);
  });

  // Trunk puts two links into the page: the program and the engine it loads. In a released page they
  // wait until something asks for them (xtask/src/seal.rs).
  const linked = (kind) => find(`link[rel=${kind}]:not([as=style]), link[data-rel=${kind}]`);
  const isBuilt = () => linked('modulepreload') !== null;

  // Remembers a download unless it fails, so that a failed prefetch does not fail the visit.
  function once(ask) {
    let [promise, failures] = [null, 0];
    const forget = (error) => {
      [promise, failures] = [null, failures + 1];
      throw error;
    };
    return () => (promise ??= ask(failures).catch(forget));
  }

  const engine = once(() => compile(linked('preload').href));
  // A browser remembers a failed import by its URL.
  const program = once((failures) => import(linked('modulepreload').href + (failures ? `?${failures}` : '')));
  const chunkOf = (link) => window.firstPaint?.patternOf(link)?.name ?? link.match(/[a-z-]+/)?.[0];

  // Starts all downloads that a link needs, in parallel. `start` and the engine report failures.
  function warm(link) {
    for (const promise of [engine(), bring(chunkOf(link)), program()]) promise.catch(() => {});
  }

  // The challenges' engine and editor have a hash in their names (xtask/src/code_files.rs). A build
  // may lack them.
  const codeFile = (name) => {
    const tag = find(`meta[name=code-${name}]`);
    return tag ? new URL(tag.content, document.baseURI).href : undefined;
  };
  // A newer version may have replaced the file. static/offline.js listens.
  const reportMissing = () => dispatchEvent(new Event('codefilemissing'));

  const editor = once(async (failures) => {
    if (!codeFile('editor')) throw new Error('This build has no editor.');
    try {
      return await import(codeFile('editor') + (failures ? `?${failures}` : ''));
    } catch (error) {
      reportMissing();
      throw error;
    }
  });

  // The files of a challenge, which the page would ask for one after the other.
  const challengeFiles = once(() => {
    const preload = { rel: 'preload', as: 'fetch', crossOrigin: '', href: codeFile('engine') };
    if (preload.href) document.head.append(Object.assign(document.createElement('link'), preload));
    const parts = ['write', 'write-live', 'free-play', 'write-page'];
    return Promise.allSettled([...parts.map(bring), editor()]);
  });

  async function start() {
    const started = performance.now();
    // Asked for at once; it is the engine that knows what a link names, and asks again.
    const pattern = chunkOf(location.hash);
    // A frame in another page keeps nothing, and tells nobody of newer versions.
    const embedded = /[?&]embed=(1|story|code|chart)(&|$)/.test(location.hash);
    const warmChallenge = () => !embedded && chunkOf(location.hash) === 'write' && challengeFiles();
    addEventListener('hashchange', warmChallenge);
    // The engine reports a failure if its own request fails too.
    const there = Promise.all([bring(pattern), warmChallenge()]).catch(() => {});
    const [module, { default: init }] = await Promise.all([engine(), program()]);
    window.allowTranslation?.(module);
    run(await init({ module_or_path: module }));
    await there;
    // What a visit does not begin with (page/src/lazy.rs) comes while nobody waits for anything.
    // A slow connection stays free for a moment, for whatever the reader does first.
    const pause = performance.now() - started > SLOW_START_MS ? PAUSE_MS : 0;
    const begin = () => setTimeout(beginPrefetch, pause);
    // A browser may never report an idle moment.
    if (!embedded) (window.requestIdleCallback ?? ((run) => run()))(begin, { timeout: IDLE_MS });
    // The card about a setting must be there at its first change.
    const warmCard = ({ target }) =>
      target.closest?.('.key-setting, .field') && bring('trade-offs').catch(() => {});
    for (const name of ['pointerover', 'focusin']) addEventListener(name, warmCard);
    const offline = find('meta[name=offline]');
    if (offline && !embedded) keepOffline(offline.content).catch(() => {});
  }

  // The chunks that a reader of a story is likely to need, the smallest and likeliest first. They
  // load one at a time, so that a chunk that is needed at once finds the connection nearly free.
  const LIKELY = ['later', 'drawer', 'trade-offs', 'guide'];
  const turns = new Map();
  let beginPrefetch;
  // The open pattern's adaptive story comes first, because a changed chapter may wait for it.
  let prefetched = new Promise((resolve) => (beginPrefetch = resolve))
    .then(() => chunkOf(location.hash))
    .then((name) => isPattern(name) && bring(`${name}-adaptive`))
    .catch(() => {});
  for (const name of LIKELY) {
    turns.set(name, prefetched);
    prefetched = prefetched.then(() => bring(name)).catch(() => {});
  }

  // The service worker answers only from the next visit on. Until then, `get` reads its cache.
  let findKept = async () => undefined;

  /** @param {string} script the address of static/offline.js */
  async function keepOffline(script) {
    // Only the first visit downloads the whole lab, which must not delay the likely chunks.
    if (!navigator.serviceWorker?.controller) await prefetched;
    await import(script);
    await navigator.serviceWorker.ready;
    findKept = (url) => caches.match(url, { ignoreVary: true }).catch(() => undefined);
  }

  // The files that the host lacked at the last attempt. A newer version has probably replaced them.
  const gone = new Set();

  // A sealed page knows the size of what it loads; the size the host tells may be that of a zip.
  async function get(url) {
    gone.delete(url);
    const response = (await findKept(url)) ?? (await fetch(url));
    // Some hosts answer a request for a missing file with 403, or with a page.
    const isPage = response.ok && response.headers.get('content-type')?.startsWith('text/html');
    if (isPage || [403, 404, 410].includes(response.status)) {
      gone.add(url);
      reportMissing();
    }
    if (!response.ok) throw new TypeError(`${response.status} ${response.statusText}`);
    const bar = find('.arrival progress');
    if (bar?.max > 1) measure(response.clone().body.getReader(), bar).catch(() => {});
    return response;
  }

  // Not `compileStreaming`: in Firefox, one stalled download can hold up all other compilations.
  const compile = async (url) => WebAssembly.compile(await (await get(url)).arrayBuffer());

  async function measure(reader, bar) {
    for (let part; !(part = await reader.read()).done; ) bar.value += part.value.length;
  }

  // Patterns may be apart from the engine, each in a file (xtask/src/chunks.rs): then the page has
  // a list of [address, size] by name. They share the engine's memory, and all need "common";
  // the challenges and what is no pattern need "later", too, and "a-b" needs "a" if there is one.
  // A pattern's adaptive story needs only that pattern. All but a pattern need "narration".
  // The layout "embedded" needs only "common".
  const CHUNKS = new Map(JSON.parse(find('meta[name=chunks]')?.content ?? '[]'));
  const chunks = new Map();
  const arrived = new Set();
  let run;
  const running = new Promise((resolve) => (run = resolve));

  function chunk(name) {
    if (!chunks.has(name)) {
      const [url, size] = CHUNKS.get(name);
      const bar = find('.arrival progress');
      if (bar) bar.max += size;
      chunks.set(name, load(url));
      // What did not come can be asked for again.
      chunks.get(name).catch(() => chunks.delete(name));
    }
    return chunks.get(name);
  }

  async function load(url) {
    const module = await compile(url);
    await WebAssembly.instantiate(module, { __wasm_split: await running });
  }

  async function bring(name) {
    if (has(name)) return;
    const parent = name.replace(/-[a-z]+$/, '');
    const later = name.endsWith('-adaptive') || name === 'narration' ? [] : ['later'];
    const shared = isPattern(name) || name === 'embedded' ? ['common'] : ['common', ...later, parent].filter(isChunk);
    if (isPattern(name) ? !isChunk(`${name}-adaptive`) : name !== 'embedded') shared.push('narration');
    await Promise.all([...shared, name].filter((it) => CHUNKS.has(it)).map(chunk));
    for (const part of [...shared, name]) arrived.add(part);
  }

  // A development page has no list. It names its patterns, and then any name counts as a chunk.
  /** @type {string[] | null} */
  let simulated = null;
  const isChunk = (name) => simulated !== null || CHUNKS.has(name);
  const isPattern = (name) =>
    simulated?.includes(name) ?? (name !== 'write' && CHUNKS.has(`${name}-checks`));
  const has = (name) => arrived.has(name) || !isChunk(name);

  // Another of this program, without a page (static/worker.js).
  function hire(heard, lost) {
    const [program, engine] = ['modulepreload', 'preload'].map((kind) => linked(kind).href);
    const name = program.split('/').pop();
    const worker = new Worker(`./worker.js?${name}`, { type: 'module' });
    worker.onmessage = ({ data }) => heard(data);
    worker.onerror = () => {
      worker.onerror = null;
      worker.terminate();
      lost();
    };
    const chunks = [...CHUNKS].map(([name, [url]]) => [name, new URL(url, document.baseURI).href]);
    worker.postMessage({ program, engine, chunks, codeEngine: codeFile('engine') });
    return (pattern, message) => {
      if (message === undefined) return worker.terminate();
      worker.postMessage({ pattern, message }, message.buffer ? [message.buffer] : []);
    };
  }

  // For page/src/chunks, page/src/workers and page/src/code.
  window.patternscope = {
    has,
    simulateChunks: (patterns) => (simulated = patterns.split(' ')),
    isOutdated: () => gone.size > 0,
    hire,
    importEditor: editor,
    codeEngine: codeFile('engine'),
    reportMissing,
    bringInTurn: async (name, told) => {
      if (!has(name)) await turns.get(name);
      window.patternscope.bring(name, told);
    },
    bring: (pattern, told) =>
      bring(pattern).then(
        () => told(true),
        (error) => {
          say(...reason(error));
          told(false);
        },
      ).catch(reportError),
  };

  const REASONS = {
    none: 'The engines here are WebAssembly programs, and this browser does not run any. A strict ' +
      'security mode may have switched WebAssembly off: allow it for this page, or open the page ' +
      'in another browser.',
    unfit: 'Either it arrived damaged, or this browser is too old for it: it needs one of the ' +
      'last three years or so. Try again, or open the page in another browser.',
    offline: 'You seem to be offline. The engine has to arrive once; after that this page works ' +
      'without a network.',
    lost: 'The network or the host did not deliver it. Nothing is wrong with your link: it will ' +
      'show the same run when the engine is here.',
    apart: 'This frame is shut off from the host of its own page, and that host does not serve ' +
      'others. Whoever made the frame can add allow-same-origin to its sandbox.',
    slow: 'The engine is still on its way. You can go on waiting, or try again.',
    file: 'Your browser opened it as a file, and browsers run WebAssembly only from a web server.',
    source: 'This file is a source of the page: the engine is missing until the page is built.',
  };

  function reason(error) {
    if (typeof WebAssembly !== 'object') return ['WebAssembly is switched off', REASONS.none];
    // Firefox reports a download that breaks off as an AbortError.
    const isLost = error instanceof TypeError || error?.name === 'AbortError';
    if (!isLost) return ['The engine does not start', REASONS.unfit, error];
    const apart = origin === 'null' && REASONS.apart;
    const why = apart || (navigator.onLine ? REASONS.lost : REASONS.offline);
    return ['The engine did not arrive', why, error];
  }

  function say(title, text, error) {
    const alert = tell(title, text);
    if (!alert) return;
    if (error) add(alert, 'p', error.message, 'mono soft');
    add(alert, 'button', 'Try again', 'button primary').onclick = again;
  }

  // Browsers load neither modules nor WebAssembly from files, and the sources are no page yet.
  function explain() {
    // Their styles are waiting for trunk.
    for (const link of document.querySelectorAll('link[rel=css]')) link.rel = 'stylesheet';
    for (const waiting of document.querySelectorAll('.arrival .waiting')) waiting.remove();
    const steps = [
      ['In the folder of the project, this command builds the page, starts a server and prints the ' +
        'address to open:', 'cargo xtask serve'],
    ];
    if (isBuilt()) {
      steps.push(['In the folder of this file, this one serves the page as it is, at ' +
        'http://localhost:8000:', 'python3 -m http.server --bind 127.0.0.1 8000']);
    }
    const alert = isFile
      ? tell('This page needs a web server', REASONS.file)
      : tell('This page has to be built first', REASONS.source);
    for (const [text, command] of steps) {
      add(alert, 'p', text);
      add(alert, 'p', command, 'mono');
    }
  }

  function tell(title, text) {
    const place = find('.arrival');
    // Once the page is up, or has told of a failure of its own, it speaks for itself.
    if (!place || find('.breakdown')) return null;
    root.classList.add('away');
    if (text !== REASONS.slow) window.firstPaint?.cancel();
    find('.arrival [role=alert]')?.remove();
    const alert = add(place, 'div', '');
    alert.setAttribute('role', 'alert');
    alert.dataset.test = 'failure';
    add(alert, 'h1', title);
    add(alert, 'p', text);
    place.classList.toggle('failed', text !== REASONS.slow);
    return alert;
  }

  function add(parent, name, words, kind = '') {
    const element = document.createElement(name);
    element.textContent = words;
    element.className = kind;
    return parent.appendChild(element);
  }

  // A newer version that waits for this one to leave need not wait for one that does not work.
  async function again() {
    try {
      const registration = await navigator.serviceWorker?.getRegistration();
      registration?.waiting?.postMessage('take over');
    } catch {
      // There is none, or a frame may not ask for it.
    }
    location.reload();
  }
})();
