// Finds the points of a run at which an edit can apply.

import { assertDefined } from '../../common/base/assert.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { isActorStep } from '../../simulator/engine/steps/actor-steps.ts';
import { programOf } from '../../simulator/programs/registry.ts';
import type { ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import type { OperationDone, StepBegan, TraceEvent } from '../../simulator/trace/event.ts';
import { isRequest } from '../../simulator/trace/steps.ts';
import { type Action, type Point, pointKey } from './edit.ts';

export type EditedStep = ScheduledStep & {
  /** See `Point.step`. Absent if the step only holds the label of a removed remark. */
  readonly section?: number;
  /** The index of the edit that put the step here. */
  readonly edit?: number;
};

/** A run with diagram data, and its steps in the same order as in `run.branch`. */
export interface ScheduledRun {
  readonly scenario: Scenario;
  readonly steps: readonly EditedStep[];
  readonly run: Run;
}

export interface RunPoint {
  readonly at: Point | 'end';
  /** The index of the step. An operation sent after a wait belongs to the step that waited. */
  readonly step: number;
  readonly operation: OperationDone | null;
  /** What can be inserted before this point; empty where the run cannot pause. */
  readonly actions: readonly Action[];
}

interface PointSource extends Pick<RunPoint, 'step' | 'operation'> {
  readonly actor: string | null;
  readonly canPause: boolean;
}

/** The start of each step, each operation that a fault can hit, and the end of the steps, in trace order. */
export function findEditPoints(executed: ScheduledRun): RunPoint[] {
  const { steps, run } = executed;
  const { operationsByStep } = assertDefined(run.sessions, 'session history');
  const stepsByOperationId = new Map(
    operationsByStep.flatMap((ids, step) => [...ids].map((id) => [id, step] as const)),
  );
  const participants = new Participants(executed);
  const countsByPoint = new Map<string, number>();
  const points: RunPoint[] = [];
  const addPoint = ({ step, actor, operation, canPause }: PointSource) => {
    const section = steps[step]?.section;
    if (section === undefined) return;
    const first = { step: section, actor, operation: operation?.name ?? null, nth: 1 };
    const nth = (countsByPoint.get(pointKey(first)) ?? 0) + 1;
    countsByPoint.set(pointKey(first), nth);
    points.push({ at: { ...first, nth }, step, operation, actions: canPause ? participants.actions(step, actor) : [] });
  };
  const startedSteps = new Set<number>();
  let current: StepBegan | undefined;
  let actionsAtEnd: Action[] | undefined;
  for (const event of run.trace) {
    if (event.kind === 'step-began') {
      current = event;
      if (event.line === null) actionsAtEnd = participants.actions(steps.length, null);
      else if (event.action !== 'say' && event.action !== 'check')
        addPoint({ step: event.step - 1, actor: event.actor, operation: null, canPause: true });
    } else if (event.kind === 'operation' && !event.arrived && (isRequest(event) || event.fault)) {
      const step = stepsByOperationId.get(event.id) ?? -1;
      const isInOwnRunStep = current?.action === 'run' && current.step === step + 1;
      addPoint({ step, actor: event.actor, operation: event, canPause: isInOwnRunStep && startedSteps.has(step) });
      startedSteps.add(step);
    }
    participants.apply(event);
  }
  const actions = actionsAtEnd ?? participants.actions(steps.length, null);
  return [...points, { at: 'end', step: steps.length, operation: null, actions }];
}

/** Tracks a trace to determine what each participant can do. */
class Participants {
  readonly executed: ScheduledRun;
  readonly #dead: Set<string>;
  readonly #frozen = new Set<string>();
  readonly #waiting = new Set<string>();
  readonly #paused = new Set<string>();
  /** The index of each actor's last step. */
  readonly #lastSteps: ReadonlyMap<string, number>;

  constructor(executed: ScheduledRun) {
    this.executed = executed;
    this.#dead = new Set(executed.scenario.processes.flatMap(({ name, isAbsent }) => (isAbsent ? name : [])));
    this.#lastSteps = new Map(
      executed.run.branch.steps.flatMap((step, index) => (isActorStep(step) ? [[step.actor, index]] : [])),
    );
  }

  apply(event: TraceEvent): void {
    if (event.kind === 'process') {
      for (const names of [this.#frozen, this.#waiting, this.#paused]) names.delete(event.name);
      setMembership(this.#dead, event.name, event.state !== 'started');
    } else if (event.kind === 'operation') setMembership(this.#waiting, event.actor, event.client === 'waiting');
    else if (event.kind === 'step-began' && event.actor !== null) {
      const { actor, action, subject } = event;
      const pausesMidUnit = subject.until !== undefined && subject.until !== 'idle';
      if (action === 'freeze' || action === 'thaw') setMembership(this.#frozen, actor, action === 'freeze');
      if (action === 'run') setMembership(this.#paused, actor, pausesMidUnit);
    } else if (event.kind === 'step-began' && event.action === 'run-all') this.#paused.clear();
  }

  /**
   * Lists the actions that can be inserted before a step. Running `nextActor` is not offered, because it acts in that step
   * anyway.
   */
  actions(step: number, nextActor: string | null): Action[] {
    const { scenario, run } = this.executed;
    const upcoming = run.branch.steps[step];
    const isWorkStep = upcoming && (upcoming.action === 'run' || isActorStep(upcoming));
    const processes = scenario.processes.map((spec) => ({
      name: spec.name,
      // A service has nothing to do without a request.
      hasWork: !programOf(spec).request || this.#paused.has(spec.name),
    }));
    const actors = scenario.actors
      .filter(({ name }) => this.#lastSteps.has(name))
      .map(({ name }) => ({ name, hasWork: (this.#lastSteps.get(name) ?? 0) > step && name !== nextActor }));
    const actions: Action[] = [];
    for (const { name: process, hasWork } of [...processes, ...actors]) {
      if (!this.#dead.has(process)) {
        const runsAnyway = isWorkStep && process === nextActor;
        const isBlocked = this.#frozen.has(process) || this.#waiting.has(process);
        if (hasWork && !runsAnyway && !isBlocked) actions.push({ kind: 'run', process });
        actions.push({ kind: 'crash', process });
      }
      actions.push({ kind: 'restart', process });
    }
    return [...actions, { kind: 'wait' }];
  }
}

function setMembership(names: Set<string>, name: string, isMember: boolean): void {
  if (isMember) names.add(name);
  else names.delete(name);
}
