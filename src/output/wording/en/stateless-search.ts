/** Texts of `explore` with `--program` or `--postgres`. */
export const statelessSearch = {
  breaks: 'Your program breaks.',
  passes: 'Your program passes.',
  passesSoFar: 'Your program passes so far.',
  notCounted: (invariants: string) =>
    `Not counted: ${invariants} in the schedules where the correct built-in variant breaks in the same way. There the cause is in the scenario.`,
  notCountedIn: (count: string) => `Schedules with a violation that the tables do not count: ${count}.`,
  mistake: (name: string) => `Mistake: ${name}.`,
  warning: (name: string) => `A mistake that violates no invariant of this scenario: ${name}.`,
  programFailed: 'In at least one schedule your program fails before it answers.',
  complete: (played: string) =>
    `Complete. Schedules played: ${played}, each with a fresh database and fresh processes.`,
  incomplete: (played: string) =>
    `Not complete. Schedules played: ${played}, each with a fresh database and fresh processes.`,
  reduced: 'Orders that differ only in independent operations count as one.',
  leftOut: (withoutFaults: string, withFaults: string) =>
    `Planned schedules left out: ${withoutFaults} without faults and ${withFaults} with faults. Each may lead to more.`,
  redelivery: 'A record that has failed also comes again without a restart.',
  onlyOneEvent:
    'Your program never got two different events in one partition, so mistakes that need two were not tried, such as skipping a failed record after a later one. "inbox-sim check" tries them.',
  oneProcess: 'Your program ran alone. To look for races, add --processes 2.',
  notDeterministic: 'The program is not deterministic, so the search is not complete.',
  parted: (process: string, after: string, first: string, second: string) =>
    `Two runs parted after these operations of ${process}: ${after}. One continued with "${first}", the other with "${second}".`,
  abandoned: (count: string) => `Schedules abandoned because runs parted: ${count}.`,
  varying: (statement: string) =>
    `The values in "${statement}" differ between runs. The search ignores this difference.`,
  notRepeated: 'The violation did not happen again when its schedule was replayed.',
  heldSoFar: 'ok?',
  heldSoFarNote: 'ok?: held in the schedules that were played, but the search is not complete',
  saved: (file: string, command: string) => `Saved as ${file}. It fails until the program is fixed: ${command}`,
  progress: (played: string, queued: string | null, found: boolean) =>
    `${played} schedules played${queued === null ? '' : `, ${queued} planned`}${found ? ', violation found' : ''}`,
  seconds: (used: number, budget: number) => `${used}/${budget} s`,
  shortening: 'Shortening the failing schedule',
};
