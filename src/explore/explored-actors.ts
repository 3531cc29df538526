import { assertDefined } from '../common/base/assert.ts';
import type { Step } from '../simulator/scenario/scenario.ts';
import { type ActorRole, commitsFixedOffset } from './free-run/actor-plan.ts';
import { type RunSetup, selectedBranch } from './free-run/setup.ts';
import { faultableOperation, ignoresConflict, sqlWords, stepTable } from './free-run/step-facts.ts';
import type { CallSite } from './search/state-graph.ts';

/** How the search treated an actor. */
export interface ExploredActor {
  readonly name: string;
  /** The actor's role; null if no faults were injected into it. */
  readonly role: ActorRole | null;
  /** True if no faults were injected, although the actor is a group member or has faults in the scenario. */
  readonly missesFaults: boolean;
  /** Whether the actor has an explicit `join` step. If so, records that it leaves unhandled are ignored. */
  readonly joins: boolean;
  /**
   * Steps that work only in the order the author wrote, and so may explain a violation. Lists the first of each kind.
   */
  readonly hints: readonly { readonly kind: 'fixedOffset' | 'ignoredConflict'; readonly line: number }[];
}

/** Describes the explored actors, except those that only produce input records. */
export function exploredActors({ base, script, plans }: RunSetup): ExploredActor[] {
  const originalSteps = selectedBranch(base).steps;
  return [...plans].flatMap(([name, { role, hasJoinStep }]) => {
    const steps = (script.steps.get(name) ?? []).map(({ index }) => assertDefined(originalSteps[index], 'step'));
    if (steps.every(onlySuppliesInput)) return [];
    const isConsumer = steps.some(({ action }) => action === 'fetch');
    const missesFaults = hasJoinStep || (role === null && steps.some(({ faults }) => faults.length > 0));
    return { name, role, missesFaults, joins: hasJoinStep, hints: isConsumer ? findHints(steps) : [] };
  });
}

function onlySuppliesInput(step: Step): boolean {
  const operation = faultableOperation(step);
  return operation === null || operation === 'produce';
}

function findHints(steps: readonly Step[]): ExploredActor['hints'] {
  const hints: ExploredActor['hints'][number][] = [];
  const fixedOffset = steps.find(commitsFixedOffset);
  if (fixedOffset) hints.push({ kind: 'fixedOffset', line: fixedOffset.line });
  const ignoredConflict = steps.find((step, index) => ignoresConflict(step, steps[index + 1]));
  if (ignoredConflict) hints.push({ kind: 'ignoredConflict', line: ignoredConflict.line });
  return hints;
}

/** Maps each actor step, by its index in the original branch, to its row in the fault matrix. */
export function actorCallSites({ base, script }: RunSetup): Map<number, CallSite> {
  const originalSteps = selectedBranch(base).steps;
  const sites = new Map<number, CallSite>();
  for (const [program, steps] of script.steps) {
    const countsByLabel = new Map<string, number>();
    for (const { index, step } of steps) {
      const operation = faultableOperation(step);
      if (operation === null) continue;
      const label = stepLabel(step);
      const occurrence = (countsByLabel.get(label) ?? 0) + 1;
      countsByLabel.set(label, occurrence);
      const { line } = assertDefined(originalSteps[index], 'step');
      sites.set(index, { program, operation, occurrence, step: { number: index + 1, line, label } });
    }
  }
  return sites;
}

/** Returns a short label, such as `INSERT inbox`, `COMMIT` or `fetch`. */
function stepLabel(step: Step): string {
  const [verb] = sqlWords(step);
  return verb === undefined ? step.action : `${verb.toUpperCase()} ${stepTable(step) ?? ''}`.trim();
}
