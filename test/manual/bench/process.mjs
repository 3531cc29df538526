import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';

export const pathOf = (name) => fileURLToPath(new URL(name, import.meta.url));
export const bin = pathOf('../../../bin/inbox-sim.js');

/** Runs `node` with `args` to its end. Returns its wall and CPU time, its peak resident memory and what it printed. */
export function measure(args, { allowExit = [0] } = {}) {
  const begun = performance.now();
  const child = spawn(process.execPath, ['--import', pathOf('resource-usage.mjs'), ...args], {
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  let usage = '';
  let errors = '';
  let printed = '';
  child.stdout.setEncoding('utf8').on('data', (text) => {
    printed += text;
  });
  child.stderr.setEncoding('utf8').on('data', (text) => {
    errors += text;
  });
  child.stdio[3].on('data', (text) => {
    usage += text;
  });
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code) => {
      if (!allowExit.includes(code)) reject(new Error(`node ${args.join(' ')} exited with ${code}: ${errors}`));
      else resolve({ milliseconds: performance.now() - begun, ...parseUsage(usage), printed });
    });
  });
}

function parseUsage(json) {
  const { maxRSS, userCPUTime, systemCPUTime } = JSON.parse(json);
  return { mebibytes: maxRSS / 1024, cpuMilliseconds: (userCPUTime + systemCPUTime) / 1000 };
}

/** Like {@link measure}, for a command of inbox-sim. */
export function measureCommand(args, options) {
  return measure([bin, ...args], options);
}

/** How long `work` takes, in milliseconds. */
export async function timed(work) {
  const begun = performance.now();
  await work();
  return performance.now() - begun;
}

export function median(numbers) {
  const sorted = [...numbers].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
}
