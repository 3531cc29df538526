// @module-tag slow

// Tests `inbox-sim/servers` and `serve --format json` in the example project, with the tarball installed.

import { beforeAll, describe, expect, inject, test, vi } from 'vitest';
import { hasListener } from '../../../src/verify/launch/ports.ts';
import { codeBlocks, readText } from '../../support/pages.ts';
import { User } from '../../support/user.ts';

const user = new User(inject('exampleProject'));
const guide = codeBlocks(readText('docs/reference/servers/javascript.md'), 'ts');

beforeAll(() => {
  user.write('cases.cjs', readText('test/e2e/package/runner-cases.cjs'));
});

/** Saves the page's examples in this language into a new folder. */
function extractExamples(language: string, names: readonly string[]): User {
  const author = user.inFolder(language);
  const blocks = codeBlocks(readText('docs/reference/servers/pytest-and-go.md'), language);
  expect(blocks).toHaveLength(names.length);
  for (const [index, name] of names.entries()) author.write(name, blocks[index]!);
  return author;
}

/** `command` runs a test that prints the broker's address, and is then killed before its cleanup. */
async function expectServeToStop(author: User, command: string): Promise<void> {
  const { out } = await author.attempt(command);
  expect(out).toMatch(/broker 127\.0\.0\.1:\d+/);
  const port = Number(/broker 127\.0\.0\.1:(\d+)/.exec(out)?.[1]);
  await vi.waitFor(async () => expect(await hasListener(port)).toBe(false), { timeout: 30_000 });
}

test('the vitest test of the guide passes with an inbox, and finds the duplicate without one', async () => {
  expect(guide).toContain(user.read('consumer.test.ts'));
  await user.run('npm test -- consumer');
  const { code, out, err } = await user.attempt('INBOX=off NO_COLOR=1 npm test -- consumer');
  expect([code, out + err]).toEqual([1, expect.stringMatching(/AssertionError.*\+ +"event_id": "e1"/s)]);
});

test('the first example of the guide runs as written', async () => {
  user.write(
    'first.mjs',
    `import { Kafka } from 'kafkajs';
async function startMyConsumer({ brokers }) {
  const consumer = new Kafka({ brokers, logLevel: 0 }).consumer({ groupId: 'billing' });
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => console.log(String(message.value)) });
}
${guide[0]}
process.exit();`,
  );
  expect(await user.run('node first.mjs')).toBe('{"id":"e1"}\n');
});

describe.concurrent('the servers work in', () => {
  test('pytest', async () => {
    const author = extractExamples('python', ['conftest.py', 'test_orders.py']);
    await author.run('python3 -m venv .venv && .venv/bin/pip install --no-compile "pytest<10" "confluent-kafka<3"');
    author.write(
      'test_fixture.py',
      `import subprocess, pytest
from conftest import Sim

def test_database_url(sim):
    assert sim.database_url is None

def test_timeout(sim):
    with pytest.raises(AssertionError, match="no fault event.*topic orders is created"):
        sim.wait("fault", timeout=3)

def test_exit():
    with pytest.raises(AssertionError, match="no ready event.*exited"):
        Sim(subprocess.Popen(["inbox-sim", "serve", "--topic", "a:0"], stdout=subprocess.PIPE))
`,
    );
    expect(await author.run('.venv/bin/pytest')).toContain('4 passed');
    author.write(
      'killed.py',
      `import os

def test_killed(sim):
    print("broker", sim.brokers, flush=True)
    os.kill(os.getpid(), 9)
`,
    );
    await expectServeToStop(author, '.venv/bin/pytest -s killed.py');
  });

  test('go test', async () => {
    const author = extractExamples('go', ['sim_test.go', 'orders_test.go']);
    for (const name of ['go.mod', 'go.sum']) author.write(name, readText(`examples/service-go/${name}`));
    author.write('url_test.go', 'package shop\n\nvar _ string = Sim{}.DatabaseURL\n');
    author.write(
      'killed_test.go',
      `package shop

import ("fmt"; "os"; "syscall"; "testing")

func TestKilled(t *testing.T) {
	fmt.Println("broker", StartSim(t).Brokers[0])
	syscall.Kill(os.Getpid(), syscall.SIGKILL)
}
`,
    );
    expect(await author.run('go test -v -skip Killed')).toContain('--- PASS: TestRetryIsDeduplicated');
    await expectServeToStop(author, 'go test -run Killed');
  });

  test('node:test', async () => {
    user.write(
      'node.test.mjs',
      `import { test } from 'node:test';
import * as servers from 'inbox-sim/servers';
import define from './cases.cjs';
define(test, servers);`,
    );
    expect(await user.run('node --test --test-reporter=tap node.test.mjs')).toMatch(/^ok \d - pg$/m);
  });

  test('Jest with its default CommonJS setup, and leave no handle open', async () => {
    const author = user.inFolder('jest');
    author.write('package.json', '{}');
    author.write('servers.test.js', `require('../cases.cjs')(test, require('inbox-sim/servers'));`);
    const report = JSON.parse(await author.run('jest --json --detectOpenHandles --testTimeout=120000'));
    expect(report).toMatchObject({ success: true, numPendingTests: 0, openHandles: [] });
  });
});
