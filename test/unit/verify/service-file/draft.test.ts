import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { interpolate, parseEnvFile } from '../../../../src/verify/service-file/env-file.ts';
import { cli, inFolder } from '../../../support/cli.ts';
import { writeFiles } from '../../../support/write-files.ts';
import { draft, draftAndResolve } from './draft-support.ts';

const servers = `services:
  db: {image: 'postgres:16', environment: {POSTGRES_DB: shop}, ports: ['5433:5432']}
  broker: {image: 'apache/kafka:3.8.0', ports: ['29092:9092']}
`;
const inputMark = 'Add two or three records or requests to "input".';

async function draftEnv(environment: Record<string, string>): Promise<unknown> {
  const api = JSON.stringify({ build: '.', ports: ['80:8080'], environment });
  return (await draft(`${servers}  cache: {image: redis}\n  api: ${api}\n`)).processes.api.env;
}

/** Each row has a variable, its value in the compose file, and its value in the draft. */
async function expectMapping(rows: readonly (readonly [string, string, string])[]): Promise<void> {
  const env = await draftEnv(Object.fromEntries(rows.map(([name, value]) => [name, value])));
  expect(env).toEqual(Object.fromEntries(rows.map(([name, , expected]) => [name, expected])));
}

describe('variables', () => {
  const lookup = (name: string) => ({ SET: 'a', EMPTY: '' })[name];

  test.each([
    ['$SET ${SET}b $$SET $${SET} $1 ${NONE}.', 'a ab $SET ${SET} $1 .'],
    ['${EMPTY:-b} ${EMPTY-b} ${NONE-b} ${SET:-b}', 'b  b a'],
    ['${EMPTY:+b} ${EMPTY+b} ${NONE+b} ${SET:+b}', ' b  b'],
    ['${NONE:-${EMPTY:-${SET}}}/${SET:?required}', 'a/a'],
  ])('interpolates %s', (text, expected) => {
    expect(interpolate(text, lookup)).toBe(expected);
  });

  test('starts a comment in an unquoted value only after a space', () => {
    const file = parseEnvFile('A=ab#cd\nB=ab#cd #ef\n', { outer: lookup, earlier: new Map() });
    expect('variables' in file && Object.fromEntries(file.variables)).toEqual({ A: 'ab#cd', B: 'ab#cd' });
  });

  test('reads an env file', () => {
    const text = '# c\nA=one # c\nexport B = "${A} two" # c\nC_NAME=\'$A\'\nD: $SET\nSET\nNONE\nE=\nF_NAME="a\\nb"\n';
    const file = parseEnvFile(text, { outer: lookup, earlier: new Map() });
    expect('variables' in file && Object.fromEntries(file.variables)).toEqual({
      A: 'one',
      B: 'one two',
      C_NAME: '$A',
      D: 'a',
      SET: 'a',
      E: '',
      F_NAME: 'a\nb',
    });
  });

  test('follows the precedence of Compose, with anchors, extends and an override file', async () => {
    const compose = `x-common: &common {A: anchor, B: anchor, VERSION: 1.10}
services:
  api:
    extends: {file: base/base.yaml, service: base}
    env_file: [one.env, {path: two.env}, {path: none.env, required: false}]
    environment: {<<: *common, B: own, E: $E, F: $F, G: null, H: null}
`;
    const files = {
      'base/base.yaml': 'services: {base: {build: .., environment: [I=base, B=base]}}',
      'compose.override.yaml': 'services: {api: {environment: {J: override}}}',
      'one.env': '\ufeffA=one\r\nC=one\r\nD=one\r\n',
      'two.env': 'D=two\n',
      '.env': 'E=dot\nF=dot\nG=dot\n',
    };
    expect(await draftAndResolve(compose, files, { F: 'shell' })).toEqual({
      A: 'anchor',
      B: 'own',
      C: 'one',
      D: 'two',
      E: 'dot',
      F: 'shell',
      G: 'dot',
      I: 'base',
      J: 'override',
      VERSION: '1.1',
    });
  });
});

