import { present } from '../../common/base/assert.js';
import type { Step } from '../scenario/scenario.js';
import { type ActorRole, commitsFixedOffset } from './free-run/actor-plan.js';
import { type RunSetup, selectedBranch } from './free-run/setup.js';
import { faultableOperation, ignoresConflict, sqlWords, stepTable } from './free-run/step-facts.js';
import type { CallSite } from './search/state-graph.js';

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
  const written = selectedBranch(base).steps;
  return [...plans].flatMap(([name, { role, joins }]) => {
    const steps = (script.steps.get(name) ?? []).map(({ index }) => present(written[index], 'step'));
    const found = [
      ['fixedOffset', steps.find(commitsFixedOffset)],
      ['ignoredConflict', steps.find((step, at) => ignoresConflict(step, steps[at + 1]))],
    ] as const;
    const consumes = steps.some(({ action }) => action === 'fetch');
    const hints = found.flatMap(([kind, step]) => (step && consumes ? { kind, line: step.line } : []));
    const missesFaults = joins || (role === null && steps.some(({ faults }) => faults.length > 0));
    return steps.every((step) => (faultableOperation(step) ?? 'produce') === 'produce')
      ? []
      : { name, role, missesFaults, joins, hints };
  });
}

/** Maps each actor step, by its index in the original branch, to its row in the fault matrix. */
export function actorCallSites({ base, script }: RunSetup): Map<number, CallSite> {
  const written = selectedBranch(base).steps;
  const sites = new Map<number, CallSite>();
  for (const [program, steps] of script.steps) {
    const counts = new Map<string, number>();
    for (const { index, step } of steps) {
      const operation = faultableOperation(step);
      if (operation === null) continue;
      const label = stepLabel(step);
      const occurrence = (counts.get(label) ?? 0) + 1;
      counts.set(label, occurrence);
      const { line } = present(written[index], 'step');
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
