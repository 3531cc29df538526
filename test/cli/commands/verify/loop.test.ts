// The user's workflow: list, replay, accept and fix a bug.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { LastFailures } from '../../../../src/cli/commands/verify/last-failures.js';
import { emptyComparisonSummary, type ScheduleResult } from '../../../../src/verify/model/result.js';
import type { Schedule } from '../../../../src/verify/model/schedule.js';
import { changes, made, ofFile, sitesOf } from '../../../output/report/verify/result-fixtures.js';
import { sketches } from '../../../output/report/verify/sketches.js';
import { inFolder, program } from '../../../support/cli.js';
import { sharedServer } from '../../../support/embedded-server.js';

test('--failed tracks a schedule after it is renumbered and after its side effect is fixed', () =>
  inFolder(async (folder) => {
    const { result, baselineSummary } = made(sketches['no-inbox']);
    const at = (id: string, kind: 'kill' | 'error', change: keyof typeof changes): Schedule => ({
      ...{ id, kind, feed: { way: 'serial' } },
      faults: [{ kind, site: sitesOf([changes[change]], 0)[0]! }],
    });
    const open = () => new LastFailures(ofFile, { XDG_STATE_HOME: folder });
    const picked = (plan: Schedule[]) => plan.filter((each) => open().shouldRun(each)).map(({ id }) => id);
    const ran = (plan: Schedule[], ...ended: ScheduleResult[]) =>
      open().remember(
        { ...emptyComparisonSummary, baselineSummary, schedules: [], results: ended, stoppedBy: null },
        plan,
      );
    const passing = (schedule: Schedule): ScheduleResult => ({ ...result, schedule, outcome: { kind: 'same' } });
    const before = [at('1a', 'kill', 'work'), at('1d', 'error', 'work'), at('2a', 'kill', 'offset')];
    const fixed = [at('1a', 'kill', 'offset'), at('2a', 'kill', 'marked'), at('2d', 'error', 'marked')];
    expect(open().isEmpty).toBe(true);
    ran(before, { ...result, schedule: before[0]! });
    ran(before, passing(before[1]!));
    expect([picked(before), picked([at('3a', 'kill', 'work')]), picked(fixed)]).toEqual([['1a'], ['3a'], ['2a']]);
    ran(fixed, passing(fixed[1]!));
    expect(open().isEmpty).toBe(true);
  }));

test(
  'a bug is listed, replayed, accepted with the suggested entry, and fixed',
  { tags: ['slow', 'posix'], timeout: 240_000 },
  () =>
    inFolder(async (cwd) => {
      const shop = fileURLToPath(new URL('../../../support/services/shop.mjs', import.meta.url));
      const { url } = await sharedServer();
      const verify = async (mode: string, more: string, ...flags: string[]) => {
        const run = JSON.stringify(`exec "${process.execPath}" "${shop}" ${mode}`);
        const input = 'input: [{ send: { topic: orders, value: { id: e1, product: tea, amount: 2 } } }]';
        writeFileSync(join(cwd, 's.yaml'), `processes: { shop: ${run} }\n${input}\npatience: 1s\n${more}`);
        return program(['verify', 's.yaml', '--yes', '--lang', 'en', '--postgres', url, ...flags], {
          cwd,
          env: { ...process.env, XDG_STATE_HOME: cwd },
        });
      };
      const endOf = ({ code, out }: { code: number | null; out: string }) => [code, out.match(/^[✓✗!] .*/gm)?.at(-1)];
      const list = await verify('no-inbox', '', '--list');
      expect([list.code, list.out.match(/^ {4}(?:2|2b|twice) .*/gm)?.map((line) => line.replace(/ +/g, ' '))]).toEqual([
        0,
        [
          ' 2 offset commit (orders)',
          ' 2b offset commit (orders) never reaches the server',
          ' twice each input is delivered twice',
        ],
      ]);
      expect(endOf(await verify('no-inbox', '', '--replay', '1a,1b', 'twice'))).toEqual([
        1,
        '✗ 1 bug. 3 schedules: 1 passed, 2 failed.',
      ]);
      const again = await verify('no-inbox', '', '--failed');
      expect(endOf(again)).toEqual([1, '✗ 1 bug. 2 schedules: 0 passed, 2 failed.']);
      const known = `known:\n  ${/Mark as known +(.*)/.exec(again.out)?.[1]}`;
      expect(endOf(await verify('no-inbox', known, '--replay', 'twice', '1b'))).toEqual([
        0,
        expect.stringMatching(/^! 1 known bug\. 2 schedules: 1 passed, 0 failed, 1 with a known bug/),
      ]);
      expect(endOf(await verify('right', '', '--failed'))).toEqual([0, '✓ 1 schedule: 1 passed, 0 failed.']);
    }),
);
