import { describe, expect, test } from 'vitest';
import { DIAGNOSTIC_CODES, type Diagnostic, isWarning } from '../../../../src/common/model/diagnostic.ts';
import { type Expected, NAME_KINDS, PLAIN_EXPECTATIONS } from '../../../../src/common/model/expected.ts';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import { UNSUPPORTED_SQL_CODES } from '../../../../src/common/model/unsupported-sql.ts';
import { normalizeSource } from '../../../../src/common/yaml/normalize-source.ts';
import { diagnosticExamples } from '../../../../src/explain/diagnostic-examples.ts';
import { parts as english } from '../../../../src/simulator/messages/diagnostic-parts.en.ts';
import { parts as russian } from '../../../../src/simulator/messages/diagnostic-parts.ru.ts';
import { diagnosticWordings, renderDiagnostics } from '../../../../src/simulator/report/errors/diagnostics.ts';
import { renderValidation } from '../../../../src/simulator/report/errors/validation.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { diagnoseExample, exampleFiles, scenarioAround } from '../../../support/example.ts';

/** The message for a diagnostic code's invalid example, without the code frame. */
function saidOf(code: Diagnostic['code'], language: 'en' | 'ru'): string {
  const { text, diagnostics: all } = diagnoseExample(diagnosticExamples[code].wrong, code);
  return renderDiagnostics(
    'x.yaml',
    normalizeSource(text),
    all.filter((diagnostic) => diagnostic.code === code),
    language,
  );
}

test("the explain hint uses the first error's code, not an earlier warning's", () => {
  const text = scenarioAround(
    'actors: {W1: {database: history}}\nsteps:\n  - W1: SELECT random()\n  - ruun: history\n  - W1: SELECT $1',
  );
  const loaded = loadScenario(text, exampleFiles);
  const diagnostics = loaded.kind === 'diagnostics' ? loaded.diagnostics : [];
  expect(diagnostics.map(({ code }) => code)).toEqual(['wall-clock', 'unknown-key', 'missing-parameter']);
  expect(renderDiagnostics('x.yaml', text, diagnostics, 'en')).toMatch(/inbox-sim explain unknown-key\n$/);
  const validated = renderValidation([{ file: 'x.yaml', text, diagnostics, problem: null }], 'en', {
    columns: 80,
    wraps: false,
  });
  expect(validated).toContain('inbox-sim explain unknown-key\n');
});

