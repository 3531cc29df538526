import type { StepSkipped } from '../trace/skip-event.ts';

/** Messages for a run with a variant that the scenario does not declare. They give no advice to its author. */
export const experiment = {
  summary: 'This run is an experiment: the steps were written for another variant.',
  sameEnd: 'The tables, the logs and the offsets end the same as with the default variant.',
  difference: (subject: string, here: string, written: string) =>
    `${subject}: ${here} here, but ${written} with the default variant.`,
  onlyHere: (subject: string, row: string) => `${subject}: (${row}) is here, but not with the default variant.`,
  onlyWritten: (subject: string, row: string) =>
    `${subject}: (${row}) is missing here, but the default variant has it.`,
  extraTable: (table: string) => `The default variant has no table ${table}.`,
  missingTable: (table: string) => `This variant has no table ${table}.`,
  calls: (effect: string) => `external call ${effect}`,
  callCount: (count: number) => (count === 1 ? 'once' : `${count} times`),
  recordCount: (count: number) => (count === 1 ? '1 record' : `${count} records`),
  otherRecords: (log: string) =>
    `${log} has other records than with the default variant, or has them in another order.`,
  committedOffset: (group: string, partition: string) => `committed offset of ${group} in ${partition}`,
  noOffset: 'none',
  unfired: (step: number, operation: string) =>
    `The fault of step ${step} did not happen, because this variant did not send that ${operation}.`,
  skipped: ({ why, subject }: StepSkipped): string => {
    const reasons: Partial<Record<StepSkipped['why'], string>> = {
      dead: `${subject} is not running`,
      'not-started': `${subject} is not running`,
      waiting: `${subject} is waiting for a reply`,
      frozen: `${subject} is frozen`,
      'not-frozen': `${subject} is not frozen`,
      running: `${subject} is already running`,
      'no-session': `${subject} has no session open`,
    };
    if (why === 'never-came')
      return `with this variant, the work ended without the ${subject} that this step pauses at`;
    if (why === 'endless') return `stopped: ${subject} keeps finding work`;
    if (why === 'all-endless') return 'stopped: the processes keep finding work';
    return `skipped: ${reasons[why] ?? 'this step does not apply to this variant'}`;
  },
};
