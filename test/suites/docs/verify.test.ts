import { expect, test } from 'vitest';
import { outageAttempts, timing } from '../../../src/verify/model/timing.ts';
import { cli, inFolder } from '../../support/cli.ts';
import { codeBlocks, readText } from '../../support/pages.ts';
import { writeFiles } from '../../support/write-files.ts';

function stated(path: string, phrases: readonly string[]): number[] {
  const text = readText(path).replace(/\s+/g, ' ');
  return phrases.map((phrase) => Number(new RegExp(phrase.replace('#', '([\\d.]+)')).exec(text)?.[1]));
}

test.each([
  ['docs/reference/verify/README.md', ['up to # attempts', '# s after the baseline', '# s after each', 'at most # ms']],
  [
    'docs/ru/reference/verify/README.md',
    ['до # попыток', '# с после эталонного', '# с после каждого', 'не дольше # мс'],
  ],
])('%s documents the timings in the code', (path, phrases) => {
  expect(stated(path, phrases)).toEqual([outageAttempts, timing.tail / 1000, timing.watch / 1000, timing.fetchWait]);
});

test('the schedule reference documents the timings in the code', () => {
  const phrases = ['for up to # s', '# ms later', '# s to exit', 'released # s after', 'unavailable for # s'];
  const { hold, signal, grace, gate, serverDowntime } = timing;
  expect(stated('docs/reference/verify/schedules.md', phrases)).toEqual([
    hold / 1000,
    signal,
    grace / 1000,
    gate / 1000,
    serverDowntime / 1000,
  ]);
});

test.each(['README.md', 'docs/guide/08-verify.md'])('the service with an API and Avro in %s is valid', (path) =>
  inFolder(async (cwd) => {
    const parts = codeBlocks(readText(path), 'yaml').filter((yaml) => /^stubs:|\.avsc/m.test(yaml));
    const fields = Object.entries({ id: 'string', product: 'string', amount: 'int' });
    writeFiles(cwd, {
      'service.yaml': parts.join(''),
      'events.jsonl': codeBlocks(readText('docs/guide/08-verify.md'), 'json').join(''),
      'order.avsc': JSON.stringify({
        type: 'record',
        name: 'Order',
        fields: fields.map(([name, type]) => ({ name, type })),
      }),
      'migrations/1.sql': 'CREATE TABLE payments (id text PRIMARY KEY);',
    });
    expect(parts.join('')).toMatch(/\.avsc/);
    expect(await cli(['validate', '--strict', 'service.yaml'], { cwd })).toMatchObject({ code: 0, err: '' });
  }),
);
