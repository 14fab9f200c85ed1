// Returns one line for each piece of the settings' row that is cut off, overlaps or leaves it.
const row = document.querySelector("[data-test=key-settings]");
const pieces = [...row.querySelectorAll("label, button, input, select, output, strong > *")];
const shown = pieces.filter((one) => one.checkVisibility());
const name = (one) => `${one.tagName} ${one.id || one.textContent}`;
const outer = row.getBoundingClientRect();
const wrong = [];
shown.forEach((one, at) => {
  const a = one.getBoundingClientRect();
  // Allow one pixel for rounding.
  const beyond = [outer.left - a.left, a.right - outer.right, outer.top - a.top, a.bottom - outer.bottom];
  if (Math.max(...beyond) > 1) wrong.push(`${name(one)} leaves the row`);
  if (one.matches("label") && one.scrollWidth > one.clientWidth) wrong.push(`${name(one)} is cut off`);
  for (const other of shown.slice(at + 1)) {
    const b = other.getBoundingClientRect();
    const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
    const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
    if (width > 1 && height > 1) wrong.push(`${name(one)} overlaps ${name(other)}`);
  }
});
return wrong;
