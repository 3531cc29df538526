import { limits } from '../../../common/base/limits.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { Step } from '../../scenario/scenario.ts';
import { toStepSubject } from '../../scenario/steps/registry.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { World } from '../world/world.ts';
import { abandonedWork } from './abandoned-work.ts';
import { BufferedRecords } from './buffered-records.ts';
import { ClusterChanges } from './cluster-changes.ts';
import { DelayedRequests } from './delayed-requests.ts';
import { failedSends } from './failed-sends.ts';
import { forcedRebalances } from './forced-rebalances.ts';
import { groupChanges } from './group-changes.ts';
import { IdleProcesses } from './idle-processes.ts';
import { IneffectiveSteps } from './ineffective-steps.ts';
import { NonMembers } from './non-members.ts';
import { OutageLeaks } from './outage-leaks.ts';
import type { RunWarning, WatchedStep, Watcher } from './run-warning.ts';
import { explainMissingIds, explainSends } from './surprises.ts';
import { UnreadRecords } from './unread-records.ts';

/** Shows each step of a run to the watchers, and keeps the first warning of each kind for a written step. */
export class WarningCollector {
  readonly world: World;
  /** The `effectKey` of each step that had an effect. */
  readonly effectiveSteps = new Set<string>();
  readonly #warnings = new Map<string, RunWarning>();
  readonly #watchers: readonly Watcher[] = [
    new IneffectiveSteps(),
    new NonMembers(),
    forcedRebalances,
    abandonedWork,
    groupChanges,
    new BufferedRecords(),
    new ClusterChanges(),
    new IdleProcesses(),
    new UnreadRecords(),
    failedSends,
    new DelayedRequests(),
    new OutageLeaks(),
  ];
  /** By their English text. */
  readonly #surprises = new Map<string, LocalText>();
  #current: WatchedStep | null = null;
  #seenEvents: number;

  constructor(world: World) {
    this.world = world;
    this.#seenEvents = world.recorder.events.length;
  }

  /** In the order of the steps. */
  get warnings(): RunWarning[] {
    return [...this.#warnings.values()]
      .filter(({ effectKey }) => effectKey === undefined || !this.effectiveSteps.has(effectKey))
      .sort((one, other) => one.step - other.step);
  }

  /** Call it after the last expectation. */
  listSurprises(): LocalText[] {
    return [...this.#surprises.values(), ...explainMissingIds(this.world)].slice(0, limits.report.unmet);
  }

  beforeStep(step: Step, number: number): void {
    const { world } = this;
    const { line, action, expect } = step;
    const { steps } = world.options.branch;
    // A line may have several steps, as after `do`.
    const effectKey = JSON.stringify([line, action, 'actor' in step && step.actor, toStepSubject(step)]);
    const watched: WatchedStep = {
      step,
      world,
      *laterSteps() {
        for (let index = number; index < steps.length; index++) yield steps[index] as Step;
      },
      warn: (text) => this.#add({ code: 'simplified', step: number, line, text }),
      reportEffect: (whyNone) => {
        if (whyNone === null) this.effectiveSteps.add(effectKey);
        else if (!expect) this.#add({ code: 'no-effect', step: number, line, text: whyNone, effectKey });
      },
    };
    this.#current = watched;
    for (const watcher of this.#watchers) watcher.beforeStep?.(watched);
  }

  afterStep(): void {
    const watched = this.#current;
    if (!watched) return;
    this.#current = null;
    const events = this.#takeEvents();
    for (const watcher of this.#watchers) watcher.afterStep?.(watched, events);
    for (const text of explainSends(events, this.world)) this.#surprises.set(text.en, text);
  }

  afterRun(): void {
    const events = this.#takeEvents();
    for (const watcher of this.#watchers) watcher.afterRun?.(this.world, events);
  }

  #takeEvents(): TraceEvent[] {
    const events = this.world.recorder.events.slice(this.#seenEvents);
    this.#seenEvents += events.length;
    return events;
  }

  #add(warning: RunWarning): void {
    const key = `${warning.line} ${warning.text.en}`;
    if (!this.#warnings.has(key)) this.#warnings.set(key, warning);
  }
}
