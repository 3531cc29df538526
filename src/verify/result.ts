import type { RowChange } from '../common/model/sql.js';
import type { BrokerEvent } from '../servers/kafka/broker/broker-event.js';
import type { Refusal } from '../servers/wire/kafka/port-event.js';
import type { ProxyRefusal } from '../servers/wire/postgres-proxy/proxy-event.js';
import type { Clock } from './clock.js';
import type { Reply } from './harness/reply.js';
import type { Diagnosis, Difference, Place, Question, SetAside } from './judge/difference.js';
import type { LastingChange, Schedule, ServerRestart, Site } from './schedule.js';
import type { Call, State } from './state.js';

/** What has happened in a schedule, from its first input on. `at` is in milliseconds since then. */
export type Happening = { readonly at: number } & (
  | { readonly kind: 'input'; readonly index: number; readonly isRepeat: boolean; readonly toSecond?: true }
  | { readonly kind: 'garbage'; readonly topic: string }
  | { readonly kind: 'backlog'; readonly what: 'grows' | 'is-free' }
  | ({ readonly kind: 'response'; readonly index: number } & Reply)
  | { readonly kind: 'broker'; readonly event: BrokerEvent }
  /** The service has got records, up to `offset`. */
  | { readonly kind: 'fetched'; readonly topic: string; readonly partition: number; readonly offset: number }
  | { readonly kind: 'commit'; readonly rows: readonly RowChange[] }
  | { readonly kind: 'call'; readonly call: Call }
  /** The relay has got a transaction from the slot with this source, or has confirmed a position to it. */
  | { readonly kind: 'decoded'; readonly source: string }
  | { readonly kind: 'confirm'; readonly source: string }
  /** If the change has lasted, it has its own happening just before. */
  | {
      readonly kind: 'fault';
      readonly change: LastingChange;
      readonly fault: 'lost-request' | 'lost-reply' | 'held' | 'released';
    }
  | { readonly kind: 'fault'; readonly change: LastingChange; readonly fault: 'error'; readonly code: string }
  /** `shape` is null for a login, and `code` for a connection that dies. */
  | { readonly kind: 'statement-fault'; readonly shape: string | null; readonly code: string | null }
  | { readonly kind: 'server'; readonly server: ServerRestart['server']; readonly what: 'away' | 'back' | 'silent' }
  /** `stopped` is the SIGTERM of the restart before a difference counts, and `terminated` that of a deployment. */
  | {
      readonly kind: 'service';
      readonly what:
        | ('killed' | 'stopped' | 'terminated' | 'restarted')
        | ('frozen' | 'thawed' | 'second-copy' | 'second-leaves');
      /** Set if it is about one process alone. */
      readonly process?: string;
    }
  /** The process has ended by itself, and is started again. */
  | { readonly kind: 'exited'; readonly process: string; readonly status: string }
);

/** Why a service makes no progress. */
export type Stuck =
  | { readonly name: 'stuck'; readonly how: 'crash-loop'; readonly process: string }
  /** It runs, but has not come up again. */
  | { readonly name: 'stuck'; readonly how: 'no-start' }
  | { readonly name: 'stuck'; readonly how: 'slot'; readonly source: string; readonly transactions: number }
  | {
      readonly name: 'stuck';
      readonly how: 'lag';
      readonly group: string;
      readonly topic: string;
      readonly records: number;
    };

export interface Finding {
  readonly diagnosis: Diagnosis | Stuck;
  /** From the run without faults after the input with this index. */
  readonly input: number;
  readonly differences: readonly Difference[];
  /** The consumer had no committed offset, and after its restart it began at the end of the log. */
  readonly startsAtLatest: boolean;
  /** A consumer has got a record of a Kafka transaction that was aborted. */
  readonly hasReadAborted: boolean;
  /** The entries of `ignore` that would hide the differences, if these are in no work of the input. */
  readonly mayIgnore: readonly string[];
  /** The last lines of the service's output. */
  readonly log: readonly string[];
  /** Its first lines after the fault that it never prints without one. */
  readonly news: readonly string[];
}

/** What has become of a record that cannot be handled, if no other record has come to harm. */
export type Fate = { readonly name: 'blocks' | 'drops' } | { readonly name: 'parks'; readonly place: Place };

export type Outcome =
  | { readonly kind: 'same' }
  /** `isMeant` if the service has kept the record, or does what its file says. */
  | { readonly kind: 'poison'; readonly fate: Fate; readonly isMeant: boolean }
  /** The service has ended right, and has given the fault no occasion: one COMMIT for a whole backlog has no second. */
  | { readonly kind: 'no-occasion' }
  /** It has shown twice, here or in a schedule like it. `parked`, `interleaved`, and `reordered` where order is not demanded, are warnings; the others are failures. */
  | { readonly kind: 'finding'; readonly finding: Finding }
  /** The difference has outlasted the patience, and has gone only after we restarted the service. */
  | { readonly kind: 'needs-restart'; readonly finding: Finding }
  /** It differed once, and not when it was played alone. */
  | { readonly kind: 'not-confirmed'; readonly finding: Finding }
  /** The change did not come, so the schedule has shown nothing. */
  | { readonly kind: 'not-fired' }
  /** Two copies cannot share a port that is written into the code. */
  | { readonly kind: 'impossible'; readonly why: 'fixed-port' }
  /** `unconfirmed` has lasted once, and the run has ended before it could show again. */
  | { readonly kind: 'out-of-time'; readonly unconfirmed?: Finding };

