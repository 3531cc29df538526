// Tests the examples with their real toolchains and drivers, and the Kafka port with real clients.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { EXAMPLES } from '../../../src/cli/new/templates/template.ts';
import { clients, MissingTool } from '../../support/kafka/clients/builds.mjs';
import { prepareKafka } from '../../support/kafka/clients/real-kafka.mjs';

const exampleParts = [
  'build',
  'lesson',
  'poison',
  'check',
  'mistakes',
  'homework',
  'rules',
  'manual',
  'postgres',
  'every-fault',
];
const clientNames = Object.keys(clients);
const brokerKinds = ['simulated', 'real', 'forwarded'];
const listed = (names) =>
  names
    .join(', ')
    .replace(/(.{1,64})(?: |$)/g, `$1\n${' '.repeat(14)}`)
    .trim();
const usage = `Usage: npm run test:clients -- [part...] [language...] [client...] [options]

Without names it tests everything.

The examples:
  parts       ${listed(exampleParts)}
  languages   ${listed(EXAMPLES)}
  --dir DIR   keep the built examples in this folder, and reuse those in it

The Kafka port:
  part        kafka
  clients     ${listed(clientNames)}
  broker      simulated (the default), real (a Kafka from Maven),
              forwarded (that Kafka through serve --kafka)`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { dir: { type: 'string' }, help: { type: 'boolean', short: 'h' } },
});
const exampleWords = [...EXAMPLES, ...exampleParts];
const kafkaWords = ['kafka', ...clientNames, ...brokerKinds];
if (values.help || positionals.some((word) => ![...exampleWords, ...kafkaWords].includes(word))) {
  console.error(usage);
  process.exit(values.help ? 0 : 2);
}

function chosenOf(all, otherwise = all) {
  const named = all.filter((name) => positionals.includes(name));
  return named.length > 0 ? named : otherwise;
}

const isChosen = (words) => positionals.length === 0 || positionals.some((word) => words.includes(word));

function commandOf(name) {
  try {
    return clients[name]();
  } catch (error) {
    if (!(error instanceof MissingTool)) throw error;
    console.error(`Cannot test ${name}: ${error.message}. Install it, or name the other clients.`);
    process.exit(2);
  }
}

const commands = Object.fromEntries(
  (isChosen(kafkaWords) ? chosenOf(clientNames) : []).map((name) => [name, commandOf(name)]),
);
const folder = values.dir ? resolve(values.dir) : mkdtempSync(join(tmpdir(), 'inbox-sim-clients-'));
mkdirSync(folder, { recursive: true });
if (!values.dir) process.on('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
// Ctrl-C reaches vitest and Kafka too. Stay alive to remove the folder.
process.on('SIGINT', () => {});

const kinds = chosenOf(brokerKinds, ['simulated']);
const kafka = kinds.some((kind) => kind !== 'simulated') ? await (await prepareKafka(folder))() : null;
const selection = {
  folder,
  languages: chosenOf(EXAMPLES),
  parts: chosenOf(exampleParts),
  commands,
  brokers: kinds.map((kind) => ({ kind, address: kafka?.brokers })),
};
const { status } = spawnSync(
  process.execPath,
  [
    'node_modules/vitest/vitest.mjs',
    'run',
    ...(isChosen(exampleWords) ? ['examples.test'] : []),
    ...(isChosen(kafkaWords) ? ['libraries.test'] : []),
    '--config',
    'test/vitest.manual.config.ts',
    '--project=clients',
  ],
  {
    cwd: fileURLToPath(new URL('../../../', import.meta.url)),
    stdio: 'inherit',
    env: { ...process.env, INBOX_SIM_CLIENTS: JSON.stringify(selection) },
  },
);
await kafka?.stop();
process.exitCode = status ?? 1;
