// Random scenarios without any client setting, and the same scenarios with some of the Java client's defaults written out.

import { seededRandom } from '../../../../../src/common/base/random.ts';

type Mapping = Record<string, unknown>;

const insert = 'INSERT INTO seen VALUES (:event_id)';
const inbox = [
  'BEGIN',
  'INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING',
  'if row',
  insert,
  'end',
  'COMMIT',
];
const handlers = [
  [insert, 'commit offset'],
  ['commit offset', insert],
  [...inbox, 'commit offset'],
  [insert, 'send to audit', 'commit offset'],
  [insert],
  [insert, 'send to audit'],
  inbox,
];

/** From the documentation of Kafka, and not from our tables of settings. */
const consumerDefaults = {
  'max.poll.records': 500,
  'max.poll.interval.ms': 300_000,
  'session.timeout.ms': 45_000,
  'heartbeat.interval.ms': 3000,
  'auto.commit.interval.ms': 5000,
  'request.timeout.ms': 30_000,
  'default.api.timeout.ms': 60_000,
  'metadata.max.age.ms': 300_000,
  'partition.assignment.strategy': 'range,cooperative-sticky',
  'isolation.level': 'read_uncommitted',
  'group.protocol': 'classic',
};
const producerDefaults = {
  acks: 'all',
  retries: 2_147_483_647,
  'enable.idempotence': true,
  'max.in.flight.requests.per.connection': 5,
  'request.timeout.ms': 30_000,
  'delivery.timeout.ms': 120_000,
  'max.block.ms': 60_000,
  'metadata.max.age.ms': 300_000,
};

const losses = [
  'lost-request',
  'lost-reply',
  { kind: 'lost-request', retries: 'fail' },
  { kind: 'lost-reply', retries: 'fail' },
];
const crashes = ['crash-before', 'crash-after'];
/** Durations far from every timeout, because the joins of a lone consumer take no time. */
const pauses = ['1s', '10s', '20m', '8d'];

class StoryWriter {
  readonly #random: (count: number) => number;
  readonly partitions: number;
  readonly names: readonly string[];
  readonly code: readonly string[];
  #events = 0;