export interface Played {
  readonly schedule: Schedule;
  readonly outcome: Outcome;
  /** They make a warning of an outcome that would be a pass. */
  readonly questions: readonly Question[];
  /** The state before the first input; null if the schedule was not played. */
  readonly start: State | null;
  readonly happenings: readonly Happening[];
  readonly milliseconds: number;
}

/** What the run without faults has shown. */
export interface CleanRun {
  /** In order, with the sites that get no schedule because equal ones have them. */
  readonly sites: readonly Site[];
  readonly groups: readonly { readonly group: string; readonly topics: readonly string[] }[];
  /** The sites that get schedules. The ids of the first begin with 1. */
  readonly numbered: readonly Site[];
  /** For each input: the status of its response, and the shapes of the statements with which the service writes. */
  readonly inputs: readonly { readonly status: number | null; readonly writes: readonly string[] }[];
  /** The tables with one row for each message. */
  readonly inboxes: readonly string[];
  readonly outboxes: readonly string[];
  /** Only with several databases: the outbox of each topic and stub that has one. */
  readonly senders?: readonly { readonly outbox: string; readonly to: string }[];
  /** The service may keep state in a helper, which no change shows. */
  readonly hasHelpers?: true;
  readonly hints: readonly Hint[];
  readonly warnings: readonly CleanWarning[];
}

/** Something in the clean run that is wrong, unless it happens elsewhere. */
export type CleanWarning =
  | { readonly kind: 'unsent-outbox'; readonly table: string }
  /** One event has gone out more often than there are inputs. */
  | { readonly kind: 'sent-again'; readonly topic: string; readonly copies: number }
  /** The relay leaves more than the last input unconfirmed in its replication slot. */
  | { readonly kind: 'slot-lag'; readonly source: string }
  /** The group has handled records of the topic, and has not committed them. */
  | { readonly kind: 'uncommitted'; readonly group: string; readonly topic: string; readonly hasCommitted: boolean };

export type Refused =
  | { readonly server: 'kafka'; readonly refusal: Refusal }
  | { readonly server: 'postgres'; readonly refusal: ProxyRefusal }
  | {
      readonly server: 'stub';
      readonly refusal: { readonly reason: 'no-route'; readonly stub: string; readonly request: string };
    };

/** Something that limits what the verdict is worth. */
export type Hint =
  /** Neither the input nor the service writes to a topic that the service reads. */
  | { readonly kind: 'topic-without-input'; readonly topic: string }
  | { readonly kind: 'input-changed-nothing'; readonly input: number; readonly status: number | null }
  /** No record has another behind it in its partition, so a skipped record cannot show. */
  | { readonly kind: 'no-second-record'; readonly topic: string }
  /** The service needs the topic and does not create it, so we do. */
  | { readonly kind: 'topic-created'; readonly topic: string }
  /** The service produces with acks=0, so it never learns of a lost record. */
  | { readonly kind: 'no-acks'; readonly topic: string }
  /** A slot has one reader, so no schedule starts a second copy. */
  | { readonly kind: 'one-copy' }
  /** The relay of this outbox marks no row, and no two inputs can add to it at once. */
  | { readonly kind: 'no-free-pair'; readonly table: string }
  /** Its records are binary, and the judge cannot tell their fields apart. */
  | { readonly kind: 'opaque-records'; readonly topic: string; readonly varies: boolean }
  /** The input changes this table in a commit that no schedule can single out. */
  | { readonly kind: 'commit-without-fault'; readonly table: string };

