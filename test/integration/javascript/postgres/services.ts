import { type ExploreOptions, exploreScenario, runScenario } from '../../../../src/index.ts';
import { withListedConditions } from '../../../support/explore-file.ts';
import { sweepingPool } from '../../../support/modules/sweeping-pool.ts';
import { withService } from '../network/service.ts';

/** A job is done once it is marked. The table announces each new one. */
export const jobs = `
id: jobs
databases:
  app:
    schema: |
      CREATE TABLE jobs (event_id text PRIMARY KEY, done boolean NOT NULL DEFAULT false);
      CREATE FUNCTION announce() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NOTIFY jobs; RETURN NULL; END $$;
      CREATE TRIGGER announce AFTER INSERT ON jobs FOR EACH ROW EXECUTE FUNCTION announce();
      INSERT INTO jobs VALUES ('j1');
    roles: { source: { table: jobs, pending: { done: false } } }
processes:
  worker: { program: poller, database: app }
invariants: [drained]
steps:
  - run: { process: worker, until: idle }
`;

export const payments = `
id: payments
databases:
  app:
    schema: CREATE TABLE inbox (event_id text PRIMARY KEY); CREATE TABLE payments (event_id text);
topics:
  orders: { partitions: 1, records: [{ value: { event_id: e1 } }] }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  worker: { program: handler, database: app, group: billing }
invariants:
  - once-per-fact: { table: app.payments, fact: event_id, topic: orders }
steps:
  - run: { process: worker, until: idle }
`;

export function surviving(condition: string, yaml: string): string {
  return `${yaml}survives: [${condition}]\n`;
}

/** On one line, so that the lines of a test's code keep their numbers. Its server keeps Node running. */
const helpers = [
  "const server = require('node:http').createServer().listen(0);",
  "const { setTimeout: sleep } = require('node:timers/promises');",
  'const ignore = () => {};',
  "const openPool = (options) => new pg.Pool(options).on('error', ignore).on('connect', (client) => client.on('error', ignore));",
  "const finish = (client) => client.query('UPDATE jobs SET done = true WHERE NOT done');",
  "const insert = 'WITH new AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING *) INSERT INTO payments TABLE new';",
  'const pay = (client, { value }) => client.query(insert, [JSON.parse(value).event_id]);',
  "const openConsumer = () => new (require('kafkajs').Kafka)({ brokers: ['kafka.invalid:9092'], logLevel: 0 }).consumer({ groupId: 'billing' });",
  "const consume = async (options, consumer = openConsumer()) => { await consumer.connect(); await consumer.subscribe({ topic: 'orders' }); await consumer.run(options); };",
].join(' ');

export function withWorker<Result>(code: string, work: (entries: Record<string, string>) => Promise<Result>) {
  return withService(`${helpers} ${code}`, sweepingPool, work);
}

/**
 * Returns `held`, the violated invariants, or the first sentence of the error that stopped the search. A violation or an
 * error must also repeat when its token is replayed.
 */
export function judge(code: string, yaml: string, options: ExploreOptions = {}): Promise<string> {
  return withWorker(code, async (entries) => {
    const replay = (token: string | undefined) =>
      runScenario({ yaml }, { entries, replay: token ?? 'missing' }).then(
        ({ trace }) => trace.invariants.flatMap(({ name, verdict }) => (verdict === 'violated' ? name : [])).join(),
        toSentence,
      );
    const compare = async (found: string, token: string | undefined) => {
      const replayed = await replay(token);
      return replayed === found ? found : `${found}, but the replay gives ${replayed}`;
    };
    return exploreScenario({ yaml }, withListedConditions(yaml, { entries, depth: 1, ...options })).then(
      ({ verdict, violated, counterexample }) =>
        verdict === 'violated' ? compare(violated.join(), counterexample?.token) : verdict,
      (error: Error) => compare(toSentence(error), /\b\d\.\w{12}\.[\w-]+/.exec(error.message)?.[0]),
    );
  });
}

function toSentence({ message }: Error): string {
  return message.replace(/\s+/g, ' ').split(/[.:,] /, 1)[0] ?? '';
}
