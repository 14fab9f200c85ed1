// Searches a watched program's source. A program is watched only to explain a call that has run
// already, so nothing in this file, watch.js, hidden.js or advice.js can change a run. engine.c
// calls their functions in that order, with one object to which each adds its part.

/**
 * @typedef {object} Shared The natives of diagnosis.h, and the hooks of api.js.
 * @property {Function[]} hooks
 * @property {(...values: (string | number)[]) => void} write Writes each value as a line.
 * @property {(code: Function) => [number, number]} linesOf Returns the first and the last line.
 * @property {(countsCalls?: boolean) => [number, boolean, number, number]} place Returns the
 *   program's running line, whether no built-in function runs inside it, the column in bytes, and
 *   the number of finished calls at that column. That is -1 if the program is not making a call.
 * @property {(holder: object) => [string, unknown][] | null} hiddenSlots Returns the private
 *   fields and the variables of a closure, or null for a function that is not the program's.
 */

/** @param {Shared} shared */
(shared) => {
  const COMMENT_OR_STRING = /\/\/.*|\/\*[^]*?\*\/|(["'])(?:\\.|(?!\1).)*\1|`(?:\\.|[^`\\])*`/g;
  const LISTED_MAX = 8;

  /** @param {string} text */
  const spaces = (text) => text.split('\n').map((line) => ' '.repeat(line.length)).join('\n');

  /** @param {string} text */
  const blank = (text) => {
    if (text[0] === '/') return spaces(text);
    const parts = text.slice(1, -1).split(text[0] === '`' ? /(\$\{[^}]*\})/ : undefined);
    return text[0] + parts.map((part, i) => (i % 2 ? part : spaces(part))).join('') + text[0];
  };

  const source = {
    /** The lines as they are written. @type {string[]} */
    lines: [],
    /** The lines with spaces in place of comments and of the text of strings. @type {string[]} */
    code: [],
    /** The nodes that run the program. @type {string[]} */
    nodes: [],
    /** @param {number} line */
    codeAt: (line) => source.code[line - 1] ?? '',
    /**
     * Returns the first line in a range whose code matches, or 0.
     * @type {(pattern: RegExp, first?: number, last?: number) => number}
     */
    find(pattern, first = 1, last = source.code.length) {
      for (let line = first; line <= last; line++) {
        if (pattern.test(source.codeAt(line))) return line;
      }
      return 0;
    },
  };

  const [configure] = shared.hooks;
  shared.hooks[0] = (/** @type {any[]} */ settings, /** @type {string} */ text) => {
    source.lines = text.split('\n');
    source.code = text.replace(COMMENT_OR_STRING, blank).split('\n');
    source.nodes = settings.slice(2, 2 + settings[1]);
    configure(settings);
  };

  shared.source = source;
  /** Returns the pattern for `name` as a whole word. @param {string} name */
  shared.word = (name) => `(?<![\\w$])${name.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')}(?![\\w$])`;
  /** Returns "a, b and c". @param {string[]} names */
  shared.list = (names) => {
    const rest = names.length - LISTED_MAX;
    const all = rest > 1 ? [...names.slice(0, LISTED_MAX), `${rest} more`] : [...names];
    const last = all.pop();
    return all.length ? `${all.join(', ')} and ${last}` : last;
  };
};
