import { expect, test } from 'vitest';
import { listDiagnostics } from './diagnose.ts';

const story = (key: string, rest = '') => `id: s
databases: { shop: { schema: "CREATE TABLE t (id int)" } }
processes:
  worker:
    program: poller
    database: shop
    code: SELECT 1
    ${key}
end: { tables: { shop.t: [] } }
steps:
  - run: worker
  - crash: worker
${rest}`;

test.each(['en', 'ru'] as const)('a worker pool gets one error, which explains the choice in %s', (language) => {
  const text = story('concurrency: 2', 'branches: { a: {}, b: { processes: { worker: { concurrency: 1 } } } }');
  expect(listDiagnostics(text, language)).toMatchSnapshot();
});

test('a suggested key causes no errors in lines that are correct without it', () => {
  expect(listDiagnostics(story('replicas: 2'))).toEqual([
    '8 unknown-key: unknown key "replicas"; did you mean instances? Corrected line: instances: 2',
  ]);
});

test('the other errors of such a file remain', () => {
  expect(listDiagnostics(story('replicas: 2', '  - advance: soon')).map((error) => error.split(':')[0])).toEqual([
    '8 unknown-key',
    '13 wrong-value',
  ]);
});
