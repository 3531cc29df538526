// The program behind `.ci/run`. It starts before `npm ci`, so it may import only Node's own modules.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { listCommands } from './commands.mjs';
import { gateParts, installBudget, isKnownWord, root, selectParts, slowParts } from './parts.mjs';
import { summarize } from './summary.mjs';

const describePart = ({ name, summary }) => `  ${name.padEnd(17)}${summary}`;
const usage = `Usage: .ci/run [gate | all | PART...]

Without arguments, it runs the gate:
${gateParts.map(describePart).join('\n')}

"all" also runs the tests with the tag slow:
${slowParts.map(describePart).join('\n')}`;

const exit = new AbortController();

/** Stops at the first command that fails. */
async function runCommands(commands) {
  // With this variable, vitest fails on a missing snapshot and on `.only`.
  const options = { cwd: root, stdio: 'inherit', signal: exit.signal, env: { ...process.env, CI: 'true' } };
  const start = performance.now();
  let exitCode = 0;
  for (const [program, ...args] of commands) {
    exitCode = await once(spawn(program, args, options), 'exit').then(
      ([code, signal]) => code ?? signal,
      (error) => error.message,
    );
    if (exitCode !== 0) break;
  }
  return { exitCode, seconds: (performance.now() - start) / 1000 };
}

function readJson(path) {
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : undefined;
}

async function runPart(part, folder) {
  console.log(`== ${part.name}`);
  const report = join(folder, `${part.name}.json`);
  const durations = join(folder, `${part.name}.durations.json`);
  const result = await runCommands(listCommands(part, { report, durations }));
  return { ...result, part, files: readJson(report)?.testResults, durations: readJson(durations) };
}

const words = process.argv.slice(2);
if (words.includes('-h') || words.includes('--help')) {
  console.log(usage);
  process.exit(0);
}
const unknownWord = words.find((word) => !isKnownWord(word));
if (unknownWord !== undefined) {
  console.error(`Unknown part "${unknownWord}".\n\n${usage}`);
  process.exit(2);
}

const folder = mkdtempSync(join(tmpdir(), 'inbox-sim-ci-'));
process.on('exit', () => {
  exit.abort();
  rmSync(folder, { recursive: true, force: true });
});
process.on('SIGINT', () => process.exit(130));
process.on('SIGTERM', () => process.exit(143));

const install = await runCommands([['npm', 'ci', '--no-audit', '--no-fund']]);
const results = [{ ...install, part: { name: 'install', budget: installBudget } }];
if (install.exitCode === 0) for (const part of selectParts(words)) results.push(await runPart(part, folder));

const { lines, isPassed } = summarize(results);
console.log(lines.join('\n'));
process.exitCode = isPassed ? 0 : 1;
