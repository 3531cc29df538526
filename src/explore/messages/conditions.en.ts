import { pluralize } from '../../common/messages/pluralize.en.ts';

/** The checklist of `explore`. */
export const conditions = {
  status: {
    held: 'held',
    failed: 'failed',
    'not-applicable': 'does not apply',
    untested: 'could not be tested',
    incomplete: 'did not finish',
  },
  shortRow: (status: string) => `${status}; --thorough says why`,
  bound: (faults: number): string =>
    faults === 0 ? 'every order of operations, without faults' : `up to ${pluralize(faults, 'fault')} at any point`,
  otherFailure: 'the program crashes',
  refused: 'The embedded PostgreSQL could not run some schedules.',
  undecided: 'An invariant could not be decided.',
  failed: (names: string) => `The code does not survive: ${names}.`,
  inconclusive: 'Inconclusive: no violations so far, but not everything was tested.',
  stopped: 'The search was interrupted.',
  partlyTested: (names: string) => `Could not be tested: ${names}.`,
  failureTitle: (condition: string) => `Counterexample for ${condition}`,
  firstFailure: (condition: string) => `A first counterexample, for ${condition}. The search goes on.`,
  andSoOn: (step: number) => `and so on, up to step ${step}`,
  during: (condition: string) => `This happened while testing ${condition}.`,
  why: 'Why:',
  pinRecord: (topic: string) => `If ${topic} always has one partition, add this to one of its records in the scenario:`,
  pinReader: (topic: string, process: string) => `If ${topic} always has one partition, add this to ${process}:`,
  singleInstance: (name: string) => `If ${name} never runs twice at once, give it "instances: 1".`,
  exclude: (condition: string) => `To exclude ${condition}, write this in the scenario:`,
  alsoDropped: (names: string) =>
    `This also leaves out ${names}, which could not be fully tested and would make the result inconclusive.`,
  excludeWithoutFlag: (condition: string) =>
    `To exclude ${condition}, write this in the scenario (--thorough overrides it):`,
  unrequested: (names: string) => `Not tested: ${names}.`,
  testThem: 'Test them:',
  progress: (condition: string, number: number, count: number, schedules: string | null) =>
    `Testing ${condition}, ${number} of ${count}${schedules ? `; schedules run: ${schedules}` : ''}`,
  statistics: 'These statistics cover only the "faults" line of the checklist.',
};
