// Submits generated solutions to every bundled fix challenge. See docs/development/testing.md.

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { gradeCode } from '../../../src/course/challenge/grade-code.ts';
import { type LoadedScenario, loadFile } from '../../../src/simulator/load/load.ts';
import { readScenario } from '../../../src/simulator/load/scenario-files.ts';
import { type Candidate, type CorrectMutants, listCandidates } from '../../support/mutants/candidates.ts';
import { root } from '../../support/pages.ts';
import { openServer } from '../../support/server.ts';

const correct: CorrectMutants[] = parse(
  readFileSync(new URL('../../support/mutants/correct.yaml', import.meta.url), 'utf8'),
);
const folder = `${root}/scenarios/challenges`;
const challenges = readdirSync(folder)
  .filter((name) => name.endsWith('.yaml'))
  .map((name) => loadFile(readScenario(`${folder}/${name}`), 'en'));
const server = openServer();
const outcomes = { lost: 'lost', mistake: 'cannot run', won: 'won', undecided: 'undecided' } as const;

/** Returns a line for each result that `correct.yaml` does not predict. */
async function grade(loaded: LoadedScenario, candidates: readonly Candidate[], listed: readonly string[]) {
  const problems = listed
    .filter((name) => candidates.every((candidate) => candidate.name !== name))
    .map((name) => `listed, but not generated: ${name}`);
  const counts = { lost: 0, mistake: 0, won: 0, undecided: 0 };
  for (const [at, { name, texts }] of candidates.entries()) {
    const { kind } = await gradeCode(loaded, texts, server);
    counts[kind]++;
    process.stdout.write(`${at + 1}/${candidates.length} ${outcomes[kind].padEnd(10)} ${name}\n`);
    if (listed.includes(name) && kind !== 'won') problems.push(`listed, but ${outcomes[kind]}: ${name}`);
    else if (!listed.includes(name) && (kind === 'won' || kind === 'undecided')) problems.push(`${kind}: ${name}`);
  }
  const { lost, mistake, won, undecided } = counts;
  process.stdout.write(`${lost} lost, ${mistake} cannot run, ${won} won, ${undecided} undecided\n`);
  return problems;
}

for (const loaded of challenges.filter(({ scenario }) => scenario.challenge?.kind === 'fix')) {
  const { id } = loaded.scenario;
  const others = challenges.filter((other) => other !== loaded).map(({ scenario }) => scenario);
  const candidates = listCandidates(loaded.scenario, others);

  describe(id, () => {
    test.each([...new Set(candidates.map(({ group }) => group))])('%s', async (group) => {
      const own = candidates.filter((candidate) => candidate.group === group);
      const listed = correct.flatMap((entry) => (entry.challenges.includes(id) ? (entry.mutants[group] ?? []) : []));
      process.stdout.write(`\n${id} ${group}\n`);
      expect((await grade(loaded, own, listed)).join('\n')).toBe('');
    });
  });
}
