import { scenarioStart } from '../../../common/base/time.ts';
import { type CodeTrace, findCodePosition } from '../../engine/listings/trace-code.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { OperationDone, TraceEvent } from '../../trace/event.ts';
import { withoutIdleRecovery } from '../../trace/recovery-events.ts';
import type { SessionHistory } from '../../trace/session-history.ts';
import { emptyFetchReason, isEmptyPoll, transientGroupStates } from '../../trace/step-facts.ts';
import { eventsOf, operationsSentByStep, type StepEvents } from '../../trace/steps.ts';
import type { RecordAppended } from '../../trace/store-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { ReportOptions } from '../report.ts';
import { showsAuthorTexts } from './author-texts.ts';
import { eventMoment, timeMoment } from './events.ts';
import { isExperiment } from './experiment.ts';
import { flushMoment, groupBrokerEventsByCall, withElectionsFirst } from './kafka-events.ts';
import type { Moment, StepContext } from './moment.ts';
import { operationMoment } from './operation.ts';
import { ReadPositions } from './read-positions.ts';
import { isImmediateSuccess } from './reply.ts';
import { type Lookahead, type Violation, ViolationQueue } from './violation.ts';

/** A step with its moments. `began` keeps the author's text only if it still applies to this run. */
export interface NarratedStep extends StepEvents {
  readonly moments: readonly Moment[];
  /** The violations to report at the end of the step. Empty unless the narrator has the run's {@link Lookahead}. */
  readonly violations: readonly Violation[];
}

type NarratorOptions = Pick<ReportOptions, 'variant' | 'keepsExpectations'>;

/** Converts a run's steps, in order, into moments. Every report format takes its text from these moments. */
export class Narrator {
  readonly scenario: Scenario;
  readonly sessions: SessionHistory | undefined;
  readonly #hidesAuthorTexts: boolean;
  readonly #isExperiment: boolean;
  #alwaysShowsQuestions = false;
  /** After a failure, the answers of a quiz may no longer be true. */
  #hasFailed = false;
  #clock = scenarioStart;
  /** The ids of executed operations whose reply is still in flight. */
  readonly #executedIds = new Set<number>();
  readonly #positions = new ReadPositions();
  #violations: ViolationQueue | undefined;
  #code: CodeTrace | undefined;
  #unusedTopics: ReadonlySet<string> = new Set();

  /** With `sessions`, a sentence names the session that sends a statement instead of its owner. */
  constructor(scenario: Scenario, options: NarratorOptions, sessions?: SessionHistory, lookahead?: Lookahead) {
    this.scenario = scenario;
    this.sessions = sessions;
    this.setLookahead(lookahead);
    this.#hidesAuthorTexts = !showsAuthorTexts(scenario, options.variant);
    this.#isExperiment = isExperiment(scenario, options);
  }

  /** Sets the lookahead. Use it if the verdicts become available only after narration has started. */
  setLookahead(lookahead: Lookahead | undefined): void {
    this.#violations = lookahead && new ViolationQueue(lookahead);
    this.#alwaysShowsQuestions = lookahead?.isQuiz === true;
    this.#code = lookahead?.code;
    this.#unusedTopics = new Set(lookahead?.unusedTopics);
  }

