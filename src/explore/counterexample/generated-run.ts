import { assertDefined } from '../../common/base/assert.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { type Run, runBranch } from '../../simulator/engine/run.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { KafkaLosses, type LossRule } from '../free-run/kafka-losses.ts';

/** A schedule that was run as an ordinary scenario. */
export interface GeneratedRun {
  readonly scenario: Scenario;
  readonly run: Run;
  /** The violations that Kafka's retention or an expired offset caused. */
  readonly unavoidable: readonly string[];
  /** PostgreSQL's error messages, by operation id. */
  readonly serverMessages: ReadonlyMap<number, string>;
}

/** Runs the only branch of a generated scenario. */
export async function runGenerated(
  scenario: Scenario,
  server: DatabaseServer,
  lossRule: LossRule,
): Promise<GeneratedRun> {
  const losses = new KafkaLosses(lossRule);
  let serverMessages: ReadonlyMap<number, string> = new Map();
  const run = await runBranch(scenario, assertDefined(scenario.branches[0], 'branch'), server, {
    onStart: ({ recorder }) => {
      serverMessages = recorder.serverMessages;
    },
    onEvent: (event, world) => losses.observe(event, world),
  });
  const explainedByLosses = run.invariants.filter(
    (invariant) => invariant.verdict === 'violated' && losses.explains(invariant, run.world),
  );
  return { scenario, run, serverMessages, unavoidable: explainedByLosses.map(({ name }) => name) };
}
