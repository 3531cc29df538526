import { fileURLToPath } from 'node:url';
import type { Databases } from '../../../src/verify/database/databases.ts';
import type { PipelineOptions, Verification } from '../../../src/verify/model/result.ts';
import type { Input, Route, Service } from '../../../src/verify/service-file/service.ts';
import { verify } from '../../../src/verify/verify.ts';

const folder = fileURLToPath(new URL('../services', import.meta.url));

export const record = (id: string, amount: number, topic = 'orders'): Input => {
  const value = JSON.stringify({ id, product: 'tea', amount });
  return { kind: 'send', topic, partition: null, key: 'tea', value, headers: [] };
};

export const request = (customer: string, path = '/orders'): Input => {
  const headers = { 'content-type': 'application/json' };
  return {
    kind: 'http',
    to: 'shop',
    method: 'POST',
    path,
    headers,
    body: JSON.stringify({ customer }),
    idempotent: false,
  };
};

export const anyCall: Route = {
  method: null,
  path: '**',
  status: 200,
  contentType: 'application/json',
  body: '{}',
  isBinary: false,
};

const apiModes = ['outbox', 'cold-outbox', 'db-first', 'marks-first', 'kafka-first', 'new-id'];

/** test/support/services/shop.mjs in one of its modes. */
export function shop(mode: string, changed: Partial<Service> = {}): Service {
  const calls = mode.startsWith('call-');
  return {
    file: null,
    folder,
    setup: [],
    topics: [],
    env: calls ? { PAYMENTS_URL: '${stubs.payments.url}' } : {},
    files: [],
    processes: [{ name: 'shop', run: `exec "${process.execPath}" shop.mjs ${mode}`, cwd: folder, env: {}, port: null }],
    helpers: [],
    stubs: calls ? [{ name: 'payments', port: null, routes: [anyCall] }] : [],
    input: apiModes.includes(mode.split(' ')[0]!)
      ? [request('anna'), request('boris')]
      : [record('e1', 2), record('e2', 3)],
    ignore: [],
    compare: [],
    ordered: [],
    elsewhere: { relay: false, offsets: false },
    allowsMultipleInstances: true,
    poison: null,
    known: [],
    isolate: false,
    sources: [],
    postgres: { port: null, connects: 'at-start' },
    kafka: { port: null },
    recoveryTimeout: 1000,
    startTimeout: 30_000,
    watchTime: 0,
    parallel: true,
    ...changed,
  };
}

interface Case {
  readonly sql: string;
  readonly input?: readonly object[];
  readonly hasInbox?: boolean;
  readonly hasPeer?: boolean;
}

/** A case of test/support/services/cases. */
export async function caseOf(name: string, changed: Partial<Service> = {}): Promise<Service> {
  const [{ cases }, { people }] = await Promise.all(
    ['cases', 'parts'].map((file) => import(`${folder}/cases/${file}.mjs`)),
  );
  const { sql, input = people as object[], hasInbox, hasPeer }: Case = cases[name];
  const inbox = hasInbox ? 'CREATE TABLE inbox (event_id text PRIMARY KEY, at timestamptz DEFAULT now());' : '';
  const service = shop(hasPeer ? 'call-' : '');
  return {
    ...service,
    setup: [{ kind: 'sql', files: [{ path: 'schema.sql', text: inbox + sql }] }],
    env: hasPeer ? { PEER: '${stubs.payments.url}' } : {},
    processes: service.processes.map((original) => ({
      ...original,
      run: `exec "${process.execPath}" cases/run.mjs ${name}`,
    })),
    input: input.map((value) => ({ ...record('', 0, 'in'), key: null, value: JSON.stringify(value) })),
    recoveryTimeout: 3000,
    ...changed,
  };
}

/** Only a hung verification should reach this. Many share a core, so one that needs 30 CPU seconds takes minutes. */
export const testBudget = 480_000;

export function runTestVerification(service: Service, databases: Databases, changed: Partial<PipelineOptions> = {}) {
  const quiet = {
    onProgress() {},
    onBaseline() {},
    onFollowUps() {},
    onCompared() {},
    onSuspected() {},
    onResult() {},
  };
  const all = { replay: null, shard: null, budget: testBudget, workers: null, kafka: null, stress: 0 };
  return verify(service, databases, { ...all, signal: new AbortController().signal, ...quiet, ...changed });
}

/** Schedule ids grouped by outcome or finding name. */
export function verdictsOf({ results }: Verification): Record<string, string> {
  const verdicts: Record<string, string> = {};
  for (const { schedule, outcome, questions } of results) {
    const isFinding = outcome.kind === 'finding';
    let name: string;
    if (isFinding)
      name = Object.values(outcome.finding.diagnosis)
        .filter((value) => typeof value === 'string')
        .slice(0, 2)
        .join(' ');
    else if (outcome.kind === 'same' && questions.length > 0) name = `question ${questions.map(({ entry }) => entry)}`;
    else if (outcome.kind === 'poison') name = outcome.poisonHandling.name;
    else if ('reason' in outcome)
      name = `${outcome.kind} ${outcome.kind === 'not-tested' ? outcome.reason.name : outcome.reason}`;
    else name = outcome.kind;
    verdicts[name] = `${verdicts[name] ?? ''} ${schedule.id}`.trim();
  }
  return verdicts;
}
