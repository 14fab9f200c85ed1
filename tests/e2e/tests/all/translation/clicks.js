// Defines `window.clickAtRandom`, which uses a translated page and compares it with its copy.
const CONTROLS = ':is(button, summary, [role=button], [type=checkbox], [type=radio])';
// These leave the page, open the browser's own dialogs, or start long jobs.
const AVOIDED = /copy|save|download|print|file|remove|present|break|measure|check|sign-out/;
const FORWARD = 'button.next, .predict .option, .live-action, .button.primary';

const isUsable = (control) =>
  !control.disabled && control.checkVisibility() && !AVOIDED.test(control.dataset.test ?? '');
const nextFrame = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));

/**
 * @param {string} style The translator.
 * @param {string} scope The selector of the regions to click in.
 * @param {number} seed
 * @param {number} count
 * @returns {Promise<number>} the number of clicks after which the page's text had changed
 */
window.clickAtRandom = async (style, scope, seed, count) => {
  let state = seed;
  const below = (limit) => (state = (state * 48271) % 2147483647) % limit;
  const clicked = [];
  let changes = 0;
  while (clicked.length < count) {
    window.translator.translate(style);
    const [english] = window.translator.untranslated(scope);
    if (english) throw new Error(`${style}, after ${clicked.join(', ')}: "${english}" is English`);
    const before = document.body.textContent;
    const all = [...document.querySelectorAll(`:is(${scope}) ${CONTROLS}`)].filter(isUsable);
    const forward = all.filter((control) => control.matches(FORWARD));
    const choices = forward.length > 0 && below(3) === 0 ? forward : all;
    // There is no control while a view loads.
    const control = choices[below(choices.length)];
    if (control) clicked.push(control.dataset.test ?? control.textContent);
    control?.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
    await nextFrame();
    try {
      const report = document.querySelector('.breakdown textarea');
      if (report) throw new Error(report.value);
      window.untouched.compare();
    } catch (cause) {
      throw new Error(`${style}, after ${clicked.join(', ')}: ${cause.message}`, { cause });
    }
    if (document.body.textContent !== before) changes += 1;
  }
  return changes;
};