/** Why the run without faults gives nothing to compare with. `unhandled`, `work-varies` and `work-repeats` are failures of the service. */
export type Obstacle =
  | { readonly kind: 'setup-failed'; readonly step: string; readonly detail: string }
  | { readonly kind: 'port-taken'; readonly port: number }
  | { readonly kind: 'exits'; readonly process: string; readonly status: string }
  /** `database` is the one of several that no process has logged in to. */
  | { readonly kind: 'no-postgres'; readonly database?: string }
  | { readonly kind: 'no-kafka' }
  /** The processes have kept the processor busy for all this time, and are not up yet. */
  | { readonly kind: 'still-starting'; readonly milliseconds: number }
  /** After a restart the service has read the catalog of triggers, where it finds ours, and has not come up. */
  | { readonly kind: 'sees-triggers' }
  | { readonly kind: 'not-listening'; readonly process: string; readonly port: number }
  /** No consumer reads the input's topic. `reads` are the topics that the service does read. */
  | { readonly kind: 'topic-not-read'; readonly topic: string; readonly reads: readonly string[] }
  /** The service has read this slot in an earlier run, but now does not before its input. */
  | { readonly kind: 'slot-not-read'; readonly source: string }
  /** A helper has exited, or with a null `status` does not listen on its port. */
  | { readonly kind: 'helper-failed'; readonly process: string; readonly status: string | null; readonly port: number }
  | ({ readonly kind: 'request-failed'; readonly input: number } & Reply)
  | ({ readonly kind: 'command-failed'; readonly input: number } & Reply)
  /** The reply has no part `from`. */
  | ({ readonly kind: 'not-saved'; readonly input: number; readonly from: string } & Reply)
  /** No input has changed a table, a topic or a stub. `statuses` are those of the requests. */
  | { readonly kind: 'nothing-changed'; readonly statuses: readonly number[] }
  | {
      /** With `work-repeats`, what keeps changing is the work of the input, done again and again. */
      readonly kind: 'never-quiet' | 'work-repeats';
      /** -1 before the first. */
      readonly input: number;
      readonly differences: readonly Difference[];
    }
  /** With `work-varies`, one run has only lacked work of the other, even after the patience. */
  | { readonly kind: 'clean-runs-differ' | 'work-varies'; readonly differences: readonly Difference[] }
  /** The record of this input has changed nothing, and is still uncommitted after the patience. */
  | { readonly kind: 'unhandled'; readonly input: number; readonly group: string; readonly topic: string }
  /** The service complains of a missing topic, whose name it has told no server. */
  | { readonly kind: 'unknown-topic' }
  /** The service has asked for something that our servers lack. */
  | ({ readonly kind: 'refused' } & Refused)
  | { readonly kind: 'too-many-rows'; readonly table: string; readonly limit: number };

export class CannotVerify extends Error {
  constructor(
    readonly obstacle: Obstacle,
    /** The last lines of the service's output. */
    readonly log: readonly string[] = [],
  ) {
    super(obstacle.kind);
  }
}

export type Progress =
  | { readonly phase: 'setup' | 'starting' }
  | { readonly phase: 'clean-run'; readonly input: number; readonly inputs: number }
  /** `waiting` schedules sit out the patience, the longest for `longestWait` more milliseconds. `left` is a guess for the whole run. */
  | {
      readonly phase: 'schedules';
      readonly done: number;
      readonly total: number;
      /** They have differed once, and are yet to be played alone. */
      readonly differing: number;
      readonly waiting: number;
      readonly longestWait: number;
      readonly left: number;
    };

export interface VerifyOptions {
  /** The ids and the kinds of the schedules to play; null for all. */
  readonly replay: readonly string[] | null;
  /** Ends after the clean run. */
  readonly onlyLists?: boolean;
  /** One schedule of each kind. */
  readonly isQuick?: boolean;
  /** Whether a schedule is played; all are unless given. */
  readonly picks?: (schedule: Schedule) => boolean;
  /** Whether a running copy may serve the next schedule. Unless given, it may if the service starts slowly. */
  readonly reuse?: boolean;
  /** `index` is from 1. */
  readonly shard: { readonly index: number; readonly count: number } | null;
  /** The total time, in milliseconds. */
  readonly budget: number;
  /** The most schedules at a time; null to take it from the machine. */
  readonly workers: number | null;
  /** A real cluster behind the Kafka port. */
  readonly kafka: { readonly host: string; readonly port: number } | null;
  /** Ends everything that the run has started; `verify` then rejects with the signal's reason. */
  readonly signal: AbortSignal;
  /** The real one unless given. */
  readonly clock?: Clock;
  onProgress(progress: Progress): void;
  /** With the schedules that will be played, and all that could. */
  onCleanRun(clean: CleanRun, schedules: readonly Schedule[], plan: readonly Schedule[]): void;
  /** With further schedules, which the played ones have called for. */
  onFollowUps(schedules: readonly Schedule[]): void;
  /** Just before the verification ends, in whatever way. */
  onCompared(compared: Compared): void;
  /** A schedule has differed once. This is how it ends if the run ends now. */
  onSuspected(played: Played): void;
  /** Once for each schedule, when its outcome is final. */
  onPlayed(played: Played): void;
}

export class UnknownSchedule extends Error {
  constructor(
    readonly id: string,
    readonly schedules: readonly Schedule[],
  ) {
    super('unknown schedule');
  }
}

export interface Compared {
  readonly setAside: readonly SetAside[];
  /** The entries of `ignore` and `compare` that have matched nothing. */
  readonly unusedEntries: readonly { readonly list: 'ignore' | 'compare'; readonly entry: string }[];
  /** What our servers have turned away, each reason once. */
  readonly refused: readonly Refused[];
  /** How many schedules have passed on a copy that had served another. */
  readonly reuses: number;
}

export const nothingCompared: Compared = { setAside: [], unusedEntries: [], refused: [], reuses: 0 };

export interface Verification {
  /** Null if the budget has ended before it. */
  readonly clean: CleanRun | null;
  /** In the order of the plan. */
  readonly played: readonly Played[];
}
