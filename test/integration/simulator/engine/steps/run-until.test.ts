import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { PgliteServer } from '../../../../../src/servers/postgres/pglite/pglite-server.ts';
import { play, smallWorld, stores } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';
import { actions } from '../../../../support/story.ts';

let server: PgliteServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

/** The operations of process p, without the earlier sends of e1 and e2. */
async function played(steps: string) {
  const run = await play(server, smallWorld(`  - publisher: {produce: e1}\n  - publisher: {produce: e2}\n${steps}`));
  const lines = actions(run.trace).slice(2);
  return {
    lines: lines.map((line) => line.replace(/ (BEGIN|COMMIT|ROLLBACK|INSERT.*|0: \d+)$/, '').replace(/^p /, '')),
    stores: stores(run),
    verdict: run.verdict,
  };
}

const unit = (offset: number) => [
  `fetch ok/done t-0@${offset} e${offset + 1}`,
  'begin ok/done',
  'tryInbox ok/done',
  'saveHistory ok/done',
  'commit ok/done',
  `concludes applied t-0@${offset} e${offset + 1}`,
  'commit-offset ok/done',
];

test('a seek of a process moves its position', async () => {
  const { lines } = await played('  - p: {seek: {partition: 0, offset: 1}}\n  - run: {process: p, until: begin}');
  expect(lines[0]).toBe('fetch ok/done t-0@1 e2');
});

describe('a run until an operation', () => {
  test.each([
    ['fetch', 0],
    ['begin', 1],
    ['tryInbox', 2],
    ['saveHistory', 3],
    ['commit', 4],
  ])('pauses before %s, and resumes the same unit of work', async (operation, done) => {
    const pause = `  - run: {process: p, until: ${operation}}\n`;
    expect(await played(`${pause}  - check: {offsets: {g: {t: {0: 0}}}}`)).toEqual({
      lines: unit(0).slice(0, done),
      stores: { inbox: 0, rows: 0, committed: 0, end: 2 },
      verdict: 'as-expected',
    });
    expect(await played(`${pause}  - run: p\n  - check: {offsets: {g: {t: {0: 1}}}}`)).toEqual({
      lines: unit(0),
      stores: { inbox: 1, rows: 1, committed: 1, end: 2 },
      verdict: 'as-expected',
    });
  });

  test('pauses again before a later one', async () => {
    expect((await played('  - run: {process: p, until: begin}\n  - run: {process: p, until: commit}')).lines).toEqual(
      unit(0).slice(0, 4),
    );
  });

  test('resumes until idle', async () => {
    expect((await played('  - run: {process: p, until: commit}\n  - run: {process: p, until: idle}')).lines).toEqual([
      ...unit(0),
      ...unit(1),
      'fetch ok/done nothing',
    ]);
  });

  test('gets the faults of the step that resumes it', async () => {
    const { lines, stores, verdict } = await played(
      '  - run: {process: p, until: commit}\n  - run: p\n    fault: {commit: lost-reply}\n  - check: {offsets: {g: {t: {0: 0}}}}',
    );
    expect(lines).toEqual([
      ...unit(0).slice(0, 4),
      'commit no-reply/done 08006',
      'rollback not-sent/nothing 08003',
      'concludes unknown t-0@0 e1',
    ]);
    expect([stores, verdict]).toEqual([{ inbox: 1, rows: 1, committed: 0, end: 2 }, 'as-expected']);
  });

  test('ends if the process crashes or restarts meanwhile', async () => {
    for (const between of ['  - crash: p\n  - restart: p\n', '  - restart: p\n']) {
      const { lines, stores } = await played(`  - run: {process: p, until: commit}\n${between}  - run: p`);
      expect(lines).toEqual([...unit(0).slice(0, 4), ...unit(0)]);
      expect(stores).toEqual({ inbox: 1, rows: 1, committed: 1, end: 2 });
    }
  });

  test('learns at the next statement that the server has ended its session', async () => {
    const { lines, stores } = await played(
      '  - run: {process: p, until: saveHistory}\n  - kill-session: p\n  - run: p',
    );
    expect(lines).toEqual([
      ...unit(0).slice(0, 3),
      'saveHistory error/refused 57P01',
      'rollback not-sent/nothing 08003',
      'concludes unknown t-0@0 e1',
    ]);
    expect(stores).toEqual({ inbox: 0, rows: 0, committed: 0, end: 2 });
  });

  test('lets time pass while it is paused', async () => {
    expect((await played('  - run: {process: p, until: commit}\n  - advance: 4m\n  - run: p')).lines).toEqual(unit(0));
  });

  test('loses its membership if the pause exceeds max.poll.interval.ms', async () => {
    const { lines } = await played('  - run: {process: p, until: commit}\n  - advance: 1h\n  - run: p');
    expect(lines).toEqual(unit(0).with(-1, 'commit-offset not-sent/nothing CommitFailedException'));
  });

  test.each(['rollback', '{operation: commit, occurrence: 2}'])(
    'that never reaches %s makes the run inconclusive',
    async (until) => {
      const { lines, verdict } = await played(
        `  - run: {process: p, until: ${until}}\n  - check: {offsets: {g: {t: {0: 1}}}}`,
      );
      expect(lines).toEqual([...unit(0), `skipped: never-came ${until === 'rollback' ? 'rollback' : 'commit'}`]);
      expect(verdict).toBe('inconclusive');
    },
  );

  test.each([
    ['saveHistory', 'commit', unit(0).slice(0, 3), ['saveHistory ok/done late']],
    ['begin', '{operation: tryInbox, occurrence: 2}', unit(0).slice(0, 1), ['begin ok/done late', ...unit(0).slice(2)]],
  ])('pauses at the same place if the reply to %s is late', async (late, until, before, after) => {
    const { lines, verdict } = await played(
      `  - run: {process: p, until: ${until}}\n    fault: {${late}: {delay: now}}\n  - say: now\n    label: now\n  - check: {log: {t: {0: [e1, e2]}}}`,
    );
    const came = until === 'commit';
    expect(lines).toEqual([
      ...before,
      `${late} waiting/pending`,
      ...after,
      ...(came ? [] : ['skipped: never-came tryInbox']),
    ]);
    expect(verdict).toBe(came ? 'as-expected' : 'inconclusive');
  });

  test('ends if its fault kills the process first', async () => {
    const { lines, verdict } = await played(
      '  - run: {process: p, until: commit}\n    fault: {begin: crash-before}\n  - check: {log: {t: {0: [e1, e2]}}}',
    );
    expect(lines).toEqual([...unit(0).slice(0, 1), 'begin crashed/nothing']);
    expect(verdict).toBe('as-expected');
  });
});
