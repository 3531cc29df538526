import { durationText } from '../../../common/text/duration.js';

interface Subject {
  readonly event: string;
  readonly table: string;
  readonly times: string;
  readonly source: string;
}

const list = (items: readonly string[], type: Intl.ListFormatType = 'conjunction') =>
  new Intl.ListFormat('en', { type }).format(items);
const spell = (count: number) => ['two', 'three', 'four'][count - 2] ?? String(count);
const unseen = "so neither saw the other's change";

/** Messages about the result of a fix challenge. Most of `why` are clauses, without a capital letter or a period. */
export const challengeFeedback = {
  what: {
    /** Spells a field's value, such as a customer's name, for a sentence in this language. */
    value: (value: string) => value,
    times: (count: number): string => (count === 2 ? 'twice' : `${count} times`),
    duplicated: ({ event, table, times }: Subject) => `${event} was written to the table ${table} ${times}.`,
    missing: ({ event, table }: Subject) => `${event} is missing from the table ${table}.`,
    wrong: ({ event, table }: Subject) => `${event} has wrong values in the table ${table}.`,
    unexpected: ({ event, table, source }: Subject) => `${event} is in the table ${table}, but not in ${source}.`,
    stuck: ({ event }: Subject) => `The consumer never gets past ${event}.`,
    lost: (event: string) => `${event} was lost.`,
    pending: (event: string, table: string) => `${event} stays pending in the table ${table} forever.`,
    offsetBehind: (event: string) => `Kafka never learns that ${event} was processed.`,
    endlessWait: (waiter: string, holder: string) => `${waiter} hangs on a lock that ${holder} never releases.`,
    endlessSend: (process: string, event: string) => `${process} never stops sending ${event} to Kafka.`,
  },

  why: {
    theEvent: 'this event',
    unknown: 'Follow the steps of the run to find the cause.',
    linesOf: (process: string) => `These lines are in the ${process} code.`,
    failure: {
      crashBefore: (actor: string, line: number) => `${actor} crashed just before line ${line}`,
      crashAfter: (actor: string, line: number) => `${actor} crashed right after line ${line}`,
      lostRequest: (line: number) => `the request from line ${line} was lost`,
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
    },
    race: {
      beforeLine: (check: number, commit: number) =>
        `both instances ran line ${check} before either reached line ${commit}, ${unseen}`,
      beforeCommit: (check: number, commit: number) =>
        `both instances ran line ${check} before either committed line ${commit}, ${unseen}`,
      inStatement: (line: number) => `both instances ran line ${line} before either committed it, ${unseen}`,
      oneSided: (reader: string, check: number, writer: string, commit: number) =>
        `${reader} ran line ${check} before ${writer} committed on line ${commit}, so it did not see that change`,
      oldSnapshot: (reader: string, snapshot: number, writer: string, commit: number, check: number) =>
        `${reader} took its snapshot on line ${snapshot}, before ${writer} committed on line ${commit}, so line ${check} did not see that change`,
      snapshot:
        "REPEATABLE READ does not help here: its snapshot hides the other transaction's rows, and it reports a conflict only if both change or lock the same row",
      missingRow: (clause: string, line: number) =>
        `${clause} does not help here: line ${line} found no row, and a missing row cannot be locked`,
    },
    lock: {
      taken: (line: number) => `line ${line} took a session-level lock`,
      neverReleased: 'the code ended without releasing it',
      outlivesTransaction:
        'neither COMMIT nor ROLLBACK releases such a lock; use pg_advisory_xact_lock inside the transaction',
    },
    sharedKey: {
      sameValue: (line: number, values: string, other: string) =>
        `line ${line} had already used the same value (${values}) for a different event, ${other}`,
      kafkaKey: 'one Kafka key carries several events, so it cannot identify a duplicate',
    },
    again: {
      handled: (event: string) => `the code ran for ${event} again`,
      duplicate: (event: string, gap: number) =>
        `a duplicate of ${event} arrived in a new record${gap > 0 ? ` ${delay(gap)} later` : ''}`,
      afterFailure: (failure: string, event: string) => `${failure}, so ${event} was redelivered`,
      bothInstances: (event: string) => `both instances received ${event}`,
      noOffsetCommit: (event: string) =>
        `the code ended without "commit offset", so ${event} was redelivered after a restart`,
    },
    secondWrite: {
      afterCleanup: (cleanup: number, marker: string, line: number, table: string) =>
        `line ${cleanup} had already deleted it from ${marker}, so line ${line} wrote to ${table} again`,
      afterCheck: (result: string, line: number, table: string) =>
        `${result} for the duplicate, so line ${line} wrote to ${table} again`,
      noConflict: (check: number, line: number, table: string) =>
        `no unique key rejected the duplicate on line ${check}, so line ${line} wrote to ${table} again`,
      despiteCheck: (check: number, line: number, table: string) =>
        `line ${check} inserted nothing this time, but line ${line} still wrote to ${table}`,
      unchecked: (line: number, table: string) => `nothing stopped line ${line} from writing to ${table} again`,
    },
    twiceInOnePass: (first: number, second: number, event: string, table: string) =>
      first === second
        ? `line ${first} wrote several rows for ${event} to ${table}`
        : `lines ${first} and ${second} both wrote ${event} to ${table}`,
    interrupted: (effects: readonly string[], failure: string) =>
      effects.length > 0 ? `${effects.join(', ')}, and then ${failure}` : failure,
    unacknowledged: (effects: readonly string[], crashed: string | null) =>
      `${effects.join(', ')}, ${crashed ? `and then ${crashed} crashed` : 'but the reply was lost'}`,
    soNeverRan: (failure: string, line: number) => `${failure}, so line ${line} never ran`,
    soRolledBack: (failure: string, line: number) => `${failure}, so line ${line} was rolled back`,
    meanwhile: (actor: string, clause: string) => `meanwhile, in ${actor}, ${clause}`,
    continued: (effects: readonly string[]) => `after that, ${list(effects)}`,
    regardless: (effects: readonly string[]) => `${list(effects)} anyway`,
    noRetry: {
      handler: (event: string) => `Kafka never redelivered ${event}`,
      endpoint: (event: string) => `the client does not retry ${event}`,
      poller: (event: string) => `no later poll picked up ${event}`,
    },
    onRetry: (clause: string) => `on the next attempt, ${clause}`,
    forEvent: (event: string, clause: string) => `for ${event}, ${clause}`,
    skipped: (result: string, line: number) => `${result}, so line ${line} was skipped`,
    notCommitted: (line: number) => `line ${line} ran, but no COMMIT followed, so it was rolled back`,
    rolledBack: (rollback: number, line: number) => `line ${rollback} rolled back line ${line}`,
    noWork: (event: string, tables: readonly string[], maySend: boolean) =>
      `no line ${[...tables.map((table) => `wrote ${event} to the table ${table}`), ...(maySend ? [`sent ${event} to Kafka`] : [])].join(' or ')}`,
    deleted: (line: number, event: string, table: string) => `line ${line} deleted ${event} from ${table}`,
    wrote: (line: number, values: string, table: string) => `line ${line} wrote (${values}) to ${table}`,
    sent: (line: number, value: string) => `line ${line} sent ${value}`,
    sentAgain: (line: number, event: string) => `line ${line} sent ${event} a second time`,
    selectedAgain: (line: number, event: string) => `line ${line} still returns ${event} after it was sent`,
    sentOnEveryPoll: (line: number) => `line ${line} sends it again on every poll`,
    sentUnmarked: (line: number, event: string) => `line ${line} sent ${event}, but its row was never marked as sent`,
    storedAfterQuery: (event: string, line: number) => `${event} was committed after line ${line} had read the table`,
    markedUnsent: (line: number, event: string, table: string) =>
      `line ${line} changed the ${table} row of ${event}, although it was never sent`,
    neverSelected: (line: number, event: string, higher: string | null) =>
      higher
        ? `the higher id ${higher} was sent first, and line ${line} never returned ${event}`
        : `line ${line} never returned ${event}`,
  },

  win: {
    sentence: (tried: readonly string[], untried: readonly string[]) =>
      `Your code survived ${list(tried)}; it was not tested with ${list(untried, 'disjunction')}.`,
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
      `${max === 1 ? 'a fault at any step' : `up to ${spell(max)} faults at any steps`} (${list(names, 'disjunction')})`,
    noFaults: 'every order of operations',
    anyFaults: 'faults',
    moreFaults: (count: number) => `${spell(count)} faults in one run`,
    instances: (count: number) => `${spell(count)} concurrent instances`,
    secondInstance: (lesson: number | null) => `a second instance${lesson ? ` (lesson ${lesson} adds one)` : ''}`,
    outOfOrder: 'ids out of order',
    duplicate: (gap: number) => `a duplicate${gap > 0 ? ` ${delay(gap)} later` : ''}`,
    innerRaces: 'races inside a single statement or function',
    lateDuplicate: 'a late duplicate',
  },
};

/** Rounds a long delay down to whole days. */
function delay(milliseconds: number): string {
  const days = Math.floor(milliseconds / 86_400_000);
  if (days === 0) return durationText(milliseconds, 'en');
  return days === 1 ? 'a day' : `${days} days`;
}

export type FeedbackWording = typeof challengeFeedback;
