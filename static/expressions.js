// Finds the events of a log by an expression that somebody typed. It does so beside the page, which
// can end what takes too long (page/src/logs/regex_search.rs).

onmessage = ({ data }) => {
  let answer;
  try {
    answer = { found: find(JSON.parse(data)) };
  } catch (error) {
    answer = { wrong: error.message };
  }
  postMessage(JSON.stringify(answer));
};

function find({ text, line, event, between, names, most }) {
  const parts = [{ name: '', start: 0 }];
  if (between) {
    for (const match of text.matchAll(new RegExp(between, 'gm'))) {
      parts.at(-1).end = match.index;
      parts.push({ name: match.groups?.trace ?? '', start: match.index + match[0].length });
    }
  }
  const lineAt = counting(text, line);
  return { parts: parts.map(({ name, start, end }) => {
    const found = { name, line: lineAt(start), matches: [], more: false };
    const part = text.slice(start, end);
    const inPart = counting(part, found.line);
    for (const match of part.matchAll(new RegExp(event, 'gm'))) {
      found.more = found.matches.length === most;
      if (found.more) break;
      const first = inPart(match.index);
      const more = match[0].split('\n').length - 1;
      found.matches.push([first, more, names.map((name) => match.groups[name] ?? null)]);
    }
    return found;
  }) };
}

// The line of one place after the other.
function counting(text, line) {
  let next = text.indexOf('\n');
  return (place) => {
    for (; next >= 0 && next < place; next = text.indexOf('\n', next + 1)) line += 1;
    return line;
  };
}
