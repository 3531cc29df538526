// Prints the schema of pg-boss, with one queue and one job.

import PgBoss from 'pg-boss';

process.stdout.write(`${PgBoss.getConstructionPlans()};
SELECT pgboss.create_queue('emails', '{"policy": "standard"}');
INSERT INTO pgboss.job (name, expire_in) VALUES ('emails', '10 seconds');
`);
