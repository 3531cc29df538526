import { assertDefined } from '../../../common/base/assert.ts';
import type { SqlResult } from '../../../common/model/sql.ts';
import { type SessionResult, type TableRows, UnsupportedError } from '../database.ts';
import { mentionsCatalog, schemaColumn } from '../schemas/catalog-edits.ts';
import type { SessionCall } from '../session-call.ts';
import { relationClauses } from '../sql/clauses.ts';
import { codeTokens } from '../sql/code.ts';
import { type Token, tokenize } from '../sql/lexer.ts';
import { findPhrases } from '../sql/phrases.ts';
import { identifier, literal } from '../sql/quote.ts';
import { applyEdits } from '../sql/rewritten-sql.ts';
import { isWord } from '../sql/split.ts';
import { findOptionalColumns, predictAlteration, writeColumnLookup } from './optional-columns.ts';
import {
  findOptionalExtension,
  findOptionalIndex,
  findSkippedTag,
  withoutSkippedSetConfig,
} from './skipped-statements.ts';
import { checkDriverSql } from './unsupported-driver-sql.ts';

/** Runs in place of a skipped statement. It fails in an aborted transaction and takes no snapshot. */
const harmlessSql = 'SHOW server_encoding';

const installedExtensionSql = 'SELECT FROM pg_catalog.pg_extension WHERE extname = $1';

/** PostgreSQL compares only the name, within the schema of the table. */
const existingIndexSql = `SELECT FROM pg_catalog.pg_class WHERE relname = $1
  AND relnamespace = (SELECT relnamespace FROM pg_catalog.pg_class WHERE oid = pg_catalog.to_regclass($2))`;

/**
 * Checks and adapts a driver's SQL, as the scenario loader does for steps. If `public` is renamed, the driver's
 * catalog queries still see that name.
 */
export class DriverSql {
  /** See `SchemaMap` for the first two. */
  readonly realNames: ReadonlyMap<string, string>;
  readonly writtenPath: readonly string[];
  readonly tables: readonly TableRows[];
  /** The real name of `public`. */
  readonly schema: string;

  constructor(realNames: ReadonlyMap<string, string>, writtenPath: readonly string[], tables: readonly TableRows[]) {
    this.realNames = realNames;
    this.writtenPath = writtenPath;
    this.tables = tables;
    this.schema = assertDefined(realNames.get('public'), 'schema');
  }

