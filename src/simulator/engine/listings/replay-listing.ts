// A listing cannot lie: the interpreter of inline code runs it on the recorded replies, and it must send what really ran.

import { parseJson } from '../../../common/model/json.ts';
import type { Operation } from '../../../common/model/names.ts';
import { type NewRecord, recordName } from '../../../common/model/record.ts';
import { type Code, hasTrait, type Instruction, parseBeginModes } from '../../programs/inline/code.ts';
import { CodeExecution, type CodePorts } from '../../programs/inline/execution.ts';
import { recordFields } from '../../programs/inline/programs.ts';
import { fromJson } from '../../programs/inline/values.ts';
import { type ConsumedRecord, SqlError } from '../../programs/ports.ts';
import type { OperationDone } from '../../trace/event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { StatementMatcher } from './same-statement.ts';

export interface ReplayedIteration {
  /** The instruction behind each operation that the iteration used, in order; null for the rollback after an error. */
  readonly instructions: readonly (Instruction | null)[];
  /** The instruction that would have run after the last operation; null if there is none. */
  readonly next: Instruction | null;
  /** Whether an error was left unhandled. */
  readonly endsInError: boolean;
}

/** A fetched record. */
interface Delivery {
  readonly record: ConsumedRecord;
  /** It may come from a header, so the record's value need not have it. */
  readonly eventId: string | null;
  /** Whether the same fetch returned a later record of the partition, whose offset commit also covers this one. */
  readonly hasSuccessor: boolean;
}

const noRows = { tag: '', columns: [], rows: [] };

class EndOfRecording extends Error {}
class Departure extends Error {}

/** Runs the code once, from `operations[start]`. Returns null if it would have sent something else. */
export async function replayListing(
  code: Code,
  delivery: Delivery | undefined,
  operations: readonly OperationDone[],
  start: number,
  world: WorldState,
): Promise<ReplayedIteration | null> {
  const replay = new ListingReplay(delivery, operations, start, world);
  await replay.run(code);
  return replay.hasDeparted ? null : replay;
}

class ListingReplay implements ReplayedIteration {
  readonly delivery: Delivery | undefined;
  readonly operations: readonly OperationDone[];
  readonly start: number;
  readonly world: WorldState;
  readonly instructions: (Instruction | null)[] = [];
  next: Instruction | null = null;
  endsInError = false;
  hasDeparted = false;
  readonly #statements: StatementMatcher;
  #current: Instruction | null = null;
  #hasFailed = false;

  constructor(delivery: Delivery | undefined, operations: readonly OperationDone[], start: number, world: WorldState) {
    this.delivery = delivery;
    this.operations = operations;
    this.start = start;
    this.world = world;
    this.#statements = new StatementMatcher(delivery === undefined);
  }

