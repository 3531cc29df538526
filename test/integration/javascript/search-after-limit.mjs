// Prints the verdicts of small searches around one that fills the heap. The limit applies to a whole process.

import { exploreScenario } from '../../../dist/node/index.js';

function createScenario(rounds, replyChars) {
  const toStep = (actor, index) =>
    `  - ${actor}: UPDATE t SET n = n * 4 + ${index} RETURNING n, repeat('x', ${replyChars})\n`;
  return `
id: counter
databases:
  app: { schema: "CREATE TABLE t (n int); INSERT INTO t VALUES (1)" }
actors: { A: { database: app }, B: { database: app }, C: { database: app } }
invariants: [{ name: positive, message: wrong sign, sql: SELECT n FROM t WHERE n < 0 }]
steps:
${['A', 'B', 'C'].map(toStep).join('').repeat(rounds)}`;
}

const small = createScenario(1, 1);
for (const yaml of [small, createScenario(3, 100_000), small, small])
  console.log((await exploreScenario({ yaml }, { memoryLimit: 512, quick: true })).verdict);
