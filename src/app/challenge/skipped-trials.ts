// A trial may invent an input that no solution can handle. Only the author's solution shows that, because a student's code
// could fail on any invented input.

import { limits } from '../../common/base/limits.js';
import { withoutModules } from '../../common/model/program-module.js';
import type { DatabaseServer } from '../../servers/postgres/database.js';
import { ScenarioFailed } from '../../simulator/engine/scenario-failed.js';
import { type LoadedScenario, parseFile } from '../load.js';
import { AttackRecord } from './attack-record.js';
import { StudentCodeError } from './code-errors.js';
import { applyPartTexts } from './edited-challenge.js';
import { Searcher } from './searcher.js';

type ChallengeFile = LoadedScenario['file'];

/** What each trial adds to `skipped-trials`. The solutions of a class share it. */
const knownEntries = new WeakMap<ChallengeFile, Map<string, readonly string[]>>();

const namePart = (trialName: string) => `${trialName} (partly)`;

/** How much of the trial counts for no solution. The answer is meaningless if the searcher was stopped. */
export async function findSkippedShare(name: string, searcher: Searcher): Promise<'all' | 'part' | 'none'> {
  const entries = await findEntries(name, searcher);
  if (entries.includes(name)) return 'all';
  return entries.includes(namePart(name)) ? 'part' : 'none';
}

async function findEntries(name: string, { record, server, signal }: Searcher): Promise<readonly string[]> {
  const { challenge, edited } = record;
  if (challenge.isWithheld || !edited.scenario.survives || signal.aborted) return challenge.skippedTrials;
  const known = knownEntries.get(edited.file) ?? new Map<string, readonly string[]>();
  knownEntries.set(edited.file, known);
  const tryTrial = () => tryAuthorsSolution(edited.file, server, signal, name);
  const hasModule = edited.scenario.processes.some(({ module }) => module);
  const entries = known.get(name) ?? (await (hasModule ? withoutModules(tryTrial) : tryTrial()));
  if (!signal.aborted) known.set(name, entries);
  return entries;
}

/** For a copy of the challenge that has no solution. */
export async function listSkippedTrials(
  { file, scenario }: LoadedScenario,
  server: DatabaseServer,
): Promise<readonly string[]> {
  const { challenge, survives } = scenario;
  if (challenge?.kind !== 'mend' || !survives) return [];
  if (challenge.isWithheld) return challenge.skippedTrials;
  server.setDefaultScenarioLimit?.(limits.grading.milliseconds);
  try {
    return await tryAuthorsSolution(file, server, new AbortController().signal);
  } finally {
    server.setDefaultScenarioLimit?.(limits.engine.scenarioMilliseconds);
  }
}

/** Names the trials that cannot test it. A solution that cannot run excuses nothing, and `test` reports it. */
async function tryAuthorsSolution(
  file: ChallengeFile,
  server: DatabaseServer,
  signal: AbortSignal,
  onlyName?: string,
): Promise<string[]> {
  const parsed = parseFile(file);
  if (parsed.kind !== 'scenario') return [];
  const { scenario } = parsed;
  const texts = (scenario.challenge?.parts ?? []).map(({ id, start, solution }) => [id, solution ?? start]);
  const names: string[] = [];
  try {
    const edited = applyPartTexts({ file, scenario, lang: 'en', warnings: '' }, Object.fromEntries(texts));
    const searcher = new Searcher(new AttackRecord(edited, {}), server, signal);
    for (const trial of searcher.record.plan.trials) {
      if (onlyName !== undefined && trial.name !== onlyName) continue;
      // A student's code may read the clock although the author's does not.
      const { outcome, excusedPart } = await searcher.performTrial(trial, { assumesClock: true });
      if (outcome.kind === 'excused' || outcome.kind === 'untested') names.push(trial.name);
      else if (excusedPart) names.push(namePart(trial.name));
    }
  } catch (error) {
    if (!(error instanceof StudentCodeError || error instanceof ScenarioFailed)) throw error;
  }
  return names;
}
