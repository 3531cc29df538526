import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DatabaseServer } from '../../src/servers/postgres/database.ts';
import { evidenceSentences } from '../../src/simulator/invariants/registry.ts';
import { type CliResult, cli, inFolder } from './cli.ts';
import { play } from './play.ts';

/** A writer W in the database shop. In the database app, C reads the topic orders and R reads the topic retry. */
export function shop(invariants: string, steps: readonly string[]): string {
  return `id: shop
title: shop
teaches: shop
invariants: [${invariants}]
databases:
  shop:
    schema: CREATE TABLE items (id int, n numeric); CREATE TABLE outbox (event_id text, sent date)
    roles: { source: { table: outbox, pending: sent } }
  app:
    schema: CREATE TABLE items (id int, n numeric); CREATE TABLE done (event_id text, id int CHECK (id > 0))
    roles: { effect: done }
    rows: { items: [[1, 10]] }
topics: { orders: { partitions: 1 }, retry: { partitions: 1 } }
groups: { main: { topic: orders, reset: earliest }, again: { topic: retry, reset: earliest } }
actors: { W: { database: shop }, C: { database: app, group: main }, R: { database: app, group: again } }
steps:
${steps.map((step) => `  - ${step}\n`).join('')}`;
}

export function send(event: string, fields = 'id: 1', topic = 'orders'): string {
  return `W: { produce: { topic: ${topic}, key: k, value: { event_id: ${event}, ${fields} } } }`;
}

/** Each verdict, followed by its evidence or the reason why there was nothing to check. */
export async function verdictTexts(server: DatabaseServer, text: string): Promise<string[]> {
  const { invariants } = await play(server, text);
  return invariants.flatMap(({ verdict, evidence, reason }) => [
    verdict,
    ...(reason ? [reason] : evidence).map(({ code, args, shownArgs }) =>
      evidenceSentences('en')[code](args, shownArgs),
    ),
  ]);
}

export function commandOn(command: string, text: string, flags: readonly string[] = []): Promise<CliResult> {
  return inFolder((folder) => {
    const file = join(folder, 'shop.yaml');
    writeFileSync(file, text);
    return cli([command, file, ...flags]);
  });
}
