// The picture has a server for each database of the service.

import { multiDatabaseNames, splitStatement, splitTable } from '../model/database-names.ts';
import type { Service } from '../service-file/service.ts';

const defaultName = 'PostgreSQL';

export function picturedDatabases(service: Service): readonly string[] {
  const names = multiDatabaseNames(service);
  return names.length > 0 ? names : [defaultName];
}

export function picturedTable(name: string, service: Service): { database: string; table: string } {
  return multiDatabaseNames(service).length > 0 ? splitTable(name) : { database: defaultName, table: name };
}

/** Returns the database that a statement targets. A login has no statement and is attributed to the first database. */
export function databaseOfStatement(shape: string | null, service: Service): string {
  const [firstDatabase = defaultName] = picturedDatabases(service);
  return splitStatement(shape ?? '').database ?? firstDatabase;
}
