// The rules read only the trace, so a program gets the same cause as inline code and as a module.

import { expect, test } from 'vitest';
import { fixes } from '../../../../src/common/messages/fixes.en.ts';
import { type CauseName, causeLessons } from '../../../../src/common/model/causes.ts';
import { rules } from '../../../../src/explore/cause/rules/table.ts';
import { type ExploreOptions, exploreScenario, type Poller } from '../../../../src/index.ts';
import { parseCode } from '../../../../src/simulator/programs/inline/code.ts';
import { asModule } from '../../../support/modules/as-module.ts';
import { type Design, designs } from '../../../support/modules/designs.ts';
import { withSlowRows } from '../../../support/slow.ts';

type Setting = Pick<Design, 'role' | 'yaml'>;
const { inbox, counter, payments, relay } = designs as Record<'inbox' | 'counter' | 'payments' | 'relay', Design>;

const withInvariants = ({ role, yaml }: Setting, invariants: string): Setting => ({
  role,
  yaml: yaml.replace(/^invariants: .*/m, `invariants: [${invariants}]`),
});
const rows = withInvariants(inbox, 'one-row-per-event, no-lost-event');
const racingRows = { ...rows, yaml: `${rows.yaml}survives: [races]\n` };
const calls = withInvariants(payments, 'effect-once');

const endpoint = (invariant: string, steps: string, topic = ''): Setting => ({
  role: 'endpoint',
  yaml: `id: orders
databases: { shop: { schema: CREATE TABLE orders (event_id text), roles: { ${topic ? 'source' : 'effect'}: orders } } }
${topic && `topics: { ${topic}: { partitions: 1 } }`}
processes: { app: { program: endpoint, database: shop, ${topic && `topic: ${topic},`} code: CODE } }
invariants: [${invariant}]
steps: [${steps}]
`,
});
const request = '{ run: { process: app, request: { event_id: o1 } } }';

const cursorRelay: Setting = {
  role: 'poller',
  yaml: `id: cursor
databases:
  shop:
    schema: CREATE TABLE outbox (id serial, event_id text); CREATE TABLE place (last int); INSERT INTO place VALUES (0)
    roles: { source: outbox }
topics: { orders: { partitions: 1 } }
processes:
  app: { program: poller, database: shop, topic: orders, code: CODE }
  api:
    program: endpoint
    database: shop
    instances: 2
    code: "BEGIN\\nINSERT INTO outbox (event_id) VALUES (:event_id)\\nCOMMIT"
invariants: [no-lost-event]
steps:
  - run: { process: api-1, request: { event_id: e1 } }
  - run: { process: api-2, request: { event_id: e2 } }
  - run: { process: app, until: idle }
`,
};

const charge = 'INSERT INTO charges VALUES (:event_id)';
const add = 'UPDATE accounts SET balance = balance + :amount WHERE customer = :customer';
const mark = 'INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING';
const check = 'SELECT 1 FROM inbox WHERE event_id = :event_id';
const order = 'INSERT INTO orders VALUES (:event_id)';
const poll = 'SELECT id, event_id, customer FROM outbox ORDER BY id; for each row';
const remove = 'DELETE FROM outbox WHERE id = :id';
const pollFromPlace = 'SELECT id, event_id FROM outbox WHERE id > (SELECT last FROM place) ORDER BY id';

