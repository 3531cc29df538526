import { pluralize } from '../../common/messages/pluralize.en.ts';

/** Messages used only by the HTML report of `verify`. */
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
  methodSummary:
    'The service first processed its inputs without faults (the baseline). Each schedule is one more run of the same inputs, with an injected fault, a backlog or a race. Its final state must match the baseline.',
  replayed: (ids: string) => `Only these schedules were run: ${ids}.`,
  contents: 'Contents',
  headings: {
    /** The setup error. These keys are also the anchors of the sections. */
    obstacle: 'Why verification stopped',
    bugs: 'Findings',
    inputs: 'What each input did',
    map: 'Fault matrix',
    questions: 'Questions',
    warnings: 'Warnings and notes',
    tried: 'What was tested',
    compared: 'What was compared',
  },
  stepThrough: 'Step through the timeline',
  timeline: 'Timeline',
  timelineTitle: (id: string) => `Timeline of schedule ${id}`,
  needsScript: 'Timelines need JavaScript. The rest of the page works without it.',
  timelinesOmitted: (count: number) =>
    `To keep this file small, timelines are omitted for ${pluralize(count, 'schedule')}. To generate one, use --replay ID --format html.`,
  scheduleCount: (count: number) => pluralize(count, 'schedule'),
  map: {
    about:
      'Each row is a side effect from the baseline run, and each column is a fault type. Each mark is one schedule; select it for details. Empty cells were not tested.',
    change: 'Side effect',
    otherFaultsAtInput: 'Other faults at this input',
    allInputs: 'Several inputs',
    otherFaults: 'Duplicates, a backlog or random faults',
    legend: 'Legend',
    severities: {
      passed: 'Passed',
      failed: 'Failed',
      warning: 'Warning',
      known: 'Known bug',
      inconclusive: 'Not tested',
      inapplicable: 'Cannot apply',
    },
    schedule: (id: string) => `Schedule ${id}`,
    close: 'Close',
  },
};

export type VerifyPageWording = typeof verifyPage;
