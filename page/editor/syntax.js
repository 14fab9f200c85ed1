// Highlighting in the code editor, including the names of the API, and the hanging indent of
// wrapped lines.

import { HighlightStyle, syntaxHighlighting, syntaxTree } from '@codemirror/language';
import { Decoration, ViewPlugin } from '@codemirror/view';
import { tags } from '@lezer/highlight';

/** @typedef {import('@codemirror/view').EditorView} View */

const COLORS = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--id0)' },
  { tag: [tags.string, tags.regexp], color: 'var(--id1)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--id2)' },
  { tag: tags.comment, color: 'var(--soft)' },
]);
const API_NAME = Decoration.mark({ class: 'cm-api' });
/** Extra indent of a wrapped line's later rows, in characters. */
const HANG = 2;
/** Maximum indent of those rows, so that they keep some room. */
const INDENT_MAX = 16;

/**
 * Returns an extension that decorates the visible text with the ranges from `find`.
 * @param {(view: View) => import('@codemirror/state').Range<Decoration>[]} find
 */
function decorate(find) {
  const create = (view) => ({
    decorations: Decoration.set(find(view), true),
    update({ docChanged, viewportChanged, startState, state }) {
      if (docChanged || viewportChanged || syntaxTree(startState) !== syntaxTree(state)) {
        this.decorations = Decoration.set(find(view), true);
      }
    },
  });
  return ViewPlugin.define(create, { decorations: (plugin) => plugin.decorations });
}

/**
 * @param {View} view
 * @param {string[]} names
 */
function apiNames({ state, viewport }, names) {
  const found = [];
  const enter = ({ name, from, to }) => {
    if (name === 'VariableName' && names.includes(state.sliceDoc(from, to))) {
      found.push(API_NAME.range(from, to));
    }
  };
  syntaxTree(state).iterate({ ...viewport, enter });
  return found;
}

/** @param {View} view */
function hangingIndents({ state: { doc }, viewport }) {
  const found = [];
  for (let at = viewport.from; at <= viewport.to; at = doc.lineAt(at).to + 1) {
    const { from, text } = doc.lineAt(at);
    const indent = Math.min(text.search(/[^ ]|$/) + HANG, INDENT_MAX);
    found.push(Decoration.line({ attributes: { style: `--hang: ${indent}ch` } }).range(from));
  }
  return found;
}

/**
 * Returns the extensions that color and indent the text.
 * @param {string[]} names the names of the API
 */
export function syntax(names) {
  return [
    syntaxHighlighting(COLORS),
    decorate((view) => apiNames(view, names)),
    decorate(hangingIndents),
  ];
}
