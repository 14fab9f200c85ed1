// The styles of the code editor. They use the page's variables, which reach into the shadow root,
// so the editor follows the light and the dark theme.

import { EditorView } from '@codemirror/view';

/** Width of the line numbers. Marks reach under them, so that a line and its note are one band. */
const GUTTER = 'var(--gutter)';

/**
 * Returns the styles of a marked line or note.
 * @param {string} bar the color of the bar at the left edge
 * @param {string} background
 */
const band = (bar, background) => ({
  background: `linear-gradient(90deg, ${bar} 3px, ${background} 3px)`,
});

export const theme = EditorView.theme({
  '&': { height: '100%', color: 'var(--ink)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { font: 'inherit', scrollbarWidth: 'thin' },
  '.cm-content': {
    marginLeft: `calc(-1 * ${GUTTER})`, padding: '10px 0 26px', caretColor: 'var(--ink)',
  },
  '.cm-line': {
    padding: `0 12px 0 calc(${GUTTER} + var(--hang, 0px))`,
    textIndent: 'calc(-1 * var(--hang, 0px))',
  },
  '.cm-gutters': {
    width: GUTTER, border: '0 !important', background: 'none', color: 'var(--soft)',
  },
  '.cm-lineNumbers': { width: '100%' },
  '.cm-lineNumbers .cm-gutterElement': { position: 'relative', padding: '0 12px 0 0' },
  '.cm-api': { color: 'var(--request)', fontWeight: '700' },
  '&.cm-focused .cm-matchingBracket': { background: 'var(--line)' },

  '.cm-content .cm-handler': band('var(--group-1)', 'transparent'),
  '.cm-content .cm-effect': band('var(--accent)', 'var(--accent-bg)'),
  '.cm-content .cm-warning': band('var(--warn)', 'var(--warn-bg)'),
  '.cm-content .cm-error': band('var(--bad)', 'var(--bad-bg)'),
  '.cm-gutterElement.cm-effect, .cm-note.cm-effect': { color: 'var(--accent)', fontWeight: '650' },
  '.cm-gutterElement.cm-warning, .cm-note.cm-warning': { color: 'var(--warn)' },
  '.cm-gutterElement.cm-error, .cm-note.cm-error': { color: 'var(--bad)', fontWeight: '650' },
  '.cm-gutterElement.cm-edited': { color: 'var(--warn)', fontWeight: '650' },
  '.cm-gutterElement.cm-edited::after': {
    content: '""', position: 'absolute', top: '8px', right: '4px', width: '5px', height: '5px',
    borderRadius: '3px', background: 'currentColor',
  },
  '.cm-note': {
    padding: `0 12px 5px calc(${GUTTER} + 15px)`,
    font: '13px/19px var(--sans)', whiteSpace: 'normal',
  },
  '.cm-note.cm-effect::before': { content: '"→"', marginRight: '6px' },
  '.cm-note > ::before': { content: 'attr(data-text)' },
  '.cm-note code': { font: '12.5px var(--mono)' },

  '.cm-tooltip': {
    border: '1px solid var(--edge)', borderRadius: '8px', background: 'var(--panel)',
    color: 'var(--ink)', boxShadow: 'var(--shadow)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': {
    padding: '4px', font: 'inherit', minWidth: '180px',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '4px 8px', borderRadius: '5px' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]': {
    background: 'var(--accent-bg)', color: 'var(--accent)',
  },
  '.cm-completionMatchedText': { fontWeight: '700', textDecorationLine: 'none' },
  '.cm-completionDetail': { margin: '0', color: 'var(--soft)', fontStyle: 'normal' },
  '.cm-tooltip.cm-completionInfo': { padding: '6px 10px', font: '13px/19px var(--sans)' },
});
