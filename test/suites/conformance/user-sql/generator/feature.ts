import type { SqlCase } from '../workload.ts';
import type { Choices } from './choices.ts';

/** The schema in which a feature creates its objects. */
export interface Placement {
  readonly choices: Choices;
  readonly schema: string;
  /** All schemas of the database. */
  readonly schemas: readonly string[];
  /** Precedes a name in DDL. Empty if the migration's search path starts with the schema. */
  readonly prefix: string;
  /** An SQL literal that differs between schemas, and so shows which object a name resolved to. */
  readonly label: string;
}

interface CaseContext {
  readonly choices: Choices;
  readonly database: string;
  /** Usually a schema that has the feature's objects. */
  readonly schema: string;
  /** The id of a row that only this case may change. No case changes row 0. */
  readonly id: number;
  /** Spells an object's name, with or without `schema`. */
  name(object: string): string;
}

export type Statement = string | (Pick<SqlCase, 'sql'> & Partial<Omit<SqlCase, 'kind' | 'feature' | 'database'>>);

/** Some schema objects, and the statements that use them, by kind of case. The first kind is the most frequent. */
export interface Feature {
  readonly name: string;
  define(placement: Placement): string;
  readonly kinds: Readonly<Record<string, (context: CaseContext) => readonly Statement[]>>;
}

export const quoteIdentifier = (name: string): string => (/^[a-z_]+$/.test(name) ? name : `"${name}"`);

export const qualify = (schema: string, object: string): string => `${quoteIdentifier(schema)}.${object}`;
