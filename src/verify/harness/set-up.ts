import type { Servers } from './servers.js';
import type { Supervisor } from './supervisor.js';

/** A command may prepare more than the database, so every run repeats the setup from the first command on. */
export async function setUp({ copy }: Supervisor, servers: Servers): Promise<void> {
  const { journal, resources } = servers;
  const { setup, postgres } = resources.service;
  const firstCommand = setup.findIndex(({ kind }) => kind === 'run');
  for (const step of firstCommand < 0 ? [] : setup.slice(firstCommand)) {
    if (step.kind === 'run') await copy.runSetup(step, resources.signal);
    else await servers.database?.runFiles(step.files);
  }
  journal.serviceStarts();
  journal.kafkaRequests = 0;
  if (postgres.connects === 'at-start') servers.awaitLogin();
}
