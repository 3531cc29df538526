import type { FactName } from '../causes/facts/facts.ts';
import type { SideEffect } from '../model/schedule.ts';

/** The details of a fact, as text. */
type FactTexts = Readonly<Record<'effect' | 'name' | 'number' | 'failure', string> & { values: readonly string[] }>;

/**
 * Each sentence must be true whenever its fact holds. A fact has none if it only selects a kind of operation, or if the
 * entry's first sentence already states it.
 */
const facts: Partial<Record<FactName, (details: FactTexts) => string>> = {
  failedOnce: ({ effect }) => `${effect} failed.`,
  failedRepeatedly: ({ effect, number }) => `${effect} failed ${number} times.`,
  readDuringOutage: () => 'The service read the record while PostgreSQL was down.',
  delayed: ({ effect }) => `${effect} was delayed.`,
  temporaryError: ({ name }) =>
    name ? `Kafka clients do not retry ${name}, but a later attempt would have succeeded.` : 'The error was temporary.',
  serverRestarted: () => 'The server accepted connections again, but the service did not resume its work.',
  streamDropped: () => 'The replication connection was dropped without being closed.',
  fetchFailed: () => 'One fetch failed, as it does at every leader change.',
  offsetExpired: () => "Retention had deleted the records at the consumer's position.",
  topicEmptiedAtStart: ({ name }) => `Retention emptied ${name} while the starting service read it.`,
  terminated: () => 'The service received SIGTERM while it had unfinished work.',
  rebalanced: () => 'The group changed while the service had unfinished work.',
  longBacklog: () => 'The result is different when the same inputs arrive gradually.',
  overlapped: () => 'No request failed; the inputs only overlapped.',
  recoveryWriteFailed: ({ effect }) =>
    `After the first fault, the service tried ${effect}, which it never does in the baseline. That failed too, and it never succeeded later.`,
  sentTwice: () => 'The input arrived twice.',
  redelivered: () => 'A record was delivered again.',
  republished: ({ name }) => `An event was published to ${name} twice, which at-least-once delivery allows.`,
  replyLost: ({ effect }) => `${effect} succeeded, but its reply was lost.`,
  twoInstances: () => 'A second instance took over while the first was paused in the middle of the work.',
  sameInputTwice: () => 'The input arrived again before its first delivery was finished.',
  repeatedWrite: ({ name }) => `The service repeated its write to ${name}.`,
  inboxRowCommitted: ({ name }) => `The first delivery had already committed its row in ${name}.`,
  inboxWrittenLater: ({ name }) => `The service inserts into ${name} only in a later transaction.`,
  skippedInsert: ({ name }) => `The second attempt inserted nothing into ${name}.`,
  finishesStoredRow: ({ name }) => `The transaction finishes a row that waits in ${name}.`,
  inKafkaTransaction: () => 'The service commits to the database before it commits its Kafka transaction.',
  readAborted: () => 'A consumer received a record of an aborted Kafka transaction.',
  repeatedCallWithoutKey: ({ effect }) =>
    `The service repeated ${effect}, without an idempotency key that verify recognizes.`,
  repeatedCallWithNewKey: ({ effect, values: [one, other] }) =>
    `The service repeated ${effect}, and the idempotency key changed between the attempts${other ? `: "${one}" and "${other}"` : ''}.`,
  republishedWithNewId: ({ name }) => `The service published the event to ${name} again, with another id or timestamp.`,
  otherValues: ({ name }) => `The service then wrote other values to ${name} than in the baseline.`,
  neverApplied: ({ effect, number }) =>
    number
      ? `${effect} took effect for this input fewer than the ${number} times that it does in the baseline.`
      : `${effect} never took effect for this input.`,
  committedPart: ({ effect }) => `The service had executed ${effect}.`,
  committedOutboxRow: ({ name }) => `The service committed a row in ${name}, and its event was published.`,
  sentFirst: ({ effect }) => `The service had executed ${effect}.`,
  offsetBeforeWork: () => "The service committed the record's offset before its work was done.",
  offsetWhileDelayed: () => 'The service committed an offset past the record while that request was still pending.',
  finishedLaterRecord: () => 'Meanwhile, the same request succeeded for another record.',
  offsetThenExit: () => 'The service committed an offset past the record, and then exited.',
  offsetAfterError: () => 'The service then committed an offset past the record.',
  skippedOnRedelivery: () => 'The record was delivered again, and the service committed its offset.',
  offsetDuringHandover: () => 'It then committed an offset, and the missing work was not delivered again.',
  respondedWithSuccess: ({ number }) => `The service responded with ${number} all the same.`,
  commandSucceeded: () => 'The command exited with code 0 all the same.',
  storedFailure: ({ name }) => `The service recorded a failure in ${name}.`,
  changedResultWithoutRetry: ({ effect }) =>
    `${effect} never succeeded afterwards, and the service recorded another result.`,
  sentWithoutAcks: ({ name }) => `The service produces to ${name} with acks=0, so the broker cannot report an error.`,
  replayReordered: () => 'The work was dead-lettered, and the replay wrote it in another order.',
  replayDuplicated: () => 'The work was dead-lettered, and some of it is duplicated after the replay.',
  replayLost: () => 'The work was dead-lettered, and is still missing after the replay.',
  markedBeforeSend: ({ name }) =>
    `The service updates or deletes the row in ${name} before it sends the message, and not afterwards.`,
  markedUnsent: ({ name }) =>
    `The message never arrived, but the service went on to update or delete its row in ${name}.`,
  updatedUnfinishedRow: ({ name }) => `The service updated a row in ${name}, but never finished it.`,
  keepsInterimValue: ({ effect, name, values: [field, value] }) =>
    `${effect} is missing for this input. The service updated a row in ${name}, and its ${field} stays "${value}".`,
  committedAfterLaterRow: ({ name }) =>
    `A row in ${name} was committed after a later row had been published. One message was never sent.`,
  confirmedUnsent: () =>
    'The service confirmed its position in the replication slot, although the message had not arrived.',
  notDecodedAfterRestart: () =>
    'The message was never sent, and after the restart the service received no change from a replication slot.',
  wrongSharedRow: ({ name }) => `Several of them wrote the same row of ${name}, and it ends with a wrong value.`,
  bothInserted: ({ name }) => `Both inserted into ${name}, which ends with an extra row.`,
  committedOutOfOrder: () =>
    'The service committed the work of records of one partition in another order than they arrived in.',
  eventsReordered: ({ name }) => `An event in ${name} overtook an earlier one with the same key.`,
  droppedWhileSlow: () => 'More inputs arrived meanwhile, and the work of some input is missing.',
  exitsAtEveryStart: ({ name }) =>
    `The process ${name} worked at first, but now exits at every start, without reading a record.`,
  neverReady: () => 'The service started the first time, but does not become ready after a restart.',
  keepsRewriting: ({ name }) => `The service keeps updating the same row of ${name}.`,
  stoppedReading: () => 'The service keeps running, but receives no more records.',
  resumedWithoutOffset: ({ name }) =>
    `The group had no committed offset in ${name}, and after the restart it started past an unfinished record.`,
  unreadWithoutGroup: ({ name, number }) =>
    `The service reads ${name} without a consumer group. The work of input ${number} is missing, and after its restart the service did not read that record.`,
  resumedPastOffset: ({ name }) => `The group had a committed offset in ${name}, but resumed further on.`,
  resumedAtEnd: ({ name }) => `The consumer then never read the records that still exist in ${name}.`,
  readAgainAfterRestart: () => 'After the restart, the service got that record again.',
  gotInputAgain: () => 'An input or a record arrived again.',
  keepsViolatingUniqueKey: ({ failure }) => `The service keeps getting this error: ${failure}.`,
  otherInputsLost: () => 'The work of another input is missing, also after a restart.',
  timedOut: ({ effect }) => `${effect} succeeded, but the client closed the connection before the reply.`,
  rateLimited: () => 'HTTP 429 only asks the client to try again later.',
  changedResultAfterTimeout: () => 'The service never repeated the call, and recorded another result.',
  otherRecordsLost: () => 'The work of another record is missing.',
  laterRecordHasSameKey: () => 'A later record has the key of the poison record.',
  leftClaim: ({ name }) => `The service updated the row in ${name}, but then never got its message through.`,
  wentOn: ({ effect }) => `The service went on with ${effect}.`,
  laterStepFailed: ({ effect }) => `A later step failed: ${effect}.`,
  otherKey: ({ effect, values: [found, expected] }) =>
    `The idempotency key of ${effect} changes: it is "${found}" after the fault, and "${expected}" for the same input in the baseline.`,
};

/** Stands for the operation that an earlier sentence named. */
const sameOperation: Partial<Record<SideEffect['kind'], string>> = {
  commit: 'that COMMIT',
  produce: 'that produce',
  call: 'that call',
};

export const causes = { facts, sameOperation };
