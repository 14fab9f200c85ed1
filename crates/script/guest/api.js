// The API that a program sees. This file runs inside the engine: engine.c calls its function once,
// and then the three hooks that it returns. src/wire.rs reads the output.

/**
 * @typedef {object} Natives
 * @property {(...values: (string | number)[]) => void} write Writes each value as a line.
 * @property {(value: unknown, name: string) => void} writeData Writes plain data as a line of JSON.
 * @property {(...values: unknown[]) => void} emit Writes an effect, and the line that caused it.
 * @property {(code: Function) => [number, number]} linesOf Returns the first and the last line.
 * @property {(line: number) => void} blame Sets the line for errors that have none.
 * @property {() => void} noteClock Marks the output as dependent on the time.
 * @property {(sides: number) => never} requestRoll Stops, to be called again with one more roll.
 *
 * @typedef {{ type: string, from: string, id?: unknown }} Message
 * @typedef {{ name: string, period: number, run: Function, lines: [number, number] }} Handler
 */

/** @param {Natives} natives */
({ write, writeData, emit, linesOf, blame, noteClock, requestRoll }) => {
  const HANDLERS_MAX = 100;
  const NAME_LENGTH_MAX = 40;
  const LOG_LENGTH_MAX = 500;
  const WAIT_MS_MAX = 3_600_000;
  const SIDES_MAX = 2 ** 32 - 1;

  const global = globalThis;
  const evaluate = global.eval;
  const { isArray } = Array;
  const { isInteger } = Number;

  /** @type {Handler[]} */
  const handlers = [];
  /** The index of each handler from `on`, by type. @type {Record<string, number>} */
  const handlerIndexes = Object.create(null);
  /** The index of each name that messages can be sent to. @type {Record<string, number>} */
  const nameIndexes = Object.create(null);
  let me = '';
  let disk = {};
  let memory = {};
  let isHandling = false;
  let clock = 0;
  /** @type {number[]} */
  let rolls = [];
  let rollsUsed = 0;

  /** @type {(message: string) => never} */
  const fail = (message) => {
    throw new Error(message);
  };
  /** @type {(name: string) => never} */
  const failAtTopLevel = (name) => fail(`${name}() works only inside a handler.`);
  /** @param {unknown} value */
  const show = (value) => (typeof value === 'number' ? value : JSON.stringify(value));

  /** @type {(value: number, most: number, name: string) => void} */
  const checkNumber = (value, most, name) => {
    if (isInteger(value) && value >= 1 && value <= most) return;
    fail(`${name}() needs a whole number from 1 to ${most}, not ${show(value)}.`);
  };

  /** @param {unknown} type */
  const checkType = (type) => {
    if (typeof type === 'string' && type !== '' && type.length <= NAME_LENGTH_MAX) return;
    fail(`A type must be a string of 1 to ${NAME_LENGTH_MAX} characters, not ${show(type)}.`);
  };

  /** @param {unknown} fields */
  const checkFields = (fields) => {
    if (typeof fields === 'object' && fields !== null && !isArray(fields)) return;
    fail('The fields of a message must be an object, such as { value: 1 }.');
  };

  /** @type {(caller: string, name: string, period: number, run: Function) => number} */
  const register = (caller, name, period, run) => {
    if (isHandling) fail(`${caller}() works only at the top level.`);
    if (typeof run !== 'function') fail(`The second argument of ${caller}() must be a function.`);
    if (handlers.length === HANDLERS_MAX) fail(`A node can have at most ${HANDLERS_MAX} handlers.`);
    return handlers.push({ name, period, run, lines: linesOf(run) }) - 1;
  };

  /** @type {(to: string, type: string, fields: object) => void} */
  const post = (to, type, fields) => {
    const index = typeof to === 'string' ? nameIndexes[to] : undefined;
    emit('send', index ?? fail(`There is no node called ${show(to)}.`), type, fields);
  };

  /** @type {(caller: string, msg: Message, type: string, fields: object) => void} */
  const answer = (caller, msg, type, fields) => {
    if (!isHandling) failAtTopLevel(caller);
    if (typeof msg?.type !== 'string') fail(`${caller}() needs the message that it answers.`);
    checkType(type);
    checkFields(fields);
    post(msg.from, type, msg.id === undefined ? fields : { ...fields, id: msg.id });
  };

  const api = {
    /** @type {(type: string, handler: Function) => void} */
    on(type, handler) {
      checkType(type);
      if (!isHandling && type in handlerIndexes) fail(`"${type}" already has a handler.`);
      handlerIndexes[type] = register('on', type, 0, handler);
    },
    /** @type {(ms: number, handler: Function) => void} */
    every(ms, handler) {
      checkNumber(ms, WAIT_MS_MAX, 'every');
      register('every', `every ${ms} ms`, ms, handler);
    },
    /** @type {(to: string | string[], type: string, fields?: object) => void} */
    send(to, type, fields = {}) {
      if (!isHandling) failAtTopLevel('send');
      checkType(type);
      checkFields(fields);
      if (!isArray(to)) return post(to, type, fields);
      for (let i = 0; i < to.length; i++) post(to[i], type, fields);
    },
    /** @type {(msg: Message, fields?: object) => void} */
    reply(msg, fields = {}) {
      answer('reply', msg, `${msg?.type}_ok`, fields);
    },
    /** @param {Message} msg */
    refuse(msg) {
      answer('refuse', msg, 'refused', {});
    },
    /** @type {(ms: number | [number, number], name: string) => void} */
    after(ms, name) {
      if (!isHandling) failAtTopLevel('after');
      const least = isArray(ms) ? ms[0] : ms;
      const most = isArray(ms) ? ms[1] : ms;
      checkNumber(least, WAIT_MS_MAX, 'after');
      checkNumber(most, WAIT_MS_MAX, 'after');
      if (most < least) fail(`after() needs the shorter wait first: [${most}, ${least}].`);
      if (typeof name !== 'string') fail('after() needs the name of a timer. Handle it with on().');
      emit('arm', handlerIndexes[name] ?? fail(`The timer "${name}" has no handler.`), least, most);
    },
    /** @param {string} name */
    cancel(name) {
      if (!isHandling) failAtTopLevel('cancel');
      if (name in handlerIndexes) emit('cancel', handlerIndexes[name]);
    },
    now() {
      if (!isHandling) failAtTopLevel('now');
      noteClock();
      return clock;
    },
    /** @param {number} sides */
    random(sides) {
      if (!isHandling) failAtTopLevel('random');
      checkNumber(sides, SIDES_MAX, 'random');
      return rollsUsed < rolls.length ? rolls[rollsUsed++] : requestRoll(sides);
    },
    /** @param {unknown[]} parts */
    log(...parts) {
      if (!isHandling) return;
      const texts = parts.map((part) => (typeof part === 'string' ? part : `${show(part)}`));
      emit('log', texts.join(' ').slice(0, LOG_LENGTH_MAX));
    },
  };

  const console = {
    /** @type {(holds: unknown, ...parts: unknown[]) => void} */
    assert(holds, ...parts) {
      if (!holds) api.log('Assertion failed', ...parts);
    },
  };
  const LOGGING = 'log info warn error debug trace dir dirxml table group groupCollapsed count';
  const SILENT = 'groupEnd clear countReset time timeLog timeEnd timeStamp profile profileEnd';
  const ignore = () => {};
  for (const name of LOGGING.split(' ')) console[name] = api.log;
  for (const name of SILENT.split(' ')) console[name] = ignore;

  /** @type {(value: any, copies: Map<object, object>) => any} */
  const clone = (value, copies) => {
    if (typeof value === 'function') fail('structuredClone() cannot copy a function.');
    if (typeof value !== 'object' || value === null) return value;
    if (copies.has(value)) return copies.get(value);
    if (value instanceof Set || value instanceof Map) {
      return new value.constructor(clone([...value], copies));
    }
    const copy = isArray(value) ? new Array(value.length) : {};
    copies.set(value, copy);
    for (const key of Object.keys(value)) copy[key] = clone(value[key], copies);
    return copy;
  };

  /**
   * Defines a global that the program may shadow.
   * @type {(name: string, descriptor: PropertyDescriptor) => void}
   */
  const define = (name, descriptor) => {
    Object.defineProperty(global, name, { ...descriptor, configurable: true });
  };
  /** @type {(name: string, instead: string) => () => never} */
  const unavailable = (name, instead) => () => fail(`${name} is not available. Use ${instead}.`);

  for (const name in api) define(name, { value: api[name] });
  define('console', { value: console });
  define('structuredClone', { value: (value) => clone(value, new Map()), writable: true });
  define('disk', { get: () => disk, set: (value) => (disk = value) });
  define('memory', { get: () => memory, set: (value) => (memory = value) });
  define('Date', { get: unavailable('Date', 'now()') });
  define('setTimeout', { get: unavailable('setTimeout', 'after()') });
  define('setInterval', { get: unavailable('setInterval', 'every()') });
  Math.random = unavailable('Math.random', 'random(n)');
  const builtIns = Object.keys(global);

  /**
   * Runs before the program's top level.
   * @param {[number, number, ...string[]]} settings
   */
  const configure = ([node, nodeCount, ...names]) => {
    names.forEach((name, index) => (nameIndexes[name] = index));
    const nodes = names.slice(0, nodeCount);
    me = names[node];
    define('me', { value: me });
    define('nodes', { value: Object.freeze(nodes) });
    define('peers', { value: Object.freeze(nodes.filter((name) => name !== me)) });
  };

  /**
   * Makes changes to a top-level value an error. They would be lost when the handler ends.
   * @type {(value: any, failHere: (problem: string) => never) => void}
   */
  const freeze = (value, failHere) => {
    // A regular expression writes its own `lastIndex`.
    if (Object.isFrozen(value) || value instanceof RegExp) return;
    if (value instanceof Set || value instanceof Map) {
      failHere('is a Set or Map at the top level. Keep an array or an object in disk or memory.');
    }
    Object.freeze(value);
    for (const key of Object.keys(value)) freeze(value[key], failHere);
  };

  /** @type {(name: string, isVariable: boolean, source: string) => void} */
  const checkBinding = (name, isVariable, source) => {
    /** @type {(problem: string) => never} */
    const failHere = (problem) => {
      const declares = (/** @type {string} */ line) =>
        /^(let|var|const)\s/.test(line) && line.split(/[^\w$]+/).includes(name);
      blame(source.split('\n').findIndex(declares) + 1);
      fail(`${name} ${problem}`);
    };
    if (name === 'disk' || name === 'memory') {
      failHere(`already exists. Write ${name} = { … } without const or let.`);
    }
    const value = evaluate(name);
    if (isVariable && typeof value !== 'function') {
      failHere(`is a variable outside the node's state. Use disk.${name} or memory.${name}.`);
    }
    freeze(value, failHere);
  };

  /**
   * Runs after the program's top level, and writes its outline.
   * @type {(bindings: Record<string, boolean>, source: string) => void}
   */
  const seal = (bindings, source) => {
    for (const name of Object.keys(global)) if (!builtIns.includes(name)) bindings[name] = true;
    for (const name in bindings) checkBinding(name, bindings[name], source);
    Object.freeze(global);
    writeData(disk, 'disk');
    writeData(memory, 'memory');
    for (const { name, period, lines } of handlers) write(name, period, ...lines);
  };

  /**
   * Runs a handler, and writes its effects and the new state.
   * @param {number} _node
   * @param {string | number | null} event A message's type, a timer, or null for a boot.
   * @param {string | null} from
   * @param {Message} msg
   * @param {object} oldDisk
   * @param {object} oldMemory
   * @param {number[]} drawn
   * @param {number} now
   */
  const handle = (_node, event, from, msg, oldDisk, oldMemory, drawn, now) => {
    const handler = handlers[typeof event === 'number' ? event : handlerIndexes[event ?? 'start']];
    disk = oldDisk;
    memory = oldMemory;
    rolls = drawn;
    clock = now;
    isHandling = true;
    if (handler) {
      const { name, run } = handler;
      msg.type = name;
      msg.from = from ?? me;
      blame(handler.lines[0]);
      if (run(msg) instanceof Promise) {
        fail(`"${name}" has an async handler. Save what you wait for in memory, and use on().`);
      }
    } else if (event !== null) {
      fail(`There is no handler for "${event}" from ${from}. Add on("${event}", …).`);
    }
    write('state');
    writeData(disk, 'disk');
    writeData(memory, 'memory');
  };

  return [configure, seal, handle];
};
