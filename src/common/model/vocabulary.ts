// Words that authors bring from Kafka, Kubernetes and programming languages. None is valid in a scenario: an error
// message looks a word up here before it looks for a similar spelling. The words for inline code are in
// `src/simulator/programs/inline/diagnosis/command-forms.ts`, because they are patterns of whole lines.

import type { LocalText } from './text.ts';

/** Our word, and the other words for the same thing. */
type Synonyms = Readonly<Record<string, string>>;

const participantKeys: Synonyms = {
  database: 'db datasource postgres',
  group: 'group-id consumer-group',
  partitions: 'partition assign',
};

const synonyms = {
  scenario: {
    title: 'name',
    intro: 'description summary',
    teaches: 'lesson conclusion moral',
    processes: 'services apps pods workers',
    groups: 'consumer-groups',
    events: 'messages',
    invariants: 'checks rules properties',
    end: 'expect expected assert final finally result then',
    broker: 'kafka cluster',
  },
  branch: { title: 'name description', end: 'expect expected assert final finally result then' },
  database: { schema: 'sql ddl migrations', rows: 'seed data fixtures', 'replica-of': 'primary standby-of' },
  topic: {
    partitions: 'num-partitions partition-count',
    replicas: 'replication-factor replication rf brokers',
    config: 'configs configuration settings properties',
    records: 'messages events seed',
  },
  group: { reset: 'auto-offset-reset offset-reset from', 'dead-letter': 'dlq dlt dead-letter-topic dead-letter-queue' },
  process: {
    ...participantKeys,
    program: 'type kind role',
    code: 'handler script source body sql',
    instances: 'replicas scale count pods',
  },
  actor: participantKeys,
  record: { value: 'payload body data message', count: 'times repeat' },
  state: {
    tables: 'table db database databases',
    log: 'topics topic messages kafka',
    offsets: 'offset committed committed-offsets',
    lag: 'consumer-lag',
    ledger: 'effects calls side-effects',
    violates: 'violations violated fails',
    response: 'status',
  },
  step: {
    crash: 'kill sigkill kill-9 oom oom-kill die panic',
    stop: 'shutdown shut-down sigterm terminate graceful-shutdown close exit scale-down leave',
    start: 'launch spawn boot scale-up join',
    restart: 'reboot bounce recover',
    freeze: 'sigstop suspend hang gc-pause pause',
    thaw: 'sigcont unfreeze wake unpause resume',
    advance: 'sleep wait tick delay elapse time',
    run: 'fetch poll consume process handle execute',
    'kill-session': 'terminate-backend pg-terminate-backend',
    'reset-offsets': 'rewind reset reset-offset seek',
    check: 'assert verify',
    say: 'comment note print log',
    broker: 'kafka',
    postgres: 'db database postgresql',
  },
  modifier: {
    times: 'repeat loop iterations',
    'first-partition': 'partition',
    fault: 'faults inject failure',
    request: 'body payload input',
    expect: 'assert',
    say: 'comment note description',
  },
  operation: {
    fetch: 'poll consume receive',
    produce: 'send publish emit',
    enqueue: 'send-async produce-async',
    join: 'subscribe',
    leave: 'unsubscribe close',
    resume: 'unpause',
    seek: 'rewind',
    'commit-offset': 'commit-sync commit-async commit-offsets',
    'send-offsets': 'send-offsets-to-transaction',
    'begin-transaction': 'start-transaction',
    'abort-transaction': 'rollback-transaction',
  },
  'stop-point': {
    idle: 'done end finished empty drained caught-up',
    produce: 'send publish',
    fetch: 'poll',
    'commit-offset': 'ack offset-commit',
  },
  'broker-change': {
    stop: 'crash kill shutdown terminate fail down',
    start: 'recover up',
    down: 'crash kill stop shutdown outage offline unavailable',
    up: 'start recover online',
    stall: 'lag slow freeze',
    'fail-over': 'leader-change',
  },
  program: {
    handler: 'consumer listener subscriber worker',
    endpoint: 'api http server controller',
    poller: 'cron job scheduler timer',
  },
  invariant: {
    'one-row-per-event': 'no-duplicates no-duplicate no-duplicate-rows at-most-once idempotent idempotency',
    'no-lost-event': 'at-least-once no-loss no-data-loss no-lost-message no-lost-messages every-row-published',
    'no-phantom-event': 'no-ghost-event no-ghost-events',
    'key-order': 'order ordered ordering in-order',
    drained: 'no-lag caught-up liveness',
  },
  service: { instances: 'copies', 'recovery-timeout': 'patience' },
  /** The values of any key that has a fixed list of them. */
  value: { duplicated: 'doubled' },
  /** A quoted word is an SQLSTATE. `crash` and `timeout` each stand for several faults. */
  fault: {
    crash: 'kill sigkill die oom panic',
    timeout: 'time-out timed-out request-timed-out',
    'lost-request': 'drop dropped lost loss lose drop-request network network-error partition disconnect',
    'lost-reply': 'lost-ack lost-response drop-ack drop-reply drop-response no-ack no-reply no-response ack-lost',
    delay: 'slow latency lag hang sleep',
    'late-reply': 'slow-reply slow-response late-ack late-response',
    error: 'fail fails failure exception throw reject',
    '"08006"': 'connection-failure connection-lost connection-reset',
    '"22P02"': 'invalid-text-representation bad-data',
    '"23502"': 'not-null-violation',
    '"23503"': 'foreign-key-violation',
    '"23505"': 'unique-violation duplicate-key',
    '"23514"': 'check-violation',
    '"25006"': 'read-only-sql-transaction read-only',
    '"40001"': 'serialization-failure serialization',
    '"40P01"': 'deadlock-detected deadlock',
    '"53100"': 'disk-full',
    '"53200"': 'out-of-memory',
    '"53300"': 'too-many-connections',
    '"55P03"': 'lock-not-available lock-timeout',
    '"57014"': 'query-canceled statement-timeout',
    '"57P01"': 'admin-shutdown',
    '"57P03"': 'cannot-connect-now',
  },
} as const satisfies Record<string, Synonyms>;

