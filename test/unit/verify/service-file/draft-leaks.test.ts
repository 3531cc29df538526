import { expect, test } from 'vitest';
import { seededRandom } from '../../../../src/common/base/random.ts';
import { inFolder } from '../../../support/cli.ts';
import { draft, draftAndResolve, draftIn } from './draft-support.ts';

test('private values become templates or references, and literals are copied', async () => {
  const compose = `services:
  db: {image: postgres}
  api:
    build: .
    command: node main.js --key=\${KEY} \${OTHER}
    env_file: app.env
    environment: {JWT_SECRET: literal, A: 'x-\${KEY}', B: '\${NONE:-default}', PAY_URL: 'https://example.com/\${KEY}/v1'}`;
  const files = { '.env': 'KEY=one\nUNUSED=two\n', 'app.env': 'LOGIN=admin:qwerty\nDSN=postgresql://u:p@db/shop\n' };
  expect(await draft(compose, files, { OTHER: 'three' })).toEqual({
    todo: [
      'Build api in the folder ".".',
      'Check the responses of the stubs (pay). By default, a stub returns 200 and {}.',
      'Confirm that none of these variables names a real server or gives access to one. When verify starts, it reads KEY from ./.env; LOGIN from ./app.env; OTHER from your shell.',
      'Add two or three records or requests to "input".',
    ],
    'env-files': { main: './.env', app: './app.env' },
    stubs: { pay: {} },
    processes: {
      api: {
        run: 'node main.js --key=${env-files.main.KEY} ${env.OTHER}',
        env: {
          LOGIN: '${env-files.app.LOGIN}',
          DSN: '${postgres.url}',
          JWT_SECRET: 'literal',
          A: 'x-${env-files.main.KEY}',
          B: 'default',
          PAY_URL: '${stubs.pay.url}/${env-files.main.KEY}/v1',
        },
      },
    },
    input: [],
  });
});

test('the path of an env file can be private', async () => {
  const files = { '.env': 'STAGE=test', 'test.env': 'A=a' };
  expect(await draftAndResolve('services: {api: {build: ., env_file: $STAGE.env}}', files)).toEqual({ A: 'a' });
});

test('a path can leave a private folder', async () => {
  const files = { '.env': 'DIR=a/b', 'a/app.env': 'A=a' };
  expect(await draftAndResolve('services: {api: {build: ., env_file: $DIR/../app.env}}', files)).toEqual({ A: 'a' });
});

test('lists no env file that the draft does not need', async () => {
  const service = await draft('services: {api: {build: ., env_file: app.env}}', {
    '.env': 'C=c',
    'app.env': 'A=a\nB=$A',
  });
  expect(service['env-files']).toEqual({ app: './app.env' });
});

test.each([
  'billing.example.de',
  'pay.example.kz',
  'example.sh',
  'example.com.',
  'пример.рф',
  'example.xn--p1ai',
  'example.k8s',
  'example.org/v1',
  'me:pw@example.org',
  'a.example.com:9092',
  'a,example.de',
  '2001:db8::17',
  '[2001:db8::17]',
  '192.0.2.7',
])('the literal %s is removed or marked', async (value) => {
  for (const keys of [
    { environment: { UPSTREAM: value } },
    { environment: { CONSUMER_GROUP: value } },
    { command: ['app', '--to', value] },
  ]) {
    const { todo, processes } = await draft(JSON.stringify({ services: { api: { build: '.', ...keys } } }));
    if (JSON.stringify(processes).includes(value))
      expect(todo).toContainEqual(expect.stringContaining('are outside hosts'));
  }
});

