import { addTo } from '../../../common/base/groups.ts';
import type { State } from '../../model/state.ts';
import type { Sink } from '../difference.ts';
import { type Entry, isWholeColumn, type Leaf, sinkKey } from '../entries.ts';
import { diffRows } from '../seed.ts';
import type { BackgroundWrites } from './background.ts';
import type { BaselineAnalysis } from './baseline-analysis.ts';
import type { MessageTables } from './message-tables.ts';
import { type MessageIndex, payloadLeaves } from './messages.ts';
import { isDeadLetterName } from './names.ts';

interface Evidence {
  readonly observed: BaselineAnalysis;
  readonly background: BackgroundWrites;
  readonly messages: MessageIndex;
  readonly messageTables: MessageTables;
}

/**
 * The inputs that the service dead-letters even without faults. A name such as `parked_cars` is no proof, so the sink
 * must hold only whole inputs that change no other table or topic, while another input does some work.
 */
export class RejectedInputs {
  private readonly evidence: Evidence;
  /** For each dead-letter table or topic, the contents of the inputs in it. */
  private readonly contentsBySink = new Map<string, (readonly Leaf[])[]>();

  constructor(evidence: Evidence) {
    this.evidence = evidence;
    const { observed } = evidence;
    const namedEntries = (observed.entries[0] ?? []).filter(
      ({ call, sink }) => !call && isDeadLetterName(observed.unqualifiedName(sink)),
    );
    if (namedEntries.length === 0) return;

    const candidates = Map.groupBy(namedEntries, ({ sink }) => sinkKey(sink));
    const isWork = (sink: Sink) => !candidates.has(sinkKey(sink)) && !this.isBookkeeping(sink);
    const sinksByInput = listChangedSinks(observed.observations.runs[0] ?? []);
    if (!sinksByInput.flat().some(isWork)) return;

    for (const [input, sinks] of sinksByInput.entries()) {
      const content = observed.knownValues.messages[input]?.content;
      // A call may have preceded the error that made the service give up.
      if (content === undefined || sinks.some((sink) => sink.kind !== 'stub' && isWork(sink))) continue;
      for (const key of new Set(sinks.map(sinkKey))) {
        if (candidates.has(key)) addTo(this.contentsBySink, key, content);
      }
    }
    for (const [key, entries] of candidates) {
      if (!entries.every((entry) => this.hasEntry(entry))) this.contentsBySink.delete(key);
    }
  }

  hasSink(sink: Sink): boolean {
    return this.contentsBySink.has(sinkKey(sink));
  }

  /** Whether the entry is a dead letter of one of these inputs. */
  hasEntry(entry: Entry): boolean {
    const contents = this.contentsBySink.get(sinkKey(entry.sink));
    if (contents === undefined) return false;
    return this.evidence.messages.containsOneOf(wholeMessageLeaves(entry), contents);
  }

  private isBookkeeping({ kind, name }: Sink): boolean {
    const { observed, background, messageTables } = this.evidence;
    const table = observed.tables.find((candidate) => kind === 'table' && candidate.name === name);
    if (table === undefined) return false;
    return background.hasTable(table) || messageTables.tables.get(name)?.holdsOnlyMessages === true;
  }
}

/**
 * Returns the leaves that may hold a whole message. A row with a column for each field is business data, so a column
 * loses its name, and matches only an unparsed input.
 */
export function wholeMessageLeaves(entry: Entry): readonly Leaf[] {
  if (!entry.table) return payloadLeaves(entry);
  return entry.leaves.map((leaf) => (isWholeColumn(leaf) ? { ...leaf, name: '' } : leaf));
}

/** For each input, the sinks that it changes. */
function listChangedSinks(run: readonly State[]): Sink[][] {
  return run.slice(1).map((after, input) => {
    const before = run[input] ?? after;
    const tables = after.tables.filter((table) => {
      const oldRows = before.tables.find(({ name }) => name === table.name)?.rows ?? [];
      const { added, removed } = diffRows(oldRows, table.rows);
      return added.length > 0 || removed.size > 0;
    });
    const oldRecords = Map.groupBy(before.records, ({ topic }) => topic);
    const topics = [...Map.groupBy(after.records, ({ topic }) => topic)].filter(
      ([topic, records]) => records.length !== oldRecords.get(topic)?.length,
    );
    return [
      ...tables.map(({ name }): Sink => ({ kind: 'table', name })),
      ...topics.map(([name]): Sink => ({ kind: 'topic', name })),
      ...after.calls.slice(before.calls.length).map(({ stub }): Sink => ({ kind: 'stub', name: stub })),
    ];
  });
}
