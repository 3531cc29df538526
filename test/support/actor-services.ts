// Consumers, writers and relays written as actors' steps.

const fetch = 'C: fetch\n    as: batch';
const claim = `C: INSERT INTO inbox VALUES (\${each.event}) ON CONFLICT DO NOTHING RETURNING event_id
    each: batch
    as: fresh`;
const saveFresh = `C: INSERT INTO charges VALUES (\${each.event_id})\n    each: fresh`;
const commitOffset = `C: {commit-offset: "\${batch.last.next}"}`;

export const steps = {
  fetch,
  claim,
  saveFresh,
  commitOffset,
  inbox: [fetch, 'C: BEGIN', claim, saveFresh, 'C: COMMIT\n    concludes: applied', commitOffset],
  save: `C: INSERT INTO charges VALUES (\${each.event})\n    each: batch`,
  findFresh: `C: SELECT \${each.event}::text AS event_id EXCEPT SELECT event_id FROM inbox
    each: batch
    as: fresh`,
  write: "W: INSERT INTO outbox VALUES ('e1'), ('e2')",
  poll: 'R: SELECT event_id FROM outbox WHERE sent IS NULL ORDER BY 1 FOR UPDATE SKIP LOCKED\n    as: rows',
  send: `R: {produce: {topic: t, key: k, value: {event_id: "\${each.event_id}"}}}\n    each: rows`,
  mark: `R: UPDATE outbox SET sent = true WHERE event_id = \${each.event_id}\n    each: rows`,
} as const;

function scenario(setup: string, script: readonly string[]): string {
  return `id: service
title: service
teaches: service
topics: {t: {partitions: 1}}
events: {e1: {topic: t, value: {event_id: e1}}, e2: {topic: t, value: {event_id: e2}}}
${setup}
steps:
${script.map((step) => `  - ${step}\n`).join('')}`;
}

export function consumer(script: readonly string[], events: 1 | 2 = 1): string {
  const setup = `databases:
  d:
    schema: CREATE TABLE inbox (event_id text PRIMARY KEY); CREATE TABLE charges (event_id text)
    roles: {marker: inbox, effect: charges}
groups: {g: {topic: t, reset: earliest}}
actors: {C: {database: d, group: g}}
invariants: [one-row-per-event, no-lost-event, honest-outcome]`;
  return scenario(setup, [...['publisher: {produce: e1}', 'publisher: {produce: e2}'].slice(0, events), ...script]);
}

export function outbox(script: readonly string[], source = '{table: outbox, pending: sent}'): string {
  const setup = `databases:
  d:
    schema: CREATE TABLE orders (event_id text); CREATE TABLE outbox (event_id text PRIMARY KEY, sent boolean)
    roles: {source: ${source}}
actors: {W: {database: d}, R: {database: d}}
invariants: [no-lost-event, no-phantom-event, key-order]`;
  return scenario(setup, script);
}