  async run(code: Code): Promise<void> {
    const { record, eventId = null } = this.delivery ?? {};
    const execution = new CodeExecution(this.#createPorts(), {
      fields: record ? { event_id: fromJson(eventId), ...recordFields(record) } : {},
      ...(record && { record }),
      commitOffset: async (isLast) => this.#commitOffset(isLast),
      respond: async () => void this.#take(({ name }) => name === 'respond'),
    });
    execution.onInstruction = (instruction) => {
      this.#current = instruction;
    };
    try {
      this.endsInError = (await execution.run(code)) !== null;
    } catch (error) {
      if (!(error instanceof EndOfRecording || error instanceof Departure)) throw error;
    }
  }

  #createPorts(): CodePorts {
    const expectCall = async (matches: (sent: OperationDone) => boolean) => void this.#take(matches);
    const expectNamed = (name: Operation) => () => expectCall((sent) => sent.name === name);
    return {
      sql: {
        begin: () => expectCall((sent) => this.#isSameBegin(sent)),
        commit: expectNamed('commit'),
        rollback: async () => (this.#current || !this.#hasFailed ? expectNamed('rollback')() : this.#skipRollback()),
        query: async (_name, text, values) => {
          // The interpreter sets the modes of a BEGIN with a second statement, which a script does not need.
          const previous = this.operations[this.start + this.instructions.length - 1];
          if (this.#current?.kind === 'begin' && readModes(previous) !== null) return noRows;
          const { result } = this.#take(
            ({ sql }) => sql !== undefined && this.#statements.matches({ text, values }, sql),
          );
          return result?.kind === 'sql' ? result : noRows;
        },
      },
      producerTo: (topic) => {
        const send = (listed: NewRecord) => expectCall((sent) => this.#isSameRecord(listed, sent));
        return { topic: topic ?? '', send, enqueue: (listed) => ({ deliver: () => send(listed) }) };
      },
      effects: { perform: (name, _event, key) => expectCall((sent) => isSameEffect(name, key ?? undefined, sent)) },
      inline: {
        atLine: (line) => {
          if (line === null) this.#current = null;
        },
        reportFailure: () => {
          this.#hasFailed = true;
        },
        identifyRecord: recordName,
        wait: () => expectNamed('wait')().then(() => false),
      },
    };
  }

  get #nextOperation(): OperationDone | undefined {
    return this.operations[this.start + this.instructions.length];
  }

  #skipRollback(): void {
    if (this.#nextOperation?.name === 'rollback') this.instructions.push(null);
  }

  /** Takes the next operation, and throws its error, if it had one. */
  #take(matches: (sent: OperationDone) => boolean): OperationDone {
    const sent = this.#nextOperation;
    if (!sent) {
      this.next = this.#current;
      throw new EndOfRecording();
    }
    this.hasDeparted ||= !matches(sent);
    if (this.hasDeparted) throw new Departure();
    this.instructions.push(this.#current);
    if (sent.client === 'crashed' || sent.client === 'waiting') throw new EndOfRecording();
    if (sent.client === 'ok' || (this.#current && hasTrait(this.#current, 'ignores-failure'))) return sent;
    this.#hasFailed = true;
    // After a failed COMMIT, the interpreter sends no rollback, but other programs do.
    if (sent.name === 'commit') this.#skipRollback();
    throw new SqlError(sent.error?.code ?? '', null, '');
  }

  #isSameBegin(sent: OperationDone): boolean {
    if (sent.name !== 'begin' || this.#current?.kind !== 'begin') return false;
    const modes = readModes(sent);
    if (modes === null) return true;
    return this.#statements.matches({ text: this.#current.modes ?? '', values: [] }, { text: modes, values: [] });
  }

  #commitOffset(isLastLine: boolean): void {
    // Inline code is replayed without its record.
    if (!this.delivery) return void this.#take(({ name }) => name === 'commit-offset');
    const { record, hasSuccessor } = this.delivery;
    const commitsRecord = ({ name, result }: OperationDone) =>
      name === 'commit-offset' &&
      (result?.kind !== 'offset' || (result.partition === record.partition && result.offset === record.offset + 1));
    const sent = this.#nextOperation;
    const isLeftToSuccessor = isLastLine && hasSuccessor && sent !== undefined && !commitsRecord(sent);
    if (!isLeftToSuccessor) this.#take(commitsRecord);
  }

  /** A script may leave out a column of its row, such as `sent`, so only the fields that both records have are compared. */
  #isSameRecord(listed: NewRecord, { name, subject, result }: OperationDone): boolean {
    if (name !== 'produce') return false;
    const stored = result?.kind === 'record' && result.record ? this.world.stored(result.record)?.record : undefined;
    if (stored && listed.topic !== '' && listed.topic !== stored.topic) return false;
    if (stored && listed.key !== null && listed.key !== stored.key) return false;
    const sentFields = stored ? readFields(stored.value) : new Map([['event_id', subject]]);
    return [...this.#statements.requestFields, ...readFields(listed.value)].every(
      ([field, value]) => !sentFields.has(field) || sentFields.get(field) === value,
    );
  }
}

function readModes(operation: OperationDone | undefined): string | null {
  return operation?.name === 'begin' ? parseBeginModes(operation.sql?.text ?? '') : null;
}

function readFields(json: string | null): Map<string, string | null> {
  return new Map(Object.entries(Object(parseJson(json))).map(([name, value]) => [name, fromJson(value).text]));
}

function isSameEffect(effect: string, key: string | undefined, { name, subject, result }: OperationDone): boolean {
  return name === 'effect' && subject?.split(' ')[0] === effect && (result?.kind !== 'effect' || result.key === key);
}