describe('environment', () => {
  test('maps the servers, the helpers and the own port', () =>
    expectMapping([
      ['A', 'postgresql://app:p@ss@db:5432/shop?sslmode=require', '${postgres.url}?sslmode=disable'],
      ['B', 'jdbc:postgresql://localhost:5433/shop?password=x&currentSchema=s', '${postgres.jdbc}?currentSchema=s'],
      [
        'C',
        'postgresql+asyncpg://db/shop',
        'postgresql+asyncpg://${postgres.user}:${postgres.password}@${postgres.address}/${postgres.database}',
      ],
      [
        'D',
        'Host=db;Database=shop;Password=x',
        'Host=${postgres.host};Database=${postgres.database};Password=${postgres.password};port=${postgres.port}',
      ],
      ['STORE_HOST', 'db', '${postgres.host}'],
      ['STORE_PORT', '5432', '${postgres.port}'],
      ['STORE_USER', 'app', '${postgres.user}'],
      ['STORE_PASSWORD', 'x', '${postgres.password}'],
      ['STORE_NAME', 'shop', '${postgres.database}'],
      ['E', 'broker:9092,broker:9093', '${kafka.brokers}'],
      ['F', 'localhost:29092', '${kafka.brokers}'],
      ['G', 'redis://:x@cache:6379/1', 'redis://127.0.0.1:${processes.cache.port}/1'],
      ['LISTEN', ':8080', ':${port}'],
      ['PORT', '8080', '${port}'],
      ['SERVICE_NAME', 'db', 'db'],
      ['TOPIC', 'orders.dev', 'orders.dev'],
      ['FORMAT', '$${level}', '$${level}'],
    ]));

  test('replaces what is certainly an outside address', () =>
    expectMapping([
      [
        'A',
        'postgres://app:x@prod.example.com/shop',
        'postgres://${postgres.user}:${postgres.password}@${postgres.address}/${postgres.database}',
      ],
      ['KAFKA_BROKERS', 'prod.example.com:9094', '${kafka.brokers}'],
      ['PAY_URL', 'https://user:x@pay.example.com/v1?key=x', '${stubs.pay.url}/v1'],
      ['HOOK', 'https://hooks.example.com/T0A1/Zx81Kq', '${stubs.hook.url}/T0A1/Zx81Kq'],
      ['B', 'amqp://user:x@mq:5672', 'amqp://removed.invalid'],
      ['SMTP_HOST', 'mail', 'removed.invalid'],
      ['C', '192.0.2.7', 'removed.invalid'],
      ['D', 'localhost:9200', 'removed.invalid'],
      ['E', '-Dendpoint=https://example.com', 'removed.invalid'],
      ['G', 'Server=mssql;Password=x', 'removed.invalid'],
    ]));
});

test.each([
  [
    'FROM golang AS b\nWORKDIR /src\nCOPY . .\nRUN CGO_ENABLED=0 go build \\\n -o /out/app ./cmd/api\nFROM scratch\nCOPY --from=b /out/app /app\nENTRYPOINT ["/app"]',
    { run: './bin/api' },
  ],
  [
    'FROM maven AS b\nWORKDIR /b\nCOPY . .\nFROM java\nCOPY --from=b /b/target/*.jar app.jar\nCMD ["java", "-jar", "/app.jar"]',
    { run: 'java -jar ./target/*.jar' },
  ],
  [
    'FROM node\nWORKDIR /app\nCOPY web/package.json ./\nEXPOSE 3000\nCMD npm start',
    { run: 'npm start', cwd: './web', port: 3000 },
  ],
  [
    'FROM python\nEXPOSE 8000\nCMD ["uvicorn", "main:app", "--host", "0.0.0.0", "--port", "8000"]',
    { run: 'uvicorn main:app --host 127.0.0.1 --port ${port}' },
  ],
  [
    'FROM python\nWORKDIR /app\nCOPY . .\nENV PATH="/app/.venv/bin:$PATH"\nCMD ["python", "-m", "api"]',
    { run: 'export PATH="$PWD/.venv/bin:$PATH"; python -m api' },
  ],
  [
    'FROM node\nCMD until nc -z db 5432; do sleep 1; done; ./wait-for-it.sh broker:9092 -- node main.js',
    { run: 'node main.js' },
  ],
  ['FROM node', { run: 'TODO' }],
])('takes the start command from a Dockerfile: %#', async (Dockerfile, expected) => {
  const service = await draft(`${servers}  api: {build: .}\n`, { Dockerfile, 'web/package.json': '{}' });
  expect(service.processes).toEqual({ api: expected });
});

test.each([
  'kafka-topics --create --topic a --partitions 3 && kafka-topics --create --topic=b',
  'rpk topic create a -p 3 --brokers broker:9092; rpk topic create b',
  'for t in a; do kafka-topics --create --topic $$t --partitions 3; done; N=b; kafka-topics --create --topic "$$N"',
  'add() { kafka-topics --create --topic "$$1" --partitions $$2; }; add a 3; add b 1',
])('finds the topics in %s', async (script) => {
  const service = await draft(
    `${servers}  topics: ${JSON.stringify({ image: 'apache/kafka', command: ['sh', '-c', script] })}`,
  );
  expect(service.topics).toEqual({ a: { partitions: 3 }, b: { partitions: 1 } });
});

