import { CASE_STATUSES } from '../../reporters/status.js';
import type { SuiteWording } from '../suite.js';

const status: SuiteWording['status'] = {
  passed: 'passed',
  failed: 'failed',
  inconclusive: 'inconclusive',
  invalid: 'invalid',
  bug: 'stopped by a bug',
};

export const suite: SuiteWording = {
  status,
  written: 'snapshot written',
  updated: 'snapshot updated',

  differs: (name) =>
    `${name} does not match (- stored, + this run). If this run is right, "inbox-sim test -u" stores it.`,
  missing: (name) =>
    `${name} is missing, and snapshots are not written in CI: run "inbox-sim test" without the CI variable and commit the new files.`,
  conflict: (name, line) =>
    `${name}:${line} has merge conflict markers: resolve the conflict, or rewrite the file with "inbox-sim test -u".`,
  unreadable: (name, reason) => `${name} cannot be read: ${reason}`,
  unwritable: (name, reason) => `${name} cannot be written: ${reason}`,

  unlike: (run) => `run ${run} differs from the first (- run 1, + run ${run}):`,
  sameId: (id, other) =>
    `the id "${id}" is already used by ${other}; change one of them, because results are named by id`,

  failures: 'not passed',
  totals: (counts, notRun) => {
    const all = Object.values(counts).reduce((sum, count) => sum + count, notRun);
    const parts = CASE_STATUSES.toReversed().flatMap((each) =>
      counts[each] > 0 ? [`${counts[each]} ${status[each]}`] : [],
    );
    const rest = notRun > 0 ? [`${notRun} not run`] : [];
    return `${all} ${all === 1 ? 'case' : 'cases'}: ${[...parts, ...rest].join(', ')}`;
  },
  snapshots: (written, updated) => {
    const parts = [...(written > 0 ? [`${written} written`] : []), ...(updated > 0 ? [`${updated} updated`] : [])];
    return `snapshots: ${parts.join(', ')}`;
  },
  obsolete: (count) =>
    `${count === 1 ? 'an unused snapshot' : `${count} unused snapshots`}; --prune removes ${count === 1 ? 'it' : 'them'}:`,
  pruned: (count) => `removed ${count === 1 ? 'an unused snapshot' : `${count} unused snapshots`}:`,
  isObsolete: 'no scenario uses this snapshot; --prune removes it',
  notRun: {
    interrupted: (count) => `Interrupted: ${count} did not run.`,
    bail: (count) => `Stopped at the first case that did not pass (--bail): ${count} did not run.`,
  },
};
