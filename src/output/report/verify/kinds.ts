// What the reports say differently for each kind of schedule. Its names are in `wording/*/verify-kinds.ts`.

import type { ScheduleResult } from '../../../verify/model/result.js';
import type { Schedule } from '../../../verify/model/schedule.js';
import { type FixContext, writesAnyTable } from './fix-context.js';
import type { SuggestedFix } from './fix-lessons.js';
import { fixForLongBacklog } from './reading-fixes.js';

interface KindPresentation {
  /** The likely bug if the service recovers only after our restart. */
  fixForNeededRestart(schedule: Schedule): SuggestedFix | null;
  /** Replaces the general rules for suggesting a fix. */
  suggestFix?(result: ScheduleResult, context: FixContext): SuggestedFix | null;
  /** Replaces only the rules that look at the side effects around the first fault. */
  fixForFault?(context: FixContext): SuggestedFix | null;
  /** The likely bug if a poison record is dropped, unless the service simply skips it. */
  readonly fixForDroppedRecord?: SuggestedFix;
  /** Set if the schedule points to no particular write, so that the report shows no statement. */
  readonly blamesNoWrite?: true;
  /** Set if the second instance is known to do the work once it has started. */
  readonly secondTakesOver?: true;
}

const stopsTrying: KindPresentation = { fixForNeededRestart: () => 'stops-trying' };
const unknownCause: KindPresentation = { fixForNeededRestart: () => null };

const presentations: Readonly<Record<Schedule['kind'], KindPresentation>> = {
  kill: stopsTrying,
  'lost-request': stopsTrying,
  'lost-reply': stopsTrying,
  error: stopsTrying,
  twice: stopsTrying,
  hold: stopsTrying,
  outage: stopsTrying,
  'two-copies': { ...stopsTrying, secondTakesOver: true },
  backlog: { fixForNeededRestart: ({ faults }) => (faults.length === 0 ? 'missed-wake-up' : 'stops-trying') },
  race: { fixForNeededRestart: () => 'missed-wake-up' },
  slow: unknownCause,
  statement: stopsTrying,
  deploy: stopsTrying,
  rebalance: unknownCause,
  restart: {
    fixForNeededRestart: ({ faults: [fault] }) =>
      fault?.kind === 'server-restart' && fault.isSilent ? 'silent-stream' : 'no-reconnect',
  },
  process: unknownCause,
  poison: stopsTrying,
  recovery: { ...stopsTrying, fixForFault: fixForSecondFault, fixForDroppedRecord: 'dead-letter-write' },
  fetch: { ...stopsTrying, blamesNoWrite: true },
  retention: { ...stopsTrying, blamesNoWrite: true },
  'long-backlog': { ...stopsTrying, suggestFix: fixForLongBacklog, blamesNoWrite: true },
  stress: { ...unknownCause, suggestFix: () => null, blamesNoWrite: true },
};

export const presentationOf = ({ kind }: Schedule): KindPresentation => presentations[kind];

function fixForSecondFault({ schedule, finding: { diagnosis }, baselineSummary }: FixContext): SuggestedFix | null {
  const [, secondFault] = schedule.faults;
  if (!secondFault || !('site' in secondFault)) return null;
  if (diagnosis.name !== 'lost' && diagnosis.name !== 'half-done') return null;
  if (writesAnyTable(secondFault.site.change, baselineSummary.outboxes)) return 'claim-stays';
  return secondFault.kind === 'error' ? 'dead-letter-write' : null;
}
