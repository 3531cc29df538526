import type { ProgramVariant } from '../program.ts';
import { unprotectedHistory } from '../schemas.ts';
import * as buggy from './buggy-handlers.ts';
import { checkThenInsertRepository } from './check-then-insert.ts';
import type { ConsumerStrategy } from './consumer.ts';
import { processHistoryOnce } from './process-once.ts';
import { sqlHistoryRepository } from './repository.ts';

type HistoryVariant = Omit<ProgramVariant, 'newMemory' | 'unit'> & { readonly strategy: ConsumerStrategy };

const correctStrategy: ConsumerStrategy = {
  handle: processHistoryOnce,
  repository: sqlHistoryRepository,
  unreadableOutcome: 'unknown',
  commitOffset: 'after',
  checkpoint: 'contiguous',
  commitsPastUnknown: false,
};
const contractClaims = ['repository-contract'] as const;

export const historyVariants: readonly HistoryVariant[] = [
  {
    name: 'inbox',
    correct: true,
    summary: {
      en: 'saves the event id with the row to deduplicate, then commits the offset',
      ru: 'сохраняет строку вместе с id события, чтобы отсеять дубль, потом коммитит offset',
    },
    strategy: correctStrategy,
    claims: contractClaims,
  },
  {
    name: 'split-inbox-first',
    correct: false,
    summary: {
      en: 'commits the inbox row first, then the history row in a second transaction',
      ru: 'сначала коммитит запись в inbox, затем строку истории второй транзакцией',
    },
    strategy: { ...correctStrategy, handle: buggy.splitInboxFirst },
    claims: [],
    sends: { begin: 2, commit: 2 },
  },
  {
    name: 'split-history-first',
    correct: false,
    summary: {
      en: 'writes the history row before the inbox row, in its own transaction',
      ru: 'пишет историю отдельной транзакцией раньше записи в inbox',
    },
    strategy: { ...correctStrategy, handle: buggy.splitHistoryFirst },
    claims: [],
    sends: { begin: 2, commit: 2 },
  },
  {
    name: 'no-inbox',
    correct: false,
    summary: {
      en: 'has no inbox, so every delivery adds a row',
      ru: 'работает без inbox: каждая доставка добавляет строку',
    },
    strategy: { ...correctStrategy, handle: buggy.noInbox },
    claims: [],
    sends: { tryInbox: 0 },
    schema: unprotectedHistory,
  },
  {
    name: 'check-then-insert',
    correct: false,
    summary: {
      en: 'checks for the inbox row with a SELECT, then inserts it',
      ru: 'ищет запись в inbox через SELECT, а потом вставляет её',
    },
    strategy: { ...correctStrategy, repository: checkThenInsertRepository },
    claims: [],
    sends: { sql: 1 },
  },
  {
    name: 'offset-first',
    correct: false,
    summary: {
      en: 'commits the offset before it stores the event',
      ru: 'коммитит offset до записи в базу',
    },
    strategy: { ...correctStrategy, commitOffset: 'before' },
    claims: contractClaims,
  },
  {
    name: 'highest-offset',
    correct: false,
    summary: {
      en: 'commits the offset after the last processed record, even if an earlier outcome is unknown',
      ru: 'коммитит offset по последней обработанной записи, даже если результат более ранней неизвестен',
    },
    strategy: { ...correctStrategy, checkpoint: 'highest' },
    claims: contractClaims,
  },
  {
    name: 'unknown-advances',
    correct: false,
    summary: {
      en: 'treats an unknown outcome as success and commits the offset',
      ru: 'считает неизвестный результат успехом и коммитит offset',
    },
    strategy: { ...correctStrategy, commitsPastUnknown: true },
    claims: contractClaims,
  },
  {
    name: 'no-rows-is-error',
    correct: false,
    summary: {
      en: 'treats "no rows" from tryInbox as an error',
      ru: 'считает пустой ответ tryInbox ошибкой',
    },
    strategy: { ...correctStrategy, handle: buggy.noRowsIsError },
    claims: contractClaims,
  },
  {
    name: 'save-after-false',
    correct: false,
    summary: {
      en: 'saves the history row even if the inbox row already exists',
      ru: 'пишет строку истории, даже если запись в inbox уже есть',
    },
    strategy: { ...correctStrategy, handle: buggy.saveAfterFalse },
    claims: contractClaims,
  },
  {
    name: 'rollback-after-commit',
    correct: false,
    summary: {
      en: 'always calls rollback, even after a successful commit',
      ru: 'всегда вызывает rollback, даже после успешного commit',
    },
    strategy: { ...correctStrategy, handle: buggy.rollbackAfterCommit },
    claims: contractClaims,
  },
  {
    name: 'no-rollback',
    correct: false,
    summary: {
      en: 'never calls rollback, so a duplicate leaves the transaction open',
      ru: 'не вызывает rollback, и после дубля транзакция остаётся открытой',
    },
    strategy: { ...correctStrategy, handle: buggy.noRollback },
    claims: contractClaims,
    sends: { rollback: 0 },
  },
  {
    name: 'wrapped-error',
    correct: false,
    summary: {
      en: 'wraps the repository error instead of returning it unchanged',
      ru: 'оборачивает ошибку репозитория, а не возвращает её как есть',
    },
    strategy: { ...correctStrategy, handle: buggy.wrappedError },
    claims: contractClaims,
  },
  {
    name: 'park-unreadable',
    correct: true,
    summary: {
      en: "works like inbox, but sends an unreadable record to the group's dead-letter topic, if there is one",
      ru: 'работает как inbox, а нечитаемую запись отправляет в DLQ, если у группы задан dead-letter',
    },
    strategy: { ...correctStrategy, unreadableOutcome: 'rejected' },
    claims: contractClaims,
    sends: { produce: 1 },
  },
];