  /** @throws UnsupportedError without sending the statement, if neither engine runs it. */
  async run(
    session: string,
    call: SessionCall,
    send: (call: SessionCall) => Promise<SessionResult>,
  ): Promise<SessionResult> {
    const text = withoutSkippedSetConfig(call.text, call.parameters, this);
    const tag = findSkippedTag(text, this);
    if (tag !== null) {
      const sessionResult = await send({ ...call, text: harmlessSql });
      return mapResult(sessionResult, (result) => ({ ...result, tag, columns: [], rows: [], typedColumns: null }));
    }
    const unsupported = checkDriverSql(text, call.parameters);
    const optional = unsupported && this.#findOptionalObject(text);
    if (optional) {
      const lookup = await send({ kind: 'execute', ...optional.lookup });
      const isMissing = lookup.answer.kind === 'done' && lookup.answer.result.rows.length === 0;
      if (!isMissing) return mapResult(lookup, () => optional.result);
    }
    const added = unsupported && findOptionalColumns(text);
    if (added) {
      const lookup = await send({ kind: 'execute', text: writeColumnLookup(added, this.tables), parameters: [] });
      return mapResult(lookup, ({ rows }) => {
        const result = predictAlteration(added, rows);
        if (typeof result === 'string') throw new UnsupportedError('refused-sql', [session, result, unsupported.code]);
        return result;
      });
    }
    if (unsupported) throw new UnsupportedError('refused-sql', [session, unsupported.words, unsupported.code]);
    if (this.schema === 'public') return send({ ...call, text });
    const sessionResult = await send(this.#withRealSchema({ ...call, text }));
    return mapResult(sessionResult, (result) => this.#withPublicSchema(result, text));
  }

  /** For a statement that does nothing if its object exists: the query that finds the object, and that result. */
  #findOptionalObject(text: string) {
    const extension = findOptionalExtension(text);
    if (extension) {
      const result = skipCreation('CREATE EXTENSION', '42710', `extension "${extension}"`);
      return { lookup: { text: installedExtensionSql, parameters: [extension] }, result };
    }
    const names = findOptionalIndex(text);
    if (!names) return null;
    const { index, schema, table } = names;
    const qualifier = schema === 'public' ? '' : `${identifier(this.realNames.get(schema) ?? schema)}.`;
    const lookup = { text: existingIndexSql, parameters: [index, qualifier + identifier(table)] };
    return { lookup, result: skipCreation('CREATE INDEX', '42P07', `relation "${index}"`) };
  }

  /** Lets a catalog query for the schema `public` find the database's tables. */
  #withRealSchema(call: SessionCall): SessionCall {
    if (!this.#readsSchemaNames(call.text)) return call;
    const publicLiterals = tokenize(call.text).filter((token) => token.text === "'public'");
    let { text } = call;
    // Replace from the end, so that the earlier offsets stay valid.
    for (const { start, end } of publicLiterals.reverse())
      text = text.slice(0, start) + literal(this.schema) + text.slice(end);
    return {
      ...call,
      text: this.#withOwnTablesOnly(text),
      parameters: call.parameters.map((value) => this.realNames.get(value ?? '') ?? value),
    };
  }

  /** ORMs list the tables with `pg_table_is_visible`. With renamed schemas, the simulator's own tables are on the path too. */
  #withOwnTablesOnly(text: string): string {
    const visibleOidsSql = `SELECT c.oid FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
      WHERE n.nspname IN (${[...this.realNames.values()].map(literal).join(', ')}, 'pg_catalog')`;
    const edits = findPhrases(text, 'pg_catalog? .? pg_table_is_visible (').map(({ start, end, nodes }) => {
      const oid = text.slice(nodes.at(-1)?.start, end);
      return { start, end, text: `(${text.slice(start, end)} AND ${oid} IN (${visibleOidsSql}))` };
    });
    return applyEdits(text, edits).text;
  }

  #withPublicSchema(result: SqlResult, text: string): SqlResult {
    const { tag, columns, rows } = result;
    if (tag === 'SHOW' && columns[0] === 'search_path') {
      const names = this.writtenPath.map((name) => (/^[a-z_][a-z\d_]*$/.test(name) ? name : identifier(name)));
      return { ...result, rows: [[names.join(', ')]] };
    }
    if (!this.#readsSchemaNames(text)) return result;
    const writtenNames = new Map([...this.realNames].map(([written, real]) => [real, written]));
    const isSchemaColumn = columns.map((name) => /schem|nspname/i.test(name));
    return {
      ...result,
      rows: rows.map((row) =>
        row.map((value, index) => (isSchemaColumn[index] ? (writtenNames.get(value ?? '') ?? value) : value)),
      ),
    };
  }

  /** In a statement that names one of the database's tables, `public` may be data. */
  #readsSchemaNames(text: string): boolean {
    if (!codeTokens(text).some(({ value }) => schemaColumn.test(value)) || !mentionsCatalog(text)) return false;
    const tokens = tokenize(text);
    const namesTable = ({ value }: Token, index: number) =>
      isWord(tokens[index - 1], ...relationClauses) && this.tables.some(({ table }) => table === value);
    return !tokens.some(namesTable);
  }
}

function skipCreation(tag: string, code: string, object: string): SqlResult {
  const notice = { severity: 'NOTICE', code, message: `${object} already exists, skipping` };
  return { tag, columns: [], rows: [], typedColumns: null, notices: [notice] };
}

function mapResult(sessionResult: SessionResult, map: (result: SqlResult) => SqlResult): SessionResult {
  return sessionResult.answer.kind === 'done'
    ? { ...sessionResult, answer: { kind: 'done', result: map(sessionResult.answer.result) } }
    : sessionResult;
}
