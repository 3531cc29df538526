// Tells a student what a winning solution was tested with, and what it was not.

import { defaultFaults, type FaultKind, isCrash, isError, isLoss } from '../../../common/model/fault.js';
import type { LocalText } from '../../../common/model/text.js';
import { localText } from '../../../output/report/picture/local-text.js';
import { feedbackWordings } from '../../../output/wording/challenge-wordings.js';
import type { FeedbackWording } from '../../../output/wording/en/challenge-feedback.js';
import { listTestedPrograms } from '../../../simulator/course/catalog-entry.js';
import type { Run } from '../../../simulator/engine/run.js';
import { requestTexts } from '../../../simulator/programs/request.js';
import type { Scenario } from '../../../simulator/scenario/scenario.js';

export interface Coverage {
  /** The fault-free run of each branch. */
  readonly runs: readonly Run[];
  /** The kinds of fault that the search injected. */
  readonly faults: readonly FaultKind[];
  readonly maxFaults: number;
  readonly hasOutage: boolean;
  readonly hasBacklog: boolean;
  /** See `Exploration.skipsInnerRaces`. */
  readonly skipsInnerRaces: boolean;
  /** The number of a later lesson whose challenge runs several instances. */
  readonly concurrencyLesson: number | null;
}

export function describeCoverage(scenario: Scenario, coverage: Coverage): LocalText {
  const { runs, faults, maxFaults, skipsInnerRaces, concurrencyLesson } = coverage;
  const programs = listTestedPrograms(scenario);
  const instances = Math.max(1, ...programs.map((program) => program.instances));
  const pairs = runs.map(listInputs).flatMap(listOrderedPairs);
  const isOutOfOrder = pairs.some(
    ({ earlier, later }) => later.isNew && later.id.localeCompare(earlier.id, 'en', { numeric: true }) < 0,
  );
  const duplicateDelays = pairs.flatMap(({ earlier, later }) =>
    earlier.id === later.id ? later.clock - earlier.clock : [],
  );
  const advancesClock = runs.some(({ branch }) => branch.steps.some(({ action }) => action === 'advance'));
  const hasConsumer = programs.some(({ program }) => program === 'handler');
  const unusedFaults = defaultFaults.filter((kind) => !faults.includes(kind));
  return localText(({ language }) => {
    const texts = feedbackWordings[language].win;
    const tried = [
      faults.length > 0 ? texts.faults(nameFaults(faults, texts), maxFaults) : texts.noFaults,
      instances > 1 && texts.instances(instances),
      coverage.hasOutage && texts.outage,
      coverage.hasBacklog && texts.backlog,
      isOutOfOrder && texts.outOfOrder,
      duplicateDelays.length > 0 && texts.duplicate(Math.max(...duplicateDelays)),
    ];
    const untried = [
      ...(faults.length > 0
        ? [...nameFaults(unusedFaults, texts), texts.moreFaults(maxFaults + 1)]
        : [texts.anyFaults]),
      !isOutOfOrder && texts.outOfOrder,
      hasConsumer && !advancesClock && texts.lateDuplicate,
      skipsInnerRaces && texts.innerRaces,
      instances === 1 && texts.secondInstance(concurrencyLesson),
    ];
    return texts.sentence(
      tried.filter((phrase) => phrase !== false),
      untried.filter((phrase) => phrase !== false),
    );
  });
}

function listOrderedPairs<T>(items: readonly T[]): { earlier: T; later: T }[] {
  return items.flatMap((later, index) => items.slice(0, index).map((earlier) => ({ earlier, later })));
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

/** Lists the ids of the requests or, if there are none, of the records. What the student's code sends is not input. */
function listInputs({ trace, branch: { steps } }: Run) {
  const requests = steps.map((step) => (step.action === 'run' && step.request ? requestTexts(step.request) : null));
  const hasRequests = requests.some(Boolean);
  const inputs: { id: string; clock: number; isNew: boolean }[] = [];
  let clock = 0;
  for (const event of trace) {
    if (event.kind === 'world-began' || event.kind === 'clock-advanced') clock = event.clock;
    const id = hasRequests
      ? event.kind === 'step-began' && requests[event.step - 1]?.event_id
      : event.kind === 'record-appended' && event.event;
    if (id) inputs.push({ id, clock, isNew: inputs.every((input) => input.id !== id) });
  }
  return inputs;
}
