// @module-tag posix

// The verdicts on the services of test/support/services/with-helpers: commands, saved replies, bytes, helpers and routes.

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, test } from 'vitest';
import { loadServiceOrFail } from '../../../src/verify/api/load-service.ts';
import { type Databases, openDatabases } from '../../../src/verify/database/databases.ts';
import type { PipelineOptions } from '../../../src/verify/model/result.ts';
import { CannotVerify, type RejectedRequest } from '../../../src/verify/model/setup-error.ts';
import { inFolder } from '../../support/cli.ts';
import { startServer } from '../../support/embedded-server.ts';
import { runTestVerification, verdictsOf } from '../../support/verify/shop.ts';
import { timeout } from './own-server.ts';

const services = fileURLToPath(new URL('../../support/services/with-helpers', import.meta.url));
const node = (command: string) => `node ${services}/${command}`;
const manual = readFileSync(new URL('../../../docs/reference/verify/service-file.md', import.meta.url), 'utf8');
const blockAfter = (heading: string, language: string) =>
  manual.split(`${heading}\n`)[1]!.split(`\`\`\`${language}\n`)[1]!.split('```')[0]!;

const api = (mode: string) => `processes: { api: ${node(`api.mjs ${mode}`)} }\n`;
const client = (rest: string, more = '') =>
  `input: [{ run: "${node(`client.mjs \${processes.api.url} ${rest}`)}", ${more} }]`;
const withCache = (mode: string) => `processes:
  billing: { run: ${node(`billing.mjs ${mode}`)}, env: { CACHE_URL: "\${processes.cache.url}" } }
  cache: { run: sleep 1; ${node('cache.mjs')}, helper: true }
`;
/** The events e1 and e2, with the amounts 300 and 500. */
const records =
  'input: [{ send: { topic: in, bytes: { base64: CgJlMRCsAg== } } }, { send: { topic: in, bytes: { base64: CgJlMhD0Aw== } } }]';

