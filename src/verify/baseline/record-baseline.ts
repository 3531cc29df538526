import type { SharedResources } from '../harness/servers.ts';
import { NoLoginYet } from '../harness/start-service.ts';
import { beforeFirstInput } from '../model/checkpoint.ts';
import type { Progress } from '../model/result.ts';
import { CannotVerify } from '../model/setup-error.ts';
import { type Baseline, BaselineRecorder } from './baseline.ts';

const maxAttempts = 8;

/**
 * Runs the service twice without faults, using two different quiet times. It starts with short waits, and retries with
 * longer ones if the service needs them, for example because a relay polls rarely or a consumer starts late.
 * @throws CannotVerify
 */
export async function recordBaseline(
  resources: SharedResources,
  isParallel: boolean,
  onProgress: (progress: Progress) => void,
): Promise<Baseline> {
  try {
    return await makeAttempts(new BaselineRecorder(resources, isParallel, onProgress));
  } catch (error) {
    if (!(error instanceof NoLoginYet)) throw error;
    const service = { ...resources.service, postgres: { ...resources.service.postgres, connects: 'later' as const } };
    return recordBaseline({ ...resources, service, assumesLazyLogin: true }, isParallel, onProgress);
  }
}

async function makeAttempts(recorder: BaselineRecorder): Promise<Baseline> {
  for (let attempt = 1; attempt <= maxAttempts + recorder.topicAttempts; attempt++) {
    const runs = await recorder.run();
    if (!runs) continue;
    const nextRecorder = await recorder.excludePeriodicJobs(runs);
    if (nextRecorder) return makeAttempts(nextRecorder);
    const baseline = recorder.evaluate(runs, attempt === maxAttempts + recorder.topicAttempts);
    if (baseline) return baseline;
  }
  throw new CannotVerify({ kind: 'never-quiet', input: beforeFirstInput, differences: [] });
}