test('drafts several services with their databases, and marks what it cannot know', async () => {
  const compose = `services:
  shop:
    build: .
    depends_on: [billing, broker]
    volumes: ['./app.yaml:/etc/app.yaml', './log.yaml:/etc/log.yaml']
    environment: {DB_HOST: one, DB_PORT: 5432, DB_NAME: shop, BILLING: 'http://billing:81/pay', MODE: $MODE}
  billing: {build: ., environment: {DB_HOST: two, DB_PORT: 5432, DB_NAME: billing, PORT: 81}}
  one: {image: postgres, environment: {POSTGRES_DB: shop}, volumes: ['./init:/docker-entrypoint-initdb.d:ro']}
  two: {image: postgres}
  migrate: {image: migrate/migrate, volumes: ['./sql:/sql'], command: '-database postgres://two/billing up'}
  broker: {image: wurstmeister/kafka, environment: {KAFKA_CREATE_TOPICS: 'orders:3:1'}}
  mongo: {image: mongo}
  ui: {image: provectuslabs/kafka-ui}
`;
  const files = {
    'init/2.sql': '',
    'init/1.sql': '',
    'init/3.sh': '',
    'app.yaml': 'kafka: broker:9092',
    'log.yaml': 'level: info',
    'sql/1_a.up.sql': '',
  };
  const address = { DB_HOST: '${postgres.host}', DB_PORT: '${postgres.port}' };
  expect(await draft(compose, files)).toEqual({
    todo: [
      'Check the values that use unset variables (MODE). They were read as empty.',
      'Build billing in the folder ".".',
      'If shop reads server addresses from ./app.yaml, override them in "env" or "files".',
      'Build shop in the folder ".".',
      'No variable gives shop the host and port of Kafka. Find where it reads them, and pass them in "env" or "files".',
      'The init script ./init/3.sh is not plain SQL. If it creates tables, add them to "setup".',
      'verify does not provide mongo. If it is needed, add it as a process, a helper or a stub.',
      inputMark,
    ],
    databases: { billing: { setup: ['./sql'] }, shop: { setup: ['./init/1.sql', './init/2.sql'] } },
    topics: { orders: { partitions: 3 } },
    processes: {
      billing: {
        run: 'node main.js',
        database: 'billing',
        env: { ...address, DB_NAME: '${databases.billing.database}', PORT: '${port}' },
      },
      shop: {
        run: 'node main.js',
        database: 'shop',
        env: {
          ...address,
          DB_NAME: '${databases.shop.database}',
          BILLING: 'http://127.0.0.1:${processes.billing.port}/pay',
          MODE: '',
        },
      },
    },
    input: [],
  });
});

test('the commands lead from a compose file to a valid service file', () =>
  inFolder(async (cwd) => {
    const run = async (command: string) => {
      const { code, out, err } = await cli(command.split(' '), { cwd });
      return [code, out + err];
    };
    const drafting = 'new --template service --from compose.yaml';
    writeFiles(cwd, { 'compose.yaml': `${servers}  api: {build: ., command: ./api}\n`, 'bad.yaml': 'a: [' });
    for (const command of ['verify', 'validate'])
      expect(await run(`${command} compose.yaml`)).toEqual([
        2,
        expect.stringContaining(`:\n  inbox-sim ${drafting}\n`),
      ]);
    expect(await run('new --template service --from bad.yaml')).toEqual([2, expect.stringContaining('not valid YAML')]);
    expect(await run('new --template service --from .')).toEqual([
      2,
      'inbox-sim: . is a folder; --from needs the name of a file\n',
    ]);
    expect(await run('new --template go --from compose.yaml')).toEqual([2, expect.stringContaining('works only')]);
    expect(await run(drafting)).toEqual([0, expect.stringContaining('validate service.yaml')]);
    expect(await run(drafting)).toEqual([2, expect.stringContaining('already exists')]);
    expect(await run('validate service.yaml')).toEqual([2, expect.stringContaining(inputMark)]);
    expect(await run('verify service.yaml')).toEqual([2, expect.stringContaining('is still a draft')]);
    expect(await run('verify service.yaml')).toEqual([2, expect.not.stringContaining('^')]);
    const text = readFileSync(join(cwd, 'service.yaml'), 'utf8');
    writeFiles(cwd, {
      'service.yaml': text.replace(/^ {2}- .*\n/gm, '').replace('input: []', 'input: [{http: {get: /}}]'),
    });
    expect(await run('validate service.yaml')).toEqual([0, expect.any(String)]);
  }));
