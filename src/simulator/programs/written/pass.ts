// Runs code once, for a record, a request or a poll.

import { withEventId } from '../../../common/model/event-id.js';
import type { NewRecord } from '../../../common/model/record.js';
import type { SqlResult, SqlValue } from '../../../common/model/sql.js';
import { KafkaError, type Ports, SqlError } from '../ports.js';
import type { Code, ErrorKind, Instruction } from './code.js';

/** What `:name` stands for. */
export type Fields = Readonly<Record<string, SqlValue>>;

const fits: Readonly<Record<ErrorKind, (code: string) => boolean>> = {
  duplicate: (code) => code === '23505',
  'bad data': (code) => /^(?:22|23502|23514)/.test(code),
  'any error': () => true,
};

export class Pass {
  /** The rows that it has changed and the records that it has sent. */
  readonly work: unknown[] = [];
  #inTransaction = false;
  #last: SqlResult | null = null;
  /** The columns of the latest rows hide the fields of the same name. */
  #columns: Fields = {};

  constructor(
    private readonly ports: Pick<Ports, 'sql' | 'producer'>,
    private readonly fields: Fields,
    /** `isLast` if no instruction follows. */
    private readonly commitOffset: (isLast: boolean) => Promise<void> = async () => {},
  ) {}

  /** An error ends the code and its transaction, and goes to the `on` section that fits. Returns one that none has taken. */
  async run(code: Code): Promise<SqlError | KafkaError | null> {
    const error = await this.#attempt(code.main);
    const section = error && sectionFor(error.code, code);
    return section ? this.#attempt(section.body) : error;
  }

  async #attempt(body: readonly Instruction[]): Promise<SqlError | KafkaError | null> {
    const error = await this.#all(body, null, body.at(-1)).then(
      () => null,
      (thrown: unknown) =>
        thrown instanceof SqlError || thrown instanceof KafkaError ? thrown : Promise.reject(thrown),
    );
    // So does a pool, when it gets a connection back.
    await this.#end('rollback').catch(() => {});
    return error;
  }

  async #all(body: readonly Instruction[], row: Fields | null, last?: Instruction): Promise<void> {
    for (const each of body) {
      if (each.kind === 'if') await this.#all(countOf(this.#last) > 0 ? each.withRow : each.without, row);
      else if (each.kind === 'each') for (const one of rowsOf(this.#last)) await this.#all(each.body, one);
      else if (each.kind === 'sql') await this.#query(each, row);
      else if (each.kind === 'begin') await this.#begin(each.modes);
      else if (each.kind === 'send') await this.#send(row);
      else if (each.kind === 'commit-offset') await this.commitOffset(each === last);
      else await this.#end(each.kind);
    }
  }

  /** As in PostgreSQL, a second BEGIN changes nothing, nor does a COMMIT without a transaction. */
  async #begin(modes: string | null): Promise<void> {
    if (this.#inTransaction) return;
    await this.ports.sql.begin();
    this.#inTransaction = true;
    if (modes !== null) await this.ports.sql.query('sql', `SET TRANSACTION ${modes}`, []);
  }

  async #end(how: 'commit' | 'rollback'): Promise<void> {
    if (!this.#inTransaction) return;
    this.#inTransaction = false;
    await this.ports.sql[how]();
  }

  /** A name without a value stays in the text, so that PostgreSQL refuses it. */
  async #query({ text, tokens }: Instruction & { readonly kind: 'sql' }, row: Fields | null): Promise<void> {
    const known = { ...this.fields, ...this.#columns, ...row };
    const values: SqlValue[] = [];
    let [sent, from] = ['', 0];
    for (const [at, colon] of tokens.entries()) {
      const name = tokens[at + 1];
      if (colon.text !== ':' || name?.start !== colon.end || !Object.hasOwn(known, name.value)) continue;
      sent += `${text.slice(from, colon.start)}$${values.push(known[name.value] ?? null)}`;
      // PostgreSQL cannot tell the type of a value that is only tested for NULL.
      if (/^\s+is\s+(?:not\s+)?null\b/i.test(text.slice(name.end))) sent += '::text';
      from = name.end;
    }
    this.#last = await this.ports.sql.query('sql', sent + text.slice(from), values);
    this.#columns = { ...this.#columns, ...rowsOf(this.#last)[0] };
    if (!this.#last.tag.startsWith('SELECT') && countOf(this.#last) > 0) this.work.push([sent, values]);
  }

  /** The row of the loop, or else the request, or else the latest row. */
  async #send(row: Fields | null): Promise<void> {
    const { producer } = this.ports;
    const fields = row ?? (Object.keys(this.fields).length > 0 ? this.fields : this.#columns);
    const isWhole = (value: unknown) => typeof value === 'string' && /^(?:0|-?[1-9]\d{0,14})$/.test(value);
    const value = JSON.stringify(fields, (key, each: unknown) =>
      isWhole(each) && key !== 'event_id' ? Number(each) : each,
    );
    const record: NewRecord = { topic: producer.topic, partition: null, key: null, value, headers: [] };
    const id = fields.event_id;
    await producer.send(typeof id === 'string' ? withEventId(record, producer.eventId, id) : record);
    this.work.push(value);
  }
}

/** How many rows the statement has returned or changed. */
function countOf(result: SqlResult | null): number {
  return Number(/\d+$/.exec(result?.tag ?? '')?.[0] ?? result?.rows.length ?? 0);
}

function rowsOf(result: SqlResult | null): Fields[] {
  return (result?.rows ?? []).map((row) => Object.fromEntries(row.map((value, at) => [result?.columns[at], value])));
}

/** The `on` section that takes an error. */
export function sectionFor(errorCode: string, { catches }: Code): Code['catches'][number] | undefined {
  return catches.find(({ error }) => fits[error](errorCode));
}