  narrate(step: StepEvents, world: WorldState): NarratedStep {
    const moments = this.#buildMoments(step, world);
    this.#hasFailed ||= moments.some(({ kind }) => kind === 'failure');
    const showsQuestions = this.#alwaysShowsQuestions || !this.#hidesAuthorTexts;
    const violations = this.#violations?.take(step.began.step, showsQuestions) ?? [];
    if (this.#hidesAuthorTexts) return { ...withoutAuthorTexts(step), moments, violations };
    const { quiz, ...withoutQuiz } = step.began;
    return { began: this.#hasFailed ? withoutQuiz : step.began, events: step.events, moments, violations };
  }

  #buildMoments(step: StepEvents, world: WorldState): Moment[] {
    const context = {
      ...buildStepContext(this.scenario, step, world, this.#positions),
      code: this.#code,
      isExperiment: this.#isExperiment,
    };
    const { action, subject } = step.began;
    const endsIdle =
      action === 'drain' || action === 'run-all' || (subject.until === 'idle' && context.sentOperations.length > 1);
    const transientStates = transientGroupStates(step.events);
    const brokerEventsByCall = groupBrokerEventsByCall(step.events);
    const reportedByCall = new Set<TraceEvent>([...brokerEventsByCall.values()].flat());
    // The trace reports an appended record before the operation that sent it.
    let appended: RecordAppended | null = null;
    return withElectionsFirst(withoutIdleRecovery(step.events)).flatMap((event) => {
      this.#positions.add(event);
      if (reportedByCall.has(event)) return [];
      if (event.kind === 'replicas-changed' && this.#unusedTopics.has(event.topic)) return [];
      if (event.kind === 'record-appended') appended = event;
      if (event.kind === 'clock-advanced') {
        const elapsed = event.clock - this.#clock;
        this.#clock = event.clock;
        return elapsed === 0 ? [] : timeMoment(event, elapsed);
      }
      if (event.kind !== 'operation') return transientStates.has(event) ? [] : (eventMoment(event, context) ?? []);
      if (endsIdle && isUneventfulPoll(event)) return [];
      const session = this.sessions?.targets.get(event.id)?.session ?? event.actor;
      const line = findCodePosition(this.#code, event)?.line;
      const request = {
        operation: event,
        world,
        session,
        line,
        wasExecuted: this.#executedIds.has(event.id),
        appended,
      };
      if (event.client === 'waiting' && event.server === 'done') this.#executedIds.add(event.id);
      appended = null;
      const causedMoments = (brokerEventsByCall.get(event) ?? []).flatMap((brokerEvent) =>
        brokerEvent.kind === 'record-appended'
          ? flushMoment(brokerEvent, context)
          : (eventMoment(brokerEvent, context) ?? []),
      );
      return operationMoment(request, context, causedMoments);
    });
  }
}

/** Whether a poll found nothing only because there was nothing to find. */
function isUneventfulPoll(operation: OperationDone): boolean {
  return isEmptyPoll(operation) && !operation.fault && !emptyFetchReason(operation);
}

function buildStepContext(
  scenario: Scenario,
  step: StepEvents,
  world: WorldState,
  positions: ReadPositions,
): StepContext {
  const units = new Map<string, OperationDone[]>();
  for (const operation of eventsOf(step.events, 'operation')) {
    const key = `${operation.actor} ${operation.unit}`;
    const unit = units.get(key);
    if (unit) unit.push(operation);
    else units.set(key, [operation]);
  }
  return {
    scenario,
    began: step.began,
    events: step.events,
    world,
    abortedBefore: (event) => positions.abortedBefore(event, world),
    sentOperations: operationsSentByStep(step),
    operationsInUnit: (actor, unit) => units.get(`${actor} ${unit}`) ?? [],
  };
}

/**
 * Removes the author's question and remark. A `say` step would then be empty, so it becomes a `check`, which shows the
 * state.
 */
export function withoutAuthorTexts({ began: { quiz, ...began }, events }: StepEvents): StepEvents {
  const action = began.action === 'say' ? 'check' : began.action;
  return { began: { ...began, action, ask: null, say: null }, events };
}

/** Whether the processes find nothing to do after the last step. */
export function isIdleDrain({ began, events }: StepEvents): boolean {
  if (began.action !== 'drain') return false;
  const activityKinds: readonly TraceEvent['kind'][] = [
    'rows-committed',
    'record-appended',
    'offset-committed',
    'concluded',
    'run-stopped',
    'step-skipped',
    'expectation',
  ];
  return (
    !events.some(({ kind }) => activityKinds.includes(kind)) && eventsOf(events, 'operation').every(isImmediateSuccess)
  );
}
