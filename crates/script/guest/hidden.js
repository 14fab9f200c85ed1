// Warns when a handler changes state that api.js cannot freeze: the variables of a closure, what
// they hold, private fields and generators. The next handler starts without the change.
// source.js describes `shared`.

(shared) => {
  const { hiddenSlots, linesOf, place, source, word, handlers, warn } = shared;
  const { eval: evaluate, Map, Set, RegExp } = globalThis;
  const { getOwnPropertyDescriptor, getPrototypeOf, isFrozen } = Object;
  const LOST = 'but only disk and memory last from one handler to the next.';

  /**
   * The things that can change, with their slots after the top level. `name` is the variable that
   * leads to one, and `line` is the first line of the function that uses that variable.
   * @type {{ holder: object, name: string, line: number, slots: [unknown, unknown][] }[]}
   */
  const holders = [];
  /** The name of each object that the top level left behind. @type {Map<object, string>} */
  const names = new Map();

  /** @param {object} holder */
  const ownSlots = (holder) => {
    if (holder instanceof Map || holder instanceof Set) return [...holder.entries()];
    return Reflect.ownKeys(holder).map((key) => {
      const { value, get } = getOwnPropertyDescriptor(holder, key);
      return [key, get ?? value];
    });
  };
  /** Returns the slots that can change. @param {object} holder */
  const openSlots = (holder) =>
    [...hiddenSlots(holder), ...(isFrozen(holder) ? [] : ownSlots(holder))];

  /** @type {(holder: any, name: string, line: number) => void} */
  const collect = (holder, name, line) => {
    if (Object(holder) !== holder || names.has(holder)) return;
    const hidden = hiddenSlots(holder);
    if (!hidden || holder instanceof RegExp || holder === globalThis) return;
    names.set(holder, name);
    const usedAt = typeof holder === 'function' ? linesOf(holder)[0] : line;
    const slots = openSlots(holder);
    if (slots.length || !isFrozen(holder)) holders.push({ holder, name, line: usedAt, slots });
    for (const [key, value] of hidden) collect(value, key, usedAt);
    for (const [, value] of ownSlots(holder)) collect(value, name, usedAt);
    const type = getPrototypeOf(holder)?.constructor;
    if (typeof type === 'function') collect(type, name, usedAt);
  };

  /** Returns the declaration of `name` that is nearest above `line`, or else its first mention. */
  const declaration = (/** @type {string} */ name, /** @type {number} */ line) => {
    const declares = new RegExp(`\\b(let|var|const)\\b.*${word(name)}`);
    const above = source.code.slice(0, line).findLastIndex((text) => declares.test(text)) + 1;
    return above || source.find(declares) || source.find(new RegExp(word(name))) || line;
  };

  const [, seal] = shared.hooks;
  /** @type {(bindings: Record<string, boolean>, text: string) => void} */
  shared.hooks[1] = (bindings, text) => {
    seal(bindings, text);
    shared.constants = Object.keys(bindings);
    for (const name of shared.constants) collect(evaluate(name), name, 0);
    for (const { run } of handlers) collect(run, 'The handler', 0);
  };

  shared.checkHidden = () => {
    for (const { holder, name, line, slots } of holders) {
      const now = openSlots(holder);
      const index = now.findIndex(([, value], i) => !Object.is(value, slots[i]?.[1]));
      if (index < 0 && now.length === slots.length) continue;
      const changed = hiddenSlots(holder)[index]?.[0] ?? name;
      warn(declaration(changed, line), `${changed} changes, ${LOST}`);
    }
  };

  const generators = getPrototypeOf(function* () {}).prototype;
  const { next } = generators;
  generators.next = function (value) {
    if (names.has(this)) warn(place()[0], `${names.get(this)} advances, ${LOST}`);
    return next.call(this, value);
  };
};
