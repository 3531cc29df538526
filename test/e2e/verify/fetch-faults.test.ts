// @module-tag posix

// Consumers that fail after a fetch error, after retention or in a long backlog.

import { describe, expect, test } from 'vitest';
import type { SendInput, Service } from '../../../src/verify/service-file/service.ts';
import { withSlowRows } from '../../support/slow.ts';
import { timeout, useOwnServer } from './own-server.ts';
import { pairedService, patient, records } from './service-pairs.ts';

function reader(mode: string, id = 'e2-${n}'): Service {
  const [first, second] = records as [SendInput, SendInput];
  const template = { ...second, value: second.value!.replace('e2', id) };
  const service = pairedService(
    '',
    [first, { ...second, repeat: { count: 15, template } }],
    mode === 'right' ? patient : {},
  );
  const run = `exec "${process.execPath}" reader.mjs ${mode}`;
  return { ...service, processes: service.processes.map((process) => ({ ...process, run })) };
}

describe('a consumer', () => {
  const { verdicts } = useOwnServer();

  describe.concurrent('that reads its topic', { timeout }, () => {
    withSlowRows(test, { except: ['never-resumes', 'one-batch'] }).each([
      ['never-resumes', 'stuck not-resumed', 'fetch-1'],
      ['resets-to-latest', 'lost', 'retention-1'],
      ['one-batch', 'lost', 'long-backlog'],
      ['right', 'same', 'fetch-1 fetch-2 retention-1 long-backlog'],
    ])('in the mode %s ends %s in %s', async (mode, outcome, ids) =>
      expect(await verdicts(reader(mode), ids)).toEqual({ [outcome]: ids }),
    );

    test('does not pass a long backlog of duplicates', { tags: 'slow' }, async () =>
      expect(await verdicts(reader('one-batch', 'e2'), 'long-backlog')).toEqual({
        'not-tested copies-ignored': 'long-backlog',
      }),
    );
  });
});
