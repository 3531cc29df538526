// Preloaded into a service: blocks its only thread at seeded random moments, like a long garbage collection. SIGSTOP and
// SIGCONT would interfere with the schedules in which verify itself pauses the service.
import { appendFileSync, statSync } from 'node:fs';
import { seededRandom } from '../../../src/common/base/random.ts';

const maxPauseMilliseconds = 7000;
const maxGapMilliseconds = 15_000;

// Each start of the service gets the next seed.
appendFileSync(process.env.PAUSE_STARTS, '.');
const random = seededRandom(Number(process.env.PAUSE_SEED) * 1000 + statSync(process.env.PAUSE_STARTS).size);

function schedulePause() {
  const pause = () => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, random(maxPauseMilliseconds));
    schedulePause();
  };
  setTimeout(pause, random(maxGapMilliseconds)).unref();
}
schedulePause();
