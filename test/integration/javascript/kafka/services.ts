import { fileURLToPath } from 'node:url';
import { onTestFinished, vi } from 'vitest';
import type { ExploreOptions } from '../../../../src/index.ts';
import { charges, search as searchPrograms } from '../../../support/modules/scenarios.ts';

type Entries = Readonly<Record<string, string>>;
type Variables = Readonly<Record<string, string>>;

function prepare(file: string, variables: Variables): string {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  return fileURLToPath(new URL(file, import.meta.url));
}

export const consumer = (variables: Variables = {}): Entries => ({ billing: prepare('consumer.cjs', variables) });
export const shop = (variables: Variables = {}): Entries => ({ billing: prepare('shop.cjs', variables) });
export const relay = (variables: Variables = {}): Entries => ({ relay: prepare('relay.cjs', variables) });

/** Both payments are in one partition, so they arrive as one batch. */
export const batch = charges.replace('partitions: 2', 'partitions: 1').replace('partition: 1', 'partition: 0');

export const outbox = `
id: outbox
databases:
  shop:
    schema: |
      CREATE TABLE outbox (event_id text PRIMARY KEY, sent boolean NOT NULL DEFAULT false);
      INSERT INTO outbox VALUES ('e1'), ('e2');
    roles:
      source: { table: outbox, pending: { sent: [f] } }
topics:
  orders: { partitions: 1 }
processes:
  relay: { program: poller, database: shop, topic: orders }
invariants: [no-lost-event]
steps:
  - run: { process: relay, until: idle }
`;

/** The steps come before that of the scenario. */
export function withSteps(yaml: string, ...steps: string[]): string {
  return yaml.replace('steps:\n', `steps:\n${steps.map((step) => `  - ${step}\n`).join('')}`);
}

export function search(yaml: string, entries: Entries, options: ExploreOptions = {}) {
  return searchPrograms(yaml, {}, { entries, ...options });
}
