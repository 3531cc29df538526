import { Ajv } from 'ajv';
import { expect, test, vi } from 'vitest';
import { traceSchema } from '../../../../src/simulator/json-trace/document-schema.ts';
import { scenarioSchema } from '../../../../src/simulator/scenario/schema.ts';

test.each([
  ['scenario', scenarioSchema()],
  ['trace', traceSchema],
])('Ajv compiles the %s schema with its default checks and no warning', (_, schema) => {
  const log = vi.fn();
  new Ajv({ logger: { log, warn: log, error: log } }).compile(schema);
  expect(log.mock.calls).toEqual([]);
});
