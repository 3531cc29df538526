import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';

export const pathOf = (name) => fileURLToPath(new URL(name, import.meta.url));
export const bin = pathOf('../../../bin/inbox-sim.js');

/** Runs `node` with `args` to its end. Returns its wall time, its peak resident memory and what it printed. */
export function measure(args, { allowExit = [0] } = {}) {
  const begun = performance.now();
  const child = spawn(process.execPath, ['--import', pathOf('peak-memory.mjs'), ...args], {
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  let peak = '';
  let errors = '';
  let printed = '';
  child.stdout.setEncoding('utf8').on('data', (text) => {
    printed += text;
  });
  child.stderr.setEncoding('utf8').on('data', (text) => {
    errors += text;
  });
  child.stdio[3].setEncoding('utf8').on('data', (text) => {
    peak += text;
  });
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code) => {
      if (!allowExit.includes(code)) reject(new Error(`node ${args.join(' ')} exited with ${code}: ${errors}`));
      else resolve({ milliseconds: performance.now() - begun, mebibytes: Number(peak) / 1024, printed });
    });
  });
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
