// Tells a student what a winning solution was tested with, and what it was not.

import { limits } from '../../common/base/limits.ts';
import { defaultFaults, type FaultKind, isCrash, isError, isLoss } from '../../common/model/fault.ts';
import { recordName } from '../../common/model/record.ts';
import type { Condition } from '../../common/model/survives.ts';
import type { Language, LocalText } from '../../common/model/text.ts';
import type { FeedbackWording } from '../../explore/messages/cause.en.ts';
import { feedbackWordings } from '../../explore/messages/feedback-wordings.ts';
import { listTestedPrograms } from '../../simulator/catalog/catalog-entry.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { inputWordings } from '../../simulator/messages/challenge-inputs.ts';
import { requestTexts } from '../../simulator/programs/request.ts';
import { localText } from '../../simulator/report/picture/local-text.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { listUnspreadConsumers } from '../../simulator/scenario/warnings/unspread-races.ts';
import type { TraceEvent } from '../../simulator/trace/event.ts';
import { fetchedRecords } from '../../simulator/trace/fetched-records.ts';
import { conditionTexts } from '../messages/challenge-conditions.ts';

export interface Coverage {
  /** The fault-free run of each branch. */
  readonly runs: readonly Run[];
  /** The kinds of fault that the search injected. */
  readonly faults: readonly FaultKind[];
  readonly maxFaults: number;
  /** The conditions that were tested completely. */
  readonly conditions: readonly Condition[];
  /** The length of the backlog that a replay delivers again. */
  readonly replayedBacklog: number | null;
  /** See `Exploration.skipsInnerRaces`. */
  readonly skipsInnerRaces: boolean;
  /** The number of a later lesson whose challenge runs several instances. */
  readonly concurrencyLesson: number | null;
}

/** `tried` is one sentence, for a report. `triedList` has the same facts, one group of them to a line. */
export function describeCoverage(scenario: Scenario, coverage: Coverage): { tried: LocalText; triedList: LocalText } {
  const { runs, faults, maxFaults, conditions, skipsInnerRaces, concurrencyLesson } = coverage;
  const programs = listTestedPrograms(scenario);
  const instances = Math.max(1, ...programs.map((program) => program.instances));
  const requests = runs.map(listRequests);
  const records = runs.map(listRecords);
  // What the student's code sends is not input.
  const inputs = requests.map((arrivals, index) => (arrivals.length > 0 ? arrivals : (records[index] ?? [])));
  const declaration = scenario.challenge?.kind === 'fix' ? scenario.challenge.inputs : null;
  const hasGeneratedInputs = declaration !== null;
  const isOutOfOrder = inputs.some(hasLowerIdLater) || Boolean(declaration?.kinds.some(({ ids }) => ids.length > 0));
  const requestDelays = requests.flatMap(listRepeatDelays);
  const duplicateDelays = records.flatMap(listRepeatDelays);
  const hasPauses = conditions.includes('pauses');
  const hasReplay = conditions.includes('replay');
  if (conditions.includes('duplicates')) {
    const hasRequests = runs.some(({ branch }) => branch.steps.some((step) => step.action === 'run' && step.request));
    (hasRequests ? requestDelays : duplicateDelays).push(hasPauses ? limits.conditions.pauseMilliseconds : 0);
  }
  const hasConsumer = programs.some(({ program }) => program === 'handler');
  const unusedFaults = defaultFaults.filter((kind) => !faults.includes(kind));
  const listCases = (language: Language) => {
    const texts = feedbackWordings[language].win;
    const tried = [
      [faults.length > 0 ? texts.faults(nameFaults(faults, texts), maxFaults) : texts.noFaults],
      [instances > 1 && texts.instances(instances)],
      [
        hasPauses && conditionTexts.survivedPause[language],
        conditions.includes('outages') && texts.outage,
        conditions.includes('backlog') && texts.backlog,
      ],
      [
        hasGeneratedInputs && inputWordings[language].survived,
        isOutOfOrder && texts.outOfOrder,
        requestDelays.length > 0 && texts.repeatedRequest(Math.max(...requestDelays)),
        duplicateDelays.length > 0 && texts.duplicate(Math.max(...duplicateDelays)),
      ],
      [hasReplay && texts.replay(coverage.replayedBacklog)],
    ];
    const untried = [
      ...(faults.length > 0
        ? [...nameFaults(unusedFaults, texts), texts.moreFaults(maxFaults + 1)]
        : [texts.anyFaults]),
      !isOutOfOrder && texts.outOfOrder,
      hasConsumer &&
        !duplicateDelays.some((delay) => delay > 0) &&
        (hasReplay ? texts.lateResend : texts.lateDuplicate),
      listUnspreadConsumers(scenario).length > 0 && conditionTexts.untestedSpread[language],
      skipsInnerRaces && texts.innerRaces,
      instances === 1 && texts.secondInstance(concurrencyLesson),
    ];
    const groups = tried.map((group) => group.filter((phrase) => phrase !== false));
    return {
      texts,
      groups: groups.filter((group) => group.length > 0),
      untested: untried.filter((phrase) => phrase !== false),
    };
  };
  return {
    tried: localText(({ language }) => {
      const { texts, groups, untested } = listCases(language);
      return texts.sentence(groups.flat(), untested);
    }),
    triedList: localText(({ language }) => {
      const { texts, groups, untested } = listCases(language);
      const toItem = (text: string) => `- ${text}`;
      return [
        texts.survived,
        ...groups.map((group) => toItem(group.join(', '))),
        texts.notTested,
        ...untested.map(toItem),
      ].join('\n');
    }),
  };
}

