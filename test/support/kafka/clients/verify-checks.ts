// Runs `verify` on one service with both group protocols.

import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { verifyService } from '../../../../src/index.ts';
import { inFolder } from '../../cli.ts';

/** The finding that each bug of the service must get. */
export const serviceBugs = { none: [], 'ignores-inbox': ['doubled'], 'commits-first': ['lost'] };

function describeService(python: string, protocol: string, bug: string): string {
  return `setup: [./schema.sql]
env: { GROUP_PROTOCOL: ${protocol}, BUG: ${bug} }
processes: { app: ${python} -B consumer.py }
input:
  - send: { topic: orders, key: anna, value: { event_id: e1, amount: 900 } }
  - send: { topic: orders, key: boris, value: { event_id: e2, amount: 500 } }
on-poison: blocks
`;
}

export async function verifyWithBothProtocols(python: string, bug: keyof typeof serviceBugs): Promise<void> {
  const findings = serviceBugs[bug];
  for (const protocol of ['classic', 'consumer'])
    await inFolder(async (folder) => {
      cpSync(join(import.meta.dirname, 'programs/python/service'), folder, { recursive: true });
      writeFileSync(join(folder, 'service.yaml'), describeService(python, protocol, bug));
      const { verdict, bugs, text } = await verifyService(join(folder, 'service.yaml'), {
        quick: true,
        recoveryTimeout: 4000,
      });
      const failed = bugs.map(({ code }) => code);
      expect({ protocol, isPassed: verdict === 'passed', failed }, text).toEqual({
        protocol,
        isPassed: findings.length === 0,
        failed: findings,
      });
    });
}
