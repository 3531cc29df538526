import type { Run } from '../../simulator/engine/run.js';
import { scheduleToYaml } from '../../simulator/explore/counterexample/counterexample.js';
import { describeRun } from '../../simulator/explore/counterexample/description.js';
import { scenarioToSave } from '../../simulator/stepping/by-hand.js';
import { eventsOf } from '../../simulator/trace/steps.js';
import type { LabContext } from './context.js';
import { editWords } from './edit-texts.js';
import { namesOf } from './edited-picture.js';
import { explained, playSpec } from './played-spec.js';
import type { RunSpec } from './run-spec.js';

/**
 * Exports the edited run as a scenario whose expectations match what happened. Skipped steps are kept only if removing
 * them would change the run.
 * @throws UsageError or NothingPlayed
 */
export async function keep(spec: RunSpec, context: LabContext): Promise<string> {
  const { loaded, edited, server } = await playSpec(spec, context);
  const { steps, scenario, run } = edited;
  const base = { ...edited.base, asWritten: true };
  const saved = await explained(scenarioToSave(base, steps, server), loaded);
  if (saved && outlineOf(saved.run) === outlineOf(run)) return saved.text;
  const text = scheduleToYaml(
    base,
    { steps, without: {} },
    { violates: namesOf(run, 'violated') },
    describeRun(base, scenario, run),
  );
  return `# ${editWords[context.lang].keptAsIs}\n${text}`;
}

/** Omits the drain phase, because a saved scenario has none if `drained` had nothing to check. */
function outlineOf(run: Run): string {
  const drain = run.trace.findIndex(({ kind }) => kind === 'drain-began');
  const operations = eventsOf(drain < 0 ? run.trace : run.trace.slice(0, drain), 'operation');
  return JSON.stringify([namesOf(run, 'violated'), operations.map(({ actor, name, client }) => [actor, name, client])]);
}
