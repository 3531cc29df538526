import type { Reply } from './outcome.ts';
import { type DatabaseDefinition, type SqlCase, schemaSql } from './workload.ts';

export interface Scenario {
  readonly yaml: string;
  /** The case or the database that each line belongs to, from line 1 at index 0. */
  readonly owners: readonly Owner[];
  /** The case of each step. The last step of a case runs its statement. */
  readonly steps: readonly SqlCase[];
}

type Owner = SqlCase | DatabaseDefinition | null;
type Part = readonly [Owner, string];

const indent = (text: string, width: number): string => text.replace(/^/gm, ' '.repeat(width));

/**
 * Writes the YAML as text, because a YAML library would round the numbers of a request.
 *
 * @param expected the reply that every actor statement must give.
 */
export function writeScenario(
  databases: readonly DatabaseDefinition[],
  cases: readonly SqlCase[],
  expected?: Reply,
): Scenario {
  const perCase = (write: (sqlCase: SqlCase, id: number) => string[]) =>
    cases.flatMap((sqlCase, index) => write(sqlCase, index + 1).map((text) => [sqlCase, text] as const));
  const steps = perCase((sqlCase, id) => writeSteps(sqlCase, id, expected));
  const sections: Record<string, readonly Part[]> = {
    databases: databases.map((database) => [
      database,
      `${database.name}:\n  schema: |\n${indent(schemaSql(database), 4)}`,
    ]),
    topics: perCase(writeTopics),
    groups: perCase((sqlCase, id) =>
      hasHandler(sqlCase) ? [`group${id}: { topic: topic${id}, reset: earliest }`] : [],
    ),
    actors: databases.map(({ name }) => [null, `${name}-client: { database: ${name} }`]),
    processes: perCase(writeProcesses),
    steps: [...steps, [null, `- { ${databases[0]!.name}-client: SELECT 1, expect: { count: 1 } }`]],
  };
  const parts: Part[] = [[null, 'id: user-sql']];
  for (const [key, entries] of Object.entries(sections)) {
    if (entries.length > 0) parts.push([null, `${key}:`]);
    for (const [owner, text] of entries) parts.push([owner, indent(text, 2)]);
  }
  return {
    yaml: parts.map(([, text]) => `${text}\n`).join(''),
    owners: parts.flatMap(([owner, text]) => text.split('\n').map(() => owner)),
    steps: steps.map(([sqlCase]) => sqlCase),
  };
}

const hasHandler = ({ route }: SqlCase): boolean => route === 'record' || route === 'send';

function writeTopics({ route, input }: SqlCase, id: number): string[] {
  if (route === 'record') return [`topic${id}: { partitions: 1, records: [{ value: '${input}' }] }`];
  return route === 'send' ? [`topic${id}: { partitions: 1 }`] : [];
}

function writeProcesses({ route, database, sql }: SqlCase, id: number): string[] {
  const endpoint = (code: string) =>
    `endpoint${id}:\n  program: endpoint\n  database: ${database}\n  code: |\n${indent(code, 4)}`;
  const handler = `handler${id}:
  program: handler
  database: ${database}
  group: group${id}
  code: |
    ${sql}
    commit offset`;
  return { actor: [], request: [endpoint(sql)], record: [handler], send: [endpoint(`send to topic${id}`), handler] }[
    route
  ];
}

function writeSteps({ route, database, sql, input }: SqlCase, id: number, expected: Reply | undefined): string[] {
  const statement = `- ${database}-client: |-\n    ${sql}${expected ? `\n  expect: ${writeExpectation(expected)}` : ''}`;
  const request = `- run: endpoint${id}\n  request: ${input}`;
  const record = `- run: handler${id}`;
  return { actor: [statement], request: [request], record: [record], send: [request, record] }[route];
}

function writeExpectation(reply: Reply): string {
  if ('error' in reply) return JSON.stringify(reply);
  return JSON.stringify(reply.columns.length > 0 ? { rows: reply.rows } : { count: reply.count ?? undefined });
}
