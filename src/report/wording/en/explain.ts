import type { ExplainWording } from '../explain.js';
import { diagnostics } from './explain-diagnostics.js';
import { identifiers } from './explain-identifiers.js';
import { words } from './explain-words.js';

export const en: ExplainWording = {
  kinds: {
    word: { one: 'word', many: 'words' },
    identifier: { one: 'name in the code of the lessons', many: 'names in the code of the lessons' },
    outcome: { one: 'outcome', many: 'outcomes' },
    program: { one: 'program', many: 'programs' },
    knob: { one: 'knob, a setting of a process', many: 'knobs of programs' },
    fault: { one: 'fault', many: 'faults' },
    invariant: { one: 'invariant', many: 'invariants' },
    diagnostic: { one: 'error in a scenario', many: 'errors in a scenario' },
    warning: { one: 'warning about a scenario', many: 'warnings about a scenario' },
    refusal: { one: 'reason for refusing a statement', many: 'reasons for refusing a statement' },
  },
  wrong: 'Wrong:',
  right: 'Right:',
  example: 'Example:',
  restLeftOut: '(The rest of the scenario is left out.)',
  shownBy: (scenario) => `Watch it: inbox-sim run ${scenario}`,
  refused: (why, instead) => `The statement is refused because ${why}. What to do: ${instead}.`,
  heading: 'inbox-sim explain <term or code> explains:',
  unknown: (term, nearest) =>
    `unknown term "${term}"; ${nearest.length > 0 ? `did you mean ${nearest.join(', ')}?` : '"inbox-sim explain" lists all terms.'}`,
  diagnostics,
  invariants: {
    'one-row-per-event':
      'Each event has at most one row in the tables with the role "effect". A consumer violates this when it treats a redelivered record as new: it has no inbox, or it writes the marker and the row in separate transactions.',
    'marker-with-row':
      'Every marker has its row in an "effect" table, and every such row has its marker. With only the marker, the event counts as processed and its row is lost. With only the row, the next delivery adds a second one.',
    'no-lost-event':
      'Every event is processed or still on its way: a relay will publish its row, or the group will read its record. inbox-sim checks each event separately, because one lost and one duplicated event give the right total. A consumer violates this when it commits an offset past an unprocessed record.',
    'no-phantom-event':
      'Every event in Kafka has a committed row in a "source" table. A service violates this when it publishes before the commit and the transaction then rolls back.',
    'effect-once':
      'An action outside the databases happens at most once per event: no second email, no second charge. A transaction cannot cover such an action, so only an idempotency key at the receiver helps.',
    'key-order':
      'Events with the same key reach Kafka in the order they were created, and each group processes them in that order. Only the first arrival of an event counts, because a redelivery is always late.',
    'read-your-writes':
      'After a write is confirmed, the same client reads that value or a newer one. A client is an actor with all its sessions; "writes" and "reads" in the steps say what it writes and reads. A read from an asynchronous projection or a lagging replica can violate this. The guarantee covers neither other clients nor unconfirmed writes.',
    'monotonic-reads':
      'A client never reads older data than it has already seen. This is violated when two reads of one client go to different replicas and the second replica is further behind.',
    'contiguous-checkpoint':
      'A consumer commits an offset only if all earlier records are processed (applied or already-applied). One record with an unknown outcome blocks the offset of its partition, even if later records are done. inbox-sim checks this at every offset commit.',
    'honest-outcome':
      'When a handler returns applied or already-applied, the committed row exists at that moment. The outcome unknown claims nothing, so it never violates this.',
    'repository-contract':
      'The handler calls begin, tryInbox, saveHistory, commit and rollback in the allowed order. If tryInbox returns no row, the handler rolls back once and returns already-applied. If a call after begin fails, it rolls back once and returns unknown with the same error. It never rolls back after a successful commit. Only programs that declare this contract are checked.',
    drained:
      'After the faults stop and every process restarts once, no work remains. Every reachable record is processed, no "source" row waits to be published, and the lag is 0. No client is waiting or has an open transaction.',
  },
  faults: {
    'crash-before':
      'The process crashes just before it sends the operation, so the server never receives it. The process loses its memory and connections, and uncommitted changes are rolled back.',
    'crash-after':
      'The server executes the operation, and the process crashes before it receives the reply. After a commit, the row is stored but the process does not know it.',
    'lost-request':
      'The request never reaches the server. The process sees a lost connection (08006 for SQL, REQUEST_TIMED_OUT for Kafka) and cannot tell this from a lost reply.',
    'lost-reply':
      'The server executes the operation, but the reply is lost. The process sees the same error as for a lost request, so after such a commit the handler must return unknown. With "noticed: later" the server keeps the old session and its locks for a while. A produce is different: the Java client retries by itself, and the broker drops the duplicate if the producer is idempotent. The application sees an error only after delivery.timeout.ms (two minutes).',
    error:
      'The server returns an error and does not execute the operation. Give an SQLSTATE, {error: "40001"}, or a Kafka error name, {error: NOT_ENOUGH_REPLICAS}. PostgreSQL aborts the transaction, as after a real error.',
    delay:
      'The request reaches the server late: after a duration, at a labelled step, or at the end of the run ("later"). After a produce or an asynchronous offset commit, the client keeps working. After an SQL statement, it waits.',
    'late-reply':
      'The server executes the operation at once, but the reply is delayed. It may arrive after the replies to later operations. Until then the client does not know the result.',
  },
  outcomes: {
    applied:
      "The database confirmed the handler's commit, so this delivery stored the data of the event. The record counts as processed. In Go code this is OutcomeApplied.",
    'already-applied':
      'The handler found the marker, so an earlier delivery stored the data of the event. INSERT ... ON CONFLICT DO NOTHING returns no row in this case, which is not an error. The record counts as processed. In Go code this is OutcomeAlreadyApplied.',
    unknown:
      'The handler got an error and does not know whether the data is stored: a COMMIT without a reply may have succeeded or failed. The record does not count as processed and blocks the checkpoint. A redelivery shows what happened. In Go code this is OutcomeUnknown.',
  },
  words,
  identifiers,
};
