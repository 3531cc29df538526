import { perRunSetupSteps } from '../database/database-group.ts';
import { multiDatabaseNames } from '../model/database-names.ts';
import type { Service } from '../service-file/service.ts';
import type { Journal } from './journal.ts';
import type { Servers } from './servers.ts';
import type { Supervisor } from './supervisor.ts';

/** Runs the setup steps that are not already applied to the template databases. */
export async function setUp({ instance }: Supervisor, servers: Servers): Promise<void> {
  const { journal, resources } = servers;
  const { postgres } = resources.service;
  for (const step of perRunSetupSteps(resources.service)) {
    journal.connections.clear();
    if (step.kind === 'run') await instance.runSetup(step, resources.signal);
    else await servers.database?.runFiles(step);
  }
  journal.onServiceStart();
  journal.kafkaRequests = 0;
  if (postgres.connects === 'at-start') servers.awaitLogin();
}

/** Returns a database that the service has not logged in to yet, or null. With a single database, the name is empty. */
export function awaitedDatabase(service: Service, { logins, connectedDatabases }: Journal): string | null {
  if (service.postgres.connects !== 'at-start') return null;
  const isAwaited = (name: string) =>
    !connectedDatabases.has(name) && service.processes.some(({ database }) => database === name);
  return multiDatabaseNames(service).find(isAwaited) ?? (logins === 0 ? '' : null);
}
