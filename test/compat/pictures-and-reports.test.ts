// The stored files that a later release must understand, but may word differently.

import { Ajv } from 'ajv';
import { afterAll, describe, expect, test } from 'vitest';
import { readTraceFile } from '../../src/course/site/trace-file.ts';
import { traceSchema } from '../../src/simulator/json-trace/document-schema.ts';
import { extractPictures } from '../../src/simulator/json-trace/pictures.ts';
import { cli } from '../support/cli.ts';
import { openServer } from '../support/server.ts';
import { openLink, summarizeRun } from './open-link.ts';
import { pathOf, stored } from './stored.ts';
import { printed, withStoredKeys } from './trace.ts';
import { missingPaths } from './typed-paths.ts';

const server = openServer();
afterAll(() => server.close());

function picturesIn(trace: { picture: unknown; branches: { picture: unknown }[] }): unknown[] {
  return [trace, ...trace.branches].map(({ picture }) => picture);
}

describe.each([
  { release: 'v0.2.0', name: 'pay-once.no-claim', target: ['pay-once.yaml', '--variant', 'no-claim'] },
  { release: 'v0.13.0', name: 'rewind', target: ['rewind.yaml'] },
  { release: 'v0.13.0', name: 'client-retries', target: ['client-retries.yaml'] },
  { release: 'v0.14.0', name: 'nonmember-two', target: ['nonmember-two.yaml'] },
  { release: 'v0.14.0', name: 'client-timeouts', target: ['client-timeouts.yaml'] },
])('$name of release $release', ({ release, name, target }) => {
  const traceFile = `${release}/traces/${name}.en.json`;

  test('a trace opens with its own pictures, and fits the schema', () => {
    const trace = readTraceFile(pathOf(traceFile));
    expect(extractPictures(trace)).toEqual(picturesIn(JSON.parse(stored(traceFile))));
    const validate = new Ajv({ allErrors: true }).compile(traceSchema);
    validate(trace);
    expect(validate.errors).toBeNull();
  });

  test('a picture is unchanged except for its wording, glossary and suggestions', async () => {
    const withoutWords = (trace: string) =>
      printed(
        picturesIn(JSON.parse(trace, (key, value) => (['en', 'ru', 'next', 'terms'].includes(key) ? '' : value))),
      );
    const args = ['run', ...target, '--format', 'json'];
    const { out } = await cli(args, { cwd: pathOf(`${release}/scenarios`) });
    const then = withoutWords(stored(traceFile));
    expect(withStoredKeys(withoutWords(out), then)).toBe(then);
  });
});

test('a playground link opens its text, files and edits', async () => {
  const { address, ...shown } = JSON.parse(stored('v0.2.0/link.json'));
  const store = await openLink('duplicate-900', address, server);
  expect(store.state).toMatchObject({ error: null, origin: 'link', address: { at: '3' } });
  expect(summarizeRun(store)).toEqual(shown);
});

test('the JSON output of check keeps its keys', { tags: 'posix' }, async () => {
  const program = 'while read record; do echo applied; done';
  const { code, out } = await cli([
    'check',
    program,
    'duplicate-900',
    'storage-unavailable',
    '--bail',
    '--reporter',
    'json',
  ]);
  const now = JSON.parse(out);
  const then = JSON.parse(stored('v0.2.0/check.json'));
  expect([code, now.format, now.version, now.endedBy]).toEqual([1, then.format, then.version, then.endedBy]);
  expect(missingPaths(now, then)).toEqual([]);
});
