import { expect, test } from 'vitest';
import { withBlocks, withKeys, withoutEntry } from '../../../../src/common/yaml/rewrite.ts';
import { parseYaml } from '../../../../src/common/yaml/syntax.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';

const read = (text: string) => parseYaml(text).document?.toJS();

test.each([
  ['[&a x, *a, &a y, *a]', '[x, x, y, y]'],
  ['[&a {k: 1, l: 1}, {k: 2, <<: *a}, {<<: *a, k: 2}]', '[{k: 1, l: 1}, {k: 2, l: 1}, {k: 2, l: 1}]'],
  ['{<<: [{k: 1}, {k: 2, <<: {l: 3}}]}', '{k: 1, l: 3}'],
])('%s means %s', (text, expanded) => {
  expect(read(text)).toEqual(read(expanded));
});

test('a quoted "<<" is an ordinary key', () => {
  expect(read('"<<": {k: 1}')).toEqual({ '<<': { k: 1 } });
});

function chainAliases(length: number, width: number): string {
  const lines = Array.from({ length }, (_, index) => `- &a${index + 1} [${`*a${index},`.repeat(width)}]`);
  return ['- &a0 []', ...lines].join('\n');
}

test.each([
  ['exponential growth', chainAliases(30, 9), { problem: 'alias-limit', message: '' }],
  ['a long scalar', `[&a ${'x'.repeat(100_000)}${', *a'.repeat(11)}]`, { problem: 'alias-limit', message: '' }],
  ['deep nesting', chainAliases(200, 1), { limit: 100 }],
  ['a recursive merge', '&a {<<: *a}', { problem: 'recursive-alias', message: '' }],
])('%s is rejected', (_, text, args) => {
  expect(parseYaml(text).diagnostics.map((diagnostic) => diagnostic.args)).toEqual([args]);
});

test('aliased text counts towards the expansion limit of definitions', () => {
  const loaded = loadScenario(
    `id: a\ntitle: &a ${'x'.repeat(100_000)}\ndefine: {d: [say: *a]}\nsteps: [${'do: d,'.repeat(30)}]`,
  );
  expect(loaded).toMatchObject({ diagnostics: [{ args: { expected: 'smaller-expansion' } }] });
});

test('an error in aliased code is reported once, at its line', () => {
  const setup = `databases: {db: {schema: history}}
processes:
  a: &poller
    program: poller
    database: db
    code: &code |
      SELECT 1
      end
  b: {<<: *poller}
  c: {program: poller, database: db, code: *code}
`;
  const span = { start: setup.indexOf('end'), end: setup.indexOf('end') + 3 };
  expect(loadScenario(`${setup}id: a`)).toMatchObject({ diagnostics: [{ code: 'wrong-code', span }] });
  expect(loadScenario('id: a\ninclude: ./b.yaml', () => ({ text: setup }))).toMatchObject({
    diagnostics: [{ code: 'wrong-code', included: { span } }],
  });
});

test('an edit changes only its own path', () => {
  const source = 'a: &a {code: &c old}\nb: *a\nc: *c\n';
  expect(read(withBlocks(source, [[['a', 'code'], 'new']]))).toEqual({
    a: { code: 'new' },
    b: { code: 'old' },
    c: 'old',
  });
  expect(read(withBlocks(source, [[['b', 'code'], 'new']]))).toEqual({
    a: { code: 'old' },
    b: { code: 'new' },
    c: 'old',
  });
  expect(read(withKeys(source, { a: null }))).toEqual({ b: { code: 'old' }, c: 'old' });
});

test.each([
  ['top:\n  a: &a 0900\n  cut: *a\nb: *a\n', 'top:\n  a: &a 0900\nb: *a\n'],
  ['top:\n  cut: &a 0900\n  a:\nb: *a\n', 'top:\n  a:\nb: 0900\n'],
  ['top:\n  <<: {a: 1, cut: 2}\n', 'top:\n  a: 1\n'],
])('cutting an entry from %j leaves %j', (source, rest) => {
  expect(withoutEntry(source, ['top'], 'cut')).toBe(rest);
});
