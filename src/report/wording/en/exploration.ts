import type { ExplorationWording } from '../exploration.js';

const times = (count: number, one: string, more = `${one}s`) => `${count} ${count === 1 ? one : more}`;

export const exploration: ExplorationWording = {
  bound: (faults, kinds, crashes) =>
    `At most ${times(faults, 'fault')} in a schedule (${kinds})${crashes === null ? '' : `, at most ${times(crashes, 'crash', 'crashes')} among them`}.`,
  noFaults: 'No faults: only the order of the operations varies.',
  complete: (schedules, states, played, queries) =>
    `Complete. Schedules: ${schedules}; states: ${states}; schedules played: ${played}; queries: ${queries}.`,
  incomplete: (schedules, states, played, queries) =>
    `Not complete. Schedules so far: ${schedules}; states: ${states}; schedules played: ${played}; queries: ${queries}.`,
  full: (states) => `The search stopped at its limit of ${states} states. Try fewer faults, processes or events.`,
  refused: (count, reasons) =>
    `In ${times(count, 'case')} the embedded PostgreSQL could not continue like a real server (${reasons.join(', ')}), so the result there is unknown.`,
  endless: (count) =>
    `The search gave up on ${times(count, 'schedule')} in which a process keeps repeating the same work.`,
  leftOut: (steps) => `These steps depend on time or on a fixed order and were skipped: ${steps}.`,
  neverStruck: (kinds) => `These faults apply to no operation here: ${kinds}.`,
  nothingExplored: 'Nothing was explored.',

  statistics: 'Statistics',
  schedules: 'schedules',
  violated: 'violated',
  nothing: 'nothing',

  oneFault: 'What one fault does at each operation',
  operation: 'operation',
  repeated: (operation) => `${operation} 2: the second ${operation} for the same record, batch or request`,
  cell: { held: 'ok', masked: 'masked', unknown: '?' },
  cellNotes: {
    masked: 'masked: the same invariants are violated even without this fault',
    unknown: '?: not all schedules with this fault were tried',
  },

  shortest: (faults, steps) =>
    `The shortest way to break it: ${faults === 0 ? 'no fault' : times(faults, 'fault')}, ${times(steps, 'step')}`,
  drained: 'Then every process restarts and runs until idle.',
  afterwards: ' (after the restart)',
  noFault: 'This happens without any fault.',
  notFound: 'The search found no short example of the violation. Try a larger --budget.',

  outcome: {
    holds: 'It holds: no schedule within the limits below violates an invariant.',
    holdsSoFar: 'Nothing is violated so far.',
    holdsBut: (invariants) =>
      `It holds, except for ${invariants}: no transaction can roll back an action outside the database.`,
    breaks: 'It breaks, although the variant is supposed to be correct.',
    breaksAsMeant: 'It breaks, as expected: the variant has a deliberate bug.',
    holdsThoughWrong:
      'Nothing is violated within the limits below, although the variant has a deliberate bug. Try more --faults, --max-faults or --processes.',
    notBrokenYet: 'Nothing is violated so far, although the variant has a deliberate bug.',
    actorsHold: "It holds in every order of the actors' steps.",
    actorsBreak: "It breaks in at least one order of the actors' steps.",
    violated: (invariants) => `Violated: ${invariants}.`,
    incomplete: 'The search is not complete; a larger --budget may find more.',
  },
  replay: 'Replay:',
  saved: (file) => `Saved as ${file}. Use it with "inbox-sim run" or "inbox-sim test".`,
  progress: (played, states, rate, found) =>
    `${played} schedules played, ${states} states, ${rate} a second${found ? ', violation found' : ''}`,
};
