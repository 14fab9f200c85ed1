// The search dialog: a combobox with its results in groups. static/search-button.js loads this
// module on first use. It needs no engine, so it also works on the home page and the static pages.

// Takes over this module's query string, which differs on each retry of a failed download.
const matching = import(`./search-match.js${new URL(import.meta.url).search}`);

/** @typedef {import('./search-corpus.js').Entry} Entry */
/** @typedef {import('./search-rules.js').Result} Result */
/** @typedef {import('./search-words.js').Matches} Matches */

const GROUPS = {
  missing: 'Not covered', term: 'Glossary', setting: 'Settings',
  pattern: 'Patterns', summary: 'Summaries', part: 'Story parts',
  experiment: 'Experiments', exercise: 'Exercises', question: 'Interview', guide: 'Guide',
  comparison: 'Comparisons', code: 'Pseudocode', challenge: 'Write it yourself', scene: 'In a scene',
};
// Number of results that a group shows before "Show more".
const GROUP_SIZE = 2;
// Number of frames that the page takes to replace one run's text with another's.
const ARRIVAL_FRAMES = 8;
// A static page is a file beside the lab.
const LAB = document.body.matches('.document') ? './index.html' : '';

// The dialog is a sibling of <body>, because the engine empties <body> when it starts.
const dialog = document.createElement('dialog');
dialog.className = 'search-dialog';
dialog.setAttribute('aria-label', 'Search');
dialog.innerHTML = `
  <div class="search-field">
    <input type="text" role="combobox" aria-label="Search" aria-autocomplete="list"
      aria-controls="search-results" aria-expanded="false" autocomplete="off" autocapitalize="off"
      spellcheck="false" enterkeyhint="go" maxlength="100"
      placeholder="Search for a term, such as quorum or split brain">
    <button class="button small bare"><span>Close</span> <kbd>Esc</kbd></button>
  </div>
  <p class="search-message" hidden><span></span> <button class="button small">Try again</button></p>
  <div id="search-results" role="listbox" aria-label="Results" tabindex="-1" hidden></div>
  <div class="search-foot">
    <span aria-hidden="true"><kbd>↑</kbd><kbd>↓</kbd> Choose <kbd>Enter</kbd> Open</span>
    <p role="status"></p>
  </div>`;
const [input, closeButton, message, retryButton, list, status] = [
  'input', '.search-field button', '.search-message', '.search-message button', '[role=listbox]', '[role=status]',
].map((css) => dialog.querySelector(css));
input.before(document.querySelector('.search-button .icon').cloneNode(true));

/** @type {import('./search-match.js').Index | null} */
let index = null;
/** @type {Promise<void> | null} */
let loading = null;
/** @type {Element | null} */
let opener = null;
/** @type {Set<string>} The kinds whose groups show all their results. */
const expanded = new Set();

loadIndex();
const [{ highlight, snippet }] = await Promise.all([matching, loadStyles()]);
document.documentElement.append(dialog);

/** @returns {Promise<Event>} */
function loadStyles() {
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: './search-dialog.css' });
  document.head.append(link);
  return new Promise((onload, onerror) => Object.assign(link, { onload, onerror }));
}

/** @returns {Promise<Entry[]>} */
async function fetchEntries() {
  // A development build has no index file, so its engine builds the index (page/src/search_index.rs).
  if (window.searchIndex) return JSON.parse(window.searchIndex());
  return (await fetch('./search-index.json')).json();
}

/** Loads the index unless it is on its way, and then shows the results or the failure. */
function loadIndex() {
  if (loading) return;
  say('Loading the index…');
  loading = Promise.all([matching, fetchEntries()]).then(
    ([{ Index }, entries]) => {
      index = new Index(entries);
      if (dialog.open) render();
    },
    () => {
      loading = null;
      say('The search index did not arrive.');
      retryButton.hidden = false;
    },
  );
}

/** @param {string} text A message above the results, or '' for none. */
function say(text) {
  message.firstChild.textContent = text;
  status.textContent = text;
  status.className = text ? 'hidden' : '';
  message.hidden = !text;
  retryButton.hidden = true;
}

/**
 * Opens the dialog.
 * @param {Element | null} from The element that gets the focus back.
 * @param {() => string} typed Returns the text that was typed while the dialog was loading.
 */
export function open(from, typed) {
  if (dialog.open) return input.select();
  opener = from;
  // The home page's search box turns into the dialog.
  const box = document.querySelector('.way-in .search-button')?.getBoundingClientRect();
  dialog.style.setProperty('--top', box?.top > 0 ? `${box.top - 4}px` : '');
  input.value = typed();
  dialog.showModal();
  input.focus();
  // WebKit leaves the caret before the text.
  input.setSelectionRange(input.value.length, input.value.length);
  update();
}

function update() {
  expanded.clear();
  if (index) render();
  else loadIndex();
}

/** @type {(parent: Element, name: string, attributes?: Record<string, string>) => HTMLElement} */
function add(parent, name, attributes = {}) {
  const element = parent.appendChild(document.createElement(name));
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
  return element;
}

/** @type {(parent: Element, text: string, query: Matches[]) => void} */
function addText(parent, text, query) {
  for (const [piece, isMatch] of highlight(text, query)) (isMatch ? add(parent, 'mark') : parent).append(piece);
}

/** @returns {HTMLElement[]} */
const options = () => [...list.querySelectorAll('[role=option]')];

/** @type {(group: Element, name: string, attributes: Record<string, string>) => HTMLElement} */
const addOption = (group, name, attributes) =>
  add(group, name, { role: 'option', id: `search-option-${options().length}`, 'aria-selected': 'false', ...attributes });

