// Tests the examples with their real toolchains and drivers.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { EXAMPLES } from '../../../dist/cli/commands/new/templates/template.js';

const parts = ['build', 'lesson', 'poison', 'check', 'mistakes', 'manual', 'postgres', 'every-fault'];
const usage = `Usage: npm run clients -- [language...] [part...] [--dir FOLDER] [--json FILE]
  languages  ${EXAMPLES.join(', ')} (default: all)
  parts      ${parts.join(', ')} (default: all)
  --dir      keep the built examples in this folder, and reuse those in it
  --json     also write vitest's results to this file`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { dir: { type: 'string' }, json: { type: 'string' }, help: { type: 'boolean', short: 'h' } },
});
if (values.help || positionals.some((word) => ![...EXAMPLES, ...parts].includes(word))) {
  console.error(usage);
  process.exit(values.help ? 0 : 2);
}

function chosenOf(all) {
  const named = all.filter((name) => positionals.includes(name));
  return named.length > 0 ? named : all;
}

const folder = values.dir ? resolve(values.dir) : mkdtempSync(join(tmpdir(), 'inbox-sim-clients-'));
const selection = { folder, languages: chosenOf(EXAMPLES), parts: chosenOf(parts) };
const json = values.json ? ['--reporter=json', `--outputFile.json=${resolve(values.json)}`] : [];
// Ctrl-C reaches vitest too. Stay alive to remove the folder.
process.on('SIGINT', () => {});
const { status } = spawnSync(
  process.execPath,
  [
    'node_modules/vitest/vitest.mjs',
    'run',
    '--config',
    'test/outside/clients/vitest.config.ts',
    '--reporter=verbose',
    ...json,
  ],
  {
    cwd: fileURLToPath(new URL('../../../', import.meta.url)),
    stdio: 'inherit',
    env: { ...process.env, INBOX_SIM_CLIENTS: JSON.stringify(selection) },
  },
);
if (!values.dir) rmSync(folder, { recursive: true, force: true });
process.exitCode = status ?? 1;