describe.each(DIAGNOSTIC_CODES)('%s', (code) => {
  test.each(LANGUAGES)('is a sentence in %s', (language) => {
    const [line = ''] = saidOf(code, language).split('\n');
    const { error, warning } = diagnosticWordings[language];
    expect(line).toMatch(/^x\.yaml:\d+:\d+ /);
    expect(line).toContain(` ${isWarning(code) ? warning : error} ${code}: `);
    expect(line).not.toMatch(/undefined|\[object|\$\{\}/);
    expect(
      /\p{sc=Cyrillic}/u.test(
        line
          .split(': ')
          .slice(1)
          .join(': ')
          .replaceAll(/"[^"]*"/g, ''),
      ),
    ).toBe(language === 'ru');
  });

  test.each(LANGUAGES)('prints the explain hint once, in %s', (language) => {
    const shown = saidOf(code, language);
    expect(shown.endsWith(`\n\n${diagnosticWordings[language].explain(code)}\n`)).toBe(true);
    expect(shown.split('inbox-sim explain').length).toBe(2);
  });
});

test('many errors, long texts and long lists of names stay readable', () => {
  const events = Array.from({ length: 50 }, (_, index) => `e${index}x: {topic: tickets, value: x}`).join(', ');
  const steps = Array.from({ length: 1000 }, () => '  - publisher: {produce: nobody}').join('\n');
  const text = scenarioAround(
    `events: {${events}}\nsteps:\n  - publisher: {produce: ${'long '.repeat(1000)}}\n${steps}`,
  );
  const loaded = loadScenario(text, exampleFiles);
  if (loaded.kind === 'scenario') throw new Error('it has errors');
  const lines = renderDiagnostics('x.yaml', text, loaded.diagnostics, 'en').split('\n');
  expect(lines.filter((line) => line.startsWith('x.yaml')).length).toBe(200);
  expect(lines.slice(-4)).toEqual([
    '... and 300 more; mend these first',
    '',
    'More about it, with examples: inbox-sim explain unknown-name',
    '',
  ]);
  expect(lines.find((line) => line.includes('"nobody"'))).toMatch(/available: e0x, .*, e29x, \.\.\.$/);
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThan(1100);
});

test.each([40, 80])('at %i columns, the code frame is truncated around the caret, and sentences wrap', (columns) => {
  const key = `unknown-${'x'.repeat(200)}`;
  for (const line of [`${key}: 1`, `events: {${' '.repeat(100)}${key}: 1}`]) {
    const text = `id: x\n${line}\n`;
    const loaded = loadScenario(text, exampleFiles);
    if (loaded.kind === 'scenario') throw new Error('it has errors');
    const shown = renderDiagnostics('x.yaml', text, loaded.diagnostics, 'en', { columns, wraps: true }).split('\n');
    for (const shownLine of shown.slice(0, -2)) expect(shownLine.length, shownLine).toBeLessThanOrEqual(columns);
    expect(shown.some((shownLine) => shownLine.includes('…'))).toBe(true);
  }
});

test('the caret is under its target, even in a line truncated on both sides', () => {
  const text = `id: x\nsteps: [{say: ${'a '.repeat(60)}}, {nobody: go}, {say: ${'b '.repeat(60)}}]\n`;
  const loaded = loadScenario(text, exampleFiles);
  if (loaded.kind === 'scenario') throw new Error('it has errors');
  const at = text.indexOf('nobody');
  const span = { start: at, end: at + 'nobody'.length };
  const one = loaded.diagnostics.slice(0, 1).map((diagnostic) => ({ ...diagnostic, span }));
  const [, source = '', caret = ''] = renderDiagnostics('x.yaml', text, one, 'en').split('\n');
  expect(source.length).toBeLessThanOrEqual(80);
  expect(source).toMatch(/^ 2 \| ….*…$/);
  expect(source.slice(caret.indexOf('^'), caret.lastIndexOf('^') + 1)).toBe('nobody');
});

test('does not echo an entire file found where a mapping was expected', () => {
  const text = `CREATE TABLE t (${'a int, '.repeat(30)})`;
  const loaded = loadScenario(text, exampleFiles);
  if (loaded.kind === 'scenario') throw new Error('it has errors');
  const [sentence = '', source = '', caret = ''] = renderDiagnostics('x.sql', text, loaded.diagnostics, 'en').split(
    '\n',
  );
  expect(sentence).toMatch(/found "CREATE TABLE[^"]{47}…"$/);
  expect(Math.max(source.length, caret.length)).toBeLessThanOrEqual(80);
});

test('prints nothing if there are no diagnostics', () => {
  expect(renderDiagnostics('x.yaml', 'id: x', [], 'en')).toBe('');
});

test('every kind of expected value has a distinct message in each language', () => {
  const others: readonly Expected[] = [
    { is: 'whole', min: 1, max: 2 },
    { is: 'whole-or-duration', min: 1, max: 2 },
    { is: 'words', words: ['a', 'b'] },
    { is: 'mapping-with', keys: ['a', 'b'] },
    { is: 'either', of: ['text', 'list'] },
    { is: 'one-or-more', of: 'text' },
    { is: 'with-detail', kind: 'error' },
    { is: 'one-for-occurrence', occurrence: 2 },
    { is: 'arrival', labels: [] },
    { is: 'arrival', labels: ['here'] },
    { is: 'more-than', count: 3 },
    { is: 'at-most-databases', count: 8 },
    { is: 'at-most-days', count: 9 },
    { is: 'at-most-steps', count: 9 },
    { is: 'own-database', variant: 'a', other: 'b', otherProcess: 'c' },
    { is: 'actor-action', actor: 'W1' },
    { is: 'one-operation', actor: 'W1' },
    { is: 'process-action', process: 'p' },
  ];
  for (const expected of [...PLAIN_EXPECTATIONS, ...others]) {
    expect(english.expected(expected)).not.toMatch(/\p{sc=Cyrillic}/u);
    if (expected === 'offset' || expected === 'database-table') continue;
    expect(russian.expected(expected), JSON.stringify(expected)).toMatch(/\p{sc=Cyrillic}/u);
  }
  for (const named of NAME_KINDS)
    expect(english.named[named]).not.toBe(russian.named[named] === 'partition' ? '' : russian.named[named]);
  for (const code of UNSUPPORTED_SQL_CODES) {
    const { why, instead } = diagnosticWordings.ru.unsupportedSql[code];
    expect(`${why}; ${instead}`).toMatch(/^\p{sc=Cyrillic}.*; \p{sc=Cyrillic}/u);
  }
});
