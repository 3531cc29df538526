import { pluralize } from '../../common/messages/pluralize.en.ts';
import { type PartitionRef, type PhraseForm, partitionText, recordText } from '../../common/model/place-text.ts';
import type { CompactionCause, TransactionEndCause } from '../../servers/kafka/broker/broker-event.ts';
import type { TransactionOutcome } from '../../servers/kafka/protocol/transactions.ts';
import type { UnavailableReason } from '../../servers/wire/kafka/forward/cluster-unavailable.ts';
import { brokerFacts, sides } from '../../simulator/messages/broker.en.ts';

/** Counts of the events that `serve` did not print. */
export type OmittedCounts = Readonly<Record<'records' | 'commits' | 'transactions' | 'other', number>>;

const byClient = (client: string | null) => (client === null ? '' : ` by ${client}`);
const exampleRule = '"commit-offset past 1: lost-reply"';

/** Messages for `serve`. Each line is escaped as a whole, so callers pass names unescaped. */
export const serve = {
  facts: brokerFacts,
  sides,
  places: {
    partition: (place: PartitionRef, form: PhraseForm) => partitionText(place, 'en', form),
    records: (place: PartitionRef, first: number, last = first): string =>
      first === last
        ? recordText({ ...place, offset: first }, 'en')
        : `records ${first} to ${last} of ${partitionText(place, 'en', 'inside')}`,
  },

  simulated: 'A simulated Kafka broker is listening at this address.',
  security: (hasCaFile: boolean) =>
    `SASL and TLS are optional. ${hasCaFile ? 'A TLS client must trust the file in TLS_CA.' : 'For a certificate file to trust, add --tls.'}`,
  forwarded: (address: string) =>
    `Requests are forwarded to the cluster at ${address}. Only new topics and groups are allowed, and they are removed on exit.`,
  hints: {
    stop: 'Ctrl-C stops it.',
    lines: `Type a rule such as ${exampleRule}, or release, disarm or expire CLIENT. Ctrl-C stops it.`,
  },
  loaded: (scenario: string, branch: string | null, topics: number, records: number, offsets: number) => {
    const branchNote = branch === null ? '' : `, branch ${branch}`;
    const offsetsNote = offsets > 0 ? `, ${pluralize(offsets, 'committed offset')}` : '';
    return `From ${scenario}${branchNote}: ${pluralize(topics, 'topic')}, ${pluralize(records, 'record')}${offsetsNote}.`;
  },
  stoppedAt: (step: number) => `Step ${step} is not a producer step, so it and all later steps are skipped.`,
  settings: (settings: string) => `Broker settings: ${settings}.`,
  notApplied: (settings: string) => `Not applied to the real cluster: ${settings}.`,
  preparing: (doneCount: number) => `Preparing the scenario's records: ${doneCount}`,
  loading: (doneCount: number, total: number) => `Sending the scenario's records: ${doneCount} of ${total}`,

  topicCreated: (topic: string, partitions: number, client: string | null) =>
    `topic ${topic} is created${byClient(client)}, with ${pluralize(partitions, 'partition')}`,
  topicAltered: (topic: string, client: string | null, settings: readonly string[] | null) =>
    `the settings of topic ${topic} are changed${byClient(client)}${settings === null ? '' : `; now: ${settings.join(', ') || 'the defaults'}`}`,
  topicDeleted: (topic: string, client: string | null) => `topic ${topic} is deleted${byClient(client)}`,
  partitionsAdded: (topic: string, from: number, to: number) => `topic ${topic} grows from ${from} to ${to} partitions`,
  record: (place: string, client: string | null, content: string, transactionalId: string | null) => {
    const sender = client === null ? '' : ` from ${client}`;
    const transactionNote = transactionalId === null ? '' : `, in the transaction of ${transactionalId}`;
    return `${place}${sender}${transactionNote}: ${content}`;
  },
  content: (key: string | null, value: string | null) => {
    const keyText = key === null ? 'no key' : `key ${key}`;
    const valueText = value === null ? 'no value (a tombstone)' : `value ${value}`;
    return `${keyText}, ${valueText}`;
  },
  batch: (count: number, first: string) => `${count} records; the first has ${first}`,
  bytes: (count: number) => `${count} bytes`,
  duplicateDropped: (client: string, place: string) =>
    `${client} sends ${place} again; the producer is idempotent, so the broker drops the duplicate`,
  committed: (
    group: string,
    partitionName: string,
    offset: number,
    client: string | null,
    previousOffset: number | null,
  ) =>
    `group ${group}: offset ${offset} of ${partitionName} is committed${byClient(client)}${previousOffset === null ? '' : `, back from ${previousOffset}`}`,
  groupDeleted: (group: string) => `group ${group} is deleted`,
  joins: (member: string, group: string) => `${member} joins group ${group}`,
  rebalanced: (group: string, generation: string, assignments: string) =>
    `group ${group} has rebalanced (${generation}): ${assignments}`,
  assignment: (member: string, partitions: string) => `${member} has ${partitions || 'no partition'}`,
  unassignedPartitions: (partitions: string) => `${partitions} unassigned until the next rebalance`,
  compacted: (partitionName: string, counts: readonly (readonly [CompactionCause, number])[]) => {
    const nouns = {
      superseded: 'outdated record',
      tombstone: 'tombstone',
      aborted: 'aborted record',
      marker: 'transaction marker',
    };
    const removedCounts = counts.map(([cause, count]) => pluralize(count, nouns[cause]));
    return `${partitionName}: compaction removes ${removedCounts.join(', ')}`;
  },
  transactions: {
    initialized: (client: string, id: string, epoch: number, fencedProducer: string | null) =>
      `${client} has the transactional id ${id} (epoch ${epoch})${fencedProducer === null ? '' : `; the earlier producer ${fencedProducer} is fenced`}`,
    committed: (id: string) => `the transaction of ${id} is committed`,
    aborted: (id: string, cause: TransactionEndCause) => {
      const reasons = {
        producer: ' by its producer',
        timeout: ': transaction.timeout.ms has passed',
        fenced: ': a producer has initialized this id again',
      };
      return `the transaction of ${id} is aborted${reasons[cause]}`;
    },
    marker: (place: string, outcome: TransactionOutcome, id: string) => `${place}: the ${outcome} marker of ${id}`,
    offsetSent: (group: string, partitionName: string, offset: number, id: string) =>
      `group ${group}: offset ${offset} of ${partitionName} waits for the transaction of ${id}`,
    idExpired: (id: string) => `the transactional id ${id} has expired (transactional.id.expiration.ms)`,
    timingOut: (id: string) => `timing out: the transaction of ${id}`,
    noneOpen: (requested: string) => `not timed out: ${requested} has no open transaction`,
  },
  replicas: {
    node: {
      running: (node: number) => `running: broker ${node}`,
      stalled: (node: number) => `stalled: broker ${node} copies no records as a follower`,
      stopped: (node: number) => `stopped: broker ${node}`,
    },
    offline: (partitionName: string) => `${partitionName} has no leader`,
    elected: (partitionName: string, leader: number, isUnclean: boolean, inSync: string) =>
      `${partitionName}: broker ${leader} is the new leader${isUnclean ? ' after an unclean election' : ''}; in sync: ${inSync}`,
    inSync: (partitionName: string, currentReplicas: string, previousReplicas: string) =>
      `${partitionName}: in sync: ${currentReplicas} (before: ${previousReplicas})`,
    realCluster: 'The brokers of a real cluster cannot be changed from here.',
    none: 'No topic has several replicas. Create one with a replication factor of 2 or more.',
    noSuchNode: (first: number, last: number) => `The brokers are numbered from ${first} to ${last}.`,
    wrongState: {
      running: (node: number) => `Broker ${node} is running. Type "stall ${node}" or "stop ${node}".`,
      stalled: (node: number) => `Broker ${node} is stalled. Type "catch-up ${node}" or "stop ${node}".`,
      stopped: (node: number) => `Broker ${node} is stopped. Type "start ${node}".`,
    },
  },
  omittedLines: ({ records, commits, transactions, other }: OmittedCounts) => {
    const parts: string[] = [];
    if (records > 0) parts.push(pluralize(records, 'stored record'));
    if (commits > 0) parts.push(pluralize(commits, 'offset commit'));
    if (transactions > 0) parts.push(pluralize(transactions, 'transaction'));
    if (other > 0) parts.push(pluralize(other, 'other line'));
    return `too many lines; not shown: ${parts.join(', ')}`;
  },

  /** `target` names the partitions or the group. */
  request: (operation: string, client: string, target: string) =>
    `${operation} by ${client}${target && ` (${target})`}`,
  offsetOf: (offset: number, partitionName: string) => `offset ${offset} of ${partitionName}`,
  ofGroup: (group: string) => `group ${group}`,
  injectedError: 'the reply is an error',
  injectedPartitionError: 'the reply has an error for the matching partitions',
  storedOnly: (partitions: string) => `the broker has stored only the records for ${partitions}`,
  heldFor: (note: string, duration: string | null) =>
    `${note} ${duration === null ? 'until you release it' : `for ${duration}`}`,
  messageReleased: (request: string, isRequest: boolean) =>
    `${request}: the ${isRequest ? 'request' : 'reply'} is released`,
  clientGetsReply: 'the client finally gets the reply',
  clientDisconnected: 'the client disconnected and does not know the outcome',

  refused: (client: string | null, reason: string) => `${client ?? 'a client'} is rejected: ${reason}`,
  /** Where each entry point offers the certificate and the credentials. */
  offers: {
    serve: {
      ca: 'the file that "serve --tls" prints as TLS_CA',
      credentials: 'KAFKA_USERNAME and KAFKA_PASSWORD',
      own: '--kafka-username and --kafka-password',
    },
    library: {
      ca: 'the file that caFile() returns',
      credentials: "the broker's username and password",
      own: 'the options username and password',
    },
    verify: {
      ca: 'the file ${tls.ca}',
      credentials: '${kafka.username} and ${kafka.password}',
      own: '"username" and "password" under "kafka" in the service file',
    },
  },
  tls: {
    certificate: "it does not trust the server's TLS certificate.",
    'tls-abandoned': 'it disconnected during the TLS handshake, probably because it does not trust the certificate.',
    'tls-failed': (detail: string) =>
      `its TLS handshake failed (${detail}). Check its TLS settings: the server offers TLS 1.2 and 1.3.`,
    trust: {
      kafka: (ca: string) =>
        `Give it ${ca}: set ssl.ca.location, or in Java ssl.truststore.location and ssl.truststore.type=PEM, or in Node NODE_EXTRA_CA_CERTS.`,
      postgres: (ca: string) => `Give it ${ca}: set sslrootcert, or in Node NODE_EXTRA_CA_CERTS.`,
    },
  },
  sasl: {
    mechanism: (name: string) =>
      `inbox-sim does not support its SASL mechanism ${name}. Set sasl.mechanism to PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512.`,
    'sasl-username': (username: string) => `there is no SCRAM user ${username}.`,
    'sasl-password': (username: string) => `the SCRAM password of ${username} is wrong.`,
    logIn: (credentials: string, own: string) =>
      `Set sasl.username and sasl.password (in Java, sasl.jaas.config) to ${credentials}, or name your own with ${own}.`,
    exchange: (detail: string) => `its SASL exchange is invalid (${detail}). Check sasl.mechanism.`,
  },
  rejections: {
    'consumer-protocol':
      'it uses the consumer group protocol (KIP-848), which inbox-sim does not support with --kafka. Set group.protocol=classic, or use the simulated Kafka.',
    'streams-protocol':
      'it uses the streams group protocol (KIP-1071), which inbox-sim does not support. Set group.protocol=classic.',
    mixedProtocols: (group: string, protocol: string) =>
      `group ${group} has members with group.protocol=${protocol}, and inbox-sim does not support both protocols in one group. Give all members the same group.protocol, or stop the others first.`,
    'share-groups': 'it uses a share group (KIP-932), which inbox-sim does not support. Use a consumer group.',
    'not-kafka':
      'it uses a different protocol, such as HTTP. Give this address to a Kafka client as its bootstrap server.',
    unsupported: (api: string, version: number) =>
      `inbox-sim does not support ${api} v${version}. Turn off the feature that sends it, or let the client negotiate API versions.`,
    unsupportedApi: (api: string) =>
      `inbox-sim does not support ${api}, and answers it with an error. Turn off the feature that sends it.`,
    'other-settings':
      'it changes the settings of a broker or a group, and inbox-sim changes only those of a topic. Turn off the feature that does this.',
    'broken-request': (detail: string) =>
      `its request cannot be parsed (${detail}), so the connection is closed. Check the Kafka version in the client's settings.`,
    'broken-batch': (detail: string) =>
      `its record batch cannot be stored (${detail}). The client must use the record format of Kafka 0.11 or newer.`,
    limits: {
      connections: (count: number) => `${count} connections are open, which is the limit. Close unused clients.`,
      requestBytes: (size: number) => `its request is larger than ${size} MiB. Send smaller batches.`,
      bufferedBytes: (size: number) => `pending requests from all clients exceed ${size} MiB. Send fewer at once.`,
      unpackedBytes: (size: number) => `its request decompresses to more than ${size} MiB. Send smaller batches.`,
      storedBytes: (size: number) => `the broker holds ${size} MiB, which is the limit. Delete records or topics.`,
      requestMilliseconds: (seconds: number) =>
        `its request was still incomplete after ${seconds} s. Check whether the client is paused.`,
    },
    topicSetting: (topic: string, setting: string) =>
      `the simulated broker does not support ${setting} on topic ${topic}. Remove that setting, or use --kafka.`,
    foreign: {
      topic: (name: string) => `this run did not create topic ${name} in the real cluster. Use a new name.`,
      group: (name: string) => `this run did not create group ${name} in the real cluster. Use a new group.id.`,
    },
  },
  unreachable: (address: string, detail: string) => `the real broker at ${address} cannot be reached (${detail})`,

  postgres: {
    local: 'DATABASE_URL points to a new local PostgreSQL, which is removed on exit.',
    onServer: (place: string) => `DATABASE_URL points to the new database ${place}, which is dropped on exit.`,
    tables: (schemas: string) => `Scenario tables: ${schemas}.`,
    inSchema: (database: string, schema: string) => `${database} is in the schema ${schema}`,
    noTables: (database: string, detail: string) => `cannot create the tables of ${database}: ${detail}`,
    rows: (count: number) => pluralize(count, 'row'),
    confirmed: (slot: string, unconfirmedCount: number) =>
      `slot ${slot}: position confirmed; unconfirmed transactions: ${unconfirmedCount}`,
    keepsLocks: 'PostgreSQL has not committed yet and still holds the locks',
    refused: (reason: string) => `a PostgreSQL client is rejected: ${reason}`,
    rejections: {
      replication:
        'it requests replication, and an abandoned slot could fill your server\'s disk. Use "--postgres local": the temporary server allows replication.',
      'physical-replication':
        'it requests physical replication, which would copy the whole server. For logical replication, connect with replication=database.',
      'slot-name': 'the name of its replication slot has more than 56 characters. Choose a shorter one.',
      'not-postgres': 'it uses a different protocol, such as HTTP. Give DATABASE_URL to a PostgreSQL driver.',
      'unknown-database': (name: string, knownNames: string) =>
        `it requests the database ${name}, but "databases" lists only ${knownNames}. Rename a database there to match, or pass \${postgres.database} to the service.`,
      'broken-message': (detail: string) => `its message cannot be parsed (${detail}), so the connection is closed.`,
      server: (detail: string) => `the server rejected the connection (${detail}).`,
      messageBytes: (size: number) => `a statement or a row is larger than ${size} MiB. Use smaller values.`,
    },
    missingFlag: '--postgres-port and commit faults need PostgreSQL; add --postgres local',
    needsLocal: (flag: string) => `${flag} applies to a temporary server; use it with --postgres local`,
    notArmed: 'not armed: a commit fault needs PostgreSQL; start serve with --postgres local',
    notDropped: (place: string) => `the database ${place} could not be dropped; the next run on this server drops it`,
  },

  armed: (rule: string) => `armed: ${rule}`,
  tooManyRules: (max: number) => `not armed: ${max} faults are armed already, which is the limit`,
  disarmed: (count: number) => `disarmed: ${count === 0 ? 'nothing was armed' : pluralize(count, 'fault')}`,
  released: (count: number) => `released: ${count === 0 ? 'nothing was held' : pluralize(count, 'message')}`,
  expiring: (member: string, group: string) => `expiring: ${member} in group ${group}, as if its session had timed out`,
  notExpired: (member: string, detail: string) => `not expired: ${member} (${detail})`,
  nothingToExpire: 'not expired: there is no member to expire',
  noSuchMember: (requested: string, knownNames: string) =>
    `not expired: there is no member ${requested}; the members are ${knownNames}`,
  notUnderstood: (line: string, reason: string) => `not understood: "${line}". ${reason}`,
  unknownCommand: `Write a rule such as ${exampleRule}, or release, disarm, expire CLIENT, time-out CLIENT, or stall, catch-up, stop or start with a broker's number.`,
  wrongRule: {
    operation: (choices: string) => `A rule begins with an operation: ${choices}. For example: ${exampleRule}.`,
    colon: (syntax: string) => `A colon must come before the fault. The form is: ${syntax}`,
    condition: (operation: string, word: string, syntax: string) =>
      `"${word}" is not a condition of ${operation}. The form is: ${syntax}`,
    twice: (word: string, syntax: string) => `"${word}" repeats a condition. The form is: ${syntax}`,
    needsNumber: (word: string, syntax: string) => `"${word}" needs a whole number. The form is: ${syntax}`,
    needsName: (word: string, syntax: string) => `"${word}" needs a name. The form is: ${syntax}`,
    fault:
      'After the colon, write one of: lost-request, lost-reply, error NAME, partition-error NAME, delay [DURATION], late-reply [DURATION]. "N times" may follow.',
    partitionError:
      'partition-error needs a produce to a topic or partition, such as "produce to orders partition 1: partition-error NOT_ENOUGH_REPLICAS".',
    error: (operation: string, choices: string) =>
      `After "error", write an error that ${operation} can return: ${choices}.`,
    sqlState:
      'After "error", write the SQLSTATE of an error, such as 40001 (serialization_failure) or 53100 (disk_full).',
    duration: (kind: string, max: string) =>
      `Write a duration of at most ${max}, such as "${kind} 5s". "${kind}" alone holds until you release it.`,
    times: 'Before "times", write a positive integer, such as "3 times".',
  },
  legend: {
    title: 'press a key to inject a fault into the next request',
    actions: { expire: 'expire a member', release: 'release held', disarm: 'disarm', quit: 'quit' },
    idle: 'nothing is armed or held',
    held: (count: number) => `held: ${count}`,
    armed: (count: number, rules: string) => `armed${count > 1 ? ` (${count})` : ''}: ${rules}`,
    whichMember: 'expire which member?',
    member: (name: string, group: string) => `${name} (group ${group})`,
    moreMembers: 'more members',
    cancel: 'cancel',
  },

  neverFired: (rule: string) => `This fault never fired: ${rule}`,
  partlyFired: (remainingRule: string) =>
    `This fault fired fewer times than you asked for. Still armed: ${remainingRule}`,
  cleaningUp: 'Removing the topics and groups that this run created. Press Ctrl-C to skip.',
  /** This message and the next follow a colon. */
  topics: (names: string, count: number) => `${count === 1 ? 'topic' : 'topics'} ${names}`,
  groups: (names: string, count: number) => `${count === 1 ? 'group' : 'groups'} ${names}`,
  removed: (resources: string) =>
    `Removed from the cluster: ${resources || 'nothing, because this run created nothing'}.`,
  notRemoved: (resources: string) => `still in the cluster, delete manually: ${resources}`,
  cleanupInterrupted: (resources: string) => `cleanup was interrupted; the cluster may still have: ${resources}`,

  noCaFile: (detail: string) => `cannot write the certificate file: ${detail}`,
  wrongCredential: (flag: string) => `${flag} needs 1 to 1000 characters, without control characters`,
  wrongFlag: (rule: string, reason: string) => `--fault "${rule}" is not understood.\n${reason}`,
  branchNeedsScenario: '--branch needs a scenario: the id of a lesson or a YAML file',
  topicOfScenario: (topic: string) => `the scenario already has the topic ${topic}; remove --topic ${topic}`,
  cannotListen: (port: number, reason: string, flag: string) =>
    `cannot use port ${port}: ${reason}; choose another with ${flag}, or omit the option to use a free port`,
  clusterUnavailable: (address: string, reason: string, detail: string) =>
    `cannot use the Kafka cluster at ${address}: ${reason} (${detail})`,
  unavailable: {
    unreachable: "it does not respond; check the address and the cluster's advertised.listeners",
    tls: 'it requires TLS; use a PLAINTEXT listener',
    sasl: 'it requires SASL; use a PLAINTEXT listener',
    'not-kafka': 'another program is listening at that address',
    'too-old': 'Kafka 3.1 or newer is needed',
    'cannot-list': 'it does not list its topics and groups, so inbox-sim cannot protect them',
  } satisfies Record<UnavailableReason, string>,
  topicExists: (topic: string) =>
    `the cluster already has the topic ${topic}, and serve only modifies what it creates; use another name`,
  groupExists: (group: string) =>
    `the cluster already has the group ${group}, and serve only modifies what it creates; use another name`,
  notLoaded: (topic: string, error: string) => `cannot set up the topic ${topic} in the cluster: ${error}`,
};

export type ServeWording = typeof serve;
