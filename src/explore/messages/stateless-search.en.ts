/** Messages for `explore` with `--program` or `--postgres`. */
export const statelessSearch = {
  handlerFails: 'Your handler fails.',
  handlerPasses: 'Your handler passes.',
  passesSoFar: 'Your handler passes so far.',
  notCounted: (invariants: string) =>
    `Ignored: ${invariants} in schedules where the correct built-in variant fails in the same way. The scenario causes those violations.`,
  notCountedIn: (count: string) => `Schedules with an ignored violation (excluded from the tables): ${count}.`,
  mistake: (name: string) => `Bug: ${name}.`,
  warning: (name: string) => `A bug that violates no invariant of this scenario: ${name}.`,
  programFailed: 'In at least one schedule your handler fails before it answers.',
  complete: (executedCount: string) =>
    `Complete. Schedules run: ${executedCount}, each with a fresh database and fresh processes.`,
  incomplete: (executedCount: string) =>
    `Incomplete. Schedules run: ${executedCount}, each with a fresh database and fresh processes.`,
  equivalentOrdersMerged: 'Interleavings that differ only in the order of independent operations count as one.',
  unrunSchedules: (withoutFaults: string, withFaults: string) =>
    `Planned schedules not run: ${withoutFaults} without faults and ${withFaults} with faults. Each may lead to more.`,
  redelivery: 'A failed record is also redelivered without a restart.',
  onlyOneEvent:
    'Your handler never received two different events in one partition, so bugs that need two events were not tested, such as skipping a failed record after a later one. "inbox-sim check" tests for them.',
  notDeterministic: 'The handler is not deterministic, so the search is incomplete.',
  diverged: (process: string, after: string, first: string, second: string) =>
    `Two runs diverged after these operations of ${process}: ${after}. One continued with "${first}", the other with "${second}".`,
  abandoned: (count: string) => `Schedules abandoned because runs diverged: ${count}.`,
  valuesVary: (statement: string) =>
    `The values in "${statement}" differ between runs. The search ignores this difference.`,
  notReproduced: 'The violation did not recur when its schedule was replayed.',
  heldSoFar: 'ok?',
  heldSoFarNote: 'ok?: held in the schedules that were run, but the search is incomplete',
  saved: (file: string, command: string) => `Saved as ${file}. It fails until the handler is fixed: ${command}`,
  progress: (executedCount: string, queuedCount: string | null, hasViolation: boolean) => {
    const queuedNote = queuedCount === null ? '' : `, ${queuedCount} planned`;
    const violationNote = hasViolation ? ', violation found' : '';
    return `${executedCount} schedules run${queuedNote}${violationNote}`;
  },
  seconds: (usedSeconds: number, budget: number) => `${usedSeconds}/${budget} s`,
  shortening: 'Minimizing the failing schedule',
};