/** Each value contains one of the two canaries, in every part that could be copied. */
const privateValues = [
  'canary',
  'canary',
  'CANARY',
  '47113',
  'canary canary',
  'canary:47113',
  ':47113',
  '47113:47113',
  '47113-47114',
  'canary.canary',
  './canary',
  '/canary/canary.sql',
  'canary/1.sql',
  './canary:/canary',
  'canary=canary',
  '--canary=canary',
  'x$canary',
  'canary://canary:canary@canary/canary',
  'canary://peer:47113/canary',
  'canary://broker:9092',
  'https://canary.example/canary?canary',
  'http://0.0.0.0:47113/canary',
  'redis://:canary@cache/47113',
  'postgres+canary://canary:canary@db/canary?canary=canary',
  'jdbc:postgresql://db/canary2',
  'sqlite:///canary',
  'host=db dbname=canary canary=canary',
  '["canary:47113"]',
  '["/canary"]',
  '{"canary":"a,host=canary"}',
  'kafka-topics --create --topic canary',
  'canary/postgres:canary',
];
const settings = [
  'A',
  'PORT',
  'HTTP_PORT',
  'DB_HOST',
  'DB_NAME',
  'DATABASE_URL',
  'KAFKA_BROKERS',
  'API_URL',
  'TOPIC',
  'CONFIG_FILE',
  'PATH',
];
const surroundings = [
  '%',
  '%',
  '%',
  'x-%',
  './%',
  '/app/%',
  '%/x',
  'http://peer/%',
  'postgres://db/%?a=%',
  '--a=%',
  '%:%',
  'host=db dbname=%',
];

test.each([1, 2, 3, 4])('no value from an env file or the shell appears in a draft (seed %i)', (seed) =>
  inFolder(async (root) => {
    const random = seededRandom(seed);
    const pick = (items: readonly string[]) => items[random(items.length)]!;
    const variable = () =>
      pick(['${%}', '${%:-x}', '${NONE:-$%}', '${%?x}']).replace('%', pick(['D1', 'D2', 'S1', 'S2']));
    const text = () => pick(surroundings).replaceAll('%', variable);
    const some = (keys: object) => Object.fromEntries(Object.entries(keys).filter(() => random(2) === 0));
    const envFile = (names: readonly string[]) => names.map((name) => `${name}=${pick(privateValues)}\n`).join('');
    const service = () => ({
      build: {
        context: pick(['.', '.', text()]),
        args: { X: text() },
        ...(random(4) === 0 && { dockerfile: text(), target: text() }),
      },
      ...some({
        command: `app ${text()} --db-name ${text()} -h ${text()}`,
        entrypoint: [text(), text()],
        environment: [...settings.map((name) => `${name}=${text()}`), text(), 'S1', 'P=$COMPOSE_PROJECT_NAME'],
        env_file: ['app.env', text(), `${variable()}/.env`],
        ports: [text(), { target: variable() }],
        volumes: [text(), `${text()}:/app`, `./${variable()}.yaml:${text()}`],
        working_dir: text(),
        hostname: text(),
        scale: variable(),
        secrets: ['key'],
        depends_on: [text()],
        extends: { file: text(), service: text() },
      }),
    });
    for (let round = 0; round < 25; round++) {
      const services = {
        api: service(),
        peer: service(),
        migrate: service(),
        other: { image: text() },
        cache: { image: 'redis' },
        db: {
          image: 'postgres',
          ports: [text()],
          environment: { POSTGRES_DB: text() },
          volumes: [`${text()}:/docker-entrypoint-initdb.d`],
        },
        broker: {
          image: 'kafka',
          ports: [text()],
          environment: { KAFKA_CREATE_TOPICS: `a,${text()}`, KAFKA_NUM_PARTITIONS: variable() },
        },
        topics: { image: 'kafka', command: `kafka-topics --create --topic ${text()}` },
      };
      const compose = {
        name: variable(),
        include: [`${variable()}/compose.yaml`],
        services: some(services),
        secrets: { key: { file: text() } },
      };
      compose.services.db = services.db;
      const files = {
        'compose.yaml': JSON.stringify(compose),
        '.env': envFile(['D1', 'D2']),
        'app.env': envFile(settings),
        Dockerfile:
          'ARG X\nFROM $X\nENV E=$X\nWORKDIR /app\nCOPY . .\nCOPY $X/a.json $X\nEXPOSE $X\nRUN npm i $X && go build -o a $X\nCMD ./a',
        'canary/1.sql': '',
        'canary/.env': envFile(['B']),
        'canary/compose.yaml': 'services: {included: {build: ., environment: [B]}}',
      };
      const result = draftIn(
        root,
        files,
        { S1: pick(privateValues), S2: pick(privateValues) },
        round % 2 ? 'en' : 'ru',
      );
      expect(result.text).not.toMatch(/canary|4711|[\ufdd0-\ufdd2]/i);
    }
  }),
);
