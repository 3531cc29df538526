// One model-written, correct service on four libraries: a request enqueues a job, which charges the order at a bank.

import { withKnownBug } from './job-queues.ts';
import type { TestedService } from './services.ts';

const charging = (run: string | null, files: string[], build: string): TestedService => ({
  source: 'test/weekly/corpus/charges',
  files: ['schema.sql', 'service.yaml', ...files],
  edits: run ? [{ file: 'service.yaml', from: 'node outbox.mjs', to: run }] : [],
  build,
  findings: [],
});

const onPython = (file: string) =>
  charging(
    `.venv/bin/python ${file}`,
    [file, 'requirements.txt'],
    'python3 -m venv .venv && .venv/bin/pip install -q -r requirements.txt',
  );

export const charges: Readonly<Record<string, TestedService>> = {
  // If the reply to a claim is lost, the job stays with a live worker that does not know about it.
  chancy: withKnownBug(
    onPython('on_chancy.py'),
    '{ is: needs-restart, in: [bank, chancy_jobs, orders], pending: chancy_jobs, after: error }',
  ),
  pq: onPython('on_pq.py'),
  'pg-transactional-outbox': charging(
    null,
    ['package.json', 'outbox.mjs'],
    'npm install --silent && node outbox.mjs schema >> schema.sql',
  ),
  'db-scheduler': charging(
    "java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '.:lib/*' Charges",
    ['pom.xml', 'Charges.java', 'tasks.sql'],
    "cat tasks.sql >> schema.sql && mvn -q -B dependency:copy-dependencies -DoutputDirectory=lib && javac -cp 'lib/*' Charges.java",
  ),
};
