// Runs an external handler on the generated sequences of a challenge. Like the rest of `check`, it tests only invariants.

import { assertDefined } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import type { ExternalHandler } from '../../../common/model/external-handler.ts';
import { loadScript } from '../../../explore/conditions/single-run.ts';
import { encodeReplayToken } from '../../../explore/replay.ts';
import type { DatabaseServer } from '../../../servers/postgres/database.ts';
import { runBranch } from '../../../simulator/engine/run.ts';
import type { LoadedScenario } from '../../../simulator/load/load.ts';
import type { InputDeclaration } from '../../../simulator/scenario/challenge-inputs.ts';
import { adaptHandlers, withExternalHandlers } from '../../../simulator/scenario/external-handlers.ts';
import { listInvariants } from '../../../simulator/scenario/scenario.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import type { Failure } from '../../check/grade.ts';
import { ScriptWriter, writeSteps } from './script.ts';
import { generateSequences, type Sequence } from './sequences.ts';
import { shrinkSequence } from './shrink.ts';

export async function checkInputs(
  { file, scenario: challenge }: LoadedScenario,
  inputs: InputDeclaration,
  handlers: ReadonlyMap<string, ExternalHandler>,
  server: DatabaseServer,
  signal: AbortSignal | undefined,
): Promise<{ readonly failure: Failure | null; readonly runCount: number }> {
  const writer = new ScriptWriter(file.text, challenge);
  const firstBranch = assertDefined(challenge.branches[0], 'branch');
  let failure: Failure | null = null;
  let runCount = 0;
  const fails = async (sequence: Sequence): Promise<boolean> => {
    const script = loadScript(writer.write(sequence)).scenario;
    const scenario = withExternalHandlers(script, adaptHandlers(challenge, handlers));
    const run = await runBranch(scenario, assertDefined(scenario.branches[0], 'branch'), server);
    runCount++;
    const [stop] = eventsOf(run.trace, 'run-stopped');
    const violated = stop ? [] : run.invariants.filter(({ verdict }) => verdict === 'violated');
    if (!stop && violated.length === 0) return false;
    const schedule = {
      steps: writeSteps(sequence, challenge).map((yaml) => ({ yaml })),
      without: { invariants: listInvariants(firstBranch).filter((name) => !listInvariants(run.branch).includes(name)) },
    };
    const base = { source: file.text, scenario: challenge, branch: firstBranch.name, variant: null, processes: 1 };
    const token = encodeReplayToken(base, { schedule, violated: [] }, true);
    const stopKind = stop?.why === 'program' ? 'program' : 'stopped';
    failure = { kind: stop ? stopKind : 'violation', variation: { branch: 0 }, run, violated, token };
    return true;
  };
  for (const sequence of generateSequences(inputs)) {
    if (!(await fails(sequence))) continue;
    const mayContinue = () => failure?.kind === 'violation' && runCount < limits.inputs.runs && !signal?.aborted;
    await shrinkSequence(sequence, inputs.kinds, async (shorter) => mayContinue() && fails(shorter));
    break;
  }
  return { failure, runCount };
}
