/**
 * Schedules in which the simulation differs from Kafka on purpose, and why. `known-differences` has the simulation's
 * results. A test fails when one of them agrees.
 */
export const differs: Readonly<Record<string, string>> = {
  'late-commit':
    'The fault "delay" holds back one request, so that a scenario can show a commit of an older generation. The Java ' +
    'client has one connection to its coordinator, and its JoinGroup waits behind the commit.',
  'retries-fail-plain':
    'Without idempotence, the broker appends the record once for each retry whose reply is lost. A fault with ' +
    '"retries: fail" stands for the whole call, so the simulated broker appends it once.',
  'transaction-record-outside':
    'The Java client puts a record into its buffer before it finds that no transaction is open, and sends it with ' +
    'the next one that writes to the partition. The simulated producer drops the record whose send has failed.',
};

/** Schedules that scenario validation rejects because Kafka would always reject them too, with their diagnostics. */
export const refusedBeforehand: Readonly<Record<string, string>> = {
  'heartbeat-too-slow': 'conflicting-settings',
  'idempotence-contradicted': 'conflicting-settings',
  'produce-to-missing-partition': 'unknown-name',
  'session-too-short': 'conflicting-settings',
};

/** Requests that our server answers differently from Kafka, with the reasons. */
export const differingReplies: Readonly<Record<string, string>> = {};
