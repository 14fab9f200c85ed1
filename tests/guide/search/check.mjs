// Checks the first result of each query in cases.txt, and prints those that differ.
// tests/guide/search.rs runs it with a folder that has the search's scripts and its index.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';

const [, , folder] = process.argv;
const { Index } = await import(pathToFileURL(join(folder, 'search-match.js')));
const index = new Index(JSON.parse(readFileSync(join(folder, 'search-index.json'), 'utf8')));

/**
 * Returns what is wrong with the results for one line of cases.txt, or '' if nothing is.
 * @type {(line: string) => string}
 */
function check(line) {
  const [query, expected, notice] = line.split(' | ');
  const { results, omitted } = index.search(query);
  const first = results.length > 0 ? `${results[0].entry.kind}: ${results[0].entry.title}` : 'nothing';
  const [kind, piece = ''] = expected.split(/: (.*)/);
  const isRight = expected === 'anything' || (first.startsWith(kind) && first.includes(piece));
  if (!isRight) return `“${query}” finds “${first}”, and not “${expected}”`;
  const isGuess = omitted.length > 0;
  if (notice && isGuess !== (notice === 'guess')) return `“${query}” is ${isGuess ? 'a' : 'no'} guess`;
  return '';
}

const lines = readFileSync(new URL('cases.txt', import.meta.url), 'utf8').split(/\r?\n/);
const problems = lines.filter((line) => line && !line.startsWith('#')).map(check).filter(Boolean);
if (problems.length > 0) {
  console.error(problems.join('\n'));
  process.exitCode = 1;
}
