import { describeRun } from '../../explore/counterexample/description.ts';
import { scheduleToYaml } from '../../explore/counterexample/schedule-yaml.ts';
import { scenarioToSave } from '../../explore/stepping/manual-run.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import type { PlaygroundContext } from './context.ts';
import { editMessages } from './edit-texts.ts';
import { invariantNames } from './edited-picture.ts';
import { executeSpec, withExplainedErrors } from './execute-spec.ts';
import type { RunSpec } from './run-spec.ts';

/**
 * Exports the edited run as a scenario whose expectations match what happened. Skipped steps are kept only if removing
 * them would change the run.
 * @throws UsageError or SetupAborted
 */
export async function exportScenario(spec: RunSpec, context: PlaygroundContext): Promise<string> {
  const { loaded, edited, server } = await executeSpec(spec, context);
  const { steps, scenario, run } = edited;
  const base = { ...edited.base, asWritten: true };
  const saved = await withExplainedErrors(scenarioToSave(base, steps, server), loaded);
  if (saved && summarizeRun(saved.run) === summarizeRun(run)) return saved.text;
  const text = scheduleToYaml(
    base,
    { steps, without: {} },
    { violates: invariantNames(run, 'violated') },
    describeRun(base, scenario, run),
  );
  return `# ${editMessages[context.lang].savedButNotPassing}\n${text}`;
}

/** Omits the drain phase, because a saved scenario has none if `drained` had nothing to check. */
function summarizeRun(run: Run): string {
  const drainIndex = run.trace.findIndex(({ kind }) => kind === 'drain-began');
  const operations = eventsOf(drainIndex < 0 ? run.trace : run.trace.slice(0, drainIndex), 'operation');
  return JSON.stringify([
    invariantNames(run, 'violated'),
    operations.map(({ actor, name, client }) => [actor, name, client]),
  ]);
}
