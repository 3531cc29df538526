import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { Run } from '../engine/run.ts';
import type { RunWarning } from '../engine/warnings/run-warning.ts';
import type { BranchSpec, Scenario } from '../scenario/scenario.ts';
import { branchInVariant } from '../scenario/variants.ts';
import { declaredCases, findVariantCase } from './cases.ts';
import { canRerun, rerun } from './rerun.ts';

interface BranchInVariant {
  readonly branch: BranchSpec;
  readonly variant: string | undefined;
}

/** A step that several branches or variants share is needed if it has an effect in one of them. */
export class StepEffects {
  readonly scenario: Scenario;
  readonly server: DatabaseServer;
  readonly variant: string | undefined;
  readonly #effectiveSteps = new Set<string>();
  /** The runs that could still show an effect; null until a step has had none. */
  #untried: BranchInVariant[] | null = null;
  readonly #finished = new Set<BranchSpec>();

  constructor(scenario: Scenario, server: DatabaseServer, variant: string | undefined) {
    this.scenario = scenario;
    this.server = server;
    this.variant = variant;
  }

  /** Returns the run's warnings, except for steps with an effect elsewhere. It may run other branches to find out. */
  async confirm(branch: BranchSpec, { warnings = [], effectiveSteps = new Set() }: Run): Promise<RunWarning[]> {
    for (const key of effectiveSteps) this.#effectiveSteps.add(key);
    this.#finished.add(branch);
    const confirmed: RunWarning[] = [];
    for (const warning of warnings) if (!(await this.#mayHaveEffect(warning))) confirmed.push(warning);
    return confirmed;
  }

  async #mayHaveEffect({ effectKey, line }: RunWarning): Promise<boolean> {
    if (effectKey === undefined) return false;
    const { scenario, server } = this;
    // The author wrote the steps for another variant.
    if (this.variant !== undefined && findVariantCase(scenario, this.variant)?.variant !== null) return true;
    this.#untried ??= declaredCases(scenario).flatMap(({ variant }) =>
      scenario.branches.map((branch) => ({ branch, variant: variant ?? undefined })),
    );
    for (const other of this.#untried) {
      const { branch, variant } = other;
      if (this.#effectiveSteps.has(effectKey)) return true;
      if (variant === undefined && this.#finished.has(branch)) continue;
      if (!branchInVariant(branch, variant).steps.some((step) => step.line === line)) continue;
      if (!canRerun(scenario)) return true;
      const run = await rerun(scenario, branch, server, { variant, withWarnings: true });
      for (const key of run?.effectiveSteps ?? []) this.#effectiveSteps.add(key);
      this.#untried = this.#untried.filter((candidate) => candidate !== other);
    }
    return this.#effectiveSteps.has(effectKey);
  }
}
