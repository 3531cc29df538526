// Gives the subtests of a search to workers. The main process goes through them from the first, and the workers from
// the last. They meet only once, and the last conditions have the longest subtests.

import { assertDefined } from '../../../common/base/assert.ts';
import type { Condition } from '../../../common/model/survives.ts';
import type {
  ClaimedSubtest,
  DelegatedPlan,
  SubtestDelegate,
  SubtestRequest,
} from '../../../explore/conditions/delegation.ts';
import { digest } from '../../../javascript/instance/input-history.ts';
import { addFacts, readFacts, readPremises } from '../../../javascript/scope/module-facts.ts';
import type { ObservedModule } from '../../../javascript/scope/observed-module.ts';
import type { BaseScenario } from '../../../simulator/scenario/generate/scenario-yaml.ts';
import { digestScenario, type JobResult, type PlanDescription } from './messages.ts';
import type { WorkerPool } from './worker-pool.ts';
import type { SubtestWorker } from './worker-process.ts';

interface Plan {
  readonly description: PlanDescription;
  /** Equal for plans with the same subtests. */
  readonly key: string;
}

interface Forecast {
  readonly plan: Plan;
  readonly subtests: readonly SubtestRequest[];
}

/** A job's key covers everything that its result depends on. So a result is never found once the premises have changed. */
function identifyJob({ key }: Plan, { condition, id, depths }: SubtestRequest, premises: string): string {
  return [premises, key, condition, depths.search, depths.control, id].join(' ');
}

export class SubtestScheduler implements SubtestDelegate {
  readonly modules: readonly ObservedModule[];
  readonly pool: WorkerPool;
  #forecast: Forecast | null = null;
  #claimedKey: string | null = null;
  #preview: { readonly plan: () => void; premises: string | null } | null = null;
  #mayStartWorkers = false;
  /** By job key. Null means that the subtest is left to the main process. */
  readonly #results = new Map<string, JobResult | null>();
  /** The key of each worker's job, until it is done or cancelled. */
  readonly #running = new WeakMap<SubtestWorker, string>();

  constructor(modules: readonly ObservedModule[], pool: WorkerPool) {
    this.modules = modules;
    this.pool = pool;
  }

  preview(plan: () => void): void {
    this.#preview = { plan, premises: null };
  }

  openPlan(
    { scenario, branch, variant, processes, recovery }: BaseScenario,
    conditions: readonly Condition[],
  ): DelegatedPlan {
    this.#preview = null;
    const target = { branch, variant, processes, recovery, conditions };
    const plan = {
      description: { ...target, scenarioDigest: digestScenario(scenario), facts: this.modules.map(readFacts) },
      key: digest([target, this.#digestPremises()]),
    };
    const expect = (subtests: readonly SubtestRequest[], claimedKey: string | null) => {
      this.#forecast = { plan, subtests };
      this.#claimedKey = claimedKey;
      this.dispatch();
    };
    return {
      expect: (subtests) => expect(subtests, null),
      claim: (subtest, later) => {
        const key = identifyJob(plan, subtest, this.#digestPremises());
        expect(later, key);
        return this.#watch(key);
      },
    };
  }

  /** Call it between schedules, once the search has run long enough to need workers. */
  poll(): void {
    this.#mayStartWorkers = true;
    const preview = this.#preview;
    const premises = this.#digestPremises();
    if (preview && preview.premises !== premises) {
      preview.plan();
      this.#preview = { ...preview, premises };
    }
    this.dispatch();
  }

  /** Cancels the jobs that nobody needs any more, and gives each idle worker the last subtest that has no result. */
  dispatch(): void {
    if (!this.#forecast || !this.#mayStartWorkers) return;
    const { pool } = this;
    const { plan, subtests } = this.#forecast;
    const premises = this.#digestPremises();
    const wanted = new Map(subtests.map((subtest) => [identifyJob(plan, subtest, premises), subtest]));
    const isNeeded = (key: string) => wanted.has(key) || key === this.#claimedKey;
    for (const key of this.#results.keys()) if (!key.startsWith(premises) && !isNeeded(key)) this.#results.delete(key);
    pool.shrinkToFit();
    for (const worker of pool.workers) {
      const key = this.#running.get(worker);
      if (key === undefined || isNeeded(key)) continue;
      this.#running.delete(worker);
      worker.cancel();
    }
    const runningKeys = pool.workers.flatMap((worker) => this.#running.get(worker) ?? []);
    const open = [...wanted].filter(([key]) => !this.#results.has(key) && !runningKeys.includes(key));
    pool.grow(runningKeys.length + open.length);
    for (const worker of pool.workers.filter(({ isIdle }) => isIdle)) {
      const [key, subtest] = open.pop() ?? [];
      if (key !== undefined && subtest) this.#assign(worker, key, plan, subtest);
    }
  }

  #assign(worker: SubtestWorker, key: string, { description }: Plan, subtest: SubtestRequest): void {
    this.#running.set(worker, key);
    worker.perform({ plan: description, subtest, facts: this.modules.map(readFacts) }, (result) => {
      if (this.#running.delete(worker)) this.#results.set(key, result);
    });
  }

  #watch(key: string): ClaimedSubtest {
    let found: JobResult | null | undefined;
    const readResult = () => {
      const result = this.#results.get(key);
      if (found === undefined && result !== undefined) found = result && this.#agrees(result) ? result : null;
      return found;
    };
    return {
      findResult: () => readResult()?.subtest ?? null,
      adoptFacts: () => {
        for (const [index, { facts, reactions }] of assertDefined(found, 'result').modules.entries()) {
          const module = assertDefined(this.modules[index], 'module');
          addFacts(module, facts);
          module.reactions.add(reactions);
        }
        this.#results.delete(key);
      },
    };
  }

  /**
   * The main process repeats a subtest in which the code reacted differently, and reports it if it is nondeterministic.
   */
  #agrees({ modules }: JobResult): boolean {
    return modules.every(({ reactions }, index) => !this.modules[index]?.reactions.contradicts(reactions));
  }

  #digestPremises(): string {
    return digest(this.modules.map(readPremises));
  }
}