  constructor(seed: number) {
    this.#random = seededRandom(seed);
    this.partitions = this.pick([1, 1, 2, 3]);
    this.names = this.pick([['A'], ['A'], ['A'], ['A', 'B']]);
    this.code = this.pick(handlers);
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[this.#random(items.length)] as Item;
  }

  someOf(settings: Mapping): Mapping {
    return Object.fromEntries(Object.entries(settings).filter(() => this.#random(2) === 0));
  }

  steps(): Mapping[] {
    const ordinary = [this.#produce, this.#produce, this.#run, this.#run, this.#run, this.#faultyRun, this.#pause];
    const unusual = [this.#restart, this.#outage, this.#freeze, this.#operate, this.#control, this.#slowRun];
    const writers = [...ordinary, this.pick(unusual), this.pick(unusual), this.#restart];
    const middle = Array.from({ length: 3 + this.#random(6) }, () => this.pick(writers).call(this));
    return [this.#produce(), ...middle, this.pick([[], [{ run: { until: 'idle' } }]])].flat();
  }

  #produce(): Mapping[] {
    const value = { event_id: `e${++this.#events}` };
    const produce = { topic: 'orders', partition: this.#random(this.partitions), value, count: 1 + this.#random(3) };
    if (this.#random(4) > 0) return [{ shop: { produce } }];
    return [{ shop: { produce: { ...produce, count: 1 } }, fault: this.pick([...losses, { 'late-reply': 'later' }]) }];
  }

  #run(): Mapping[] {
    const process = this.pick(this.names);
    return [{ run: this.pick([process, process, { process, until: 'idle' }]) }];
  }

  #faultyRun(): Mapping[] {
    const faults: Mapping[] = [{ sql: this.pick([...crashes, 'lost-request', 'lost-reply']) }];
    if (this.code.includes('commit offset')) faults.push({ 'commit-offset': this.pick([...losses, ...crashes]) });
    if (this.code.includes('send to audit')) faults.push({ produce: this.pick([...losses, ...crashes]) });
    const run = this.pick(this.names);
    const fault = this.pick(faults);
    return [{ run, fault }, ...(JSON.stringify(fault).includes('crash') ? [{ restart: run }] : [])];
  }

  #slowRun(): Mapping[] {
    const run = this.pick(this.names);
    return [{ run, until: 'sql' }, ...this.pick([this.#pause, this.#restart, this.#produce]).call(this), { run }];
  }

  #pause(): Mapping[] {
    return [{ advance: this.pick(pauses) }];
  }

  #restart(): Mapping[] {
    const name = this.pick(this.names);
    const meanwhile = this.pick([[], [], this.#produce(), this.#pause()]);
    return this.pick([
      [{ restart: name }],
      [{ crash: name }, ...meanwhile, { restart: name }],
      [{ stop: name }, ...meanwhile, { start: name }],
    ]);
  }

  #outage(): Mapping[] {
    const meanwhile = this.pick([this.#run, this.#produce, this.#restart]).call(this);
    return [{ broker: 'down' }, ...meanwhile, { advance: this.pick(['1s', '20m']) }, { broker: 'up' }];
  }

  #freeze(): Mapping[] {
    const name = this.pick(this.names);
    return [{ freeze: name }, ...this.pick([this.#pause(), [{ run: { until: 'idle' } }]]), { thaw: name }];
  }

  #operate(): Mapping[] {
    const reset = { 'reset-offsets': { group: 'billing', to: this.pick(['earliest', 'latest']) } };
    return this.pick([
      [reset],
      [...this.names.map((stop) => ({ stop })), reset, ...this.names.map((start) => ({ start }))],
      [{ rebalance: 'billing' }],
      [{ 'delete-records': { topic: 'orders', partition: 0, before: 'end' } }],
    ]);
  }

  #control(): Mapping[] {
    const name = this.pick(this.names);
    return this.pick([
      [{ [name]: 'pause' }, ...this.#run(), { [name]: 'resume' }],
      [{ [name]: { seek: { partition: 0, offset: 0 } } }],
    ]);
  }
}

/** Two scenario files that must have the same result. */
export function randomStory(seed: number): { readonly implicit: string; readonly explicit: string } {
  const writer = new StoryWriter(seed);
  const { names, code, partitions } = writer;
  const reset = writer.pick(['earliest', 'earliest', 'latest']);
  const steps = writer.steps();
  const write = (process: Mapping, actor: Mapping) => {
    const handler = { program: 'handler', database: 'shop', group: 'billing', code: code.join('\n'), ...process };
    return JSON.stringify({
      id: 'random',
      databases: {
        shop: {
          schema: 'CREATE TABLE seen (event_id text); CREATE TABLE inbox (event_id text PRIMARY KEY)',
          roles: { effect: { table: 'seen' } },
        },
      },
      topics: { orders: { partitions }, audit: { partitions: 1 } },
      groups: { billing: { topic: 'orders', reset } },
      processes: Object.fromEntries(names.map((name) => [name, handler])),
      actors: { shop: actor },
      invariants: ['one-row-per-event', 'no-lost-event', ...(seed % 2 === 0 ? ['drained'] : [])],
      steps,
    });
  };
  const autoCommit = code.includes('commit offset') ? {} : { 'enable.auto.commit': true };
  const producer = writer.someOf(producerDefaults);
  const consumer = writer.someOf({ ...writer.pick([consumerDefaults, { 'max.poll.records': 500 }]), ...autoCommit });
  return {
    implicit: write({}, {}),
    explicit: write({ ...writer.someOf({ subscribe: true }), consumer, producer }, { producer }),
  };
}
