// A subtest may be performed several times, each time with deeper searches. They continue where they had stopped.

import { countStatements } from '../../common/model/program-module.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { Exploration } from '../exploration.ts';
import type { ClaimedSubtest, SearchRequest, SubtestDepths } from './delegation.ts';
import { listViolated } from './search-subtest.ts';
import type { Subtest, SubtestBound, SubtestContext, SubtestOutcome } from './subtest.ts';

export interface SubtestResult {
  readonly outcome: SubtestOutcome;
  /** The depth that all its searches have finished, if the caller or a limit has left deeper schedules out. */
  readonly depth?: number;
  /** If the outcome is incomplete: the outcome at `depth`, unless that is 0. */
  readonly finished?: SubtestOutcome | undefined;
}

interface SearchContinuation {
  /** The search to continue. */
  readonly earlier: Exploration | undefined;
  /** Polled during the search. True ends it, because its result is no longer needed. */
  readonly isObsolete: () => boolean;
}

export interface DeepeningContext extends Omit<SubtestContext, 'search'> {
  search(base: BaseScenario, bound: SubtestBound, continuation: SearchContinuation): Promise<Exploration>;
}

export interface Attempt {
  readonly outcome: SubtestOutcome;
  /** The depths at which its searches stopped; infinite if they could go no deeper. */
  readonly limits: SubtestDepths;
  readonly searches: readonly SearchRequest[];
}

interface Entry extends SubtestResult, Pick<Attempt, 'limits'> {}

interface StoredSearch {
  readonly exploration: Exploration;
  /** How many statements the modules had sent when it began. A new one may change which times a recovery tries. */
  readonly statementCount: number;
}

const unlimited = Number.POSITIVE_INFINITY;

export class SubtestLog {
  readonly base: BaseScenario;
  readonly context: DeepeningContext;
  readonly #entries = new Map<Subtest, Entry>();
  readonly #searches = new Map<string, StoredSearch>();

  constructor(base: BaseScenario, context: DeepeningContext) {
    this.base = base;
    this.context = context;
  }

  /** Whether the subtest has to be performed, and has not shown a violation at a lower depth. */
  mayDelegate(subtest: Subtest, depths: SubtestDepths): boolean {
    const earlier = this.#entries.get(subtest);
    return !earlier || (!reaches(earlier, depths) && !('failure' in earlier.outcome));
  }

  /** Calls `start` unless the earlier result stands. */
  async perform(
    subtest: Subtest,
    depths: SubtestDepths,
    start: () => ClaimedSubtest | undefined,
  ): Promise<SubtestResult> {
    const earlier = this.#entries.get(subtest);
    if (earlier && reaches(earlier, depths)) return earlier;
    const attempt = await this.#attemptOrAdopt(subtest, depths, start());
    // A deeper control that could not finish does not refute the failure.
    const isUnfinished = !attempt || attempt.outcome.kind === 'incomplete';
    if (isUnfinished && earlier?.outcome.kind === 'failed') return earlier;
    const finished = earlier?.outcome.kind === 'incomplete' ? earlier.finished : earlier?.outcome;
    if (!attempt) return { outcome: { kind: 'incomplete' }, depth: earlier?.depth ?? 0, finished };
    const { outcome, limits } = attempt;
    // A subtest may have several searches, so only its earlier result says what all of them have finished.
    const depth = isUnfinished ? (earlier?.depth ?? 0) : limits.search;
    const entry = { outcome, limits, finished, ...(Number.isFinite(depth) && { depth }) };
    this.#entries.set(subtest, entry);
    return entry;
  }

  /** Performs the subtest, without an entry in the log. */
  async attempt(subtest: Subtest, depths: SubtestDepths, isObsolete = () => false): Promise<Attempt> {
    const limits = { search: unlimited, control: unlimited };
    const searches: SearchRequest[] = [];
    const search = async (base: BaseScenario, bound: SubtestBound) => {
      const kind = bound.isControl ? 'control' : 'search';
      const maxDepth = Math.min(bound.isDepthFixed ? unlimited : depths[kind], bound.maxDepth ?? unlimited);
      const request = { key: identifySearch(base, bound), maxDepth };
      searches.push(request);
      const exploration = await this.#search(base, bound, request, isObsolete);
      if (mayDeepen(exploration) && maxDepth !== bound.maxDepth) limits[kind] = maxDepth;
      return exploration;
    };
    const shouldContinue = async () => (await this.context.shouldContinue()) && !isObsolete();
    return { outcome: await subtest.perform({ ...this.context, search, shouldContinue }), limits, searches };
  }

  /**
   * Never waits for a worker, which may be slow or come back without a result. Both perform the subtest, and the first
   * result counts. Returns null if the search has been stopped.
   */
  async #attemptOrAdopt(
    subtest: Subtest,
    depths: SubtestDepths,
    claim: ClaimedSubtest | undefined,
  ): Promise<Attempt | null> {
    const stored = this.#listUsableSearches();
    const findResult = () => {
      const result = claim?.findResult();
      // A stored search may have gone deeper than the worker's.
      return result?.searches.some(({ key, maxDepth }) => answers(stored.get(key), maxDepth)) ? null : result;
    };
    const isObsolete = () => Boolean(findResult());
    const mayStart = (await this.context.shouldContinue()) && !isObsolete();
    const own = mayStart ? await this.attempt(subtest, depths, isObsolete) : null;
    if (own && own.outcome.kind !== 'incomplete') return own;
    const result = findResult();
    if (!claim || !result) return own;
    claim.adoptFacts();
    this.context.onWork?.(result.work);
    return result;
  }

  #listUsableSearches(): Map<string, Exploration> {
    const current = countStatements(this.base.scenario.processes);
    const usable = [...this.#searches].filter(([, { statementCount }]) => statementCount === current);
    return new Map(usable.map(([key, { exploration }]) => [key, exploration]));
  }

  async #search(
    base: BaseScenario,
    bound: SubtestBound,
    { key, maxDepth }: SearchRequest,
    isObsolete: () => boolean,
  ): Promise<Exploration> {
    const earlier = this.#listUsableSearches().get(key);
    if (earlier && answers(earlier, maxDepth)) return earlier;
    this.#searches.delete(key);
    const statementCount = countStatements(this.base.scenario.processes);
    const exploration = await this.context.search(base, { ...bound, maxDepth }, { earlier, isObsolete });
    if (exploration.complete || exploration.deepen || listViolated(exploration).length > 0)
      this.#searches.set(key, { exploration, statementCount });
    return exploration;
  }
}

function identifySearch({ source, origin }: BaseScenario, { maxFaults, runsLast, faults }: SubtestBound): string {
  return JSON.stringify([source, origin?.derivation, maxFaults, runsLast, faults]);
}

function reaches({ limits }: Entry, depths: SubtestDepths): boolean {
  return limits.search >= depths.search && limits.control >= depths.control;
}

function answers(stored: Exploration | undefined, maxDepth: number): boolean {
  return stored !== undefined && (!mayDeepen(stored) || (stored.depth ?? 0) >= maxDepth);
}

/** One violation is enough. */
function mayDeepen(exploration: Exploration): boolean {
  return exploration.deepen !== undefined && listViolated(exploration).length === 0;
}
