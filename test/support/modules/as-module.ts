// Runs inline code as a module, with the calls that a user of node-postgres would write.

import type pg from 'pg';
import type { IncomingRecord, ProgramContext, Programs } from '../../../src/index.ts';
import type { Code, Instruction } from '../../../src/simulator/programs/inline/code.ts';
import type { CodeRole } from '../../../src/simulator/programs/inline/commands.ts';
import { findErrorSection } from '../../../src/simulator/programs/inline/execution.ts';

type Fields = Record<string, unknown>;

export function asModule(code: Code, role: CodeRole): Programs[string] {
  if (role !== 'handler')
    return (context: ProgramContext) =>
      (request: Fields = {}) =>
        new Iteration(context, request).run(code);
  return (context: ProgramContext) => (record: IncomingRecord) =>
    new Iteration(context, { key: record.key, offset: record.offset, value: record.text, ...record.value }, record).run(
      code,
    );
}

/** The work for one record, request or poll. */
class Iteration {
  readonly context: ProgramContext;
  readonly fields: Fields;
  readonly record: IncomingRecord | undefined;
  #transaction: pg.PoolClient | null = null;
  #result: Pick<pg.QueryResult, 'rows' | 'rowCount'> = { rows: [], rowCount: 0 };
  #columns: Fields = {};

  constructor(context: ProgramContext, fields: Fields, record?: IncomingRecord) {
    this.context = context;
    this.fields = fields;
    this.record = record;
  }

  async run(code: Code): Promise<undefined> {
    try {
      await this.#attempt(code.main);
    } catch (error) {
      const section = findErrorSection(Object(error).code ?? '', code);
      if (!section) throw error;
      await this.#attempt(section.body);
    }
  }

  #attempt(body: readonly Instruction[]): Promise<void> {
    return this.#runBlock(body, null).finally(() => this.#endTransaction('rollback').catch(() => {}));
  }

  async #runBlock(body: readonly Instruction[], row: Fields | null): Promise<void> {
    for (const instruction of body) await this.#execute(instruction, row);
  }

  async #execute(instruction: Instruction, row: Fields | null): Promise<unknown> {
    const { pool, send, effect } = this.context;
    const values = { ...this.fields, ...this.#columns, ...row };
    switch (instruction.kind) {
      case 'if':
        return this.#runBlock(this.#result.rowCount ? instruction.ifRowBody : instruction.ifNoRowBody, row);
      case 'each':
        for (const next of this.#result.rows) {
          await this.#runBlock(instruction.body, next).catch((error: unknown) => {
            // An `on` section gets the row that failed.
            this.#columns = { ...this.#columns, ...next };
            throw error;
          });
        }
        return;
      case 'begin':
        this.#transaction ??= await pool.connect();
        return this.#transaction.query('BEGIN');
      case 'commit':
      case 'rollback':
        return this.#endTransaction(instruction.kind);
      case 'sql':
        return this.#query(instruction.text, values);
      case 'commit-offset':
        return this.record?.commitOffset().catch(() => {});
      case 'effect':
        return effect(
          instruction.name,
          String(values.event_id),
          instruction.key ? { key: String(values[instruction.key]) } : {},
        );
      case 'send': {
        const { topic, key } = instruction;
        const chosenKey = (key ? values[key] : this.record?.key) as string | undefined;
        return send({ ...(topic && { topic }), key: chosenKey ?? null, value: row ?? this.record?.text ?? values });
      }
      default:
        throw new TypeError(`${instruction.kind} has no translation`);
    }
  }

  async #query(source: string, values: Fields): Promise<void> {
    const parameters: unknown[] = [];
    const text = source.replace(/(?<!:):(\w+)/g, (whole, name) =>
      name in values ? `$${parameters.push(values[name])}` : whole,
    );
    this.#result = await (this.#transaction ?? this.context.pool).query(text, parameters);
    this.#columns = { ...this.#columns, ...this.#result.rows[0] };
  }

  async #endTransaction(command: string): Promise<void> {
    const client = this.#transaction;
    this.#transaction = null;
    await client?.query(command).finally(() => client.release());
  }
}
