// Compares `explore` with `run`. See docs/development/testing.md.

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { UsageError } from '../../src/common/model/errors.ts';
import type { Exploration } from '../../src/explore/exploration.ts';
import { exploreWordings } from '../../src/explore/messages/explore-wordings.ts';
import { verdictText } from '../../src/explore/report/summary.ts';
import { evaluateExploration } from '../../src/explore/report/verdict.ts';
import { baseToExplore } from '../../src/explore/search-scenario.ts';
import { isGuaranteed, violatedInvariants } from '../../src/explore/violations.ts';
import { searchSchedules } from '../../src/library/explore/search-schedules.ts';
import type { DatabaseServer } from '../../src/servers/postgres/database.ts';
import { runBranch } from '../../src/simulator/engine/run.ts';
import { ScenarioFailed } from '../../src/simulator/engine/scenario-failed.ts';
import { StepRefused } from '../../src/simulator/engine/step-runner.ts';
import { type LoadedScenario, loadFile } from '../../src/simulator/load/load.ts';
import { readScenario } from '../../src/simulator/load/scenario-files.ts';
import type { BranchSpec } from '../../src/simulator/scenario/scenario.ts';
import { root } from './pages.ts';

/** Lists the YAML files in the repository that look like a scenario. */
export function listScenarioFiles(): string[] {
  const files = globSync(['{scenarios,examples,src,test}/**/*.yaml'], { cwd: root, ignore: ['**/node_modules'] });
  return files.filter((file) => /^(?:steps|branches):/m.test(readFileSync(`${root}/${file}`, 'utf8'))).sort();
}

/**
 * Returns a line for each invariant that `run` finds violated and `explore` passes, or null if the file is not a valid
 * scenario. A small budget makes the test stricter, because the search then finds less by itself.
 */
export async function findContradictions(
  file: string,
  server: DatabaseServer,
  schedules: number,
): Promise<string[] | null> {
  const loaded = loadOrNull(file);
  if (!loaded) return null;
  const contradictions: string[] = [];
  for (const branch of loaded.scenario.branches) {
    const withoutViolates = { ...branch, end: { ...branch.end, violates: null } };
    for (const tested of branch.end.violates ? [branch, withoutViolates] : [branch]) {
      const label = `${branch.name ?? file}${tested === branch ? '' : ' without violates'}`;
      const passed = await findPassedViolations(loaded, tested, server, schedules);
      contradictions.push(...passed.map((invariant) => `${label}: ${invariant}`));
    }
  }
  return contradictions;
}

function loadOrNull(file: string): LoadedScenario | null {
  try {
    return loadFile(readScenario(`${root}/${file}`), 'en');
  } catch (error) {
    if (error instanceof UsageError) return null;
    throw error;
  }
}

async function findPassedViolations(
  loaded: LoadedScenario,
  branch: BranchSpec,
  server: DatabaseServer,
  schedules: number,
): Promise<string[]> {
  const branches = loaded.scenario.branches.map((other) => (other.name === branch.name ? branch : other));
  const scenario = { ...loaded.scenario, branches };
  const run = await runBranch(scenario, branch, server).catch((error: unknown) => {
    if (error instanceof StepRefused || error instanceof ScenarioFailed) return null;
    throw error;
  });
  if (!run || run.trace.some(({ kind }) => kind === 'run-stopped')) return [];
  const exploration = await exploreOrNull({ ...loaded, scenario }, branch, server, schedules);
  if (!exploration) return [];
  const text = verdictText(exploration, exploreWordings.en);
  const isNamed = (name: string) =>
    text.includes(name) && !text.startsWith(exploreWordings.en.exploration.outcome.holds);
  const isTolerated = (name: string) =>
    !isGuaranteed(name, exploration) ||
    exploration.written?.violations.some(({ invariant, excuse }) => invariant === name && excuse === 'unavoidable');
  const exitsWithZero = exploration.expected === 'holds' && evaluateExploration(exploration) !== 'not-as-expected';
  return run.invariants.flatMap(({ name, verdict, expectsViolation }) => {
    if (verdict !== 'violated') return [];
    if (!isNamed(name)) return name;
    if (isTolerated(name)) return [];
    return violatedInvariants(exploration).includes(name) && (expectsViolation || !exitsWithZero) ? [] : name;
  });
}

/** Returns null if `explore` refuses the scenario, as it does one with a database replica. */
async function exploreOrNull(
  loaded: LoadedScenario,
  { name }: BranchSpec,
  server: DatabaseServer,
  schedules: number,
): Promise<Exploration | null> {
  try {
    const base = baseToExplore(loaded, { branch: name ?? undefined, processes: 1 });
    const { signal } = new AbortController();
    return (await searchSchedules(base, server, { budget: { schedules }, signal, quick: !base.scenario.survives }))
      .exploration;
  } catch (error) {
    if (error instanceof UsageError) return null;
    throw error;
  }
}
