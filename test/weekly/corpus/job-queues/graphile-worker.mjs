import { run } from 'graphile-worker';
import { connectionString, publish, serve } from './shop.mjs';

const runner = await run({ connectionString, taskList: { publish } });
serve((client, event) => client.query("SELECT graphile_worker.add_job('publish', $1)", [event]));
await runner.promise;
process.exit();
