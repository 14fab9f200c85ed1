// ESLint configuration. Run it with `cargo xtask test eslint`, which installs these packages into
// the user's cache folder and points NODE_PATH at them.
const js = require('@eslint/js');
const globals = require('globals');

// Files that predate this check. Do not add to the list.
const EXEMPT = [
  'static/boot.js',
  'static/expressions.js',
  'static/offline.js',
  'static/service-worker.js',
  'static/worker.js',
  'tests/e2e/src/axe.js',
  'tests/e2e/src/bin/bench/watch.js',
  'tests/e2e/src/firefox/errors.js',
  'tests/e2e/src/firefox/listen.js',
  'tests/e2e/src/firefox/pretend.js',
  'tests/e2e/tests/all/layout.js',
  'tests/e2e/tests/all/settings_overlaps.js',
];

module.exports = [
  { ignores: ['**/target/', 'dist/', 'crates/script/tests/limit-cases/', ...EXEMPT] },
  // The challenges' starters and solutions run in the sandbox, which has its own globals.
  { ignores: ['crates/challenges/**/*.js'] },
  js.configs.recommended,
  { rules: { eqeqeq: 'error', 'no-var': 'error', 'prefer-const': 'error' } },
  { files: ['**/*.{js,mjs}'], languageOptions: { globals: globals.browser } },
  { files: ['**/*.cjs'], languageOptions: { globals: globals.node } },
  {
    // WebDriver runs these scripts as function bodies.
    files: ['tests/e2e/**/*.js'],
    languageOptions: {
      sourceType: 'script',
      parserOptions: { ecmaFeatures: { globalReturn: true } },
      globals: { arguments: 'readonly' },
    },
  },
];
