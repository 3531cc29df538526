import { expect, test } from 'vitest';
import { LANGUAGES } from '../../../src/common/model/text.ts';
import { renderTerms } from '../../../src/explain/explain.ts';
import { findTerms } from '../../../src/explain/terms.ts';

test.each([
  ['OutcomeApplied', 'applied'],
  ['OutcomeAlreadyApplied', 'already-applied'],
  ['OutcomeUnknown', 'unknown'],
  ['ErrNoRows', 'ErrNoRows'],
  ['sql.ErrNoRows', 'ErrNoRows'],
  ['sql.Tx', 'transaction'],
  ['Commit()', 'commit'],
  ['tryInbox', 'TryInbox'],
  ['SaveHistory', 'SaveHistory'],
  ['ProcessHistoryOnce', 'ProcessHistoryOnce'],
  ['on conflict do nothing', 'ON CONFLICT'],
  ['PRIMARY KEY', 'unique-constraint'],
  ['event_id', 'event_id'],
  ['published_at', 'published_at'],
  ['Debezium', 'debezium'],
  ['WAL', 'wal'],
  ['change-data-capture', 'cdc'],
  ['phantom event', 'phantom-event'],
  ['фантомное событие', 'phantom-event'],
  ['источник истины', 'source-of-truth'],
  ['внешний ключ', 'foreign-key'],
  ['атомарность', 'transaction'],
  ['консюмер', 'consumer'],
  ['консьюмер', 'consumer'],
  ['ветка', 'branch'],
  ['ретрай', 'retry'],
  ['poison', 'poison-record'],
  ['ядовитые записи', 'poison-record'],
  ['dlq', 'dead-letter-topic'],
  ['dead letter', 'dead-letter-topic'],
  ['retry-топики', 'retry-topic'],
  ['ребаланс', 'rebalance'],
  ['ребалансировку', 'rebalance'],
  ['exactly once', 'exactly-once'],
  ['ровно один раз', 'exactly-once'],
])('"%s" finds %s and a scenario that shows it', (typed, name) => {
  for (const language of LANGUAGES) {
    expect(findTerms(typed, language)).toMatchObject([{ name, shownBy: expect.any(String) }]);
  }
});

test.each(['OutcomeApplied', 'OutcomeAlreadyApplied', 'OutcomeUnknown', 'ErrNoRows', 'Debezium'])(
  'the explanation of %s has that name in it',
  (name) => {
    for (const language of LANGUAGES) expect(renderTerms(findTerms(name, language), language, 80)).toContain(name);
  },
);

test('"батч" finds the term before the option with the same name', () => {
  expect(findTerms('батч', 'ru')).toMatchObject([{ kind: 'word', name: 'batch' }, { kind: 'program-option' }]);
});

test('the column event_id and the option event-id are different terms', () => {
  expect(findTerms('event-id', 'en')).toMatchObject([{ kind: 'program-option' }]);
});
