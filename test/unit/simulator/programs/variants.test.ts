import { expect, test } from 'vitest';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import * as wrong from '../../../../src/simulator/programs/history/buggy-handlers.ts';
import { checkThenInsertRepository } from '../../../../src/simulator/programs/history/check-then-insert.ts';
import { historyVariants } from '../../../../src/simulator/programs/history/variants.ts';
import { programs } from '../../../../src/simulator/programs/registry.ts';
import { builtInSchemas, unprotectedHistory } from '../../../../src/simulator/programs/schemas.ts';

const inbox = historyVariants[0];

/** How a variant's strategy differs from the correct one. With two differences it would teach two things at once. */
function differences(name: string): unknown {
  const strategy = historyVariants.find((variant) => variant.name === name)?.strategy;
  return Object.fromEntries(
    Object.entries(strategy ?? {}).filter(([key, value]) => value !== inbox?.strategy[key as keyof typeof strategy]),
  );
}

test.each([
  ['inbox', {}, true],
  ['split-inbox-first', { handle: wrong.splitInboxFirst }, false],
  ['split-history-first', { handle: wrong.splitHistoryFirst }, false],
  ['no-inbox', { handle: wrong.noInbox }, false],
  ['check-then-insert', { repository: checkThenInsertRepository }, false],
  ['offset-first', { commitOffset: 'before' }, true],
  ['highest-offset', { checkpoint: 'highest' }, true],
  ['unknown-advances', { commitsPastUnknown: true }, true],
  ['no-rows-is-error', { handle: wrong.noRowsIsError }, true],
  ['save-after-false', { handle: wrong.saveAfterFalse }, true],
  ['rollback-after-commit', { handle: wrong.rollbackAfterCommit }, true],
  ['no-rollback', { handle: wrong.noRollback }, true],
  ['wrapped-error', { handle: wrong.wrappedError }, true],
  ['park-unreadable', { unreadableOutcome: 'rejected' }, true],
])('%s differs from inbox in one thing, and claims the contract or does not', (name, differs, claimsContract) => {
  const variant = historyVariants.find((candidate) => candidate.name === name);
  expect(differences(name)).toEqual(differs);
  expect(variant?.claims).toEqual(claimsContract ? ['repository-contract'] : []);
  expect(variant?.correct).toBe(name === 'inbox' || name === 'park-unreadable');
});

test('only no-inbox has its own schema, which allows a second row', () => {
  expect(historyVariants.flatMap(({ name, schema }) => (schema ? [[name, schema]] : []))).toEqual([
    ['no-inbox', unprotectedHistory],
  ]);
  expect(unprotectedHistory.sql).not.toMatch(/PRIMARY KEY|UNIQUE|REFERENCES/i);
});

test('every variant has a summary in every language, and no two share one', () => {
  const summaries = historyVariants.flatMap(({ summary }) => LANGUAGES.map((language) => summary[language]));
  expect(new Set(summaries.filter((text) => text !== '')).size).toBe(historyVariants.length * LANGUAGES.length);
});

test('the registry offers the variants in their order, with inbox as the default', () => {
  const [history, ...others] = programs;
  expect(others.map(({ name, defaultVariant }) => [name, defaultVariant])).toEqual([
    ['relay', 'after-ack'],
    ['order-service', 'outbox'],
    ['billing', 'charge-once'],
    ['inventory', 'processed-events'],
    ['handler', 'own-handler'],
    ['endpoint', 'own-endpoint'],
    ['poller', 'own-poller'],
  ]);
  expect([history?.name, history?.defaultVariant, history?.variants.map(({ name }) => name)]).toEqual([
    'history',
    'inbox',
    historyVariants.map(({ name }) => name),
  ]);
});

test.each(Object.entries({ ...builtInSchemas, unprotected: unprotectedHistory }))(
  'the schema %s creates the tables that it lists, in that order, and binds only those',
  (_, { sql, tables, bindings }) => {
    expect([...sql.matchAll(/CREATE TABLE (\w+)/g)].map(([, table]) => table)).toEqual(tables);
    expect(bindings.filter(({ table }) => !tables.includes(table))).toEqual([]);
  },
);
