// Runs an external handler on the generated sequences of a challenge. Like the rest of `check`, it tests only invariants.

import { assertDefined } from '../../../common/base/assert.js';
import { limits } from '../../../common/base/limits.js';
import type { ExternalHandler } from '../../../common/model/external-handler.js';
import { loadScript } from '../../../explore/conditions/single-run.js';
import { encodeReplayToken } from '../../../explore/replay.js';
import type { DatabaseServer } from '../../../servers/postgres/database.js';
import { runBranch } from '../../../simulator/engine/run.js';
import type { LoadedScenario } from '../../../simulator/load/load.js';
import type { InputDeclaration } from '../../../simulator/scenario/challenge-inputs.js';
import { adaptHandlers, withExternalHandlers } from '../../../simulator/scenario/external-handlers.js';
import { listInvariants } from '../../../simulator/scenario/scenario.js';
import { eventsOf } from '../../../simulator/trace/steps.js';
import type { Failure } from '../../check/grade.js';
import { ScriptWriter, writeSteps } from './script.js';
import { generateSequences, type Sequence } from './sequences.js';
import { shrinkSequence } from './shrink.js';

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
