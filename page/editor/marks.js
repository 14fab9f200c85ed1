// The marks in the code editor: the running handler, the lines with an effect, a warning or an
// error, and those edited since the run began. page/src/code/marks.rs chooses them.

import { RangeSet, StateEffect, StateField } from '@codemirror/state';
import {
  Decoration, EditorView, GutterMarker, WidgetType, gutterLineClass,
} from '@codemirror/view';

/**
 * @typedef {object} Mark
 * @property {number} line counted from 1
 * @property {'handler' | 'effect' | 'warning' | 'error' | 'edited'} kind
 * @property {string[]} notes texts under the line, with code between backticks
 */

/** Replaces all marks. Its value is a list of {@link Mark}s. */
export const showMarks = StateEffect.define();

/**
 * A text under a line. It may quote the program's output, so it is never parsed as HTML. The styles
 * draw it from an attribute, because a screen reader would take a text node for a part of the code.
 */
class Note extends WidgetType {
  /**
   * @param {string} kind
   * @param {string} text
   */
  constructor(kind, text) {
    super();
    Object.assign(this, { kind, text });
  }

  /** @param {Note} other */
  eq(other) {
    return other.kind === this.kind && other.text === this.text;
  }

  toDOM() {
    const note = document.createElement('div');
    note.className = `cm-note cm-${this.kind}`;
    note.setAttribute('aria-hidden', 'true');
    this.text.split('`').forEach((text, index) => {
      const piece = document.createElement(index % 2 ? 'code' : 'span');
      piece.dataset.text = text;
      note.append(piece);
    });
    return note;
  }
}

class NumberClass extends GutterMarker {
  /** @param {string} kind */
  constructor(kind) {
    super();
    this.elementClass = `cm-${kind}`;
  }
}

/**
 * @param {import('@codemirror/state').Text} doc
 * @param {Mark[]} marks
 */
function place(doc, marks) {
  const [text, numbers] = [[], []];
  for (const { line, kind, notes } of marks.filter((it) => it.line >= 1 && it.line <= doc.lines)) {
    const { from, to } = doc.line(line);
    numbers.push(new NumberClass(kind).range(from));
    text.push(Decoration.line({ class: `cm-${kind}` }).range(from));
    for (const note of notes) {
      const widget = new Note(kind, note);
      text.push(Decoration.widget({ widget, block: true, side: 1 }).range(to));
    }
  }
  return { text: Decoration.set(text, true), numbers: RangeSet.of(numbers, true) };
}

/** The extension that shows the marks. They follow an edit until the page replaces them. */
export const lineMarks = StateField.define({
  create: ({ doc }) => place(doc, []),
  update({ text, numbers }, { effects, changes, newDoc }) {
    const effect = effects.find((it) => it.is(showMarks));
    if (effect) return place(newDoc, effect.value);
    return { text: text.map(changes), numbers: numbers.map(changes) };
  },
  provide: (field) => [
    EditorView.decorations.from(field, ({ text }) => text),
    gutterLineClass.from(field, ({ numbers }) => numbers),
  ],
});
