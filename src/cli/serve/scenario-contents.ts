import { currentLanguage } from '../../common/messages/language.ts';
import { UsageError } from '../../common/model/errors.ts';
import { findSimilarNames } from '../../common/yaml/nearest.ts';
import type { ServeWording } from '../../serve/messages/serve.en.ts';
import { loadAndWarn } from '../../simulator/commands/load.ts';
import { buildInitialContents, type KafkaContents } from '../../simulator/engine/kafka-contents.ts';
import { readScenario } from '../../simulator/load/scenario-files.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import type { BranchSpec, Scenario } from '../../simulator/scenario/scenario.ts';
import { StatusLine } from '../../terminal/interactive/status-line.ts';
import { withoutSignalHandlers } from '../../terminal/interrupt.ts';

/**
 * Returns the scenario's Kafka contents and a description of them.
 * @throws UsageError
 */
export async function scenarioContents(
  target: string,
  wantedBranch: string | undefined,
  words: ServeWording,
): Promise<{ readonly scenario: Scenario; readonly contents: KafkaContents; readonly sentences: readonly string[] }> {
  // These warnings are about a run of the scenario, but `serve` uses only its setup.
  const ignoredWarnings = ['nothing-judged', 'no-effect'] as const;
  const { scenario } = await loadAndWarn(readScenario(target), currentLanguage(), {}, ignoredWarnings);
  const branch = chooseBranch(scenario, wantedBranch);
  const status = new StatusLine();
  const { contents, executedSteps } = await withoutSignalHandlers(() =>
    buildInitialContents(scenario, branch, Date.now(), (done) => status.update(() => words.preparing(done))),
  );
  status.clear();
  const { topics, records, offsets } = contents;
  const sentences = [
    words.loaded(scenario.id, branch.name, topics.length, records.length, offsets.length),
    ...(executedSteps < branch.steps.length ? [words.stoppedAt(executedSteps + 1)] : []),
  ];
  return { scenario, contents, sentences };
}

function chooseBranch({ branches }: Scenario, requestedBranch = '1'): BranchSpec {
  const branch =
    branches.find((_, index) => String(index + 1) === requestedBranch) ??
    branches.find(({ name }) => name === requestedBranch);
  if (branch) return branch;
  const names = branches.flatMap(({ name }) => name ?? []);
  throw new UsageError(
    simulatorMessages().noBranch(
      requestedBranch,
      findSimilarNames(requestedBranch, names).join(', '),
      names.join(', '),
    ),
  );
}
