import { header, inLanguage, type Template } from './template.js';

/** Scripted actors publish an outbox row twice, because an ack is lost. */
export const operationsTemplate: Template = (id, language) => {
  const t = inLanguage(language);
  return `\
${header(id, language)}title: ${t('The ack for an outbox event is lost', 'Потерян ack на событие из outbox')}
teaches: ${t('A relay that gets no ack must publish again, so an event can be in the log twice (at-least-once delivery).', 'Не получив ack, паблишер отправляет событие повторно, поэтому оно может оказаться в логе дважды.')}

# ${t('The schema is inline SQL, a ./file.sql next to this file, or the name of a built-in schema.', 'Схема — это SQL, файл ./file.sql рядом со сценарием или имя встроенной схемы.')}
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

# ${t('An actor has no program: it does only what the steps say.', 'У актора нет программы: он делает только то, что написано в шагах.')}
actors:
  service: { database: shop }
  relay: { database: shop }

# ${t('A custom invariant is a query that must return no rows.', 'Свой инвариант — это запрос, который не должен вернуть ни одной строки.')}
invariants:
  - name: nothing-waits
    sql: SELECT event_id FROM outbox WHERE published_at IS NULL
    message: ${t('An outbox row is still unpublished.', 'Строка outbox так и не отправлена.')}

# ${t('A step is one action with optional keys: ask, say, as, fault, expect, ...', 'Шаг — это одно действие и необязательные ключи: ask, say, as, fault, expect, ...')}
steps:
  - service: BEGIN
    say: ${t('The order and the outbox row are written in one transaction.', 'Заказ и строка outbox записаны в одной транзакции.')}
  - service: INSERT INTO orders(id, status) VALUES ('order-1', 'new')
  - service: INSERT INTO outbox(event_id, order_id) VALUES ('event-1', 'order-1')
  - service: COMMIT
    expect: { tag: COMMIT }
  - relay: SELECT event_id, order_id FROM outbox WHERE published_at IS NULL
    # ${t('Saves the result, so that later steps can use ${pending.first.event_id}.', 'Сохраняет результат: в следующих шагах можно писать ${pending.first.event_id}.')}
    as: pending
    expect: { rows: [[event-1, order-1]] }
  - relay:
      produce: { topic: orders.v1, key: "\${pending.first.order_id}", value: { event_id: "\${pending.first.event_id}" } }
    fault: lost-reply
    say: ${t('The broker stored the record, but the relay does not know that.', 'Запись у брокера есть, а паблишер этого не знает.')}
    expect: { client: no-reply, server: done }
  - relay:
      produce: { topic: orders.v1, key: "\${pending.first.order_id}", value: { event_id: "\${pending.first.event_id}" } }
    # ${t('A question to show before the step.', 'Вопрос, который выводится перед шагом.')}
    ask:
      question: ${t('The relay sends it again. How many records will the log hold?', 'Паблишер отправляет его ещё раз. Сколько записей будет в логе?')}
      answers:
        - ${t('One', 'Одна')}
        - ${t('Two', 'Две')}
      right: 2
      because: ${t('The broker stored the first record too.', 'Первую запись брокер тоже сохранил.')}
    say: ${t('The relay sends the same event again.', 'Он отправляет то же событие ещё раз.')}
  - relay: UPDATE outbox SET published_at = now() WHERE event_id = \${pending.first.event_id}
    expect: { count: 1 }

# ${t('The expected state at the end of the run.', 'Ожидаемое состояние в конце сценария.')}
end:
  log:
    orders.v1: { 0: [event-1, event-1] }
  # ${t('The invariants that you expect this scenario to violate; here, none.', 'Инварианты, которые сценарий должен нарушить. Здесь таких нет.')}
  violates: []
`;
};
