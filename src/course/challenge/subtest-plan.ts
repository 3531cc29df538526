import { assertDefined } from '../../common/base/assert.ts';
import type { Condition } from '../../common/model/survives.ts';
import type { LocalText } from '../../common/model/text.ts';
import { listSubtestBases, planChallengeBranch } from '../../explore/conditions/challenge-plan.ts';
import type { ConditionPlan, SubtestContext, SubtestOutcome } from '../../explore/conditions/subtest.ts';
import { planRecovery } from '../../explore/plan-recovery.ts';
import type { FixChallenge } from '../../simulator/scenario/challenge.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { EditedChallenge } from './edited-challenge.ts';

export interface PlannedSubtest {
  /** The same for every solution. `skipped-trials` and `added-trials` store it. */
  readonly name: string;
  readonly id: string;
  readonly condition: Condition;
  readonly base: BaseScenario;
  readonly isExtra: boolean;
  readonly isOptional: boolean;
}

/** A condition that applies, but could not be tested. `why` says what the author must add. */
export interface UntestedCondition {
  readonly condition: Condition;
  readonly why: LocalText;
}

/** It runs last, because measuring a batch takes dynamic SQL, after which PostgreSQL has to restart. */
export const isLongBacklog = ({ condition, id }: PlannedSubtest) => condition === 'backlog' && id === 'long';

/** The subtests of one solution, by condition and then by branch. The optional ones follow the others. */
export class SubtestPlan {
  readonly challenge: FixChallenge;
  readonly subtests: PlannedSubtest[] = [];
  /** The conditions for which no branch has a subtest. */
  readonly gaps: UntestedCondition[] = [];
  readonly #plansWithRecovery = new Map<BaseScenario, Promise<Map<Condition, ConditionPlan>>>();

  constructor({ source, scenario }: EditedChallenge, challenge: FixChallenge) {
    this.challenge = challenge;
    const plans = listSubtestBases(source, scenario, challenge).flatMap((base) =>
      [...planChallengeBranch(base, challenge)].map(([condition, plan]) => ({ base, condition, plan })),
    );
    for (const condition of new Set(plans.map((entry) => entry.condition))) {
      const branchPlans = plans.filter((entry) => entry.condition === condition);
      const hasSubtests = branchPlans.some(({ plan }) => plan.kind === 'subtests');
      for (const { base, plan } of branchPlans) {
        if (plan.kind === 'untested' && !hasSubtests) this.gaps.push({ condition, why: plan.why });
        if (plan.kind !== 'subtests') continue;
        for (const { id, isExtra = false, isOptional = false } of plan.subtests) {
          const name = [base.branch ?? [], condition, id].flat().join('/');
          if (isOptional && challenge.isWithheld && !challenge.addedSubtests.includes(name)) continue;
          this.subtests.push({ name, id, condition, base, isExtra, isOptional });
        }
      }
    }
    this.subtests.sort((one, other) => Number(one.isOptional) - Number(other.isOptional));
    this.subtests.sort((one, other) => Number(isLongBacklog(one)) - Number(isLongBacklog(other)));
  }

  /** Plans the branch again with its recovery, which takes a server. */
  async perform({ base, condition, id }: PlannedSubtest, context: SubtestContext): Promise<SubtestOutcome> {
    const plans =
      this.#plansWithRecovery.get(base) ??
      planRecovery(base, context.server).then((recovering) => planChallengeBranch(recovering, this.challenge));
    this.#plansWithRecovery.set(base, plans);
    const plan = (await plans).get(condition);
    const subtest = plan?.kind === 'subtests' ? plan.subtests.find((candidate) => candidate.id === id) : null;
    return assertDefined(subtest, 'subtest').perform(context);
  }
}
