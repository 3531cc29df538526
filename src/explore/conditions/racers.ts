// The programs that can run twice, and how their two instances get the inputs.

import { assertDefined } from '../../common/base/assert.ts';
import { declaredName } from '../../common/model/instance-name.ts';
import type { LocalText } from '../../common/model/text.ts';
import { programOf } from '../../simulator/programs/registry.ts';
import type { Derivation } from '../../simulator/scenario/generate/derivation.ts';
import { groupInstances, isScalable, nameExtraInstances } from '../../simulator/scenario/generate/instances.ts';
import type { ProcessSpec } from '../../simulator/scenario/setup.ts';
import { type Input, toSteps, type Workload } from './inputs.ts';
import type { PlanContext } from './subtest.ts';

export interface Racer {
  /** The key under `processes`. */
  readonly name: string;
  readonly spec: ProcessSpec;
  /** The names of its instances in a race. */
  readonly instances: readonly string[];
  readonly isEndpoint: boolean;
}

export function listRacers({ base, workload: { scenario } }: PlanContext): Racer[] {
  return groupInstances(scenario.processes).flatMap((declared) => {
    const spec = assertDefined(declared[0], 'instance');
    const name = declaredName(spec);
    const isSingleton = spec.instanceOf !== undefined && declared.length === 1;
    if (isSingleton || !isScalable(spec)) return [];
    const added = nameExtraInstances(spec, { ...base, processes: 1, instances: new Map([[name, 2]]) });
    const instances = [...declared.map((instance) => instance.name), ...added];
    return { name, spec, instances, isEndpoint: Boolean(programOf(spec).request) };
  });
}

export function isRequestTo({ instances }: Racer, input: Input): boolean {
  return 'request' in input && instances.includes(input.actor);
}

/** The instances of an endpoint get its requests in turn. */
export function deriveRace(workload: Workload, racer: Racer, inputs: readonly Input[]): Derivation {
  const { name, instances } = racer;
  let turn = 0;
  const dealtInputs = inputs.map((input) =>
    isRequestTo(racer, input)
      ? { ...input, actor: assertDefined(instances[turn++ % instances.length], 'instance') }
      : input,
  );
  return { steps: toSteps(workload, dealtInputs), instances: [[name, 2]] };
}

export function describeRace({ name }: Racer): LocalText {
  return {
    en: `Two instances of ${name} worked at the same time.`,
    ru: `Два инстанса ${name} работали одновременно.`,
  };
}
