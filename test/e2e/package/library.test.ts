// @module-tag slow

// Runs the examples of docs/reference/testing/library.md in each test runner, with the tarball installed.

import { join } from 'node:path';
import { beforeAll, describe, expect, inject, test } from 'vitest';
import { codeBlocks, readText, root } from '../../support/pages.ts';
import { User } from '../../support/user.ts';

const user = new User(inject('exampleProject'));
const examples = codeBlocks(readText('docs/reference/testing/library.md'), 'js');

const imports = `
import assert from 'node:assert';
import { assertScenario, exploreScenario, validateScenario, verifyService as verify } from 'inbox-sim';
// The result must not depend on the servers that this machine runs.
const verifyService = (file, options) => verify(file, { ...options, allowDataRisks: true });
`;

beforeAll(() => {
  const processes = { shop: `node "${join(root, 'test/support/services/shop.mjs')}" right` };
  const input = [{ send: { topic: 'orders', value: { id: 'e1', product: 'tea', amount: 2 } } }];
  user.write('service.yaml', JSON.stringify({ processes, input }));
});

function writeTests(name: string, runner: string): void {
  user.write(name, [`import { test } from '${runner}';`, imports, ...examples].join('\n'));
}

describe.concurrent('the library works in', () => {
  const passed = { success: true, numPassedTests: 4 };

  test('vitest', async () => {
    writeTests('in-vitest.test.js', 'vitest');
    expect(await user.runVitest('in-vitest')).toMatchObject(passed);
  });

  test('node:test', async () => {
    writeTests('in-node.test.js', 'node:test');
    expect(await user.run('node --test --test-reporter=tap in-node.test.js')).toContain(
      `# pass ${passed.numPassedTests}`,
    );
  });

  test('Jest', async () => {
    writeTests('in-jest.test.js', '@jest/globals');
    const command = 'NODE_OPTIONS=--experimental-vm-modules jest in-jest --json --testTimeout=180000';
    expect(JSON.parse(await user.run(command))).toMatchObject(passed);
  });
});
