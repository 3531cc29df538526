import { expect, test } from 'vitest';
import { CannotVerify, type ServerName, type SetupError } from '../../../../src/verify/model/setup-error.ts';
import { setupErrorDetails } from '../../../../src/verify/report/setup-error.ts';
import { ReportView } from '../../../../src/verify/report/view.ts';
import { ofFile, service } from '../../../support/verify/result-fixtures.ts';

const exits: SetupError = { kind: 'exits', process: 'api', status: 'exit 1' };
const setupFails: SetupError = { kind: 'setup-failed', step: './bin/migrate', detail: 'exit 1' };
const missingFile = 'open /app/migrations/1.sql: no such file or directory';

function advise(setupError: SetupError, log: string[], connectedTo: ServerName[], subject = ofFile): string {
  const lines = setupErrorDetails(new CannotVerify(setupError, log, connectedTo), new ReportView(subject, 'en'));
  return lines.join(' ').replace(/\s+/g, ' ');
}

test.each<[SetupError, string[], ServerName[], string]>([
  [exits, ['kafka config loaded', missingFile], ['postgres'], 'Dockerfile'],
  [exits, ['open /app/kafka.yaml: no such file or directory'], ['postgres'], 'Dockerfile'],
  [exits, ['kafka: invalid replication factor'], ['postgres', 'kafka'], 'connected to PostgreSQL and Kafka'],
  [setupFails, [missingFile], ['postgres'], 'Dockerfile'],
  [setupFails, ['invalid replication factor'], ['kafka'], 'connected to Kafka'],
])('a command that connected gets no advice about addresses: %#', (setupError, log, connectedTo, expected) => {
  const text = advise(setupError, log, connectedTo);
  expect(text).toContain(expected);
  expect(text).not.toMatch(/DATABASE_URL|YOUR_DB_VARIABLE|YOUR_KAFKA_VARIABLE/);
});

test.each<[string, ServerName, string]>([
  ['dial tcp 127.0.0.1:9092: connection refused', 'postgres', '${kafka.brokers}'],
  ['SHOP_BROKERS is required', 'postgres', '${kafka.brokers}'],
  ['SHOP_DB_URL is required', 'kafka', '${postgres.url}'],
  ['dial tcp 127.0.0.1:6379: connection refused', 'postgres', 'Redis'],
])('a process that logs "%s" after it connected to %s gets advice about the other server', (line, server, expected) => {
  expect(advise(exits, [line], [server])).toContain(expected);
});

test("advice does not follow from another process's log", () => {
  const processes = ['api', 'relay'].map((name) => ({ ...service.processes[0]!, name }));
  const log = [`api: ${missingFile}`, 'relay: dial tcp 127.0.0.1:8080: connection refused'];
  expect(advise(exits, log, ['postgres'], { ...ofFile, service: { ...service, processes } })).toContain('Dockerfile');
});
