import type { RunNote, TraceEvent } from '../../simulator/trace/event.ts';

type Trait =
  /** An idle participant may find work after it. A consumer waits at its fetch, and is not idle. */
  | 'creates-work'
  /** It sets or fires a timer of a Kafka client; see `ClockLoop`. */
  | 'sets-timers'
  /** It changes what a group loses over time; see `KafkaLosses`. */
  | 'affects-losses'
  /** `measureFootprint` knows what it reads and writes. Without this trait, it depends on every other move. */
  | 'has-footprint';

/** What each kind of event means to the explorers. A new kind fails the type check until it has a row. */
const eventTraits = {
  operation: ['sets-timers', 'has-footprint'],
  'rows-committed': ['creates-work', 'has-footprint'],
  process: ['creates-work', 'sets-timers', 'has-footprint'],
  'session-ended': ['creates-work'],
  'clock-advanced': ['creates-work', 'affects-losses'],
  concluded: ['sets-timers', 'has-footprint'],
  'record-queued': ['sets-timers', 'has-footprint'],
  'record-appended': ['has-footprint'],
  'log-start-moved': ['affects-losses'],
  'offset-committed': ['sets-timers', 'affects-losses', 'has-footprint'],
  'offset-expired': ['affects-losses'],
  'position-moved': ['affects-losses', 'has-footprint'],
  'assignment-changed': ['sets-timers'],
  'membership-lost': ['sets-timers'],
  'world-began': [],
  'step-began': [],
  'log-truncated': [],
  'partitions-added': [],
  'effect-done': [],
  'broker-changed': [],
  'group-changed': [],
  'member-removed': [],
  'commit-refused': [],
  'log-compacted': [],
  'replicas-changed': [],
  'transaction-began': [],
  'transaction-changed': [],
  'marker-appended': [],
  'offset-pending': [],
  'pause-changed': [],
} as const satisfies Record<Exclude<TraceEvent, RunNote>['kind'], readonly Trait[]>;

type Table = typeof eventTraits;
type KindWith<T extends Trait> = { [Kind in keyof Table]: T extends Table[Kind][number] ? Kind : never }[keyof Table];

/** Narrows the event, so that a `switch` must handle exactly the kinds that have the trait. */
export function hasTrait<T extends Trait>(
  event: TraceEvent,
  trait: T,
): event is Extract<TraceEvent, { kind: KindWith<T> }> {
  const traitsByKind: Partial<Record<TraceEvent['kind'], readonly Trait[]>> = eventTraits;
  return traitsByKind[event.kind]?.includes(trait) ?? false;
}
