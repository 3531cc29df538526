// `run --solution` with correct solutions, from the start of the process to its end. The floor is a lesson.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { measureCommand, pathOf } from './process.mjs';

const challengeFolder = pathOf('../../scenarios/challenges');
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

async function measureSlowest(solutions) {
  const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-bench-'));
  const file = join(folder, 'solution.yaml');
  let slowest = 0;
  try {
    for (const [id, solution] of solutions) {
      writeFileSync(file, stringify(solution));
      slowest = Math.max(slowest, (await measureCommand(['run', id, '--solution', file])).milliseconds);
    }
    return slowest;
  } finally {
    rmSync(folder, { recursive: true });
  }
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
