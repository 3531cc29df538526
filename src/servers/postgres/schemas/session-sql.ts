import type { SqlFailure } from '../../../common/model/sql.js';
import { EngineRefusal } from '../database.js';
import { listCommands } from '../sql/commands.js';
import { applyEdits } from '../sql/rewritten-sql.js';
import { type NameScope, type QualifierEdit, replaceQualifiers } from './qualifier-edits.js';
import { readRefusedCall } from './refused-calls.js';
import type { SchemaMap } from './schema-map.js';

const maxCachedStatements = 500;
/** The SQLSTATEs for an undefined table, schema, function and type. */
export const undefinedNameCodes = ['42P01', '3F000', '42883', '42704'];
/** A schema of another database causes these: insufficient_privilege and duplicate_schema. */
const takenNameCodes = ['42501', '42P06'];
const wrongObjectType = '42809';

export interface MappedSql {
  readonly text: string;
  /** Gives a failure the names and the position of the original SQL. */
  restore(failure: SqlFailure): SqlFailure;
}

/** An edit inside an earlier one is dropped. */
export function applyNameEdits(sql: string, edits: readonly QualifierEdit[]): MappedSql {
  const kept: QualifierEdit[] = [];
  for (const edit of edits.toSorted((one, other) => one.start - other.start)) {
    if (edit.start >= (kept.at(-1)?.end ?? 0)) kept.push(edit);
  }
  const { text, restorePosition } = applyEdits(sql, kept);
  return {
    text,
    restore(failure) {
      const writtenNames = new Map(kept.flatMap(({ names }) => (names ? [names] : [])));
      const message = failure.message.replace(/[^\s"(.]+\.[^\s"(),.]+/g, (name) => writtenNames.get(name) ?? name);
      return { ...restorePosition(failure), message };
    },
  };
}

/** The schema that PostgreSQL looked for under its written name, although it has another. Only dynamic SQL does that. */
export function findMissedSchema({ code, message }: SqlFailure, schemas: SchemaMap): string | null {
  if (!undefinedNameCodes.includes(code) && !takenNameCodes.includes(code)) return null;
  const [, named, qualifier] =
    /schema "?([^\s"]+)|^(?:relation|function|procedure|type) "?([^\s"(.]+)\./.exec(message) ?? [];
  const name = named ?? qualifier ?? '';
  const realName = schemas.realNames.get(name) ?? (name === schemas.database ? schemas.home : name);
  return realName === name ? null : name;
}

/** Translates between the schema names in a session's SQL and the real ones. Use it after the definition has run. */
export class SessionSql {
  readonly #statements = new Map<string, MappedSql>();

  constructor(readonly scope: NameScope) {}

  rewrite(text: string): MappedSql {
    const statement = this.#statements.get(text) ?? applyNameEdits(text, this.#findEdits(text));
    if (this.#statements.size === maxCachedStatements) this.#statements.clear();
    this.#statements.set(text, statement);
    return statement;
  }

  /** @throws EngineRefusal if the statement would not have failed on the user's server. */
  checkFailure(session: string, failure: SqlFailure): void {
    const refusal = readRefusedCall(failure);
    if (refusal) throw new EngineRefusal('refused-sql', [session, refusal.words, refusal.code]);
    const missedSchema = findMissedSchema(failure, this.scope.own);
    if (missedSchema !== null) throw new EngineRefusal('renamed-schema', [session, missedSchema]);
  }

  restoreFailure(text: string, failure: SqlFailure): SqlFailure {
    const { own } = this.scope;
    const restored = this.rewrite(text).restore(failure);
    const { code, message, fields } = restored;
    const ambiguous = code === wrongObjectType && own.ambiguousNames.find((name) => message.includes(`"${name}"`));
    if (ambiguous) return { ...restored, code: '42P01', message: `relation "${ambiguous}" does not exist` };
    return fields?.schema ? { ...restored, fields: { ...fields, schema: own.writtenName(fields.schema) } } : restored;
  }

  #findEdits(text: string): QualifierEdit[] {
    const mayNameSchema = /\.|schema|nspname|regnamespace/i.test(text);
    return mayNameSchema ? replaceQualifiers(listCommands(text), this.scope) : [];
  }
}
