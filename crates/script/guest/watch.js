// Warns about slips that JavaScript accepts silently. It wraps the API, and puts proxies in place
// of a call's message and state. source.js describes `shared`.

/**
 * @typedef {{ name: string | null, run: Function, lines: [number, number] }} Handler
 * @typedef {{ path: string, value: unknown }} Flaw A value that is not plain data.
 */

(shared) => {
  const WARNINGS_MAX = 10;
  const WARNING_LENGTH_MAX = 300;
  const PLAIN = [Object.prototype, Array.prototype, null];

  const { write, linesOf, place, source, word, list } = shared;
  const global = globalThis;
  const { on, every, send, reply, refuse, Proxy, Map, Set, RegExp } = global;
  const { isArray } = Array;
  const { keys } = Object;
  delete global.Proxy;

  /** @type {Handler[]} */
  const handlers = [];
  /** The flaws that the call has stored, each with its line. @type {Flaw[]} */
  const storedFlaws = [];
  /** The object behind each proxy. @type {Map<object, object>} */
  const targets = new Map();
  const warned = new Set();
  /** The running handler with its message. It is null at the top level. */
  let call = null;

  /** @type {(line: number, text: string, isRoutine?: boolean) => void} */
  const warn = (line, text, isRoutine) => {
    if (warned.size === WARNINGS_MAX || warned.has(line + text)) return;
    warned.add(line + text);
    write('warn', text.slice(0, WARNING_LENGTH_MAX), isRoutine ? 1 : 0, line);
  };

  const unwrap = (value) => targets.get(value) ?? value;
  const isObject = (value) => typeof value === 'object' && value !== null;
  const isMessage = (value) => typeof value.type === 'string' && typeof value.from === 'string';
  /** @type {(line: number, pattern: string) => boolean} */
  const has = (line, pattern) => new RegExp(pattern).test(source.codeAt(line));

  /**
   * Returns the path from one of `roots` to the object `wanted`, such as "disk.log.0".
   * @type {(wanted: object, roots: object) => string | undefined}
   */
  const pathTo = (wanted, roots) => {
    const seen = new Set();
    const search = (value) => {
      if (!isObject(value) || seen.has(value)) return undefined;
      seen.add(value);
      for (const key of keys(value)) {
        const child = unwrap(value[key]);
        const rest = child === wanted ? '' : search(child);
        if (rest !== undefined) return `.${key}${rest}`;
      }
      return undefined;
    };
    return search(roots)?.slice(1);
  };
  const pathInState = (wanted) => pathTo(wanted, { disk: global.disk, memory: global.memory });

  /** @type {(value: any, path: string, seen?: Set<object>) => Flaw[]} */
  const flawsOf = (value, path, seen = new Set()) => {
    if (!isObject(value)) {
      const isPlain = value === null || ['string', 'boolean'].includes(typeof value);
      return isPlain || Number.isFinite(value) ? [] : [{ path, value }];
    }
    if (targets.has(value) || seen.has(value)) return [];
    seen.add(value);
    if (!PLAIN.includes(Object.getPrototypeOf(value))) return [{ path, value }];
    return keys(value).flatMap((key) => flawsOf(value[key], `${path}.${key}`, seen));
  };
  /** @param {Flaw[]} flaws */
  const undefinedPaths = (flaws) =>
    flaws.filter((it) => it.value === undefined).map((it) => it.path);

  /** @param {Flaw[]} flaws */
  const noteStored = (flaws) => {
    const [line] = place();
    storedFlaws.push(...flaws.map((flaw) => ({ ...flaw, line })));
    const paths = undefinedPaths(flaws);
    if (!paths.length) return;
    const text = `${list(paths)} ${paths.length > 1 ? 'are' : 'is'} set to undefined.`;
    warn(line, text, has(line, '[=:?(]\\s*undefined\\b'));
  };

  /** @type {(target: object, key: string, value: unknown) => void} */
  const checkStore = (target, key, value) => {
    call.hasStored = true;
    const flaws = flawsOf(value, key);
    // An index beyond the end leaves a hole.
    if (isArray(target) && key > target.length) flaws.push({ path: target.length, value: null });
    const owner = flaws.length && pathInState(target);
    if (owner) noteStored(flaws.map((flaw) => ({ ...flaw, path: `${owner}.${flaw.path}` })));
  };

  /** Whether the code gives a field this name anywhere. @param {string} key */
  const isWritten = (key) => {
    const name = word(key);
    const inLiteral = `(^|[{,])\\s*${name}\\s*([:,}]|$)`;
    const pattern = new RegExp(`${inLiteral}|\\.${name}\\s*(\\?\\?|\\|\\|)?=[^=]`);
    return source.code.some((line) => pattern.test(line.replace(/\{[^{}]*\}\s*(=|\)\s*=>)/, '')));
  };

  /**
   * Whether a line allows for the absence of a field.
   * @type {(line: number, key: string) => boolean}
   */
  const isTested = (line, key) => {
    const name = word(key);
    const before = `(!|typeof |if \\()[\\w$.?]*${name}\\s*(\\)|;|$|[!=]==? ?["'])`;
    return has(line, `${before}|${name}\\s*(\\?|\\|\\||&&|=[^=]|[!=]==?\\s*(undefined|null))`);
  };

  /** @type {(target: any, key: string, line: number) => void} */
  const checkMissing = (target, key, line) => {
    const isCalled = has(line, `\\.${word(key)}\\s*\\(`);
    if (isArray(target)) {
      if (has(line, `\\[\\s*-\\d`) && key < 0) {
        warn(line, `An array has no index ${key}. Use .at(${key}) to count from its end.`);
      } else if (!isCalled && has(line, `\\.${word(key)}`) && !(key >= 0)) {
        warn(line, `An array has no field ${key}. Its size is length.`);
      }
      return;
    }
    // A key that the line does not spell out is a lookup in a table.
    // Destructuring has the position of the statement before it.
    const unpacks = new RegExp(`(^|[{,])\\s*${word(key)}[^{}]*(\\}\\s*[=)]|$)`);
    const at = has(line, `\\.${word(key)}`) ? line : source.find(unpacks, line, line + 3);
    if (isCalled || !at) return;
    const path = isMessage(target) ? `"${target.type}"` : pathInState(target);
    const name = path ?? pathTo(target, { msg: call.msg });
    if (!name) return;
    const fields = keys(target).length ? `It has ${list(keys(target))}.` : 'It is empty.';
    const isRoutine = isTested(at, key) && (key === 'id' || isWritten(key));
    warn(at, `${name} has no field ${key}. ${fields}`, isRoutine);
  };

  /**
   * Warns if the running line applies `in` to `array`.
   * @type {(array: any[], isLoop: boolean) => void}
   */
  const checkIn = (array, isLoop) => {
    const [line, isDirect] = place();
    if (!isDirect || !has(line, '\\bin\\b') || has(line, '\\bfor\\b') !== isLoop) return;
    const name = pathInState(array) ?? pathTo(array, { msg: call.msg }) ?? 'the array';
    const text = isLoop
      ? `for…in gives the indexes of ${name}, as strings. for…of gives its items.`
      : `"in" looks at the indexes of ${name}. includes() looks at its items.`;
    warn(line, text);
  };

  const traps = {
    get(target, key) {
      if (typeof key === 'string' && !(key in target)) {
        const [line, isDirect] = place();
        if (isDirect && line) checkMissing(target, key, line);
      }
      return target[key];
    },
    set(target, key, value) {
      if (typeof key === 'string') checkStore(target, key, value);
      target[key] = value;
      return true;
    },
    has(target, key) {
      if (isArray(target)) checkIn(target, false);
      return key in target;
    },
    ownKeys(target) {
      if (isArray(target) && target.length) checkIn(target, true);
      return Reflect.ownKeys(target);
    },
  };

  /** Wraps all of a tree at once, so that the program never sees an object and its proxy. */
  const watch = (value) => {
    if (!isObject(value)) return value;
    for (const key of keys(value)) if (isObject(value[key])) value[key] = watch(value[key]);
    const proxy = new Proxy(value, traps);
    targets.set(proxy, value);
    return proxy;
  };

  /** @type {(to: unknown, type: string, fields: any) => void} */
  const checkFields = (to, type, fields) => {
    const [line] = place();
    const paths = undefinedPaths(flawsOf(fields, '')).map((path) => path.slice(1));
    if (paths.length) {
      const verb = paths.length > 1 ? 'are' : 'is';
      const text = `${list(paths)} ${verb} undefined, so "${type}" is sent without`;
      warn(line, `${text} ${paths.length > 1 ? 'them' : 'it'}.`, has(line, '\\bundefined\\b'));
    }
    if (![to].flat().some((name) => source.nodes.includes(name))) return;
    const replaces = (key, value) => fields[key] !== undefined && fields[key] !== value;
    if (isMessage(fields) && (fields.from === call.msg.from || 'id' in fields)) {
      if (!replaces('from', global.me)) return;
      const [first, last] = handlers.find((it) => it.name === type)?.lines ?? [1, 0];
      const text = `Sending replaces from, so the receiver's reply() goes to ${global.me} and not `;
      const advice = `to ${fields.from}. To forward a request, send { request: msg }.`;
      warn(line, text + advice, !source.find(/\b(reply|refuse)\(/, first, last));
      return;
    }
    for (const [key, value] of [['from', global.me], ['type', type]]) {
      if (!replaces(key, value)) continue;
      warn(line, `The field ${key} is reserved, so it arrives as "${value}". Use another name.`);
    }
  };

  /** Warns about a result that looks like an answer. @type {(result: unknown) => void} */
  const checkResult = (result) => {
    const { handler, msg } = call;
    if (result === undefined || call.hasSent || !handler.name || result instanceof Promise) return;
    const line = source.find(/\breturn\s+(?!reply\b|refuse\b|send\b)[^\s;}]/, ...handler.lines);
    const isRequest = !source.nodes.includes(msg.from);
    // An arrow function returns the value of an assignment or of a push by accident.
    if (!line && call.hasStored) return;
    if (!isRequest && (!isObject(result) || isArray(result))) return;
    const text = 'The handler returns a value, which is not sent. To answer, call reply(msg, …).';
    warn(line || handler.lines[0], text);
  };

  /** @type {(name: string | null, run: Function) => Function} */
  const watched = (name, run) => {
    if (typeof run !== 'function') return run;
    const handler = { name, run, lines: linesOf(run) };
    handlers.push(handler);
    return (msg) => {
      [global.disk, global.memory] = [watch(global.disk), watch(global.memory)];
      call = shared.call = { handler, msg };
      const result = run(watch(msg));
      checkResult(result);
      shared.checkHidden();
      return result;
    };
  };

  const api = {
    on: (type, run) => on(type, watched(type, run)),
    every: (ms, run) => every(ms, watched(null, run)),
    send(to, type, fields) {
      send(to, type, unwrap(fields));
      call.hasSent = true;
      if (fields) checkFields(to, type, unwrap(fields));
    },
    reply(request, fields) {
      const [msg, own] = [unwrap(request), unwrap(fields)];
      reply(msg, own);
      call.hasSent = true;
      if (!own) return;
      // An echo of the request is no attempt to forward it.
      const isEcho = own.from === msg.from && own.type === msg.type;
      checkFields(isEcho ? [] : msg.from, `${msg.type}_ok`, own);
      if (msg.id !== undefined && own.id !== undefined && own.id !== msg.id) {
        warn(place()[0], "The field id is reserved in a reply, which repeats the request's id.");
      }
    },
    refuse(request) {
      refuse(unwrap(request));
      call.hasSent = true;
    },
  };
  for (const name in api) Object.defineProperty(global, name, { value: api[name] });
  for (const name of ['disk', 'memory']) {
    const { set } = Object.getOwnPropertyDescriptor(global, name);
    const setAndCheck = (value) => {
      set(value);
      if (!call) return;
      call.hasStored = true;
      noteStored(flawsOf(value, name));
    };
    Object.defineProperty(global, name, { set: setAndCheck });
  }

  Object.assign(shared, { handlers, storedFlaws, warn });
};
