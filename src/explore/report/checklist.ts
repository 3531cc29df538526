// The checklist of conditions, and the account of each one that failed, for every format.

import { findInstanceSpec } from '../../common/model/instance-name.ts';
import type { Condition } from '../../common/model/survives.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { stopText } from '../../simulator/stored/problems/stop.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import type { Counterexample } from '../counterexample/counterexample.ts';
import { hasUndecided } from '../coverage.ts';
import { type Exploration, isFinished } from '../exploration.ts';
import type { ExploreWording } from '../messages/explore-wordings.ts';
import { violatedInvariants } from '../violations.ts';
import { assumptionTexts, settingTexts } from './assumptions.ts';
import {
  type CheckedCondition,
  type CheckedExploration,
  type ChoiceSource,
  type ConditionFailure,
  listFailures,
} from './checked.ts';
import { causeTexts, type StepSummary, summarizeSteps, violationTexts } from './counterexample.ts';
import { drainTexts } from './drain.ts';
import { foldSteps } from './fold-steps.ts';
import { loggedErrorTexts } from './logged-errors.ts';
import { hasUncaughtError, uncaughtTexts } from './uncaught.ts';
import { isSearchConclusive } from './verdict.ts';

type Status = CheckedCondition['status'];

export interface ChecklistRow {
  readonly name: string;
  readonly status: Status;
  readonly mark: string;
  /** The status in words, with the details. */
  readonly text: string;
}

interface RowStatus extends Pick<ChecklistRow, 'name' | 'status'> {
  readonly depth: number | undefined;
}

export interface FailureSummary {
  readonly title: string;
  readonly situation: string;
  readonly steps: readonly StepSummary[];
  readonly drain: readonly (readonly string[])[];
  /** See `loggedErrorTexts`. */
  readonly log: readonly (readonly string[])[];
  readonly findings: readonly string[];
  readonly cause: readonly string[];
  /** What the failure assumes, and how to exclude it. */
  readonly advice: readonly string[];
}

const marks: Record<Status, string> = { held: '✓', failed: '✗', 'not-applicable': '·', untested: '?', incomplete: '?' };

/** What remains of 80 columns after the mark and the longest name. */
const shortLineLength = 65;

/** The first row is the ordinary search. */
export function buildChecklist(exploration: CheckedExploration, wording: ExploreWording): ChecklistRow[] {
  if (!exploration.checklist) return [];
  const { language } = wording;
  const texts = wording.exploration.conditions;
  const depthWording = wording.exploration.depth;
  const toRow = ({ name, status, depth }: RowStatus, details: readonly string[], notes: readonly string[] = []) => {
    const label = status === 'held' && depth ? depthWording.held(depth) : texts.status[status];
    const result = details.length > 0 ? `${label}: ${details.join('; ')}` : label;
    const sentences = status === 'incomplete' && depth ? [depthWording.finished(depth), ...notes] : notes;
    const text = sentences.length > 0 ? `${result}. ${sentences.join(' ')}` : result;
    return { name, status, mark: marks[status], text: escapeControlChars(text) };
  };
  const { conditions, source } = exploration.checklist;
  const rows = conditions.map((result) => {
    const { condition: name, status, depth, tested, failure } = result;
    if (failure) return toRow({ name, status, depth }, [failure.violated.join(', ') || texts.otherFailure]);
    const details = status === 'held' ? tested.map((phrase) => phrase[language]) : [];
    const row = toRow({ name, status, depth }, details, listNotes(result, wording));
    const isSkipped = source === 'default' && (status === 'untested' || status === 'not-applicable');
    return isSkipped && row.text.length > shortLineLength
      ? { ...row, text: texts.shortRow(texts.status[status]) }
      : row;
  });
  const [status, details] = summarizeSearch(exploration, wording);
  return [toRow({ name: 'faults', status, depth: exploration.depth }, details), ...rows];
}

function summarizeSearch(exploration: CheckedExploration, wording: ExploreWording): [Status, string[]] {
  const texts = wording.exploration.conditions;
  const violated = violatedInvariants(exploration).join(', ');
  if (violated !== '' || hasUncaughtError(exploration)) return ['failed', [violated || texts.otherFailure]];
  const maxFaults = Math.min(exploration.bound.maxFaults, exploration.depth ?? Number.POSITIVE_INFINITY);
  const hasDetails = maxFaults > 0 || exploration.complete;
  if (isSearchConclusive(exploration) && (isFinished(exploration) || !exploration.isSampled))
    return ['held', hasDetails ? [texts.bound(maxFaults)] : []];
  return [isFinished(exploration) ? 'untested' : 'incomplete', []];
}

export function listNotes(result: CheckedCondition, wording: ExploreWording): string[] {
  const obstacle = describeObstacle(result, wording);
  return [...(obstacle ? [obstacle] : []), ...result.notes.map((note) => note[wording.language])];
}

