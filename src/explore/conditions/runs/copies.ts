// The inputs that a backlog or a replay adds: described by a challenge's key, or invented.

import { assertDefined } from '../../../common/base/assert.ts';
import type { Run } from '../../../simulator/engine/run.ts';
import { findFirstInput } from '../../../simulator/scenario/first-input.ts';
import { listCopies } from '../derive.ts';
import { findCopyGap } from '../gaps.ts';
import { identify, listIdentityFields } from '../identity.ts';
import { toSteps, type Workload } from '../inputs.ts';
import { listSamples } from '../samples.ts';
import type { PlanContext } from '../subtest.ts';
import { copyInput } from './copy-input.ts';
import type { Script } from './script.ts';
import { listWorkers } from './workers.ts';
import { listWrites, nameTarget } from './writes.ts';

export interface Copier {
  /** The fields that an invented copy changes. Such copies follow the scenario's own inputs. Null for a challenge's key. */
  readonly newFields: readonly string[] | null;
  /** The number of inputs before the first copy. */
  readonly ownCount: number;
  /** Sends `length` inputs in all. */
  toScript(length: number): Script;
}

export function createConfiguredCopier({ base }: PlanContext, fields: Readonly<Record<string, string>>): Copier {
  const first = assertDefined(findFirstInput(base.scenario), 'input');
  return {
    newFields: null,
    ownCount: 0,
    toScript: (length) => ({ steps: Array.from({ length }, (_, index) => copyInput(first, fields, index + 1)) }),
  };
}

/** One for each kind of input that has an identity. */
export function listCopiers(workload: Workload): Copier[] {
  if (findCopyGap(workload)) return [];
  const { inputs } = workload;
  const identified = inputs.filter((input) => identify(workload, input) !== null);
  return listSamples({ ...workload, inputs: identified }).map(({ input }) => ({
    newFields: listIdentityFields(workload, input),
    ownCount: inputs.length,
    toScript(length) {
      const copies = { input: inputs.indexOf(input), count: Math.max(0, length - inputs.length) };
      return { steps: [...toSteps(workload, inputs), ...listCopies(workload, copies)], setup: { copies } };
    },
  }));
}

/** Whether each of `count` copies led to a write that the run without them lacks, and the workers had more to do. */
export function areCopiesAccepted({ scenario, branch }: Workload, plain: Run, copied: Run, count: number): boolean {
  const deadLetterTopics = branch.groups.map(({ deadLetter }) => deadLetter);
  const countAddedWrites = (writers: readonly { readonly name: string }[]) => {
    const counts = new Map<string, number>();
    for (const run of [plain, copied]) {
      for (const { target, actor } of listWrites(run.trace)) {
        const name = nameTarget(target);
        if (writers.some((writer) => writer.name === actor) && !deadLetterTopics.includes(name))
          counts.set(name, (counts.get(name) ?? 0) + (run === plain ? -1 : 1));
      }
    }
    return Math.max(0, ...counts.values());
  };
  return count <= 0 || (countAddedWrites(scenario.processes) >= count && countAddedWrites(listWorkers(scenario)) > 0);
}
