import { expect, test } from 'vitest';
import { validateFile } from '../../../../src/library/scenario/validate-file.ts';
import { fileDocument } from '../../../../src/simulator/report/errors/validation.ts';

function validate(schema: string, fact = 'seats'): string[] {
  const text = `id: seats
databases:
  cinema:
    schema: ${schema}
    roles: { effect: tickets }
invariants:
  - once-per-fact: { table: cinema.tickets, fact: ${fact} }
steps:
  - advance: 1s
`;
  const file = validateFile('seats.yaml', (target) => ({ target, path: target, name: target, text }));
  const errors = fileDocument(file, 'en').diagnostics.filter(({ severity }) => severity === 'error');
  return errors.map(({ line, column, message }) => `${line}:${column} ${message}`);
}

test('validate reports the missing columns of a role and of an invariant', () => {
  expect(validate('CREATE TABLE tickets (booking_id text, seats int)', 'seat')).toMatchInlineSnapshot(`
    [
      "3:3 there is no column "event_id" of tickets (roles); available: booking_id, seats",
      "7:3 there is no column "seat" of tickets (once-per-fact); did you mean seats?",
    ]
  `);
});

test.each([
  'CREATE TABLE tickets (EVENT_ID text, "seats" int)',
  'CREATE TABLE tickets (seats int); ALTER TABLE tickets ADD event_id text',
  'CREATE TABLE base (event_id text); CREATE TABLE tickets (LIKE base, seats int)',
  'CREATE TABLE tickets (event_id text, seats int); CREATE TABLE IF NOT EXISTS tickets (seats int)',
  'CREATE TABLE tickets (seats int); DO $$ BEGIN ALTER TABLE tickets ADD event_id text; END $$',
])('validate accepts %s', (schema) => {
  expect(validate(schema)).toEqual([]);
});
