// The same program without a page: works out what takes long (page/src/workers).
// The first message says where the program is, every other one is for the program.

let exports;
// The addresses of the parts that are not loaded yet, by name.
let parts;
let take;
const arrived = new Set();

self.patternscope = {
  has: (name) => arrived.has(name),
  serve: (next) => (take = next),
  tell: (answer) => postMessage(answer),
};

// One after the other: nothing is worked out before its pattern is there.
let turn = Promise.resolve();
addEventListener('message', ({ data }) => {
  turn = turn.then(() => (data.program ? begin(data) : pass(data))).catch(fail);
});

async function begin({ program, engine, chunks, codeEngine }) {
  self.patternscope.codeEngine = codeEngine;
  parts = new Map(chunks);
  const { default: init } = await import(program);
  exports = await init({ module_or_path: engine });
}

async function pass({ pattern, message }) {
  // What is needed for it may be apart from the engine, as in static/boot.js.
  const needed = ['common', 'later', 'search', pattern, `${pattern}-checks`, `${pattern}-live`];
  const missing = needed.filter((name) => parts.has(name));
  await Promise.all(missing.map((name) => load(parts.get(name))));
  for (const name of missing) parts.delete(name);
  for (const name of needed) arrived.add(name);
  take(message);
}

async function load(url) {
  const response = await fetch(url);
  const module = await WebAssembly.compile(await response.arrayBuffer());
  await WebAssembly.instantiate(module, { __wasm_split: exports });
}

// Outside of a promise, so that the page hears of it.
const fail = (error) => setTimeout(() => { throw error; });
