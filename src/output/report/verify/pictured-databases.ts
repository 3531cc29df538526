// The picture has a server for each database of the service.

import { severalDatabases, splitStatement, splitTable } from '../../../verify/database-names.js';
import type { Service } from '../../../verify/service-file/service.js';

const only = 'PostgreSQL';

export function picturedDatabases(service: Service): readonly string[] {
  const names = severalDatabases(service);
  return names.length > 0 ? names : [only];
}

export function picturedTable(name: string, service: Service): { database: string; table: string } {
  return severalDatabases(service).length > 0 ? splitTable(name) : { database: only, table: name };
}

/** A login, which has no statement, is attributed to the first database. */
export function databaseOfStatement(shape: string | null, service: Service): string {
  return splitStatement(shape ?? '').database ?? picturedDatabases(service)[0] ?? only;
}
