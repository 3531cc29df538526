// Grades a fix challenge: searches for a schedule in which the student's code violates an invariant.

import { assertDefined } from '../../common/base/assert.ts';
import { limits } from '../../common/base/limits.ts';
import { listUncaughtErrors } from '../../common/model/program-module.ts';
import { type Language, toOneLine } from '../../common/model/text.ts';
import { chooseBacklogLength } from '../../explore/conditions/runs/replay.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { withBlockingLocks } from '../../servers/postgres/sql/nonblocking-locks.ts';
import { findConcurrencyLesson } from '../../simulator/catalog/course.ts';
import { currentCourse } from '../../simulator/catalog/current-course.ts';
import { toModuleFailure } from '../../simulator/engine/participants/uncaught-failure.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import { conditionTexts } from '../messages/challenge-conditions.ts';
import { openTransactionRemark, SchemaMismatchError, StudentCodeError } from './code-errors.ts';
import { applyPartTexts, normalizeTypography, type PartTexts } from './edited-challenge.ts';
import { Grader, type GradingPart, type Setback } from './grader.ts';
import { planGrading } from './grading-plan.ts';
import { type GradingOptions, GradingRecord } from './grading-record.ts';
import type { GradingResult } from './grading-result.ts';
import { checkInitialRows, InitialRowError } from './initial-rows.ts';
import { checkKeptValues } from './kept-values.ts';
import { runOnServers } from './run-on-servers.ts';
import { challengeTexts, joinSentences } from './texts.ts';
import { undecided } from './undecided.ts';
import { describeCoverage } from './win-feedback.ts';

export type { GradingResult };

/** Runs each branch without faults, explores it, and then tests the conditions. Each branch has different input. */
export async function gradeCode(
  loaded: LoadedScenario,
  texts: PartTexts,
  server: DatabaseServer,
  options: GradingOptions = {},
): Promise<GradingResult> {
  // The default limit suits one short run. A search would reach it or not, depending on the machine.
  server.setDefaultScenarioLimit?.(limits.grading.milliseconds);
  try {
    const record = new GradingRecord(applyPartTexts(loaded, texts), options);
    const setback = await findSetback(loaded, record, server);
    const laterOptions = {
      ...options,
      onProgress: (executed: number) => options.onProgress?.(record.runCount + executed),
    };
    // Searches share the limits on time and memory, so only a grading search on one server shows that the code exceeds
    // them.
    if (setback?.kind === 'undecided' && setback.isInterrupted && record.serverCount > 1 && !options.signal?.aborted)
      return await gradeCode(loaded, texts, server, { ...laterOptions, openServer: undefined });
    const uncaught = listUncaughtErrors(loaded.scenario.processes);
    if (uncaught.length > 0) {
      const failure = toModuleFailure(uncaught);
      if (setback?.kind !== 'lost') throw failure;
      const append = (language: Language) => `${setback.why[language]} ${toOneLine(failure.text[language])}`;
      return { ...setback, why: { en: append('en'), ru: append('ru') } };
    }
    if (setback) return setback;
    await checkKeptValues(loaded, record.faultFreeRuns, server);
    const lateLoss = record.skipsInnerRaces ? await gradeWithBlockingLocks(loaded, texts, server, laterOptions) : null;
    const { concurrencyLesson = findConcurrencyLesson(currentCourse(), loaded.file.target) } = options;
    return lateLoss ?? describeWin(record, concurrencyLesson);
  } catch (error) {
    if (!(error instanceof StudentCodeError)) throw error;
    const { part, line, why } = error;
    return {
      kind: 'mistake',
      part,
      line,
      why,
      ...(error instanceof SchemaMismatchError && { blamesSchema: true }),
      ...(error instanceof InitialRowError && { changesInitialRows: true }),
    };
  } finally {
    server.setDefaultScenarioLimit?.(limits.engine.scenarioMilliseconds);
  }
}

/**
 * Returns null if the code survives every part. A later loss counts even if an earlier part is undecided, unless that
 * one could not go on.
 * @throws StudentCodeError
 */
async function findSetback(
  loaded: LoadedScenario,
  record: GradingRecord,
  server: DatabaseServer,
): Promise<Setback | null> {
  const initialRowsPart: GradingPart = async (grader) => {
    await checkInitialRows(loaded, record.edited.scenario, grader.server);
    return null;
  };
  const tasks = [initialRowsPart, ...planGrading(record, loaded)].map(
    (part) => (taskServer: DatabaseServer, signal: AbortSignal) => new Grader(record, taskServer, signal).perform(part),
  );
  const outcomes = await runOnServers(tasks, server, {
    signal: record.options.signal,
    isFinal: (outcome) => outcome.isFinal,
    openServer: () => record.openServer(),
  });
  const decisive = outcomes.find(({ isFinal }) => isFinal) ?? outcomes.find(({ setback }) => setback);
  if (decisive) return decisive.setback;
  const unexercised = record.faultFreeRuns
    .flatMap(({ invariants }) => invariants)
    .find(({ verdict, applies }) => applies && verdict === 'not-exercised');
  return unexercised ? undecided(challengeTexts.unchecked(unexercised.name)) : null;
}

function describeWin(record: GradingRecord, concurrencyLesson: number | null): GradingResult {
  const { edited, challenge, untestedConditions } = record;
  const conditions = [...record.heldConditions].filter((held) =>
    untestedConditions.every(({ condition }) => condition !== held),
  );
  const { scenario } = edited;
  const coverage = describeCoverage(scenario, {
    runs: record.faultFreeRuns,
    faults: challenge.faults.filter((kind) => record.firedFaults.has(kind)),
    maxFaults: challenge.maxFaults,
    conditions,
    replayedBacklog: conditions.includes('backlog') ? chooseBacklogLength(scenario) : null,
    skipsInnerRaces: record.skipsInnerRaces,
    concurrencyLesson,
  });
  const remark = openTransactionRemark(scenario);
  const untested = untestedConditions.map(({ condition, why }) =>
    joinSentences(conditionTexts.untested(condition), why),
  );
  return {
    kind: 'won',
    schedules: String(record.schedules),
    ...coverage,
    ...(remark && { remark }),
    ...(untested.length > 0 && { untested }),
  };
}

/**
 * The search cannot pause a statement between its snapshot and a nonblocking lock request, but a lock wait has the same
 * effect. Returns null if that reveals no bug.
 */
async function gradeWithBlockingLocks(
  loaded: LoadedScenario,
  texts: PartTexts,
  server: DatabaseServer,
  options: GradingOptions,
): Promise<GradingResult | null> {
  const { parts } = assertDefined(loaded.scenario.challenge, 'challenge');
  const originals = parts.map(({ id, start }) => ({ id, text: normalizeTypography(texts[id] ?? start) }));
  const blockingTexts = Object.fromEntries(originals.map(({ id, text }) => [id, withBlockingLocks(text)]));
  if (originals.every(({ id, text }) => blockingTexts[id] === text)) return null;
  // Unfinished work alone may be caused by the added waits, so not every loss counts.
  const { onLoss: _, ...quietOptions } = options;
  const result = await gradeCode(loaded, blockingTexts, server, quietOptions);
  if (result.kind === 'lost' && result.violations.some(({ invariant }) => invariant !== 'drained'))
    return { ...result, why: challengeTexts.lateLock(result.why) };
  // A win must not depend on whether a timeout cut this grading search short.
  return result.kind === 'undecided' && result.isInterrupted ? result : null;
}
