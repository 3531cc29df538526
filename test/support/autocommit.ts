// Scenarios in which two consumers, a and b, handle the same record without a transaction.

export const insertUnlessStored = 'INSERT INTO payments SELECT :event_id WHERE NOT EXISTS (SELECT FROM payments)';

function race(schema: string, participants: string, steps: readonly string[]): string {
  return `id: race
databases: {d: {schema: "${schema}", roles: {effect: payments}}}
topics: {t: {partitions: 1}}
events: {e1: {topic: t, value: {event_id: e1}}}
groups: {g: {topic: t, reset: earliest}}
${participants}
invariants: [one-row-per-event, honest-outcome]
steps:
${['publisher: {produce: e1}', ...steps].map((step) => `  - ${step}\n`).join('')}`;
}

const withoutKey = 'CREATE TABLE payments (event_id text)';

export function handlerRace(code: readonly string[], schema = withoutKey, steps = ['run: a', 'run: b']): string {
  const lines = JSON.stringify([...code, 'commit offset'].join('\n'));
  const process = `{program: handler, database: d, group: g, partitions: [0], code: ${lines}}`;
  return race(schema, `processes: {a: ${process}, b: ${process}}`, steps);
}

export const actorRace = race(
  withoutKey,
  'actors: {a: {database: d, group: g, partitions: [0]}, b: {database: d, group: g, partitions: [0]}}',
  ['a', 'b'].flatMap((name) => [
    `${name}: fetch\n    as: batch`,
    `${name}: ${insertUnlessStored.replace(':event_id', `\${each.event}`)}\n    each: batch\n    concludes: applied`,
    `${name}: {commit-offset: "\${batch.last.next}"}`,
  ]),
);
