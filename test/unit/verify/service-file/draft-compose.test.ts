// The expected values are those of `docker compose config`.

import { expect, test } from 'vitest';
import { draft, draftAndResolve } from './draft-support.ts';

const api = (keys: string) => `services:\n  api: {build: ., ${keys}}\n`;

test('a process gets the values that Compose gives it', async () => {
  const compose = `name: Shop\n${api(`env_file: [a.env, b.env], environment: {GROUP_ID: '\${COMPOSE_PROJECT_NAME}-billing',
    GOODS: y, PARTITION_KEY: id, MODE: fast, DROPPED: null, FLAG: x, MASK: 010, ON: True}`)}`;
  const files = {
    'a.env': 'PREFIX=shop\nDROPPED=yes\nCRON=*/5 * * * *\nLEASE=PT30S\nPATTERN="a\\d"\n',
    'b.env': 'TOPIC=${PREFIX}.${STAGE}\n',
    '.env': 'STAGE=test\n',
    'compose.override.yml': 'services: {api: {environment: {MODE: overridden, FLAG: !reset null}}}',
  };
  expect(await draftAndResolve(compose, files)).toEqual({
    PREFIX: 'shop',
    CRON: '*/5 * * * *',
    LEASE: 'PT30S',
    PATTERN: 'a\\d',
    TOPIC: 'shop.test',
    GROUP_ID: 'shop-billing',
    GOODS: 'y',
    PARTITION_KEY: 'id',
    MODE: 'overridden',
    MASK: '8',
    ON: 'true',
  });
});

test('volumes merge by target, and only active profiles count', async () => {
  const compose = `${api('ports: ["1:1"], secrets: [pw], environment: {PW_FILE: /run/secrets/pw}')}
  db: {image: postgres, volumes: ['./prod.sql:/docker-entrypoint-initdb.d/init.sql']}
  seed: {build: ., profiles: [manual], command: ./seed}
  gone: {build: .}
secrets: {pw: {file: ./pw.txt}}`;
  const override = `services:
  db: {volumes: ['./dev.sql:/docker-entrypoint-initdb.d/init.sql']}
  api: {ports: !override ['8080-8081:8080-8081']}
  gone: !reset null`;
  const files = { 'prod.sql': '', 'dev.sql': '', 'compose.override.yaml': override };
  expect(await draft(compose, files)).toEqual({
    todo: expect.arrayContaining(
      ['left out (seed)', 'listens on 8081.', 'secret ./pw.txt'].map((text) => expect.stringContaining(text)),
    ),
    setup: ['./dev.sql'],
    processes: { api: { run: 'node main.js', port: 8080, env: { PW_FILE: '${folder}/pw.txt' } } },
    input: [],
  });
  expect((await draft(compose, files, { COMPOSE_PROFILES: 'other,manual' })).setup).toEqual([
    './dev.sql',
    { run: './seed' },
  ]);
});

test.each([
  ['deploy/app.yaml', './deploy/svc', { A: '${env-files.deploy.A}' }],
  ['{path: deploy/app.yaml, project_directory: .}', './svc', { A: 'none' }],
  ['{path: deploy/app.yaml, env_file: other.env}', './deploy/svc', { A: '${env-files.other.A}' }],
])('includes %s', async (item, cwd, env) => {
  const files = {
    'deploy/app.yaml': 'services: {app: {build: ./svc, command: app "a\\d" && b, environment: ["A=${A:-none}"]}}',
    'deploy/.env': 'A=1',
    'other.env': 'A=2',
    'svc/Dockerfile': '',
    'deploy/svc/Dockerfile': '',
  };
  expect((await draft(`include: [${item}]`, files)).processes).toEqual({ app: { run: 'app ad', cwd, env } });
});

test.each([
  ['deploy: {replicas: 3}', '', 'runs 3 instances of api'],
  ['scale: 0', '', 'api has no replicas'],
  ['extra_hosts: [a=b]', '', 'not carried over (extra_hosts)'],
  ['extends: api', '', 'extends itself'],
  ['environment: {DAY: 2024-01-01}', '', 'Check the value 2024-01-01'],
  ['environment: {HOME: /x}', '', 'needs HOME'],
  ['', 'COMPOSE_FILE=a.yaml', 'COMPOSE_FILE is set'],
  ['', 'A=1\nB="open', 'because line 2'],
  ['volumes: [$A]', 'A=.:/app', 'The volume ${env-files.main.A} was not read'],
  ['command: app $A', 'A=-a -b', 'passes it as one word'],
  ['environment: [A=$$$A]', 'A=a', 'cannot follow a "$"'],
  ['environment: [PAY_URL]', 'PAY_URL=https://example.com/v1', 'Complete the addresses of api (PAY_URL)'],
  ['env_file: [{path: .env, format: raw}]', 'A="a"', 'Replace ${env-files.main.A} with test values'],
])('marks what it does not carry over: %s %s', async (keys, dotEnv, mark) => {
  expect((await draft(api(keys), { '.env': dotEnv })).todo).toContainEqual(expect.stringContaining(mark));
});
