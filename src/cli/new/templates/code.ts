import { header, inLanguage, type Template } from './template.ts';

/** An inline handler that stores a payment twice, and its fix in a second branch. */
export const codeTemplate: Template = (id, language) => {
  const t = inLanguage(language);
  return `\
${header(id, language)}title: ${t({ en: 'A consumer crashes before its offset commit', ru: 'Консьюмер падает до коммита offset' })}
teaches: ${t({ en: 'Any record can arrive twice. Store its id in the transaction that does the work.', ru: 'Любая запись может прийти дважды. Сохраняйте её id в одной транзакции с работой.' })}

databases:
  shop:
    schema: |
      CREATE TABLE payments (event_id text, amount integer);
      CREATE TABLE inbox (event_id text PRIMARY KEY);
topics:
  orders: { partitions: 1 }
events:
  order-1: { topic: orders, value: { event_id: order-1, amount: 500 } }
groups:
  billing: { topic: orders, reset: earliest }

# ${t({ en: 'A handler runs its code for each record, an endpoint for each request, and a poller in a loop.', ru: 'handler выполняет код для каждой записи, endpoint — для каждого запроса, poller — в цикле.' })}
processes:
  billing:
    program: handler
    database: shop
    group: billing
    # ${t({ en: 'SQL and a few commands. :name is a field of the record.', ru: 'SQL и несколько команд. :name — поле записи.' })}
    code: |
      INSERT INTO payments VALUES (:event_id, :amount)
      commit offset

# ${t({ en: 'Each order must have exactly one payment.', ru: 'На каждый заказ должен быть ровно один платёж.' })}
invariants:
  - once-per-fact: { table: shop.payments, fact: event_id, topic: orders }

# ${t({ en: 'Besides faults, explore tests duplicates, races, pauses, outages, replay and a backlog.', ru: 'Кроме сбоев, explore проверит дубликаты, гонки, паузы, долгие отказы, повторное чтение и очередь.' })}
survives: all

# ${t({ en: 'These steps show one failure. To try all the others:', ru: 'Эти шаги показывают один сбой. Перебрать остальные:' })} inbox-sim explore ./${id}.yaml
steps:
  - publisher: { produce: order-1 }
  - run: billing
    fault: { commit-offset: crash-before }
  - start: billing
  - run: { until: idle }

# ${t({ en: 'Each branch runs the steps from the start, and may replace the code.', ru: 'Каждая ветка выполняет шаги с начала и может заменить код.' })}
branches:
  bug:
    end: { violates: [once-per-fact] }
  fix:
    always-shown: true
    processes:
      billing:
        code: |
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            INSERT INTO payments VALUES (:event_id, :amount)
          end
          COMMIT
          commit offset
    end:
      tables: { shop.payments: [[order-1, 500]] }
      violates: []
`;
};
