import { durationText } from '../../common/text/duration.ts';

interface SymptomSubject {
  readonly event: string;
  readonly table: string;
  readonly times: string;
  readonly source: string;
}

const formatList = (items: readonly string[], type: Intl.ListFormatType = 'conjunction') =>
  new Intl.ListFormat('en', { type }).format(items);
const numberWords: Readonly<Record<number, string>> = { 2: 'two', 3: 'three', 4: 'four' };
const spellNumber = (count: number) => numberWords[count] ?? String(count);
const millisecondsPerDay = 86_400_000;
/** A line number, or the name of another program. */
type Author = number | string;
const authorText = (author: Author) => (typeof author === 'number' ? `line ${author}` : author);
const unseenChangeClause = "so neither saw the other's change";

/** Messages about the result of a fix challenge. Most of `why` are clauses, without a capital letter or a period. */
export const challengeFeedback = {
  what: {
    /** Spells a field's value, such as a customer's name, for a sentence in this language. */
    value: (value: string) => value,
    times: (count: number): string => (count === 2 ? 'twice' : `${count} times`),
    duplicated: ({ event, table, times }: SymptomSubject) => `${event} was written to the table ${table} ${times}.`,
    missing: ({ event, table }: SymptomSubject) => `${event} is missing from the table ${table}.`,
    wrong: ({ event, table }: SymptomSubject) => `${event} has wrong values in the table ${table}.`,
    unexpected: ({ event, table, source }: SymptomSubject) =>
      `${event} is in the table ${table}, but not in ${source}.`,
    stuck: ({ event }: SymptomSubject) => `The consumer never gets past ${event}.`,
    lost: (event: string) => `${event} was lost.`,
    pending: (event: string, table: string) => `${event} stays pending in the table ${table} forever.`,
    offsetBehind: (event: string) => `Kafka never learns that ${event} was processed.`,
    endlessWait: (waiter: string, holder: string) => `${waiter} hangs on a lock that ${holder} never releases.`,
    endlessPolling: (process: string) => `${process} keeps polling the database when it has no work.`,
    endlessSend: (process: string, event: string) => `${process} never stops sending ${event} to Kafka.`,
  },

  why: {
    theEvent: 'this event',
    unknown: 'Follow the steps of the run to find the cause.',
    linesBelongTo: (process: string) => `These lines are in the ${process} code.`,
    failure: {
      crashBefore: (actor: string, line: number) => `${actor} crashed just before line ${line}`,
      crashAfter: (actor: string, line: number) => `${actor} crashed right after line ${line}`,
      lostRequest: (line: number) => `line ${line} never reached the server`,
      lostReply: (line: number) => `the reply to line ${line} was lost`,
      lostSuccess: (line: number) => `line ${line} succeeded, but its reply was lost`,
      transient: (line: number) => `line ${line} failed with a transient error`,
      error: (line: number, code: string) => `line ${line} failed with error ${code}`,
    },
    result: {
      query: {
        some: (line: number) => `line ${line} found a row`,
        none: (line: number) => `line ${line} found no row`,
      },
      insert: {
        some: (line: number) => `line ${line} inserted a row`,
        none: (line: number) => `line ${line} inserted nothing`,
      },
      insertOrSelect: {
        some: (line: number) => `line ${line} returned a row`,
        none: (line: number) => `line ${line} returned no row`,
      },
      change: {
        some: (line: number) => `line ${line} changed a row`,
        none: (line: number) => `line ${line} changed nothing`,
      },
    },
    effect: {
      offset: (line: number) => `line ${line} committed the offset`,
      send: (line: number, event: string) => `line ${line} sent ${event}`,
      response: (line: number, status: number) => `line ${line} responded with ${status}`,
      commit: (line: number, tables: string) => `line ${line} committed a change to ${tables}`,
      autocommit: (line: number, tables: string) =>
        `line ${line} committed a change to ${tables} at once (no transaction was open)`,
    },
    race: {
      beforeLine: (checkLine: number, commitLine: number) =>
        `both instances ran line ${checkLine} before either reached line ${commitLine}, ${unseenChangeClause}`,
      beforeCommit: (checkLine: number, commitLine: number) =>
        `both instances ran line ${checkLine} before either committed line ${commitLine}, ${unseenChangeClause}`,
      inStatement: (line: number) =>
        `both instances ran line ${line} before either committed it, ${unseenChangeClause}`,
      oneSided: (reader: string, checkLine: number, writer: string, commitLine: number) =>
        `${reader} ran line ${checkLine} before ${writer} committed on line ${commitLine}, so it did not see that change`,
      oldSnapshot: (reader: string, snapshotLine: number, writer: string, commitLine: number, checkLine: number) =>
        `${reader} took its snapshot on line ${snapshotLine}, before ${writer} committed on line ${commitLine}, so line ${checkLine} did not see that change`,
      snapshot:
        "REPEATABLE READ does not help here: its snapshot hides the other transaction's rows, and it reports a conflict only if both change or lock the same row",
      keyedRecord:
        "a record key does not prevent this: after a rebalance, the partition's old owner can still be working on a record that the new owner also receives",
      missingRow: (clause: string, line: number) =>
        `${clause} does not help here: line ${line} found no row, and a missing row cannot be locked`,
    },
    change: {
      wrote: (author: Author, values: string, table: string) => `${authorText(author)} wrote (${values}) to ${table}`,
      kept: (author: Author, values: string, table: string) =>
        `${authorText(author)} left (${values}) unchanged in ${table}`,
      replaced: (author: Author, before: string, after: string, table: string) =>
        `${authorText(author)} changed (${before}) to (${after}) in ${table}`,
      deleted: (author: Author, values: string, table: string) =>
        `${authorText(author)} deleted ${values ? `(${values})` : 'all rows'} from ${table}`,
    },
    stale: {
      returned: (line: number, cells: string) => `line ${line} returned (${cells})`,
      read: (actor: string, result: string) => `in ${actor}, ${result}`,
      changed: (instance: string | null, gapMilliseconds: number, change: string) =>
        `that result became stale${later(gapMilliseconds)}: ${instance ? `in another instance, ${instance}, ` : ''}${change}`,
      unnoticed: (result: string) => `the check did not notice that: ${result}`,
      untested: (result: string) => `${result}, but no "if row" tests that`,
      usedEarlier: (actor: string, change: string) =>
        `before that, in ${actor}, ${change}. ${actor} did not notice the change, and continued`,
      usedAnyway: (actor: string, change: string) => `${actor} continued with the stale result, and ${change}`,
      next: (actor: string, result: string, gapMilliseconds = 0) =>
        `${later(gapMilliseconds).trim() || 'then'}, in ${actor}, ${result}`,
      matchedNothing: (actor: string, result: string) => `so in ${actor}, ${result}`,
    },
    origin: {
      earlier: (change: string) => `earlier, ${change}`,
      later: (change: string) => `the row did not exist yet: only later, ${change}`,
      uncommitted: (change: string) => `the row was not visible yet: ${change}, but committed it only later`,
    },
    overwritten: (event: string, result: string | null, change: string) =>
      `the older event ${event} was handled later: ${result ? `${result}, and ` : ''}${change}`,
    list: (clauses: readonly string[]) => formatList(clauses),
    failsAgain: (result: string, line: number) =>
      `${result}, so line ${line} fails on every attempt, and the later records of the partition wait behind this one`,
    thisTime: (result: string, change: string) => `this time, ${result}, so ${change}`,
    skippedUndo: (line: number, condition: string, result: string) =>
      `line ${line} would delete that row, but it is inside "${condition}", and this time ${result}`,
    cursor: {
      moved: (line: number, position: string) => `line ${line} moved the cursor to ${position}`,
      committedLate: (event: string, position: string, line: number) =>
        `${event} has the lower ${position}, but was committed only after that, so line ${line} never returned it`,
    },
    call: {
      none: (name: string, event: string) => `no line called ${name} for ${event}`,
      twice: (first: number, second: number, event: string) =>
        first === second
          ? `line ${first} made several calls for ${event}`
          : `lines ${first} and ${second} both made the call for ${event}`,
      noKey: (line: number) =>
        `the call on line ${line} has no idempotency key, so the service could not recognize the repeat`,
      nullKey: (line: number, name: string) =>
        `the idempotency key :${name} on line ${line} was NULL, so the service could not recognize the repeat`,
      otherKey: (line: number, first: string, second: string) =>
        `the first call had the idempotency key ${first}, but line ${line} then sent ${second}, so the service took it for a new call`,
      keySource: (line: number) => `that key came from line ${line}`,
      sharedKey: (line: number, key: string, otherEvent: string) =>
        `the service ignored line ${line}, because the call for ${otherEvent} had the same idempotency key, ${key}`,
    },
    lock: {
      taken: (line: number) => `line ${line} took a session-level lock`,
      neverReleased: 'the code ended without releasing it',
      outlivesTransaction:
        'neither COMMIT nor ROLLBACK releases such a lock; use pg_advisory_xact_lock inside the transaction',
    },
    sleep: {
      noWait: 'the code has no "wait for notification"',
      notReached: (line: number) => `a poll that finds nothing never reaches line ${line}`,
      hasTimeout: (line: number) => `the wait on line ${line} has a timeout, so it ends without a notification`,
      endsAtOnce: (line: number) => `the wait on line ${line} ends at once, because a notification is already there`,
      leftOut: (line: number, count: number, event: string) =>
        `line ${line} returned ${count === 1 ? 'one row' : `${count} rows`}, and left ${event} for a later poll`,
      lateListen: (line: number, event: string) =>
        `line ${line} ran LISTEN only after the commit of ${event}, so it missed that notification`,
      uncommittedListen: (line: number, event: string) =>
        `the LISTEN on line ${line} takes effect only at COMMIT, so it missed the notification of ${event}`,
      notListening: (event: string) => `no LISTEN was in effect for the notification of ${event}`,
      notifiedInVain: (event: string) => `the notification of ${event} arrived, but no query read the row after it`,
      neverWoken: (actor: string, line: number) => `${actor} fell asleep on line ${line}, and nothing woke it up`,
    },
    sharedKey: {
      sameValue: (line: number, values: string, otherEvent: string) =>
        `line ${line} had already used the same value (${values}) for a different event, ${otherEvent}`,
      kafkaKey: 'one Kafka key carries several events, so it cannot identify a duplicate',
    },
    repeatedDelivery: {
      handled: (event: string) => `the code ran for ${event} again`,
      duplicate: (event: string, gapMilliseconds: number, newId: string | null) =>
        `a duplicate of ${event} arrived in a new record${later(gapMilliseconds)}${newId ? `, with the new id ${newId}` : ''}`,
      nextPoll: (failure: string, event: string) => `${failure}, and a later poll picked up ${event} again`,
      afterFailure: (failure: string, event: string) => `${failure}, so ${event} was redelivered`,
      afterFailedCommit: (failure: string, event: string) =>
        `${failure}, and the code does not repeat a failed offset commit, so ${event} was redelivered after the next restart`,
      afterSection: (failure: string, errorKind: string, event: string) =>
        `${failure}; the section "on ${errorKind}" handled that error, but committed no offset, so ${event} was redelivered after a restart`,
      bothInstances: (event: string) => `both instances received ${event}`,
      noOffsetCommit: (event: string) =>
        `the code ended without "commit offset", so ${event} was redelivered after a restart`,
    },
    secondWrite: {
      reset: (isInErrorSection: boolean, change: string, markLine: number) =>
        `${isInErrorSection ? 'in the error handler, ' : ''}${change}, which undid the committed change of line ${markLine}`,
      afterReset: (event: string, line: number, table: string) =>
        `so ${event} looked unfinished, and line ${line} wrote to ${table} again`,
      afterCleanup: (cleanupLine: number, inboxTable: string, line: number, table: string) =>
        `line ${cleanupLine} had already deleted it from ${inboxTable}, so line ${line} wrote to ${table} again`,
      afterCheck: (result: string, line: number, table: string) =>
        `${result} for the duplicate, so line ${line} wrote to ${table} again`,
      noConflict: (checkLine: number, line: number, table: string) =>
        `no unique key rejected the duplicate on line ${checkLine}, so line ${line} wrote to ${table} again`,
      otherValue: (
        checkLine: number,
        { column, value, earlierValue }: Readonly<Record<'column' | 'value' | 'earlierValue', string>>,
        line: number,
        table: string,
      ) =>
        `line ${checkLine} stored ${value} in ${column}, and ${earlierValue} the first time; a unique key rejects only equal values, so line ${line} wrote to ${table} again`,
      despiteCheck: (checkLine: number, line: number, table: string) =>
        `line ${checkLine} inserted nothing this time, but line ${line} still wrote to ${table}`,
      unchecked: (line: number, table: string) => `nothing stopped line ${line} from writing to ${table} again`,
    },
    twiceInOneIteration: (first: number, second: number, event: string, table: string) =>
      first === second
        ? `line ${first} wrote several rows for ${event} to ${table}`
        : `lines ${first} and ${second} both wrote ${event} to ${table}`,
    interrupted: (effects: readonly string[], failure: string) =>
      effects.length > 0 ? `${effects.join(', ')}, and then ${failure}` : failure,
    unacknowledged: (effects: readonly string[], crashedActor: string | null) =>
      `${effects.join(', ')}, ${crashedActor ? `and then ${crashedActor} crashed` : 'but the reply was lost'}`,
    soNeverRan: (failure: string, line: number) => `${failure}, so line ${line} never ran`,
    soRolledBack: (failure: string, line: number) => `${failure}, so line ${line} was rolled back`,
    meanwhile: (actor: string, clause: string) => `meanwhile, in ${actor}, ${clause}`,
    continued: (effects: readonly string[]) => `after that, ${formatList(effects)}`,
    handled: (errorKind: string, effects: readonly string[]) =>
      `the section "on ${errorKind}" handled that error: ${formatList(effects)}`,
    continuedAnyway: (effects: readonly string[]) => `${formatList(effects)} anyway`,
    noRetry: {
      handler: (event: string) => `Kafka never redelivered ${event}`,
      endpoint: (event: string) => `the client does not retry ${event}`,
      poller: (event: string) => `no later poll picked up ${event}`,
    },
    everyAttempt: (failure: string, event: string) => `on every attempt at ${event}, ${failure}`,
    onRetry: (clause: string) => `on the next attempt, ${clause}`,
    forEvent: (event: string, clause: string) => `for ${event}, ${clause}`,
    skipped: (result: string, line: number) => `${result}, so line ${line} was skipped`,
    notCommitted: (line: number) => `line ${line} ran, but no COMMIT followed, so it was rolled back`,
    rolledBack: (rollbackLine: number, line: number) => `line ${rollbackLine} rolled back line ${line}`,
    noWork: (event: string, tables: readonly string[], maySend: boolean) => {
      const missingActions = tables.map((table) => `wrote ${event} to the table ${table}`);
      if (maySend) missingActions.push(`sent ${event} to Kafka`);
      return `no line ${missingActions.join(' or ')}`;
    },
    deleted: (line: number, event: string, table: string) => `line ${line} deleted ${event} from ${table}`,
    sent: (line: number, value: string) => `line ${line} sent ${value}`,
    sentAgain: (line: number, event: string) => `line ${line} sent ${event} a second time`,
    selectedAgain: (line: number, event: string) => `line ${line} still returns ${event} after it was sent`,
    sentOnEveryPoll: (line: number) => `line ${line} sends it again on every poll`,
    sentUnmarked: (line: number, event: string) => `line ${line} sent ${event}, but its row was never marked as sent`,
    storedAfterQuery: (event: string, line: number) => `${event} was committed after line ${line} had read the table`,
    markedUnsent: (line: number, event: string, table: string) =>
      `line ${line} changed the ${table} row of ${event}, although it was never sent`,
    deletedUnsent: (line: number, event: string, table: string) =>
      `line ${line} deleted ${event} from ${table}, although it was never sent`,
    neverPolled: (write: string, poller: string) => `${write}, but ${poller} never selected that row`,
    neverSelected: (line: number, event: string, higherId: string | null) =>
      higherId
        ? `the higher id ${higherId} was sent first, and line ${line} never returned ${event}`
        : `line ${line} never returned ${event}`,
  },

  win: {
    sentence: (testedCases: readonly string[], untestedCases: readonly string[]) =>
      `Your code survived ${formatList(testedCases)}; it was not tested with ${formatList(untestedCases, 'disjunction')}.`,
    survived: 'Your code survived:',
    notTested: 'It was not tested with:',
    faultNames: {
      crash: 'a crash',
      'crash-before': 'a crash before a request',
      'crash-after': 'a crash after a request',
      loss: 'a lost message',
      'lost-request': 'a lost request',
      'lost-reply': 'a lost reply',
      error: 'an error',
    },
    faults: (names: readonly string[], max: number) =>
      `${max === 1 ? 'a fault at any step' : `up to ${spellNumber(max)} faults at any steps`} (${formatList(names, 'disjunction')})`,
    noFaults: 'every order of operations',
    anyFaults: 'faults',
    moreFaults: (count: number) => `${spellNumber(count)} faults in one run`,
    instances: (count: number) => `${spellNumber(count)} concurrent instances`,
    secondInstance: (lesson: number | null) => `a second instance${lesson ? ` (lesson ${lesson} adds one)` : ''}`,
    outage: 'an outage of 20 attempts or an hour',
    backlog: 'a backlog',
    outOfOrder: 'ids out of order',
    duplicate: (gapMilliseconds: number) => `a duplicate${later(gapMilliseconds)}`,
    repeatedRequest: (gapMilliseconds: number) => `a repeated request${later(gapMilliseconds)}`,
    replay: (backlog: number | null) =>
      `a replay of all records (at once and up to 25 hours later${backlog ? `, also after a backlog of ${backlog}` : ''})`,
    lateResend: 'a late duplicate in a new record',
    innerRaces: 'races inside a single statement or function',
    lateDuplicate: 'a late duplicate',
  },
  impact: {
    workNotDone: (subject: string, expected: string, found: string) =>
      `The work is not done. ${subject} should have ${expected}, but has ${found}.`,
    wrongResponse: (expected: string, found: string) =>
      `The client should get ${expected}, but gets ${found === 'none' ? 'no response' : found}.`,
    nothing: 'nothing',
  },
};

function later(milliseconds: number): string {
  return milliseconds > 0 ? ` ${delayText(milliseconds)} later` : '';
}

/** Rounds a long delay down to whole days. */
function delayText(milliseconds: number): string {
  const days = Math.floor(milliseconds / millisecondsPerDay);
  if (days === 0) return durationText(milliseconds, 'en');
  return days === 1 ? 'a day' : `${days} days`;
}

export type FeedbackWording = typeof challengeFeedback;
