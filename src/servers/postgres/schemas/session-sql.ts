import type { SqlFailure } from '../../../common/model/sql.ts';
import { UnsupportedError } from '../database.ts';
import { listCommands, type SqlCommand } from '../sql/commands.ts';
import { createWordFilter } from '../sql/phrases.ts';
import { applyEdits } from '../sql/rewritten-sql.ts';
import { isWord } from '../sql/split.ts';
import { type NameScope, type QualifierEdit, replaceQualifiers } from './qualifier-edits.ts';
import { readRefusedCall } from './refused-calls.ts';
import type { SchemaMap } from './schema-map.ts';

const mentionsSchema = createWordFilter('*schema* nspname *regnamespace');

const maxCachedStatements = 500;
/** The SQLSTATEs for an undefined table, schema, function and type. */
export const undefinedNameCodes = ['42P01', '3F000', '42883', '42704'];
/** A schema of another database causes these: insufficient_privilege and duplicate_schema. */
const takenNameCodes = ['42501', '42P06'];

export interface MappedSql {
  readonly text: string;
  /** Gives a failure the names and the position of the original SQL. */
  restore(failure: SqlFailure): SqlFailure;
}

export interface SessionStatement extends MappedSql {
  /** The real search path for this statement alone; null if the session's own will do. See `HiddenNames`. */
  readonly widePath: string | null;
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
  if (schemas.keepsNames && !schemas.realNames.has(name)) return null;
  return schemas.realName(name) === name ? null : name;
}

/** Translates between the schema names in a session's SQL and the real ones. Use it after the definition has run. */
export class SessionSql {
  readonly scope: NameScope;
  readonly #statements = new Map<string, SessionStatement>();

  constructor(scope: NameScope) {
    this.scope = scope;
  }

  rewrite(text: string): SessionStatement {
    const statement = this.#statements.get(text) ?? this.#translate(text);
    if (this.#statements.size === maxCachedStatements) this.#statements.clear();
    this.#statements.set(text, statement);
    return statement;
  }

  /** @throws UnsupportedError if the statement would not have failed on the user's server. */
  checkFailure(session: string, failure: SqlFailure): void {
    const unsupported = readRefusedCall(failure);
    if (unsupported) throw new UnsupportedError('refused-sql', [session, unsupported.words, unsupported.code]);
    const missedSchema = findMissedSchema(failure, this.scope.own);
    if (missedSchema !== null) throw new UnsupportedError('renamed-schema', [session, missedSchema]);
  }

  restoreFailure(text: string, failure: SqlFailure): SqlFailure {
    const { own } = this.scope;
    const restored = this.rewrite(text).restore(failure);
    const { fields } = restored;
    return fields?.schema ? { ...restored, fields: { ...fields, schema: own.writtenName(fields.schema) } } : restored;
  }

  #translate(text: string): SessionStatement {
    const mayNameSchema = text.includes('.') || mentionsSchema(text);
    const { hiddenNames, builtInNamesakes } = this.scope.own;
    const commands = mayNameSchema || !hiddenNames.isEmpty || builtInNamesakes.size > 0 ? listCommands(text) : [];
    return { ...applyNameEdits(text, replaceQualifiers(commands, this.scope)), widePath: this.#findWidePath(commands) };
  }

  #findWidePath(commands: readonly SqlCommand[]): string | null {
    const { own } = this.scope;
    const needed = own.hiddenNames.isEmpty ? [] : own.hiddenNames.findSchemas(commands);
    if (needed.length === 0) return null;
    const [verb, name] = commands[0]?.tokens ?? [];
    // PostgreSQL parses a prepared statement again whenever the path has changed.
    if (name && isWord(verb, 'prepare')) {
      own.hiddenNames.add('needs-path', name.value, needed);
      this.#statements.clear();
    }
    return own.widen(own.searchPath, needed);
  }
}