/** A semicolon separates the lines of the code. */
const cases: [cause: CauseName | null, setting: Setting, fault: string | null, code: string][] = [
  ['no-inbox', rows, 'crash-after', `${charge}; commit offset`],
  ['no-inbox', counter, 'crash-after', `${add}; commit offset`],
  ['repeated-request', endpoint('one-row-per-event', `${request}, ${request}`), null, order],
  ['partly-deduplicated', rows, 'crash-after', `BEGIN; ${mark}; ${charge}; COMMIT; commit offset`],
  ['partly-deduplicated', rows, 'crash-after', `BEGIN; ${charge}; ${mark}; COMMIT; commit offset`],
  ['marker-last', rows, 'crash-after', `${check}; if no row; ${charge}; ${mark}; end; commit offset`],
  [
    'select-then-insert',
    racingRows,
    null,
    `SELECT 1 FROM charges WHERE event_id = :event_id; if no row; ${charge}; end; commit offset`,
  ],
  [
    'new-idempotency-key',
    calls,
    'crash-after',
    'SELECT gen_random_uuid() AS token; effect charge key :token; commit offset',
  ],
  ['offset-first', rows, 'crash-after', `commit offset; ${charge}`],
  ['offset-first', counter, 'crash-after', `commit offset; ${add}`],
  [
    'skipped',
    withInvariants(inbox, 'no-lost-event'),
    'lost-request',
    `${charge}; commit offset; on any error; commit offset`,
  ],
  ['split-transaction', rows, 'crash-after', `${mark}; if row; ${charge}; end; commit offset`],
  ['split-transaction', counter, 'crash-after', `${mark}; if row; ${add}; end; commit offset`],
  ['dual-write', endpoint('no-lost-event', request, 'orders'), 'crash-after', `${order}; send`],
  ['marks-first', relay, 'crash-after', `${poll}; ${remove}; send key :customer; end`],
  ['cursor', cursorRelay, null, `${pollFromPlace}; for each row; send; UPDATE place SET last = :id; end`],
  // These are wrong without any fault, and none of the fixes would help.
  [null, rows, 'crash-after', `${charge}; ${charge}; commit offset`],
  [null, rows, 'crash-after', `BEGIN; ${mark}; if no row; ${charge}; end; COMMIT; commit offset`],
  [null, rows, 'crash-after', `BEGIN; ${mark}; if row; ${charge}; end; commit offset`],
  [null, relay, 'crash-after', `${poll}; ${remove}; end`],
];

/** The report's explanation if it has a fix, without the line numbers of the module that runs the code. */
async function findExplanation(yaml: string, options: ExploreOptions): Promise<string> {
  const { verdict, text } = await exploreScenario({ yaml }, { quick: !yaml.includes('survives'), ...options });
  expect(verdict, text).toBe('violated');
  const explanation = /Why: .*?See the lesson [\w-]+\./.exec(text.replace(/\s+/g, ' '))?.[0] ?? '';
  return explanation.replace(/\(\S*as-module\S*?\)/g, '(SOURCE)');
}

withSlowRows(test, { except: ['marker-last', 'dual-write'] }).each(cases)(
  '%s',
  async (cause, { role, yaml: template }, fault, code) => {
    const text = code.replaceAll('; ', '\n');
    const yaml = template.replace('CODE', JSON.stringify(text));
    const options = { faults: fault ? [fault] : [] } as ExploreOptions;
    const inline = await findExplanation(yaml, options);
    const module = await findExplanation(yaml, {
      ...options,
      programs: { app: asModule(parseCode(text, role), role) },
    });
    const ending = cause ? ` ${fixes[cause]} See the lesson ${causeLessons[cause]}.` : null;
    if (ending === null) {
      expect([inline, module]).toEqual(['', '']);
      return;
    }
    expect([inline, module]).toEqual([expect.stringContaining(ending), expect.stringContaining(ending)]);
    expect(module.replace(ending, '')).toMatchSnapshot();
  },
);

test('a relay that ignores a failed send gets no-ack', async () => {
  const app: Poller = async ({ pool, send }) => {
    const { rows: pending } = await pool.query('SELECT id, event_id FROM outbox ORDER BY id');
    for (const row of pending) {
      await send({ topic: 'orders', value: row }).catch(() => {});
      await pool.query('DELETE FROM outbox WHERE id = $1', [row.id]);
    }
  };
  const yaml = relay.yaml.replace('CODE', 'SELECT 1');
  const explanation = await findExplanation(yaml, { faults: ['error'], programs: { app } });
  expect(explanation).toContain(fixes['no-ack']);
});

test('every rule has a case', () => {
  const tested = new Set([...cases.flatMap(([cause]) => cause ?? []), 'no-ack']);
  expect([...tested].sort()).toEqual(Object.keys(rules).sort());
});
