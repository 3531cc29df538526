import { repeatedSetup } from '../database/database-group.js';
import { severalDatabases } from '../database-names.js';
import type { Service } from '../service-file/service.js';
import type { Journal } from './journal.js';
import type { Servers } from './servers.js';
import type { Supervisor } from './supervisor.js';

/** Runs the setup steps that are not already applied to the template databases. */
export async function setUp({ copy }: Supervisor, servers: Servers): Promise<void> {
  const { journal, resources } = servers;
  const { postgres } = resources.service;
  for (const step of repeatedSetup(resources.service)) {
    if (step.kind === 'run') await copy.runSetup(step, resources.signal);
    else await servers.database?.runFiles(step);
  }
  journal.serviceStarts();
  journal.kafkaRequests = 0;
  if (postgres.connects === 'at-start') servers.awaitLogin();
}

/** Returns a database that the service has not logged in to yet, or null. With a single database, the name is empty. */
export function awaitedDatabase(service: Service, { logins, reached }: Journal): string | null {
  if (service.postgres.connects !== 'at-start') return null;
  const isAwaited = (name: string) => !reached.has(name) && service.processes.some(({ database }) => database === name);
  return severalDatabases(service).find(isAwaited) ?? (logins === 0 ? '' : null);
}
