import PgBoss from 'pg-boss';
import { connectionString, publish, serve } from './shop.mjs';

const boss = new PgBoss({ connectionString });
boss.on('error', console.error);
await boss.start();
await boss.createQueue('publish');
await boss.work('publish', ([job]) => publish(job.data));
serve((client, event) => boss.send('publish', event, { db: { executeSql: client.query.bind(client) } }));