/** @type {(group: Element, result: Result, query: Matches[]) => void} */
function addResult(group, { entry, passage }, query) {
  const option = addOption(group, 'a', { href: `${LAB}#${entry.link}`, tabindex: '-1' });
  if (entry.focus) option.dataset.focus = entry.focus;
  addText(add(option, 'strong'), entry.title, query);
  const cue = add(option, 'span', { class: 'search-cue', 'aria-hidden': 'true' });
  if (entry.link.includes('note=why.')) cue.append('See it happen');
  if (entry.kind === 'missing') cue.append('Open that lesson');
  add(cue, 'kbd').append('Enter');
  const text = add(option, 'span', { class: 'search-text' });
  if (entry.place) text.append(entry.place, entry.place.endsWith('?') ? ' ' : ': ');
  addText(text, ['term', 'missing'].includes(entry.kind) ? passage : snippet(passage, query), query);
}

/** @type {(first: Result) => string} */
function describeGuess({ entry, lacks, isSuggestion }) {
  if (isSuggestion) return `${entry.title} is only a guess. Try fewer or other words.`;
  return `The first result leaves out ${new Intl.ListFormat('en').format(lacks.map((word) => `“${word}”`))}.`;
}

/** Shows the results for the input. Without any, lists the patterns. */
function render() {
  const text = input.value.trim();
  const { results, query, omitted } = index.search(text);
  const patterns = index.entries.filter((entry) => entry.kind === 'pattern');
  const shown = results.length > 0 ? results : patterns.map((entry) => ({ entry, passage: entry.passages[0] }));
  list.replaceChildren();
  for (const kind of new Set(shown.map(({ entry }) => entry.kind))) {
    const group = add(list, 'div', { role: 'group', 'aria-label': GROUPS[kind], 'data-kind': kind });
    add(group, 'span', { class: 'search-group', 'aria-hidden': 'true' }).append(GROUPS[kind]);
    const own = shown.filter(({ entry }) => entry.kind === kind);
    const isWhole = results.length === 0 || expanded.has(kind) || own.length <= GROUP_SIZE + 1;
    for (const result of isWhole ? own : own.slice(0, GROUP_SIZE)) addResult(group, result, results.length > 0 ? query : []);
    if (!isWhole) addOption(group, 'div', { class: 'search-more' }).append(`Show ${own.length - GROUP_SIZE} more`);
  }
  say(text && results.length === 0 ? `Nothing matches “${text}”. Try fewer words, or choose a pattern.` : '');
  if (omitted.length > 0) say(`Nothing matches all of “${text}”. ${describeGuess(results[0])}`);
  else if (results.length > 0) status.textContent = `${results.length} ${results.length === 1 ? 'result' : 'results'}`;
  list.hidden = false;
  list.scrollTop = 0;
  input.setAttribute('aria-expanded', 'true');
  select(results.length > 0 ? options()[0] : null);
}

/** @returns {HTMLElement | null} */
const selected = () => list.querySelector('[aria-selected=true]');

/** @param {Element | null} option */
function select(option) {
  selected()?.setAttribute('aria-selected', 'false');
  option?.setAttribute('aria-selected', 'true');
  if (option) input.setAttribute('aria-activedescendant', option.id);
  else input.removeAttribute('aria-activedescendant');
}

/** @param {1 | -1} step */
function move(step) {
  const all = options();
  const from = selected() ? all.indexOf(selected()) : -Math.max(step, 0);
  select(all.at((from + step) % all.length));
  selected()?.scrollIntoView({ block: 'nearest' });
}

/** @param {Element} more A group's "Show more" option. */
function expand(more) {
  const [at, { scrollTop }] = [options().indexOf(more), list];
  expanded.add(more.parentElement.dataset.kind);
  render();
  list.scrollTop = scrollTop;
  select(options()[at]);
  input.focus();
}

/**
 * Asks for the focus to move to a result in a lesson. The other pages move it themselves.
 * @param {HTMLAnchorElement} link
 */
function focusResult(link) {
  window.focusOnArrival?.(link.dataset.focus ?? (/[?&]tab=/.test(link.hash) ? '.drawer-body' : '.column h2'), ARRIVAL_FRAMES);
}

input.addEventListener('input', update);
input.addEventListener('keydown', (event) => {
  if (event.isComposing) return;
  if (event.key === 'ArrowDown') move(1);
  else if (event.key === 'ArrowUp') move(-1);
  else if (event.key === 'Enter') selected()?.click();
  else return;
  event.preventDefault();
});
// The page behind the dialog must not react to its keys.
dialog.addEventListener('keydown', (event) => event.stopPropagation());
list.addEventListener('pointermove', ({ target }) => {
  const option = target.closest('[role=option]');
  if (option) select(option);
});
dialog.addEventListener('click', ({ target, ctrlKey, metaKey, shiftKey }) => {
  const isFollowed = target.closest('a') && !ctrlKey && !metaKey && !shiftKey;
  if (isFollowed) focusResult(target.closest('a'));
  if (target.matches('.search-more')) expand(target);
  // A click on the backdrop has the dialog as its target.
  else if (isFollowed || target === dialog || closeButton.contains(target)) dialog.close();
});
retryButton.addEventListener('click', () => {
  input.focus();
  loadIndex();
});
dialog.addEventListener('close', () => {
  // Safari does not focus a button on a click, and the engine may have replaced the opener.
  const buttons = [...document.querySelectorAll('.search-button')];
  const target = opener?.isConnected ? opener : buttons.find((button) => button.offsetParent);
  // A page that a result has opened may have the focus already.
  if (!dialog.open && !document.querySelector('main :focus, [data-arrived]')) target?.focus({ preventScroll: true });
});
addEventListener('hashchange', () => dialog.close());
