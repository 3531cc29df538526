// Builds the programs in the user's cache folder. A build is reused until one of its sources changes.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const programs = fileURLToPath(new URL('programs', import.meta.url));
const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'inbox-sim', 'kafka-clients');
const filesOf = (folder) => readdirSync(join(programs, folder)).map((name) => `${folder}/${name}`);

export class MissingTool extends Error {}

function run(cwd, command, ...args) {
  const env = { ...process.env, INIT_CWD: undefined, npm_config_local_prefix: undefined };
  const { error, status, stdout, stderr } = spawnSync(command, args, { cwd, env, encoding: 'utf8' });
  if (Object(error).code === 'ENOENT') throw new MissingTool(`"${command}" is not installed`);
  if (status !== 0)
    throw error ?? new Error(`"${command} ${args.join(' ')}" exited with ${status}:\n${stdout}${stderr}`);
}

/** Copies `sources` into a folder of the cache, and runs there each of `commands`. Returns the folder. */
function built(name, sources, ...commands) {
  const hash = createHash('sha256').update(JSON.stringify(commands));
  for (const source of sources) hash.update(readFileSync(join(programs, source)));
  const folder = join(cache, `${name}-${hash.digest('hex').slice(0, 12)}`);
  if (existsSync(join(folder, 'finished'))) return folder;
  console.error(`Building ${name} in ${folder}`);
  mkdirSync(folder, { recursive: true });
  for (const source of sources) cpSync(join(programs, source), join(folder, basename(source)));
  for (const command of commands) run(folder, ...command);
  writeFileSync(join(folder, 'finished'), '');
  return folder;
}

/** The class path with what the pom.xml in `folder` names. */
function jars(folder) {
  const copy = ['mvn', '-q', '-B', 'dependency:copy-dependencies', '-DoutputDirectory=lib'];
  return join(built(`${folder}-jars`, [`${folder}/pom.xml`], copy), 'lib', '*');
}

/** A small heap, one compiler and one collector thread: such a JVM starts fastest and takes the least memory. */
const java = (classPath, main) => [
  'java',
  '-Xmx512m',
  '-XX:TieredStopAtLevel=1',
  '-XX:+UseSerialGC',
  '-cp',
  classPath,
  main,
];

/** The command for a main class of Kafka's broker or tools. */
export const kafkaCommand = (main) => java(jars('java'), main);

function javaProgram(folder, main, ...shared) {
  const sources = [`${folder}/${main}.java`, ...shared];
  const compile = ['javac', '--release', '25', '-cp', jars(folder), ...sources.map((source) => basename(source))];
  return java([built(main, sources, compile), jars(folder)].join(delimiter), main);
}

function goProgram(library) {
  return [join(built('go', filesOf('go'), ['go', 'build', '-o', 'client', '.']), 'client'), library];
}

function pythonProgram(file) {
  const install = ['venv/bin/pip', 'install', '-q', '-r', 'requirements.txt'];
  const folder = built('python', ['python/requirements.txt'], ['python3', '-m', 'venv', 'venv'], install);
  return [join(folder, 'venv/bin/python'), '-B', join(programs, 'python', file)];
}

function platformaticProgram() {
  const folder = built('node', filesOf('node'), ['npm', 'install', '--no-audit', '--no-fund']);
  return [process.execPath, join(folder, 'platformatic.mjs')];
}

function kcat() {
  run('.', 'kcat', '-V');
  return ['kcat'];
}

/** Builds the program of a library or a tool, and returns its command. */
export const clients = {
  'kafka-clients': () => javaProgram('java', 'KafkaClients', 'java/Lines.java'),
  'spring-kafka': () => javaProgram('spring', 'SpringKafka', 'java/Lines.java'),
  'franz-go': () => goProgram('franz-go'),
  'kafka-go': () => goProgram('kafka-go'),
  'kafka-go-conn': () => [join(built('go-conn', filesOf('go-conn'), ['go', 'build', '-o', 'conn', '.']), 'conn')],
  sarama: () => goProgram('sarama'),
  'confluent-kafka': () => pythonProgram('with_confluent_kafka.py'),
  aiokafka: () => pythonProgram('with_aiokafka.py'),
  kafkajs: () => [process.execPath, join(programs, 'node/kafkajs.mjs')],
  platformatic: platformaticProgram,
  kcat,
  'kafka-topics': () => kafkaCommand('org.apache.kafka.tools.TopicCommand'),
  'kafka-consumer-groups': () => kafkaCommand('org.apache.kafka.tools.consumer.group.ConsumerGroupCommand'),
};

export const loadProgram = () => javaProgram('java', 'Load');
