// Completion in the code editor: the API, local names, and fields of `disk`, `memory` and `msg`.

import { autocompletion, completeFromList, ifNotIn } from '@codemirror/autocomplete';
import { javascriptLanguage, localCompletionSource } from '@codemirror/lang-javascript';
import { syntaxTree } from '@codemirror/language';

/**
 * @typedef {object} Vocabulary
 * @property {{name: string, signature: string, help: string}[]} api
 * @property {string[]} fields the fields of the challenge's requests
 */
/** @typedef {import('@codemirror/autocomplete').CompletionContext} Context */
/** @typedef {import('@codemirror/state').EditorState} State */

const NOT_CODE = ['String', 'TemplateString', 'LineComment', 'BlockComment', 'RegExp'];
const NOT_A_USE = [
  ...NOT_CODE, 'VariableDefinition', 'PropertyDefinition', 'PropertyName', '.', '?.',
];
/** The help for the fields that the lab puts into a message. */
const MESSAGE_FIELDS = new Map([
  ['from', 'The sender’s name'],
  ['type', 'The message’s type'],
  ['id', 'The sender’s mark, which a reply repeats'],
]);

/**
 * Returns the keys of the object that the top level assigns to `owner`.
 * @param {State} state
 * @param {string} owner
 */
function declaredFields(state, owner) {
  const text = (node) => state.sliceDoc(node.from, node.to);
  return syntaxTree(state).topNode.getChildren('ExpressionStatement')
    .map((statement) => statement.getChild('AssignmentExpression'))
    .filter((assignment) => assignment && text(assignment.firstChild) === owner)
    .flatMap((assignment) => assignment.getChild('ObjectExpression')?.getChildren('Property') ?? [])
    .flatMap((property) => property.getChildren('PropertyDefinition').map(text));
}

/**
 * Completes a field after `disk.`, `memory.` or `msg.`.
 * @param {Context} context
 * @param {string[]} requestFields
 */
function completeField(context, requestFields) {
  const typed = context.matchBefore(/\b(disk|memory|msg)\.\w*/);
  if (!typed) return null;
  const [owner] = typed.text.split('.');
  const { state, pos } = context;
  const used = [...state.doc.toString().matchAll(new RegExp(`\\b${owner}\\.(\\w+)`, 'g'))]
    .filter(({ index, 0: whole }) => pos < index || pos > index + whole.length)
    .map(([, field]) => field);
  const isMessage = owner === 'msg';
  const known =
    isMessage ? [...MESSAGE_FIELDS.keys(), ...requestFields] : declaredFields(state, owner);
  const options = [...new Set([...known, ...used])]
    .map((label) => ({ label, info: isMessage ? MESSAGE_FIELDS.get(label) : undefined }));
  return { from: typed.from + owner.length + 1, options, validFor: /^\w*$/ };
}

/**
 * Returns the extension that completes names.
 * @param {Vocabulary} vocabulary
 */
export function completion({ api, fields }) {
  const options = api.map(({ name, signature, help }) => ({
    label: name,
    detail: signature.slice(name.length),
    info: help,
    boost: 1,
  }));
  const sources = [
    ifNotIn(NOT_A_USE, completeFromList(options)),
    ifNotIn(NOT_CODE, (context) => completeField(context, fields)),
    localCompletionSource,
  ];
  return [
    autocompletion({ icons: false }),
    sources.map((autocomplete) => javascriptLanguage.data.of({ autocomplete })),
  ];
}