/** Where a word stands. Most contexts are the keys of one mapping. */
export type WordContext = keyof typeof synonyms;

/** Words for which we have no single word. */
const explanations: readonly (readonly [contexts: readonly WordContext[], words: string, advice: LocalText])[] = [
  [
    ['record', 'modifier'],
    'async wait await sync blocking callback',
    {
      en: '"produce" waits for the reply; to send asynchronously, write "enqueue" in its place and add "as: sent" to the step, then complete the send in a later step with "{ ack: sent }"',
      ru: '"produce" ждёт ответа; для асинхронной отправки напишите вместо него "enqueue" и добавьте в шаг "as: sent", а в одном из следующих шагов завершите отправку через "{ ack: sent }"',
    },
  ],
  [
    ['step'],
    'deploy redeploy rollout rolling-restart rolling-update upgrade',
    {
      en: 'a deploy is two steps: "stop" for the old process and "start" for the new one; declare both in "processes"',
      ru: 'деплой — это два шага: "stop" для старого процесса и "start" для нового; оба опишите в "processes"',
    },
  ],
  [
    ['step'],
    'scale autoscale',
    {
      en: 'give the process "instances: 2", and use "start" or "stop" for one instance, whose name ends with -1 or -2',
      ru: 'задайте процессу "instances: 2" и используйте "start" или "stop" для одного инстанса: его имя оканчивается на -1 или -2',
    },
  ],
  [
    ['step'],
    'repeat loop while for',
    {
      en: 'to repeat a step, add "times: 3" to it',
      ru: 'чтобы повторить шаг, добавьте в него "times: 3"',
    },
  ],
  [
    ['step'],
    'drain settle run-all',
    {
      en: 'to run all processes until they have no work, write "run: { until: idle }"',
      ru: 'чтобы все процессы доделали работу, напишите "run: { until: idle }"',
    },
  ],
  [
    ['step'],
    'parallel concurrently race',
    {
      en: 'steps run one at a time; pause one process with "until", and run the other in the next step',
      ru: 'шаги выполняются по одному; приостановите один процесс через "until" и запустите другой в следующем шаге',
    },
  ],
  [
    ['step'],
    'request call post http',
    {
      en: 'to call an endpoint, write "run" with its name, and "request" with the fields in the same step',
      ru: 'чтобы вызвать endpoint, напишите "run" с его именем, а в том же шаге — "request" с полями запроса',
    },
  ],
  [
    ['modifier'],
    'line kind',
    {
      en: 'nest it in "until" or "fault", as in "until: { line: 2 }" or "fault: { line: 2, kind: crash-before }"',
      ru: 'он пишется внутри "until" или "fault", например "until: { line: 2 }" или "fault: { line: 2, kind: crash-before }"',
    },
  ],
  [
    ['scenario'],
    'consumers producers clients',
    {
      en: 'declare a service that runs code in "processes", and a client that you script step by step in "actors"',
      ru: 'сервис с кодом описывают в "processes", а клиента, которым вы управляете по шагам, — в "actors"',
    },
  ],
  [
    ['scenario', 'step'],
    'brokers stop-broker start-broker',
    {
      en: 'give a topic "replicas: 2"; its brokers are numbered from 1, and the steps "broker: { stop: 2 }" and "broker: { start: 2 }" control one',
      ru: 'задайте топику "replicas: 2"; его брокеры нумеруются с 1, а управляют ими шаги "broker: { stop: 2 }" и "broker: { start: 2 }"',
    },
  ],
  [
    ['group'],
    'members consumers subscribe',
    {
      en: 'a process joins a group with its own key "group"; an actor also needs "subscribe: true"',
      ru: 'процесс входит в группу через свой ключ "group"; актору нужен ещё "subscribe: true"',
    },
  ],
  [
    ['process', 'actor'],
    'topics reset dead-letter dlq',
    {
      en: 'the group sets what a consumer reads: use "topic", "topics", "reset" or "dead-letter" in "groups"',
      ru: 'что читает консьюмер, задаёт его группа: используйте "topic", "topics", "reset" или "dead-letter" в "groups"',
    },
  ],
  [
    ['process'],
    'concurrency parallelism threads workers pool-size max-in-flight',
    {
      en: 'a process handles one record at a time; "instances" adds consumers that share the partitions, and a worker pool within one consumer needs an actor, whose steps finish the records in any order',
      ru: 'процесс обрабатывает записи по одной; "instances" добавляет консьюмеров, которые делят партиции, а для пула воркеров внутри одного консьюмера нужен актор: его шаги могут обработать записи в любом порядке',
    },
  ],
  [
    ['invariant'],
    'exactly-once',
    {
      en: 'list both no-lost-event and one-row-per-event, or effect-once for an external call',
      ru: 'укажите вместе no-lost-event и one-row-per-event, а для внешнего вызова — effect-once',
    },
  ],
];

/** Converts `commitSync`, `GROUP_ID` or `group.id` to our spelling, with hyphens. */
export function toHyphenated(name: string): string {
  return name.replace(/(?<=[a-z])(?=[A-Z])|[ _.]/g, '-').toLowerCase();
}

/** Our word for `word`. If `known` is given, only a word in it counts. */
export function findOurWord(word: string, context: WordContext, known?: readonly string[]): string | undefined {
  const typed = toHyphenated(word);
  const entries = Object.entries<string>(synonyms[context]).filter(([ours]) => known?.includes(ours) ?? true);
  return entries.find(([ours, others]) => ours === typed || others.split(' ').includes(typed))?.[0];
}

/** How to express `word`, if that takes more than replacing it. */
export function explainWord(word: string, context: WordContext): LocalText | undefined {
  const typed = toHyphenated(word);
  return explanations.find(([contexts, words]) => contexts.includes(context) && words.split(' ').includes(typed))?.[2];
}
