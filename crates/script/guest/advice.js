// Explains an error of a watched program: finds the line of the slip, and says what to write
// instead. source.js describes `shared`.

/** @typedef {[number, string] | undefined} Advice A line, or 0 to keep the error's, and a text. */

(shared) => {
  const { place, source, word, handlers, storedFlaws } = shared;
  const { Error, RegExp, SyntaxError } = globalThis;

  /** Returns the advice for each name in the keys of `table`. @param {object} table */
  const byName = (table) => {
    const entries = Object.entries(table);
    return new Map(entries.flatMap(([names, text]) => names.split(' ').map((it) => [it, text])));
  };

  const GLOBALS = byName({
    True: 'Write true.',
    False: 'Write false.',
    'None nil NULL': 'Write null.',
    not: 'Write ! for "not".',
    pass: 'An empty block is {}.',
    assert: 'Use console.assert().',
    'self window global localStorage sessionStorage': 'Keep state in disk or memory.',
    'clearTimeout clearInterval': 'Use cancel() for a timer from after().',
    'setImmediate queueMicrotask requestAnimationFrame sleep': 'Use after().',
    performance: 'Use now().',
    crypto: 'Use random(n), or me with a counter on disk for a unique name.',
    'fetch XMLHttpRequest WebSocket broadcast': 'Use send().',
    'require module exports process document Buffer': 'The code is one file, with only the API.',
    'TextEncoder TextDecoder btoa atob URL Intl Proxy WeakRef BigInt ArrayBuffer Uint8Array':
      'The engine does not have it. Use plain objects, arrays, strings and numbers.',
    msg: 'A handler gets it as a parameter: (msg) => { … }.',
  });

  /** Names that mean a function only if they are called. */
  const FUNCTIONS = byName({
    len: 'Write list.length, or Object.keys(object).length.',
    'print println printf alert': 'Use log().',
    range: 'Count with for (let i = 0; i < n; i++).',
    str: 'Use String().',
    'int float': 'Use Number(), and Math.floor() to round down.',
    'min max abs round': 'It is a function of Math, as in Math.max(a, b).',
    sum: 'Use list.reduce((a, b) => a + b, 0).',
    sorted: 'Use list.toSorted((a, b) => a - b).',
    enumerate: 'Use list.entries().',
    'list set': 'Use an array: [].',
    dict: 'Use an object: {}.',
    time: 'Use now().',
  });

  const METHODS = byName({
    'append add': 'An array has push(), and a Map has set().',
    'index find_index': 'An array has indexOf().',
    extend: 'An array has push(...items).',
    'remove insert discard delete': 'An array has splice(). For an object, use delete.',
    'contains has': 'An array has includes(). For an object, write key in object.',
    'len length size': 'Write length, or size for a Set or a Map, without parentheses.',
    get: 'For an object, write object[key] ?? fallback.',
    'set put': 'For an object, write object[key] = value.',
    setdefault: 'Write object[key] ??= value.',
    'items entries': 'For an object, use Object.entries().',
    keys: 'For an object, use Object.keys().',
    values: 'For an object, use Object.values().',
    update: 'Use Object.assign().',
    copy: 'Use structuredClone().',
    clear: 'Assign [] or {} instead.',
    popleft: 'An array has shift().',
    'lower upper strip': 'A string has toLowerCase(), toUpperCase() and trim().',
    'startswith endswith': 'A string has startsWith() and endsWith().',
    reply: 'Write reply(msg, { … }).',
  });

  /** Code that a syntax error may be about. @type {[RegExp, string][]} */
  const HABITS = [
    [/^\s*#(?![\w$]+\s*[=;(])|#(?![A-Za-z_$])/, 'A comment starts with //, not with #.'],
    [/^\s*def\s/, 'Write function name(a, b) { … } instead of def.'],
    [/\belif\b/, 'Write else if (…) { … } instead of elif.'],
    [/\blambda\b.*:/, 'Write (x) => … instead of lambda.'],
    [/\snot\s+in\s/, 'Write !list.includes(x) or !(key in object) instead of "not in".'],
    [/\sis\s/, 'Write === instead of "is", and !== instead of "is not".'],
    [/[\s)]and[\s(]/, 'Write && instead of "and".'],
    [/[\s)]or[\s(]/, 'Write || instead of "or".'],
    [/\bnot\s/, 'Write ! instead of "not".'],
    [/\bfor\s+[\w$, ]+\sin\s/, 'Write for (const item of list) { … }.'],
    [/^\s*(if|while)\s+[^\s(]/, 'The condition needs parentheses: if (…) { … }.'],
    [/^\s*(if|while|else|try)\b.*:\s*$/, 'A block stands in braces: if (…) { … }.'],
    [/\bf["']/, 'Write `text ${value}` instead of an f-string.'],
    [/^\s*del\s/, 'Write delete instead of del.'],
    [/^\s*(import|export|from \S+ import)\s/, 'The code is one file, without import and export.'],
    [/\bawait\s/, 'A handler cannot wait. Save what you need in memory, and use on().'],
    [/[(,]\s*[\w$]+\s*:\s*\w+(\[\])?\s*\)\s*(=>|\{)/, 'Write JavaScript, without types.'],
  ];

  const LOOKALIKES = byName({
    '“ ” „ ‟ « » ″': '"',
    '‘ ’ ‚ ‛ ´ ′': "'",
    '‐ ‑ ‒ – — −': '-',
    '× ∗': '*',
    '÷': '/',
    '≤': '<=',
    '≥': '>=',
    '≠': '!==',
    '⇒ →': '=>',
    '\u037e': ';',
  });
  const UNUSUAL = /[^\s -~]/;
  // Unicode classes are slow to compile, so these wait until a text has an unusual character.
  const invisible = () => new RegExp('[\\p{Cf}\\p{Cc}\\p{Mn}\\u2800]', 'u');
  const stray = () => new RegExp('[^\\s -~\\p{L}]', 'u');

  /** @param {string} character */
  const codeOf = (character) =>
    `U+${character.codePointAt(0).toString(16).toUpperCase().padStart(4, '0')}`;

  /** @param {number} line @returns {Advice} */
  const strayCharacter = (line) => {
    const found = UNUSUAL.test(source.codeAt(line)) && stray().exec(source.codeAt(line));
    if (!found) return undefined;
    const [character] = found;
    if (invisible().test(character)) {
      const where = `in column ${found.index + 1}`;
      return [line, `There is an invisible character (${codeOf(character)}) ${where}. Delete it.`];
    }
    const plain = LOOKALIKES.get(character) ?? character.normalize('NFKC');
    const remedy = /^[ -~]+$/.test(plain) ? `Replace it with ${plain}` : 'Delete it';
    const text = `The character ${character} (${codeOf(character)}) is not JavaScript.`;
    return [line, `${text} ${remedy} here and wherever else it is outside a string.`];
  };

  /** @returns {Advice} */
  const fence = () => {
    const text = source.lines.join('\n').replace(/\/\*[^]*?\*\//g, (it) => it.replace(/.+/g, ''));
    const line = text.split('\n').findIndex((it) => /^\s*(```|~~~)/.test(it)) + 1;
    const advice = 'Delete the lines with ``` or ~~~, and any text before and after the code.';
    return line ? [line, `This is a Markdown fence, not JavaScript. ${advice}`] : undefined;
  };

  /** @type {(message: string, line: number) => Advice} */
  const syntax = (message, line) => {
    // A `#word` parses as a private name, and fails only at the next token.
    for (const at of [line, line - 1]) {
      const habit = HABITS.slice(0, at === line ? undefined : 1).find(([pattern]) =>
        pattern.test(source.codeAt(at)));
      if (habit) return [at, `SyntaxError: ${habit[1]}`];
    }
    const isComment = /#|private/.test(message) && source.find(/(?<![.\w])#/, line, line);
    return isComment ? [line, `${message}. ${HABITS[0][1]}`] : undefined;
  };

  /** @type {(message: string, name: string, line: number) => Advice} */
  const undefinedName = (message, name, line) => {
    const assigns = new RegExp(`(?<!\\.)${word(name)}\\s*(=[^=>]|\\s(of|in)\\s)`);
    const declare = shared.call ? `Declare it with let, or use memory.${name} if it must last.`
      : `Declare it with const, or use disk.${name} or memory.${name} if it changes.`;
    if (source.find(assigns, line, line)) return [0, `${message}. ${declare}`];
    const owner = ['disk', 'memory'].find((it) => Object.hasOwn(Object(globalThis[it]), name));
    const isCalled = source.find(new RegExp(`${word(name)}(\\.time)?\\s*\\(`), line, line);
    const habit = GLOBALS.get(name) ?? (isCalled ? FUNCTIONS.get(name) : undefined);
    const advice = owner ? `Write ${owner}.${name}.` : habit;
    return advice && [0, `${message}. ${advice}`];
  };

  /**
   * Returns the offset in the code of a column that is counted in bytes.
   * @type {(line: number, column: number) => number}
   */
  const offsetOf = (line, column) => {
    let length = 0;
    for (let bytes = 1; bytes < column; length++) {
      const unit = source.lines[line - 1].charCodeAt(length);
      bytes += unit < 0x80 ? 1 : unit < 0x800 || (unit >= 0xd800 && unit < 0xe000) ? 2 : 3;
    }
    return source.code.slice(0, line - 1).reduce((sum, text) => sum + text.length + 1, length);
  };

  /**
   * Returns the offset of the `(` of each call that ends after `start`, in the order in which they
   * run. Functions that begin after `start` are left out.
   * @type {(code: string, start: number) => number[]}
   */
  const callsAfter = (code, start) => {
    const [open, calls] = [[], []];
    let functionDepth = Infinity;
    for (const { 0: token, index } of code.matchAll(/[()]|=>|\bfunction\b/g)) {
      if (token === '(') open.push(index);
      const at = token === ')' && open.pop();
      if (index < start || token === '(') continue;
      if (token !== ')') functionDepth = Math.min(functionDepth, open.length);
      if (open.length >= functionDepth) continue;
      functionDepth = Infinity;
      const before = code.slice(Math.max(at - 40, 0), at).trimEnd();
      const isGroup = /(^|[^\w$)\].]|\b(if|for|while|switch|return|typeof|of|in))$/.test(before);
      if (!isGroup) calls.push(at);
    }
    return calls;
  };

  /** @type {(place: [number, boolean, number, number]) => Advice} */
  const notAFunction = ([line, isDirect, column, finished]) => {
    const code = source.code.join('\n');
    const at = callsAfter(code, offsetOf(line, column))[finished];
    if (at === undefined) return undefined;
    const before = code.slice(0, at).trimEnd();
    if (code.slice(before.length, at).includes('\n')) {
      const text = 'The ( that starts this line calls the value above it, which is not a function.';
      return [code.slice(0, at).split('\n').length, `${text} Put a semicolon between them.`];
    }
    const callLine = before.split('\n').length;
    const name = /[\w$.?#]*$/.exec(before.slice(-80))[0].replace(/^[.?]+/, '');
    if (!name) return [callLine, 'TypeError: The value before the ( is not a function.'];
    if (!isDirect) return [callLine, `TypeError: ${name}() needs a function as its argument.`];
    const advice = METHODS.get(/\.(\w+)$/.exec(before.slice(-40))?.[1]);
    return [callLine, `TypeError: ${name} is not a function.${advice ? ` ${advice}` : ''}`];
  };

  /** @type {(message: string, line: number) => Advice} */
  const frozen = (message, line) => {
    // An assignment has the position of its value, which may be on a later line.
    let first = line;
    while (/([,([=]|[=(,:]\s*\{)\s*$/.test(source.codeAt(first - 1))) first--;
    const MEMBERS = '(\\.[\\w$]+|\\[[^\\]]*\\])*';
    const ASSIGNS = '\\s*(([-+*/%]|\\?\\?|\\|\\||&&)?=(?![=>])|\\+\\+|--)';
    const MUTATES = '\\.(push|pop|shift|unshift|splice|sort|reverse|fill)\\(';
    /** @type {(name: string, members: string, change: string) => number} */
    const changes = (name, members, change) => {
      const target = `(?<!\\.)${word(name)}${members}`;
      const pattern = `${target}(${change})|(delete |\\+\\+|--|Object\\.assign\\()${target}`;
      return source.find(new RegExp(pattern), first, line);
    };
    const constants = shared.constants ?? [];
    const [, assigned] = /'(.*)' is read-only/.exec(message) ?? [];
    if (assigned && changes(assigned, '', ASSIGNS)) {
      const declares = (/** @type {string} */ before) =>
        new RegExp(`${before}const\\s[^=;]*${word(assigned)}`);
      const isLocal = source.find(declares('\\('), first, line)
        || (shared.call && source.find(declares('\\b'), shared.call.handler.lines[0], line))
        || (shared.call && !constants.includes(assigned) && source.find(declares('\\b')));
      if (!isLocal && assigned in globalThis && !constants.includes(assigned)) {
        return [0, `${assigned} belongs to the API and cannot change. Use another name.`];
      }
      const remedy = !isLocal && (constants.includes(assigned) || !shared.call)
        ? `Keep it in disk.${assigned} or memory.${assigned}.` : 'Declare it with let.';
      return [0, `${assigned} is a constant and cannot change. ${remedy}`];
    }
    const isChanged = (/** @type {string} */ name) =>
      changes(name, `(?!${ASSIGNS})${MEMBERS}`, `${ASSIGNS}|${MUTATES}`);
    const names = ['peers', 'nodes'].find(isChanged);
    if (names) return [0, `${names} cannot change. Change a copy, such as [...${names}].`];
    const constant = constants.find(isChanged);
    if (constant) {
      const remedy = `Keep what changes in disk.${constant} or memory.${constant}.`;
      const text = `${constant} is a top-level constant, so it is frozen. ${remedy}`;
      return [isChanged(constant), text];
    }
    const rule = 'Top-level constants, nodes and peers are frozen, also under another name.';
    return [0, `${message}. ${rule} Change a copy, or keep the value in disk or memory.`];
  };

  /**
   * Finds the line that stored a value that cannot be saved.
   * @type {(message: string) => Advice}
   */
  const unsaved = (message) => {
    const [path] = message.split(' is ');
    const leaf = (/** @type {string} */ text) => text.split('.').findLast((key) => !(key >= 0));
    const stored = storedFlaws.findLast((flaw) => flaw.path === path)
      ?? storedFlaws.findLast((flaw) => leaf(flaw.path) === leaf(path));
    const mentions = (/** @type {string} */ name, /** @type {number} */ first) => {
      const pattern = new RegExp(`${word(name)}["']?\\s*(:|[-+*/]?=[^=]|\\+\\+|\\[|\\.push)`);
      if (shared.call) return source.find(pattern, ...shared.call.handler.lines);
      return source.find(pattern, first);
    };
    const root = mentions(path.split('.')[0], 1);
    const line = stored?.line ?? (mentions(leaf(path), root || 1) || root);
    const isInfinity = message.includes('infinite') && source.codeAt(line).includes('Infinity');
    return [line, isInfinity ? `${message} Use null or Number.MAX_SAFE_INTEGER.` : message];
  };

  /**
   * Finds the line that sent a message that has no handler.
   * @type {(message: string, type: string) => Advice}
   */
  const unhandled = (message, type) => {
    const hidden = handlers.find(({ name }) =>
      UNUSUAL.test(name) && name.split(invisible()).join('') === type);
    if (hidden) {
      const character = codeOf(invisible().exec(hidden.name)[0]);
      return [hidden.lines[0], `"${type}" has an invisible character (${character}). Delete it.`];
    }
    const asked = type.replace(/(_ok)+$/, '');
    const sends = (/** @type {string} */ name, /** @type {string} */ fields) =>
      new RegExp(`\\bsend\\(.*["'\`]${name}["'\`]${fields}`);
    /** @param {RegExp} pattern */
    const linesWith = (pattern) => source.lines.flatMap((text, index) =>
      (pattern.test(text) && source.codeAt(index + 1).includes('send') ? [index + 1] : []));
    const parameters = handlers.map(({ run }) => /^(?:function[^(]*)?\(?([\w$]+)/.exec(run)?.[1]);
    const names = ['msg', ...parameters].filter(Boolean).join('|');
    const whole = `\\s*,\\s*(\\{\\s*\\.\\.\\.)?(${names})\\s*[,})]`;
    const [forward] = linesWith(sends(type === 'refused' ? '\\w+' : word(asked), whole));
    if (type === 'refused') {
      // Any send may have caused the refusal, so the advice about forwarding is only a possibility.
      const advice = ' To forward a request instead, send it as { request: msg }.';
      return [source.find(/\brefuse\(/), `${message}${forward ? advice : ''}`];
    }
    if (forward && asked !== type) {
      const cause = `There is no handler for "${type}". Sending a whole message replaces its from,`;
      const remedy = 'To forward a request, write send(to, "forward", { request: msg }). Its '
        + 'handler answers with reply(msg.request, { … }).';
      return [forward, `${cause} so the answer comes back to the sender. ${remedy}`];
    }
    const answering = handlers.find(({ name }) => `${name}_ok` === type);
    const replies = answering && source.find(/\breply\(/, ...answering.lines);
    if (replies && type.endsWith('_ok_ok')) {
      const cause = `reply() answers the answer "${answering.name}", so it sends "${type}".`;
      return [replies, `${cause} To answer the client, keep its request and reply to that.`];
    }
    const senders = linesWith(sends(word(type), ''));
    return [replies || (senders.length === 1 ? senders[0] : 0), message];
  };

  // The frames are gone by the time that an error is caught.
  Error.prepareStackTrace = (error, [site]) =>
    (error instanceof SyntaxError && !site?.isNative() ? [site?.getLineNumber()] : place(true));

  /** @param {unknown} error @returns {Advice} */
  shared.hooks[3] = (error) => {
    if (!(error instanceof Error)) return undefined;
    const message = `${error}`.replace(/^Error: /, '');
    const [line] = error.stack;
    const [, name] = /^ReferenceError: (.*) is not defined$/.exec(message) ?? [];
    const [, type] = /^There is no handler for "(.*)" from/.exec(message) ?? [];
    const pasted = !shared.call && !type && fence();
    if (pasted) return pasted;
    if (error instanceof SyntaxError && !shared.call) {
      const habit = syntax(message, line);
      return habit?.[1].includes('#') ? habit : (strayCharacter(line) ?? habit);
    }
    const misspelled = name && UNUSUAL.test(name) && strayCharacter(line);
    if (name) return misspelled || undefinedName(message, name, line);
    if (type) return unhandled(message, type);
    if (message === 'TypeError: not a function') return notAFunction(error.stack);
    if (message.endsWith('not iterable')) {
      return [0, `${message}. To loop over an object, use Object.keys() or Object.entries().`];
    }
    if (/^TypeError: .*(not extensible|read-only|could not delete)/.test(message)) {
      return frozen(message, line);
    }
    const isUnsaved = !line && /^(disk|memory)\b.* is (?!larger)/.test(message);
    return isUnsaved ? unsaved(message) : undefined;
  };
};
