// The code editor of the challenges: CodeMirror in a shadow root, because the content security
// policy blocks the <style> element that it would add to the document. xtask bundles this module,
// and page/src/code/editor.rs loads it on demand.

import { acceptCompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import {
  defaultKeymap, history, historyKeymap, indentLess, indentMore, isolateHistory,
} from '@codemirror/commands';
import { javascriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { Annotation, EditorState } from '@codemirror/state';
import { EditorView, keymap, lineNumbers } from '@codemirror/view';
import { completion } from './completion.js';
import { lineMarks, showMarks } from './marks.js';
import { syntax } from './syntax.js';
import { theme } from './theme.js';

/** @typedef {import('./completion.js').Vocabulary} Vocabulary */

/** Tags a change that the page made, and so need not hear of. */
const fromPage = Annotation.define();

const KEYS = [
  // The page starts a test on this key.
  { key: 'Mod-Enter', run: () => true },
  { key: 'Tab', run: acceptCompletion },
  ...closeBracketsKeymap,
  ...defaultKeymap,
  ...historyKeymap,
];

/** The keys that a user presses on the way through the page. */
const PASSING_KEYS = ['Tab', 'Shift', 'Control', 'Alt', 'Meta', 'CapsLock'];

const ATTRIBUTES = {
  'aria-label': 'Your code. Press Escape and then Tab to leave the editor.',
  // Makes the scrolling area reachable by keyboard in the eyes of accessibility checkers.
  tabindex: '0',
};

/**
 * Keeps keys from the page's shortcuts, except those for the search and the test.
 * @param {KeyboardEvent} event
 */
function claimKey(event) {
  const isCommand = event.ctrlKey || event.metaKey;
  if (!isCommand || !['Enter', 'k'].includes(event.key)) event.stopPropagation();
}

/** An editor inside an element of the page. */
export class Editor {
  #view;
  #extensions;
  /** Whether Tab indents. It moves the focus until the user works here, and again after Escape. */
  #isEditing = false;
  /** Keeps the cursor in view when the editor shrinks, as it does above an on-screen keyboard. */
  #resizes = new ResizeObserver(() => {
    const view = this.#view;
    if (view.hasFocus) view.dispatch({ scrollIntoView: true });
  });

  /**
   * @param {HTMLElement} host
   * @param {string} vocabulary a {@link Vocabulary} as JSON
   * @param {(text: string) => void} onEdit called after each change by the user
   */
  constructor(host, vocabulary, onEdit) {
    const words = JSON.parse(vocabulary);
    const root = host.attachShadow({ mode: 'open' });
    host.addEventListener('keydown', claimKey);
    host.addEventListener('keydown', ({ key }) => {
      if (!PASSING_KEYS.includes(key)) this.#isEditing = key !== 'Escape';
    });
    for (const name of ['pointerdown', 'input']) {
      host.addEventListener(name, () => { this.#isEditing = true; });
    }
    // A switch to another window leaves the editor as the active element.
    host.addEventListener('focusout', () => { this.#isEditing &&= !!root.activeElement; });
    const whileEditing = (command) => (view) => this.#isEditing && command(view);
    this.#extensions = [
      javascriptLanguage,
      syntax(words.api.map(({ name }) => name)),
      completion(words),
      lineNumbers(),
      lineMarks,
      history(),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      keymap.of(KEYS),
      keymap.of([{ key: 'Tab', run: whileEditing(indentMore), shift: whileEditing(indentLess) }]),
      // The page shows the way out over the last line.
      EditorView.scrollMargins.of(() => ({ bottom: 24 })),
      theme,
      EditorView.lineWrapping,
      EditorView.contentAttributes.of(ATTRIBUTES),
      EditorView.updateListener.of(({ docChanged, transactions, state }) => {
        if (docChanged && !transactions.some((it) => it.annotation(fromPage))) {
          onEdit(state.doc.toString());
        }
      }),
    ];
    this.#view = new EditorView({ root, parent: root });
    this.#resizes.observe(host);
  }

  /**
   * Shows another document, with an empty undo history.
   * @param {string} text
   * @param {'editable' | 'read-only'} access
   */
  open(text, access) {
    const readOnly = EditorState.readOnly.of(access === 'read-only');
    const extensions = [this.#extensions, readOnly];
    this.#view.setState(EditorState.create({ doc: text, extensions }));
  }

  /**
   * Replaces the text in one step that can be undone.
   * @param {string} text
   */
  replace(text) {
    const changes = { from: 0, to: this.#view.state.doc.length, insert: text };
    this.#view.dispatch({ changes, annotations: [fromPage.of(true), isolateHistory.of('full')] });
  }

  /** @param {string} marks the marks of marks.js, as JSON */
  mark(marks) {
    this.#view.dispatch({ effects: showMarks.of(JSON.parse(marks)) });
  }

  /**
   * Scrolls a line into view, with room for the note under it.
   * @param {number} line
   */
  reveal(line) {
    const effects = EditorView.scrollIntoView(this.#line(line).from, { yMargin: 84 });
    this.#view.dispatch({ effects });
  }

  /**
   * Moves the cursor and the focus to the end of a line.
   * @param {number} line
   */
  goTo(line) {
    this.#view.dispatch({ selection: { anchor: this.#line(line).to } });
    this.reveal(line);
    this.focus();
  }

  /**
   * Takes over the focus from a text area whose cursor is at `position`.
   * @param {number} position
   */
  resume(position) {
    this.#view.dispatch({ selection: { anchor: position }, scrollIntoView: true });
    this.focus();
  }

  /**
   * Types a symbol at the cursor. A tab indents the line.
   * @param {string} symbol
   */
  insert(symbol) {
    const view = this.#view;
    if (symbol === '\t') indentMore(view);
    else if (!view.state.readOnly) view.dispatch(view.state.replaceSelection(symbol));
    this.focus();
  }

  focus() {
    this.#view.focus();
  }

  destroy() {
    this.#resizes.disconnect();
    this.#view.destroy();
  }

  /** @param {number} number */
  #line(number) {
    const { doc } = this.#view.state;
    return doc.line(Math.min(Math.max(number, 1), doc.lines));
  }
}
