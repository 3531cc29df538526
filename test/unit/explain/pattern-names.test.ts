import { describe, expect, test } from 'vitest';
import { LANGUAGES } from '../../../src/common/model/text.ts';
import { collectLessonTexts } from '../../../src/explain/lesson-search.ts';
import { findMeanings } from '../../../src/explain/meanings.ts';
import { bundledScenario } from '../../support/bundled.ts';
import { cli } from '../../support/cli.ts';

describe.each([
  ['at-least-once delivery', 'хотя бы один раз', 'at-least-once'],
  ['at-most-once delivery', 'не более одного раза', 'at-most-once'],
  ['exactly-once semantics', 'семантика exactly-once', 'exactly-once'],
  ['idempotent consumer', 'идемпотентный консьюмер', 'idempotent-consumer'],
  ['deduplication', 'дедупликация', 'deduplication'],
  ['deduplication key', 'ключ дедупликации', 'dedup-key'],
  ['transactional inbox', 'транзакционный inbox', 'transactional-inbox'],
  ['transactional outbox', 'транзакционный outbox', 'transactional-outbox'],
  ['dual write', 'двойная запись', 'dual-write'],
  ['idempotency key', 'ключ идемпотентности', 'idempotency-key'],
  ['ambiguous commit', 'неизвестный результат коммита', 'ambiguous-commit'],
  ['poison message', 'ядовитое сообщение', 'poison-record'],
  ['dead-letter queue', 'очередь недоставленных сообщений', 'dead-letter-topic'],
  ['head-of-line blocking', 'блокировка начала очереди', 'head-of-line-blocking'],
  ['check-then-act race', 'гонка check-then-act', 'check-then-act-race'],
  ['lost update', 'потерянное обновление', 'lost-update'],
  ['fencing', 'фенсинг', 'fencing'],
  ['change data capture', 'захват изменений данных', 'cdc'],
  ['polling publisher', 'опрос outbox', 'polling-publisher'],
  ['sequence gap', 'пропуск в sequence', 'sequence-gap'],
  ['fire-and-forget', 'отправил и забыл', 'fire-and-forget'],
  ['replication lag', 'лаг репликации', 'replication-lag'],
])('%s', (english, russian, term) => {
  test.each(LANGUAGES)('is found with spaces, with hyphens and by its Russian name (%s)', (language) => {
    for (const typed of [english, english.replaceAll('-', ' '), english.replaceAll(' ', '-'), russian]) {
      expect(findMeanings(typed, language)[0]?.name, typed).toBe(term);
    }
  });

  test('is named in the lesson that explain suggests', () => {
    const lesson = bundledScenario(findMeanings(english, 'en')[0]?.shownBy ?? '');
    expect(collectLessonTexts(lesson).join('\n').toLowerCase()).toContain(english);
  });
});

test.each(['fault injection', 'fault-injection', 'внедрение сбоев'])(
  'explain %s works without quotes',
  async (typed) => {
    expect((await cli(['explain', ...typed.split(' '), '--lang', 'en'])).out).toMatch(/^fault injection · term\n/);
  },
);
