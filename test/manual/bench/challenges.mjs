// `run --solution` from the start of the process to its end. The floor is a lesson, or for a mistake, the correct solution.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { measureCommand, pathOf } from './process.mjs';

const challengeFolder = pathOf('../../../scenarios/challenges');
const locks = ['SELECT pg_advisory_xact_lock(hashtext(:event_id))', 'LOCK TABLE inbox IN EXCLUSIVE MODE'];

function readFixChallenges() {
  const files = readdirSync(challengeFolder).filter((name) => name.endsWith('.yaml'));
  const scenarios = files.map((name) => parse(readFileSync(join(challengeFolder, name), 'utf8')));
  return scenarios.filter(({ challenge }) => !challenge.break);
}

function buildLockingSolutions(scenarios) {
  const find = (wanted) => scenarios.find(({ id }) => id === wanted);
  const billing = find('two-billings').processes.billing.code;
  const relay = find('mend-the-relay').challenge.solution.code.relay.replace('\n', ' FOR UPDATE SKIP LOCKED\n');
  return [
    ...locks.map((lock) => ['two-billings', { code: { billing: billing.replace('BEGIN', `BEGIN\n${lock}`) } }]),
    ['mend-the-relay', { code: { relay: `BEGIN\n${relay}COMMIT` } }],
  ];
}

async function measureSolution(id, text, options) {
  const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-bench-'));
  const file = join(folder, 'solution.yaml');
  try {
    writeFileSync(file, text);
    return await measureCommand(['run', id, '--solution', file, '--lang', 'en'], options);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

async function measureSlowest(solutions) {
  let slowest = 0;
  for (const [id, solution] of solutions)
    slowest = Math.max(slowest, (await measureSolution(id, stringify(solution))).milliseconds);
  return slowest;
}

export function challenges({ repeat }) {
  const scenarios = readFixChallenges();
  const solutions = scenarios.map(({ id, challenge }) => [id, challenge.solution]);
  const isFinal = ([id]) => id === 'build-it-all';
  return repeat(async () => {
    const lesson = (await measureCommand(['run', 'duplicate-900'])).milliseconds;
    return {
      challenge: [await measureSlowest(solutions.filter((entry) => !isFinal(entry))), lesson],
      'challenge-final': [await measureSlowest(solutions.filter(isFinal)), lesson],
      'challenge-locks': [await measureSlowest(buildLockingSolutions(scenarios)), lesson],
    };
  });
}

/** Each turns a text of the author's solution into a beginner's mistake. */
const mistakes = [
  ['mend-the-relay', 'NOT sent', 'sent = NULL'],
  ['mend-the-relay', ' WHERE event_id = :event_id', ''],
  ['the-order-sent-twice', ' PRIMARY KEY', ''],
  ['save-boris', '(:event_id)', '(:customer)'],
];

export function culprits({ repeat }) {
  const scenarios = readFixChallenges();
  return repeat(async () => {
    let losing = 0;
    let winning = 0;
    for (const [id, right, wrong] of mistakes) {
      const text = stringify(scenarios.find((scenario) => scenario.id === id).challenge.solution);
      const loss = await measureSolution(id, text.replace(right, wrong), { allowExit: [1] });
      if (!loss.printed.includes('enough to win')) throw new Error(`No culprit in ${id}:\n${loss.printed}`);
      losing += loss.milliseconds;
      winning += (await measureSolution(id, text)).milliseconds;
    }
    return { culprit: [losing, winning] };
  });
}
