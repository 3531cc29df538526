import type { DatabaseServer } from '../../src/servers/postgres/database.ts';
import { runBranch } from '../../src/simulator/engine/run.ts';
import { eventsOf } from '../../src/simulator/trace/steps.ts';
import { explored } from './explore.ts';
import { loadValidScenario } from './play.ts';

const request = '{ id: e1, amount: 500, rate: 1.50, digits: "500", zip: 007, paid: true }';

export const requestStep = `{ run: { process: p, request: ${request} } }`;

/** A scenario in which the endpoint `p` runs `code`, and the handler `h` runs `handlerCode`. */
export function codeScenario(code: string, steps = [requestStep], handlerCode = 'commit offset'): string {
  return `id: inline-code
databases:
  d:
    schema: |
      CREATE TYPE mood AS ENUM ('sad', 'glad');
      CREATE TABLE accounts (id text PRIMARY KEY, balance int, token uuid);
      CREATE VIEW balances AS SELECT balance, 1 AS xmin FROM accounts;
      INSERT INTO accounts VALUES ('e1', 900);
topics: { t: { partitions: 1 } }
groups: { g: { topic: t, reset: earliest } }
actors: { a: { database: d } }
processes:
  p: { program: endpoint, database: d, topic: t, code: ${JSON.stringify(code)} }
  h: { program: handler, database: d, group: g, code: ${JSON.stringify(handlerCode)} }
steps: [${steps.join(', ')}]
`;
}

export function runCode(server: DatabaseServer, source: string) {
  const scenario = loadValidScenario(source);
  return runBranch(scenario, scenario.branches[0]!, server);
}

/** For each statement of the processes: its rows, or else its SQLSTATE, its command tag or `waiting`. */
export async function listReplies(server: DatabaseServer, source: string): Promise<string[]> {
  const { trace } = await runCode(server, source);
  return eventsOf(trace, 'operation')
    .filter(({ name, actor }) => name === 'sql' && actor !== 'a')
    .map(({ error, result, client }) => {
      if (error || result?.kind !== 'sql') return error?.code ?? client;
      return result.rows.map((row) => row.map(String).join('|')).join('; ') || result.tag;
    });
}

export async function exploreCode(server: DatabaseServer, source: string) {
  const bound = { faults: ['error', 'lost-reply'], maxFaults: 1, crashes: 0 } as const;
  const { complete, ends } = await explored(server, source, { bound });
  return { complete, violated: ends.flatMap(({ violated }) => violated) };
}
