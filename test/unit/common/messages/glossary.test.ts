import { expect, test } from 'vitest';
import { LANGUAGES, type Language } from '../../../../src/common/model/text.ts';
import { findTerms } from '../../../../src/explain/terms.ts';
import { GLOSSARY_TERMS, glossaries, termsInSentence } from '../../../../src/simulator/messages/glossary.ts';

function found(sentence: string, language: Language): string[] {
  return termsInSentence(sentence, language).map(({ term, start, end }) => `${sentence.slice(start, end)}: ${term}`);
}

test.each<[Language, string, string[]]>([
  ['en', "Two records carry the consumer's event.", ['records: record', 'consumer: consumer', 'event: event']],
  ['en', 'It commits offset 1, not offset 0.', ['commits offset: committed offset', 'offset: offset']],
  ['en', 'A commit marker is no marker.', ['commit marker: transaction marker', 'marker: marker']],
  [
    'en',
    'The last stable\noffset of a consumer group',
    ['last stable\noffset: last stable offset', 'consumer group: consumer group'],
  ],
  ['en', 'COMMIT fails, so SELECT sees no marker.', ['COMMIT: commit', 'marker: marker']],
  ['en', 'INSERT INTO inbox (event) VALUES (1). The inbox has it.', ['inbox: inbox']],
  ['en', 'With read_committed: wait.', ['read_committed: read_committed']],
  ['en', 'relay runs confirm → position 1.', ['relay: relay', 'position: confirmed position']],
  [
    'en',
    'The slot keeps its position. A crash loses the position in memory.',
    ['slot: replication slot', 'position: confirmed position', 'position: position'],
  ],
  [
    'en',
    'CDC reads the write-ahead log up to a WAL position',
    ['CDC: cdc', 'write-ahead log: wal', 'WAL position: wal'],
  ],
  ['ru', 'relay выполняет confirm → позиция 1.', ['relay: relay', 'позиция: confirmed position']],
  ['ru', 'Он подтверждает позицию после ack', ['позицию: confirmed position', 'ack: ack']],
  ['ru', 'Из слота репликации, с этой позиции в WAL', ['слота репликации: replication slot', 'позиции в WAL: wal']],
  ['ru', 'О событиях в двух записях партиции', ['событиях: event', 'записях: record', 'партиции: partition']],
  ['ru', 'С закоммиченного offset, а не с позиции', ['закоммиченного offset: committed offset', 'позиции: position']],
  [
    'ru',
    'При двойной записи нет маркера транзакции',
    ['двойной записи: dual write', 'маркера транзакции: transaction marker'],
  ],
  ['ru', 'Запись в inbox и запись в логе', ['inbox: inbox', 'запись: record', 'логе: log']],
  ['ru', 'запись в Kafka, accounts не проходит целый час', ['Kafka: kafka']],
  ['ru', 'Что станет с этой записью в Kafka?', ['записью: record', 'Kafka: kafka']],
  ['ru', 'Двойная запись в базу и брокер', ['Двойная запись: dual write', 'брокер: broker']],
  ['ru', 'DELETE FROM inbox удаляет маркеры', ['маркеры: marker']],
])('%s: finds the terms in %j', (language, sentence, terms) => {
  expect(found(sentence, language)).toEqual(terms);
});

test.each<[Language, string]>([
  ['en', 'event_id, tryInbox, history.inbox, no-inbox, event-ticket-900, auto.offset.reset, commit() and --topic'],
  ['en', 'SELECT event FROM outbox WHERE topic = 1; GROUP BY 1 OFFSET 2'],
  ['en', 'eventual `inbox` logic with replica lag'],
  ['en', 'The history service records each ticket change'],
  ['ru', 'любая запись или вызов, до записи в базу, при записи'],
  ['ru', 'Сбой между двумя записями. Посмотрите на две записи, которые делает shop.'],
  ['ru', 'Записать логику на стороне записи и сгруппировать'],
])('%s: finds none in %j', (language, sentence) => {
  expect(found(sentence, language)).toEqual([]);
});

test.each(LANGUAGES)(
  '%s: every term is found by name, has a short definition, and opens its explain entry',
  (language) => {
    for (const term of GLOSSARY_TERMS) {
      const { name, text } = glossaries[language][term];
      expect(found(name, language)).toEqual([`${name}: ${term}`]);
      expect(text.length, term).toBeLessThanOrEqual(180);
      expect(findTerms(term, language)[0]?.paragraphs[0]).toBe(text);
    }
  },
);
