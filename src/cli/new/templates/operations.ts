import { header, inLanguage, type Template } from './template.ts';

/** Scripted actors publish an outbox row twice, because an ack is lost. */
export const operationsTemplate: Template = (id, language) => {
  const t = inLanguage(language);
  return `\
${header(id, language)}title: ${t({ en: 'The ack for an outbox event is lost', ru: 'Потерян ack на событие из outbox' })}
teaches: ${t({ en: 'A relay that gets no ack must publish again, so an event can be in the log twice (at-least-once delivery).', ru: 'Не получив ack, паблишер отправляет событие повторно, поэтому оно может оказаться в логе дважды.' })}

# ${t({ en: 'The schema is inline SQL, a ./file.sql next to this file, or the name of a built-in schema.', ru: 'Схема — это SQL, файл ./file.sql рядом со сценарием или имя встроенной схемы.' })}
databases:
  shop:
    schema: |
      CREATE TABLE orders(id text PRIMARY KEY, status text NOT NULL);
      CREATE TABLE outbox(
        event_id text PRIMARY KEY,
        order_id text NOT NULL REFERENCES orders(id),
        published_at timestamptz
      );
topics:
  orders.v1: { partitions: 1 }

# ${t({ en: 'An actor has no program: it does only what the steps say.', ru: 'У актора нет программы: он делает только то, что написано в шагах.' })}
actors:
  service: { database: shop }
  relay: { database: shop }

# ${t({ en: 'A custom invariant is a query that must return no rows.', ru: 'Свой инвариант — это запрос, который не должен вернуть ни одной строки.' })}
invariants:
  - name: nothing-waits
    sql: SELECT event_id FROM outbox WHERE published_at IS NULL
    message: ${t({ en: 'An outbox row is still unpublished.', ru: 'Строка outbox так и не отправлена.' })}

# ${t({ en: 'A step is one action with optional keys: ask, say, as, fault, expect, ...', ru: 'Шаг — это одно действие и необязательные ключи: ask, say, as, fault, expect, ...' })}
steps:
  - service: BEGIN
    say: ${t({ en: 'The order and the outbox row are written in one transaction.', ru: 'Заказ и строка outbox записаны в одной транзакции.' })}
  - service: INSERT INTO orders(id, status) VALUES ('order-1', 'new')
  - service: INSERT INTO outbox(event_id, order_id) VALUES ('event-1', 'order-1')
  - service: COMMIT
    expect: { tag: COMMIT }
  - relay: SELECT event_id, order_id FROM outbox WHERE published_at IS NULL
    # ${t({ en: 'Saves the result, so that later steps can use ${pending.first.event_id}.', ru: 'Сохраняет результат: в следующих шагах можно писать ${pending.first.event_id}.' })}
    as: pending
    expect: { rows: [[event-1, order-1]] }
  - relay:
      produce: { topic: orders.v1, key: "\${pending.first.order_id}", value: { event_id: "\${pending.first.event_id}" } }
    # ${t({ en: 'Without "retries: fail", the Kafka client would retry, and the relay would notice nothing.', ru: 'Без "retries: fail" клиент Kafka сам сделал бы ретрай, и relay ничего бы не заметил.' })}
    fault: { kind: lost-reply, retries: fail }
    say: ${t({ en: 'The broker stored the record, but the relay does not know that.', ru: 'Запись у брокера есть, а паблишер этого не знает.' })}
    expect: { client: no-reply, server: done }
  - relay:
      produce: { topic: orders.v1, key: "\${pending.first.order_id}", value: { event_id: "\${pending.first.event_id}" } }
    # ${t({ en: 'A question to show before the step.', ru: 'Вопрос, который выводится перед шагом.' })}
    ask:
      question: ${t({ en: 'The relay sends it again. How many records will the log hold?', ru: 'Паблишер отправляет его ещё раз. Сколько записей будет в логе?' })}
      answers:
        - ${t({ en: 'One', ru: 'Одна' })}
        - ${t({ en: 'Two', ru: 'Две' })}
      right: 2
      because: ${t({ en: 'The broker stored the first record too.', ru: 'Первую запись брокер тоже сохранил.' })}
    say: ${t({ en: 'The relay sends the same event again.', ru: 'Он отправляет то же событие ещё раз.' })}
  - relay: UPDATE outbox SET published_at = now() WHERE event_id = \${pending.first.event_id}
    expect: { count: 1 }

# ${t({ en: 'The expected state at the end of the run.', ru: 'Ожидаемое состояние в конце сценария.' })}
end:
  log:
    orders.v1: { 0: [event-1, event-1] }
  # ${t({ en: 'The invariants that you expect this scenario to violate; here, none.', ru: 'Инварианты, которые сценарий должен нарушить. Здесь таких нет.' })}
  violates: []
`;
};
