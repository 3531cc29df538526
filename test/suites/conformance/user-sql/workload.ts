/** A part of a schema that leaves the session's search path as it found it, unless it is a header or a setting. */
export interface SchemaBlock {
  /** Null if every case may depend on the block. */
  readonly feature: string | null;
  readonly sql: string;
}

export interface DatabaseDefinition {
  readonly name: string;
  readonly blocks: readonly SchemaBlock[];
}

/** How a statement gets its input. With `send`, an endpoint sends its request to the handler that runs the statement. */
type Route = 'actor' | 'request' | 'record' | 'send';

/** One statement. It touches no row that another case changes, so any subset of a workload's cases can run. */
export interface SqlCase {
  readonly kind: string;
  readonly feature: string;
  readonly database: string;
  readonly route: Route;
  readonly sql: string;
  /** The JSON text of the request or record. */
  readonly input: string;
  /** `sql` with the values of the input in place of its parameters. */
  readonly referenceSql: string;
  /** A number does not fit the integer column that it meets, so any error of class 22 is correct. */
  readonly hasBadData?: boolean;
  /** The manual lists the statement as always rejected. */
  readonly isRejected?: boolean;
  /** The SQL sets its own search path, so no fallback may find a table outside it. */
  readonly forbidsFallback?: boolean;
}

export interface Workload {
  readonly seed: number;
  readonly databases: readonly DatabaseDefinition[];
  readonly cases: readonly SqlCase[];
}

export const casesPerWorkload = 25;

/** Rows and functions contain this text, so that a result shows which schema a name resolved to. */
export const schemaLabel = (database: string, schema: string): string => `${database}/${schema}`;

export const schemaSql = ({ blocks }: DatabaseDefinition): string => blocks.map((block) => block.sql).join('\n');

/** Each database has its own owner, so that `ALTER ROLE` in one schema does not affect the other database. */
export const ownerName = (database: string): string => `${database}_owner`;
