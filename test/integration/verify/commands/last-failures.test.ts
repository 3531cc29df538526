import { expect, test } from 'vitest';
import { LastFailures } from '../../../../src/verify/commands/last-failures.ts';
import { emptyComparisonSummary, type ScheduleResult } from '../../../../src/verify/model/result.ts';
import type { Schedule } from '../../../../src/verify/model/schedule.ts';
import { inFolder } from '../../../support/cli.ts';
import { changes, faultPointsOf, made, ofFile } from '../../../support/verify/result-fixtures.ts';
import { sketches } from '../../../support/verify/sketches.ts';

test('--failed tracks a schedule after it is renumbered and after its side effect is fixed', () =>
  inFolder(async (folder) => {
    const { result, baselineSummary } = made(sketches['no-inbox']);
    const at = (id: string, kind: 'kill' | 'error', change: keyof typeof changes): Schedule => ({
      id,
      kind,
      workload: { way: 'serial' },
      faults: [{ kind, faultPoint: faultPointsOf([changes[change]], 0)[0]! }],
    });
    const open = () => new LastFailures(ofFile, { XDG_STATE_HOME: folder });
    const picked = (plan: Schedule[]) => plan.filter((schedule) => open().shouldRun(schedule)).map(({ id }) => id);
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