describe('a production-style service', { tags: 'slow' }, () => {
  let databases: Databases;
  beforeAll(async () => {
    const server = await startServer();
    databases = await openDatabases(server.url, { ownsServer: true });
    return () => databases.close().finally(() => server.stop());
  });
  const run = (text: string, ids: string, options: Partial<PipelineOptions> = {}) =>
    inFolder(async (folder) => {
      writeFileSync(join(folder, 'token.mjs'), blockAfter('### A service behind JWT', 'js'));
      if (text.includes('token.mjs')) execFileSync(process.execPath, ['token.mjs'], { cwd: folder });
      writeFileSync(join(folder, 'service.yaml'), `setup: ${services}/schema.sql\nrecovery-timeout: 3s\n${text}`);
      const service = loadServiceOrFail({ target: join(folder, 'service.yaml') });
      return runTestVerification(service, databases, { replay: ids.split(' '), ...options });
    });
  const verdicts = async (text: string, ids: string) => verdictsOf(await run(text, ids));
  const setupError = (text: string, options: Partial<PipelineOptions> = {}) =>
    run(text, '1a', options).catch((error: unknown) => (error instanceof CannotVerify ? error.setupError : error));

  describe.concurrent('is verified', { timeout }, () => {
    test('with JWT authentication set up as in the manual', async () =>
      expect(await verdicts(api('outbox') + blockAfter('### A service behind JWT', 'yaml'), '1a 3c')).toEqual({
        same: '1a 3c',
      }));

    test('with an id from a reply, even when a fault drops that reply', async () => {
      const { results } = await run(
        api('outbox') + blockAfter('### Saved replies', 'yaml'),
        '1a 4a 6c backlog-1 backlog-3',
      );
      const fed = results.map(({ schedule, outcome, timeline }) => {
        const inputs = timeline.flatMap((event) => (event.kind === 'input' ? event.index : []));
        return `${schedule.id} ${outcome.kind} ${inputs.join('')}`;
      });
      expect(fed).toEqual(['1a same 0', '4a same 011', '6c same 011', 'backlog-1 same 01', 'backlog-3 same 01']);
    });

    test('with a command that fails completely', async () =>
      expect(await verdicts(api('outbox') + client('anna'), '1a 1b 3a')).toEqual({ same: '1a 1b 3a' }));

    for (const [atomic, verdict] of [
      ['', 'question input 1'],
      ['atomic: false', 'same'],
    ] as const)
      test(`with a command that fails between two requests, and "${atomic}"`, async () =>
        expect(await verdicts(api('outbox') + client('anna pay', atomic), '1a')).toEqual({ [verdict]: '1a' }));

    for (const [name, steps, id] of [
      ['a deposit without its withdrawal', '100 -30', '1a'],
      ['a record without the request after it', 'e1 100', '2b'],
    ] as const)
      test(`with a command that leaves ${name}`, async () => {
        const input = `input: [{ run: "${node(`teller.mjs \${processes.wallet.url} ${steps}`)}" }]`;
        expect(await verdicts(`processes: { wallet: ${node('wallet.mjs')} }\n${input}`, id)).toEqual({
          'question input 1': id,
        });
      });

    test('with a dual write triggered by a single-request command', async () =>
      expect(await verdicts(api('dual-write') + client('anna', 'atomic: true'), '1a')).toEqual({
        'half-done lost': '1a',
      }));

    test('with a key in a helper that is set before the COMMIT', async () =>
      expect(await verdicts(withCache('key-first') + records, '1a 1b hold-1')).toEqual({
        same: '1a',
        lost: '1b hold-1',
      }));

    test('with a key that is set after it, and two instances that share the helper', async () =>
      expect(await verdicts(withCache('key-last') + records, '1b hold-1 two-copies-1')).toEqual({
        same: '1b hold-1 two-copies-1',
      }));

    test('with a command that produces input records and uses a separate consumer group', async () => {
      const { baselineSummary, results } = await run(
        `${withCache('key-first')}input: [{ run: ${node('tester.mjs e1')} }]`,
        '1b',
      );
      expect(baselineSummary?.faultPoints.map(({ change }) => change.kind)).toEqual(['commit', 'offset-commit']);
      expect(baselineSummary?.groups).toEqual([{ group: 'billing', topics: ['in'] }]);
      expect(verdictsOf({ baselineSummary, results })).toEqual({ lost: '1b' });
    });
  });

  describe.concurrent('cannot be verified', { timeout }, () => {
    test('if a command fails without faults', async () =>
      expect(await setupError(`${api('outbox')}input: [{ run: "echo out; echo no such user >&2; exit 3" }]`)).toEqual({
        kind: 'command-failed',
        input: 0,
        status: 3,
        body: 'no such user',
        isCommand: true,
      }));

    test('if a reply lacks the value to be saved', async () =>
      expect(await setupError(`${api('outbox')}input: [{ run: "echo {}", save: { order: json.id } }]`)).toEqual({
        kind: 'not-saved',
        input: 0,
        from: 'json.id',
        status: 0,
        body: '{}\n',
        isCommand: true,
      }));

    test('if a helper exits', async () =>
      expect(await setupError(withCache('key-last').replace('sleep 1', 'exit 4') + records)).toEqual({
        kind: 'helper-failed',
        process: 'cache',
        status: 'exit 4',
        port: expect.any(Number),
      }));

    test('if its stub has no route for the keys, and a warning reports this', async () => {
      const refused: RejectedRequest[] = [];
      const text = api('outbox') + blockAfter('### A service behind JWT', 'yaml').replace('GET /keys', 'GET /certs');
      const onCompared: PipelineOptions['onCompared'] = (compared) => refused.push(...compared.refused);
      expect(await setupError(text, { onCompared })).toEqual({ kind: 'exits', process: 'api', status: 'exit 1' });
      expect(refused).toEqual([
        { server: 'stub', rejection: { reason: 'no-route', stub: 'auth', request: 'GET /keys' } },
      ]);
    });
  });
});
