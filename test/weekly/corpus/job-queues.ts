// One model-written service on four PostgreSQL job queues: correct, and with a job that swallows its send error.

import type { TestedService } from './services.ts';

const source = 'test/weekly/corpus/job-queues';

const river: TestedService = {
  source,
  files: ['go.mod', 'go.sum', 'river.go', 'schema.sql', 'service.yaml'],
  build: 'go build -o bin/river',
  findings: [],
};

const gue = (...edits: NonNullable<TestedService['edits']>): TestedService => ({
  source,
  files: ['go.mod', 'go.sum', 'gue/main.go', 'gue/jobs.sql', 'schema.sql', 'service.yaml'],
  edits: [{ file: 'service.yaml', from: './bin/river', to: './bin/gue' }, ...edits],
  build: 'cat gue/jobs.sql >> schema.sql && go build -o bin/gue ./gue',
  findings: [],
});

const onNode = (queue: string, ...edits: NonNullable<TestedService['edits']>): TestedService => ({
  source,
  files: ['package.json', 'shop.mjs', `${queue}.mjs`, 'schema.sql', 'service.yaml'],
  edits: [{ file: 'service.yaml', from: './bin/river', to: `node ${queue}.mjs` }, ...edits],
  build: 'npm install --silent',
  findings: [],
});

const withSetting = (queue: string, setting: string) =>
  onNode(queue, { file: `${queue}.mjs`, from: '({ connectionString', to: `({ ${setting}, connectionString` });

/** A worker that cannot mark its job as done exits, and its pool does not replace it. */
const workerExits = '{ is: needs-restart, origin: graphile_worker._private_jobs, after: error }';
const graphile = withSetting('graphile-worker', 'minResetLockedInterval: 2000, maxResetLockedInterval: 2000');

export const withKnownBug = (service: TestedService, item: string): TestedService => ({
  ...service,
  edits: (service.edits ?? []).map((edit) =>
    edit.file === 'service.yaml' ? { ...edit, to: `${edit.to}\nknown:\n  - ${item}` } : edit,
  ),
});

const swallow = { file: 'shop.mjs', from: 'messages });', to: 'messages }).catch(console.error);' };
const send = 'writer.WriteMessages(ctx, message)';
const swallowInGo = (file: string) => ({ file, from: `return ${send}`, to: `log.Print(${send})\n\t\treturn nil` });
const losesEvent = { flags: ['--replay', '4d'], findings: ['Half done'] };

export const jobQueues: Readonly<Record<string, TestedService>> = {
  river,
  'river-swallows': { ...river, ...losesEvent, flags: ['--replay', 'error'], edits: [swallowInGo('river.go')] },
  gue: gue(),
  'gue-swallows': { ...gue(swallowInGo('gue/main.go')), ...losesEvent, flags: ['--replay', '3d'] },
  'pg-boss': withSetting('pg-boss', 'maintenanceIntervalSeconds: 2'),
  // Each abandoned job waits two minutes for the sweeper, whose own write fails in 3d+1d.
  'pg-boss-defaults': { ...onNode('pg-boss'), flags: ['--replay', '2a,2c,4d,3d+1d'] },
  'pg-boss-swallows': { ...onNode('pg-boss', swallow), ...losesEvent },
  graphile: withKnownBug(graphile, workerExits),
  'graphile-swallows': { ...onNode('graphile-worker', swallow), ...losesEvent },
};