/** Why a condition did not finish; null if it did, or if only the budget or the user stopped it. */
export function describeObstacle(
  { unfinished }: Pick<CheckedCondition, 'unfinished'>,
  wording: ExploreWording,
): string | null {
  const { outcome, endless, conditions } = wording.exploration;
  const { exploration, run } = unfinished ?? {};
  const limit = exploration?.exceededLimit ?? (run && eventsOf(run.trace, 'run-stopped')[0]);
  if (limit) return outcome.exceededLimit(stopText(limit, wording));
  if (!exploration) return null;
  if (exploration.hitStateLimit) return outcome.tooManyStates;
  if (exploration.endless > 0) return endless(exploration.endless);
  if (exploration.refused.size > 0) return conditions.refused;
  if (exploration.stateless?.divergence) return wording.exploration.stateless.notDeterministic;
  return hasUndecided(exploration.coverage) ? conditions.undecided : null;
}

export function summarizeFailure(
  failure: ConditionFailure,
  ordinary: CheckedExploration,
  wording: ExploreWording,
): FailureSummary {
  const { language } = wording;
  const texts = wording.exploration.conditions;
  const { condition, counterexample } = failure;
  const crashes = failure.uncaught.map((example) => `✗ ${uncaughtTexts(example, language).join(' ')}`);
  const common = {
    title: texts.failureTitle(condition),
    situation: failure.situation.map((sentence) => sentence[language]).join(' '),
    cause: causeTexts(failure, wording),
  };
  const exclusion = describeExclusion(failure, ordinary, wording);
  if (!counterexample) {
    const findings = crashes.length > 0 ? crashes : [wording.exploration.inPage.notFound];
    return { ...common, steps: [], drain: [], log: [], findings, advice: exclusion };
  }
  const search = describeSearch(failure, counterexample, ordinary);
  const isSingleRun = !failure.exploration;
  const steps = summarizeSteps(counterexample, search, wording, language, isSingleRun);
  return {
    ...common,
    steps: isSingleRun ? foldSteps(steps, wording) : steps,
    drain: drainTexts(counterexample, wording, language),
    log: loggedErrorTexts(counterexample.run, language),
    findings: [
      ...violationTexts(counterexample, search, wording).filter((text) => text !== wording.exploration.noFault),
      ...crashes,
    ],
    // The situation already says if two consumers shared a partition.
    advice: [
      ...settingTexts(counterexample, wording),
      ...(counterexample.faults > 0 ? assumptionTexts(counterexample, search, wording) : []),
      ...exclusion,
    ],
  };
}

/** The search behind a failure, with the line numbers of the user's file. A single run has no search of its own. */
function describeSearch(failure: ConditionFailure, { scenario }: Counterexample, ordinary: Exploration): Exploration {
  const names = scenario.processes.map(({ name }) => name);
  const findOriginal = (name: string) => findInstanceSpec(name, ordinary.base.scenario.processes)?.name ?? name;
  const codeSites = ordinary.codeSites.map((site) => ({
    ...site,
    instances: names.filter((name) => site.instances.includes(findOriginal(name))),
  }));
  return { ...(failure.exploration ?? ordinary), codeSites, ends: [{ violated: failure.violated, count: 1n }] };
}

function describeExclusion(
  { condition, base, partitionPins }: ConditionFailure,
  { checklist }: CheckedExploration,
  wording: ExploreWording,
): string[] {
  const texts = wording.exploration.conditions;
  const others = (checklist?.conditions ?? []).filter((result) => result.condition !== condition);
  // A condition that is listed by name must be testable, and its searches must finish.
  const staysOpen = ({ status, isBlocked }: CheckedCondition) =>
    status === 'incomplete' ? !checklist?.wasStopped : status === 'untested' && !isBlocked;
  const dropped = others.filter(staysOpen).map((result) => result.condition);
  const kept = others.map((result) => result.condition).filter((name) => !dropped.includes(name));
  const [racer] = base.origin?.derivation.instances?.[0] ?? [];
  return [
    ...partitionPins.flatMap(({ topic, process, yaml }) => [
      process ? texts.pinReader(topic, process) : texts.pinRecord(topic),
      yaml,
    ]),
    ...(racer ? [texts.singleInstance(racer)] : []),
    ...exclusionTexts({ condition, kept, dropped, source: checklist?.source ?? 'default' }, wording),
  ];
}

/** How to stop testing a condition. */
export interface Exclusion {
  readonly condition: Condition;
  readonly kept: readonly Condition[];
  /** The other requested conditions, which would make the result inconclusive if `survives` listed them. */
  readonly dropped: readonly Condition[];
  readonly source: ChoiceSource;
}

export function exclusionTexts({ condition, kept, dropped, source }: Exclusion, wording: ExploreWording): string[] {
  const texts = wording.exploration.conditions;
  const note = dropped.length > 0 ? [texts.alsoDropped(dropped.join(', '))] : [];
  const exclude = source === 'option' ? texts.excludeWithoutFlag : texts.exclude;
  return [exclude(condition), `survives: [${kept.join(', ')}]`, ...note];
}

/** The sentences of the verdict that name the failed conditions. */
export function failedConditionTexts(exploration: CheckedExploration, wording: ExploreWording): string[] {
  const names = listFailures(exploration).map(({ condition }) => condition);
  return names.length === 0 ? [] : [wording.exploration.conditions.failed(names.join(', '))];
}
