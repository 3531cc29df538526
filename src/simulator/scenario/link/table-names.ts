import { findDefinedTables } from '../../../servers/postgres/sql/defined-tables.ts';

export interface TableNames {
  /** Null if they cannot be determined without running the schema. */
  readonly tables: readonly string[] | null;
  /** Converts `schema.table` to the name that the table has in a run, which omits an unneeded schema. */
  shownName(written: string): string;
}

export function tableNamerFor(definition: string): TableNames['shownName'] {
  let bareNames: Map<string, string> | undefined;
  return (written) => {
    if (!written.includes('.')) return written;
    bareNames ??= new Map(findDefinedTables(definition).tables.map(({ schema, name }) => [`${schema}.${name}`, name]));
    return bareNames.get(written) ?? written.replace(/^public\./, '');
  };
}