interface Arrival {
  readonly id: string;
  readonly clock: number;
}

function hasLowerIdLater(arrivals: readonly Arrival[]): boolean {
  const ids = [...new Set(arrivals.map(({ id }) => id))];
  return ids.some((id, index) => id.localeCompare(ids[index - 1] ?? id, 'en', { numeric: true }) < 0);
}

/** For each repeated id, the time since its first arrival. */
function listRepeatDelays(arrivals: readonly Arrival[]): number[] {
  return arrivals.flatMap((arrival) => {
    const first = arrivals.find(({ id }) => id === arrival.id);
    return first && first !== arrival ? arrival.clock - first.clock : [];
  });
}

function nameFaults(kinds: readonly FaultKind[], { faultNames }: FeedbackWording['win']): string[] {
  const crashes = kinds.filter(isCrash);
  const losses = kinds.filter(isLoss);
  return [
    ...(crashes.length > 1 ? [faultNames.crash] : crashes.map((kind) => faultNames[kind])),
    ...(losses.length > 1 ? [faultNames.loss] : losses.map((kind) => faultNames[kind])),
    ...(kinds.some(isError) ? [faultNames.error] : []),
  ];
}

function listRequests({ trace, branch: { steps } }: Run): Arrival[] {
  const requests = steps.map((step) => (step.action === 'run' && step.request ? requestTexts(step.request) : null));
  return listArrivals(trace, (event) => (event.kind === 'step-began' ? [requests[event.step - 1]?.event_id] : []));
}

/** Lists each record once, when a consumer first gets it. A repeated request that the endpoint absorbs has no record. */
function listRecords({ trace }: Run): Arrival[] {
  const seen = new Set<string>();
  return listArrivals(trace, (event) => {
    const records = event.kind === 'operation' ? fetchedRecords(event) : [];
    const newRecords = records.filter((record) => !seen.has(recordName(record)));
    for (const record of newRecords) seen.add(recordName(record));
    return newRecords.map((record) => record.event);
  });
}

function listArrivals(trace: Run['trace'], listIds: (event: TraceEvent) => (string | null | undefined)[]): Arrival[] {
  let clock = 0;
  return trace.flatMap((event) => {
    if (event.kind === 'world-began' || event.kind === 'clock-advanced') clock = event.clock;
    return listIds(event).flatMap((id) => (id ? { id, clock } : []));
  });
}
