import { present } from '../../../common/base/assert.js';
import type { DatabaseServer } from '../../../servers/postgres/database.js';
import { type Run, runBranch } from '../../engine/run.js';
import type { ScheduledStep } from '../../scenario/generate/schedule.js';
import type { Scenario } from '../../scenario/scenario.js';
import { KafkaLosses } from '../free-run/kafka-losses.js';
import type { RunSetup } from '../free-run/setup.js';
import type { TimeDependence } from '../free-run/time-use.js';

/** A schedule that was run as an ordinary scenario. */
export interface GeneratedRun {
  readonly scenario: Scenario;
  readonly run: Run;
  /** The violations that Kafka's retention or an expired offset caused. */
  readonly unavoidable: readonly string[];
}

/** Runs the only branch of a generated scenario. */
export async function runGenerated(
  scenario: Scenario,
  server: DatabaseServer,
  time?: TimeDependence,
): Promise<GeneratedRun> {
  const losses = new KafkaLosses(time?.offsetsExpire ?? false);
  const run = await runBranch(scenario, present(scenario.branches[0], 'branch'), server, {
    onEvent: (event, world) => losses.observe(event, world),
  });
  const explainedByLosses = run.invariants.filter(
    (invariant) => invariant.verdict === 'violated' && losses.explains(invariant, run.world),
  );
  return { scenario, run, unavoidable: explainedByLosses.map(({ name }) => name) };
}

export function isAdvance({ script }: RunSetup, step: ScheduledStep): boolean {
  return 'step' in step && script.advances.some(({ index }) => index === step.step);
}

/**
 * Whether `shorter` omits an `advance` step of `steps` and leaves work unfinished. That work may only be waiting for
 * time to pass.
 */
export function omitsNeededAdvance(
  setup: RunSetup,
  steps: readonly ScheduledStep[],
  shorter: readonly ScheduledStep[],
  { invariants }: Run,
): boolean {
  const countAdvances = (scheduledSteps: readonly ScheduledStep[]) =>
    scheduledSteps.filter((step) => isAdvance(setup, step)).length;
  return (
    countAdvances(shorter) < countAdvances(steps) &&
    invariants.some((invariant) => invariant.name === 'drained' && invariant.verdict === 'violated')
  );
}
