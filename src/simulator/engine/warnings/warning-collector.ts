import { limits } from '../../../common/base/limits.js';
import type { LocalText } from '../../../common/model/text.js';
import type { Step } from '../../scenario/scenario.js';
import { toStepSubject } from '../../scenario/steps/registry.js';
import type { TraceEvent } from '../../trace/event.js';
import type { World } from '../world/world.js';
import { abandonedWork } from './abandoned-work.js';
import { BufferedRecords } from './buffered-records.js';
import { ClusterChanges } from './cluster-changes.js';
import { DelayedRequests } from './delayed-requests.js';
import { failedSends } from './failed-sends.js';
import { forcedRebalances } from './forced-rebalances.js';
import { groupChanges } from './group-changes.js';
import { IdleProcesses } from './idle-processes.js';
import { IneffectiveSteps } from './ineffective-steps.js';
import { NonMembers } from './non-members.js';
import { OutageLeaks } from './outage-leaks.js';
import type { RunWarning, WatchedStep, Watcher } from './run-warning.js';
import { explainMissingIds, explainSends } from './surprises.js';
import { UnreadRecords } from './unread-records.js';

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
