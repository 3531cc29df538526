import { pluralize } from './pluralize.js';

/** The texts that only the page of a whole verification has. */
export const verifyPage = {
  languageName: 'English',
  title: (target: string) => `Verification of ${target}`,
  verdicts: {
    passed: 'Passed',
    warning: 'Passed with warnings',
    known: 'Passed with known bugs',
    failed: 'Failed',
    inconclusive: 'Incomplete',
    invalid: 'Not verified',
  },
  method:
    'The real service has run its input once without faults, and then again in each schedule: with a fault, as a backlog or in a race. It must end where it ends without faults.',
  replayed: (ids: string) => `This run has played only: ${ids}.`,
  contents: 'Contents',
  headings: {
    obstacle: 'Why the run has stopped',
    bugs: 'Findings',
    map: 'Map of faults',
    questions: 'Questions',
    warnings: 'Warnings and notes',
    tried: 'What was tried',
    compared: 'What was compared',
  },
  stepThrough: 'Step through the story',
  story: 'Story',
  storyOf: (id: string) => `Story of schedule ${id}`,
  needsScript: 'The stories need JavaScript. The rest of the page works without it.',
  storiesLeftOut: (count: number) =>
    `To keep this file small, it lacks the story of ${pluralize(count, 'schedule')}. --replay ID --format html writes one.`,
  shownBy: (count: number) => pluralize(count, 'schedule'),
  map: {
    about:
      'A row is a lasting change of the run without faults, and a column is a kind of fault. Each mark is one schedule: select it to see what it did. An empty cell was not tried.',
    change: 'Change',
    /** Short enough for all kinds to fit a laptop. */
    columns: {
      kill: 'kill',
      'lost-request': 'lost request',
      'lost-reply': 'lost reply',
      error: 'error',
      twice: 'input twice',
      hold: 'hold and kill',
      outage: 'outage',
      'two-copies': 'two copies',
      backlog: 'backlog',
      race: 'race',
      statement: 'failed SQL',
      deploy: 'deploy',
      rebalance: 'rebalance',
      restart: 'server restart',
      process: 'kill one process',
      poison: 'poison record',
      recovery: 'fault in recovery',
    },
    ofInput: 'Other faults at this input',
    allInputs: 'Several inputs',
    ofFeed: 'Repeated or piled up, without a fault',
    legend: 'Legend',
    weights: {
      passed: 'Passed',
      failed: 'Failed',
      warning: 'Warning',
      known: 'Known bug',
      inconclusive: 'Not played to its end',
    },
    schedule: (id: string) => `Schedule ${id}`,
    close: 'Close',
  },
};

export type VerifyPageWording = typeof verifyPage;
