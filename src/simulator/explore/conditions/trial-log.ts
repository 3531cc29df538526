// A trial may be performed several times, each time with deeper searches. They continue where they had stopped.

import type { BaseScenario } from '../../scenario/generate/scenario-yaml.js';
import type { Exploration } from '../exploration.js';
import { listViolated } from './search-trial.js';
import type { Trial, TrialBound, TrialContext, TrialOutcome } from './trial.js';

export interface TrialDepths {
  readonly search: number;
  /** See `TrialBound.isControl`. */
  readonly control: number;
}

export interface TrialResult {
  readonly outcome: TrialOutcome;
  /** The depth that all its searches have finished, if the caller or a limit has left deeper schedules out. */
  readonly depth?: number;
}

export interface DeepeningContext extends Omit<TrialContext, 'search'> {
  /** Continues `earlier`, if it is given. */
  search(base: BaseScenario, bound: TrialBound, earlier?: Exploration): Promise<Exploration>;
}

interface Entry extends TrialResult {
  /** The depths at which its searches stopped; infinite if they could go no deeper. */
  readonly limits: TrialDepths;
}

export class TrialLog {
  readonly #entries = new Map<Trial, Entry>();
  readonly #searches = new Map<string, Exploration>();

  constructor(readonly context: DeepeningContext) {}

  /** Calls `onStart` unless the earlier result stands. */
  async perform(trial: Trial, depths: TrialDepths, onStart: () => void): Promise<TrialResult> {
    const earlier = this.#entries.get(trial);
    if (earlier && earlier.limits.search >= depths.search && earlier.limits.control >= depths.control) return earlier;
    onStart();
    if (!(await this.context.shouldContinue())) {
      if (earlier?.outcome.kind === 'failed') return earlier;
      return { outcome: { kind: 'incomplete' }, depth: earlier?.depth ?? 0 };
    }
    const limits = { search: Number.POSITIVE_INFINITY, control: Number.POSITIVE_INFINITY };
    const search = async (base: BaseScenario, bound: TrialBound) => {
      const kind = bound.isControl ? 'control' : 'search';
      const maxDepth = Math.min(depths[kind], bound.maxDepth ?? Number.POSITIVE_INFINITY);
      const exploration = await this.#search(base, { ...bound, maxDepth });
      if (mayDeepen(exploration) && maxDepth !== bound.maxDepth) limits[kind] = maxDepth;
      return exploration;
    };
    const outcome = await trial.perform({ ...this.context, search });
    // A deeper control that could not finish does not refute the failure.
    if (outcome.kind === 'incomplete' && earlier?.outcome.kind === 'failed') return earlier;
    // A trial may have several searches, so only its earlier result says what all of them have finished.
    const depth = outcome.kind === 'incomplete' ? (earlier?.depth ?? 0) : limits.search;
    const entry = { outcome, limits, ...(Number.isFinite(depth) && { depth }) };
    this.#entries.set(trial, entry);
    return entry;
  }

  async #search(base: BaseScenario, bound: TrialBound): Promise<Exploration> {
    const { maxFaults, runsLast, faults, maxDepth = Number.POSITIVE_INFINITY } = bound;
    const key = JSON.stringify([base.source, base.origin?.derivation, maxFaults, runsLast, faults]);
    const earlier = this.#searches.get(key);
    if (earlier && (!mayDeepen(earlier) || (earlier.depth ?? 0) >= maxDepth)) return earlier;
    const exploration = await this.context.search(base, bound, earlier);
    if (exploration.complete || exploration.deepen || listViolated(exploration).length > 0)
      this.#searches.set(key, exploration);
    else this.#searches.delete(key);
    return exploration;
  }
}

/** One violation is enough. */
function mayDeepen(exploration: Exploration): boolean {
  return exploration.deepen !== undefined && listViolated(exploration).length === 0;
}
