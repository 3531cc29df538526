import { expect, test } from 'vitest';
import { draft } from './draft-support.ts';

const servers = { db: { image: 'postgres' }, broker: { image: 'apache/kafka', container_name: 'kafka-1' } };
const both = { DB_URL: 'postgresql://db/postgres', BROKERS: 'kafka-1:9092' };
const mapped = { DB_URL: '${postgres.url}', BROKERS: '${kafka.brokers}' };
const inputMark = 'Add two or three records or requests to "input".';
const guessMark = (image: string, path: string) =>
  `Check that ${path} builds the image ${image}. The compose file does not say how the image is built.`;
const buildMark = (name: string) =>
  `If ${name} is your service, build it, and check "run" and "cwd": the compose file names only its image. Otherwise, remove the process.`;

function draftWith(services: object, files: Record<string, string> = {}) {
  return draft(JSON.stringify({ name: 'shop', services: { ...servers, ...services } }), files);
}

test('a local image is taken to be built from the Dockerfile next to the compose file', async () => {
  const Dockerfile = 'FROM golang\nWORKDIR /src\nCOPY . .\nRUN go build -o /app ./cmd';
  const services = {
    consumer: { image: 'billing', command: ['/app', 'consume'], environment: both },
    migrate: { image: 'billing', command: ['/app', 'migrate'], environment: { DB_URL: both.DB_URL } },
  };
  expect(await draftWith(services, { Dockerfile })).toEqual({
    todo: [
      guessMark('billing', './Dockerfile'),
      'Build consumer in the folder "." with `go build -o bin/consumer ./cmd`.',
      'Build migrate in the folder "." with `go build -o bin/migrate ./cmd`.',
      inputMark,
    ],
    setup: [{ run: './bin/migrate migrate', env: { DB_URL: mapped.DB_URL } }],
    processes: { consumer: { run: './bin/consumer consume', env: mapped } },
    input: [],
  });
});

test.each(['billing', 'worker'])('an image is taken to be built in the folder %s', async (folder) => {
  const services = { worker: { image: 'acme/billing:2', environment: both } };
  expect(await draftWith(services, { [`${folder}/Dockerfile`]: 'FROM python\nCMD python -m billing' })).toEqual({
    todo: [guessMark('acme/billing', `./${folder}/Dockerfile`), `Build worker in the folder "./${folder}".`, inputMark],
    processes: { worker: { run: 'python -m billing', cwd: `./${folder}`, env: mapped } },
    input: [],
  });
});

test.each([
  [{ image: 'acme/app' }, 'acme/app:latest'],
  [{}, 'shop-api'],
])('a service gets the build of the service that builds its image: %j', async (keys, image) => {
  const services = {
    api: { build: '.', ...keys, environment: both },
    worker: { image, command: 'node worker.js', env_file: 'app.env' },
  };
  const service = await draftWith(services, { 'app.env': 'BROKERS=broker:9092' });
  expect(service).toEqual({
    todo: ['Build api in the folder ".".', 'Build worker in the folder ".".', inputMark],
    processes: {
      api: { run: 'node main.js', env: mapped },
      worker: { run: 'node worker.js', env: { BROKERS: mapped.BROKERS } },
    },
    input: [],
  });
});

test.each([
  ['uses both servers', { image: 'acme/billing', environment: both }, mapped],
  [
    'reads a topic',
    { image: 'acme/billing', environment: { BROKERS: both.BROKERS, TOPIC: 'orders' } },
    { BROKERS: mapped.BROKERS, TOPIC: 'orders' },
  ],
  [
    'is named after the project',
    { image: 'ghcr.io/shop/billing', environment: { DB_URL: both.DB_URL } },
    { DB_URL: mapped.DB_URL },
  ],
])('a published image with a command keeps its settings if it %s', async (_, keys, env) => {
  const service = await draftWith({ billing: { ...keys, command: 'billing serve' } });
  const isNamed = keys.image.includes('shop');
  expect(service).toEqual({
    todo: isNamed
      ? [guessMark(keys.image, './Dockerfile'), 'Build billing in the folder ".".', inputMark]
      : [buildMark('billing'), inputMark],
    processes: { billing: { run: 'billing serve', env } },
    input: [],
  });
});

test('the addresses may be in a mounted file, and one service vouches for the others of its image', async () => {
  const services = {
    api: { image: 'acme/billing', command: 'api -c /etc/app.yaml', volumes: ['./app.yaml:/etc/app.yaml'] },
    worker: { image: 'acme/billing', command: 'worker' },
  };
  const service = await draftWith(services, { 'app.yaml': 'database: db\nbrokers: [broker:9092]' });
  expect(service.processes).toEqual({ api: { run: 'api -c ./app.yaml' }, worker: { run: 'worker' } });
});

test('one Dockerfile is not taken for two images, or for an image besides the one that it builds', async () => {
  const local = (image: string) => ({ image, command: 'serve', environment: both });
  const expected = { run: 'serve', env: mapped };
  expect(await draftWith({ one: local('one'), two: local('two') })).toEqual({
    todo: [buildMark('one'), buildMark('two'), inputMark],
    processes: { one: expected, two: expected },
    input: [],
  });
  expect((await draftWith({ one: local('one'), api: { build: '.', environment: both } })).todo).toEqual([
    buildMark('one'),
    'Build api in the folder ".".',
    inputMark,
  ]);
});

test.each([
  { image: 'provectuslabs/kafka-ui', command: 'java -jar ui.jar', environment: both },
  { image: 'debezium/connect', command: 'start', environment: { ...both, CONFIG_STORAGE_TOPIC: 'configs' } },
  { image: 'vendor/topic-browser', environment: both },
  { image: 'vendor/registry', environment: { BROKERS: both.BROKERS, STORE_TOPIC: '_schemas' } },
  { image: 'vendor/cat', command: '-b broker:9092 -C', environment: { TOPIC: 'orders' } },
  { image: 'vendor/flags', command: 'node index.js', environment: { DB_URL: both.DB_URL } },
  { image: 'flink', command: 'jobmanager', depends_on: ['db', 'broker'] },
  { image: 'mongo', command: 'mongod --dbpath /data/db', environment: { MONGO_INITDB_DATABASE: 'db' } },
  { command: 'serve', environment: both },
])('a third-party container does not become a process: %j', async (other) => {
  expect((await draftWith({ other })).processes).toEqual({ service: { run: 'TODO' } });
});

test('a published image is a dependency if the compose file builds a service', async () => {
  const exports = { image: 'vendor/exports', command: 'serve', environment: both };
  expect(await draftWith({ api: { build: '.', environment: both }, exports })).toEqual({
    todo: [
      'Build api in the folder ".".',
      'verify does not provide exports (vendor/exports). If it is needed, add it as a process, a helper or a stub.',
      inputMark,
    ],
    processes: { api: { run: 'node main.js', env: mapped } },
    input: [],
  });
});

test('an image without a build leaks no outside address and no private value', async () => {
  const environment = { ...both, SMTP_HOST: 'mail.example.com', TOKEN: '$TOKEN' };
  const files = { '.env': 'IMAGE=canary\nTOKEN=canary', 'canary/Dockerfile': 'FROM node' };
  const service = await draftWith({ api: { image: '$IMAGE', command: 'serve', environment } }, files);
  expect(service.processes).toEqual({
    api: { run: 'serve', env: { ...mapped, SMTP_HOST: 'removed.invalid', TOKEN: '${env-files.main.TOKEN}' } },
  });
  expect(JSON.stringify(service)).not.toMatch(/canary|example\.com/);
});
