import { assertDefined } from '../../src/common/base/assert.ts';
import { seededRandom } from '../../src/common/base/random.ts';
import type { Evidence } from '../../src/simulator/invariants/invariant.ts';
import type { RecordRef, TraceEvent } from '../../src/simulator/trace/event.ts';

interface Place {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** Each original offset maps to a gap followed by the record. The log starts and ends at fixed points in the gap. */
interface Stretch {
  readonly logStart: number;
  readonly logEnd: number;
  readonly record: number;
}

const widths = [0, 0, 1, 2, 1_000_000_000];

/** Puts gaps before, between and after the records of a trace, and moves each commit to a random point of its gap. */
export class SpreadOffsets {
  readonly #below: (count: number) => number;
  readonly #stretches = new Map<string, Stretch[]>();

  constructor(seed: number) {
    this.#below = seededRandom(seed);
  }

  event(event: TraceEvent): TraceEvent {
    switch (event.kind) {
      case 'record-appended': {
        const { logEnd } = this.#stretch({ ...event.record, offset: event.record.offset + 1 });
        return { ...event, record: this.#record(event.record), logEnd };
      }
      case 'concluded':
        return { ...event, record: this.#record(event.record) };
      case 'operation': {
        const { result } = event;
        const spread = (record: RecordRef) => this.#record(record);
        if (result?.kind === 'records') return { ...event, result: { ...result, records: result.records.map(spread) } };
        if (result?.kind !== 'record' || !result.record) return event;
        return { ...event, result: { ...result, record: spread(result.record) } };
      }
      case 'log-start-moved':
        return { ...event, offset: this.#stretch(event).logStart };
      case 'log-truncated': {
        const from = this.#stretch({ ...event, offset: event.from }).logEnd;
        return { ...event, from, offset: this.#stretch(event).logEnd };
      }
      case 'marker-appended':
        return { ...event, offset: this.#stretch({ ...event, offset: event.offset + 1 }).logEnd - 1 };
      case 'log-compacted':
        return { ...event, offsets: event.offsets.map((offset) => this.#stretch({ ...event, offset }).record) };
      case 'replicas-changed':
        return { ...event, highWatermark: this.#stretch({ ...event, offset: event.highWatermark }).logEnd };
      case 'offset-pending':
      case 'offset-committed':
      case 'position-moved': {
        const { logStart, logEnd } = this.#stretch(event);
        return { ...event, offset: logStart + this.#below(logEnd - logStart + 1) };
      }
      default:
        return event;
    }
  }

  /** The evidence with the offsets of the original trace. */
  original<E extends Pick<Evidence, 'args' | 'shownArgs'>>(evidence: E): E {
    const { args, shownArgs } = evidence;
    return {
      ...evidence,
      args: this.#originalArgs(args),
      ...(shownArgs && { shownArgs: this.#originalArgs(shownArgs) }),
    };
  }

  #originalArgs(args: Evidence['args']): Evidence['args'] {
    const offsetIn = (log: string, offset: string) =>
      this.#stretches.get(log)?.findIndex(({ record }) => record >= Number(offset));
    const log = args.record?.split('@')[0] ?? args.partition ?? '';
    const entries = Object.entries(args).map(([name, text]) =>
      ['offset', 'committed', 'position', 'end'].includes(name) && text !== '-'
        ? [name, String(offsetIn(log, text))]
        : [name, text.replaceAll(/([\w.-]+-\d+)@(\d+)/g, (_, match, offset) => `${match}@${offsetIn(match, offset)}`)],
    );
    return Object.fromEntries(entries);
  }

  #record<R extends Place>(record: R): R {
    return { ...record, offset: this.#stretch(record).record };
  }

  #stretch({ topic, partition, offset }: Place): Stretch {
    const width = () => widths[this.#below(widths.length)] ?? 0;
    const stretches = this.#stretches.get(`${topic}-${partition}`) ?? [{ logStart: 0, logEnd: 0, record: width() }];
    this.#stretches.set(`${topic}-${partition}`, stretches);
    while (stretches.length <= offset) {
      const logStart = assertDefined(stretches.at(-1), 'stretch').record + 1 + width();
      const logEnd = logStart + width();
      stretches.push({ logStart, logEnd, record: logEnd + width() });
    }
    return assertDefined(stretches[offset], 'stretch');
  }
}
