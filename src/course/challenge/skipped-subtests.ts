// A subtest may invent an input that no solution can handle. Only the author's solution shows that, because a student's
// code could fail on any invented input. An optional subtest may also be newer than the challenge, so the solution must
// pass it.

import { limits } from '../../common/base/limits.ts';
import { withoutModules } from '../../common/model/program-module.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { ScenarioFailed } from '../../simulator/engine/scenario-failed.ts';
import { type LoadedScenario, parseFile } from '../../simulator/load/load.ts';
import { StudentCodeError } from './code-errors.ts';
import { applyPartTexts } from './edited-challenge.ts';
import { GradingRecord } from './grading-record.ts';
import { listExemptRows } from './initial-rows.ts';
import { listStoredResults } from './inputs/authors-results.ts';
import { listKeptValues } from './kept-values.ts';
import type { SubtestLists } from './public-source.ts';
import { Searcher } from './searcher.ts';
import type { PlannedSubtest } from './subtest-plan.ts';
import { findErrorStop } from './undecided.ts';

type ChallengeFile = LoadedScenario['file'];

const emptyLists: SubtestLists = { skippedSubtests: [], addedSubtests: [] };

/** What each subtest adds to the lists. The solutions of a class share it. */
const knownEntries = new WeakMap<ChallengeFile, Map<string, SubtestLists>>();

/** A student's code may read the clock although the author's does not. */
const authorsOptions = { assumesClock: true };

const namePart = (subtestName: string) => `${subtestName} (partly)`;

/** How much of the subtest counts for no solution. The answer is meaningless if the searcher was stopped. */
export async function findSkippedShare(name: string, searcher: Searcher): Promise<'all' | 'part' | 'none'> {
  const { skippedSubtests } = await findEntries(name, searcher);
  if (skippedSubtests.includes(name)) return 'all';
  return skippedSubtests.includes(namePart(name)) ? 'part' : 'none';
}

/**
 * Whether the author's solution passes this optional subtest. The answer is meaningless if the searcher was stopped.
 */
export async function isSubtestAdded(name: string, searcher: Searcher): Promise<boolean> {
  return (await findEntries(name, searcher)).addedSubtests.includes(name);
}

async function findEntries(name: string, { record, server, signal }: Searcher): Promise<SubtestLists> {
  const { challenge, edited } = record;
  if (challenge.isWithheld || !edited.scenario.survives || signal.aborted) return challenge;
  const known = knownEntries.get(edited.file) ?? new Map<string, SubtestLists>();
  knownEntries.set(edited.file, known);
  const trySubtest = () => tryAuthorsSolution(edited.file, server, signal, name);
  const hasModule = edited.scenario.processes.some(({ module }) => module);
  const entries = known.get(name) ?? (await (hasModule ? withoutModules(trySubtest) : trySubtest()));
  if (!signal.aborted) known.set(name, entries);
  return entries;
}

/** For a copy of the challenge that has no solution. */
export async function checkSubtests(loaded: LoadedScenario, server: DatabaseServer): Promise<SubtestLists> {
  const { challenge, survives } = loaded.scenario;
  if (challenge?.kind !== 'fix') return emptyLists;
  if (challenge.isWithheld) return { ...challenge, storedResults: challenge.inputs?.storedResults ?? {} };
  server.setDefaultScenarioLimit?.(limits.grading.milliseconds);
  try {
    const lists = survives ? await tryAuthorsSolution(loaded.file, server, new AbortController().signal) : emptyLists;
    return {
      skippedSubtests: [...lists.skippedSubtests, ...(await listExemptRows(loaded, server))],
      addedSubtests: [...lists.addedSubtests, ...(await listKeptValues(loaded, server))],
      storedResults: await listStoredResults(loaded, server),
    };
  } finally {
    server.setDefaultScenarioLimit?.(limits.engine.scenarioMilliseconds);
  }
}

/**
 * Names the subtests that cannot test it, and the optional ones that it passes. A solution that cannot run skips
 * nothing, and `test` reports it.
 */
async function tryAuthorsSolution(
  file: ChallengeFile,
  server: DatabaseServer,
  signal: AbortSignal,
  onlyName?: string,
): Promise<SubtestLists> {
  const parsed = parseFile(file);
  if (parsed.kind !== 'scenario') return emptyLists;
  const { scenario } = parsed;
  const texts = (scenario.challenge?.parts ?? []).map(({ id, start, solution }) => [id, solution ?? start]);
  const skippedSubtests: string[] = [];
  const addedSubtests: string[] = [];
  try {
    const edited = applyPartTexts({ file, scenario, lang: 'en', warnings: '' }, Object.fromEntries(texts));
    const searcher = new Searcher(new GradingRecord(edited, {}), server, signal);
    for (const subtest of searcher.record.plan.subtests) {
      if (onlyName !== undefined && subtest.name !== onlyName) continue;
      if (subtest.isOptional) {
        if (await passesSubtest(subtest, searcher)) addedSubtests.push(subtest.name);
        continue;
      }
      const { outcome, toleratedPart } = await searcher.performSubtest(subtest, authorsOptions);
      if (outcome.kind === 'tolerated' || outcome.kind === 'untested') skippedSubtests.push(subtest.name);
      else if (toleratedPart) skippedSubtests.push(namePart(subtest.name));
    }
  } catch (error) {
    if (!(error instanceof StudentCodeError || error instanceof ScenarioFailed)) throw error;
  }
  return { skippedSubtests, addedSubtests };
}

async function passesSubtest(subtest: PlannedSubtest, searcher: Searcher): Promise<boolean> {
  try {
    const { outcome, toleratedPart } = await searcher.performSubtest(subtest, authorsOptions);
    return outcome.kind === 'held' && !toleratedPart;
  } catch (error) {
    if (error instanceof ScenarioFailed || findErrorStop(error, searcher.record.edited.scenario)) return false;
    throw error;
  }
}
