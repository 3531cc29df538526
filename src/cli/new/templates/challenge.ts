import { inLanguage, type Template, yamlId } from './template.ts';

type Translate = ReturnType<typeof inLanguage>;

/** A fix challenge on a custom schema. docs/guide/06-challenges.md walks through it. */
export const challengeTemplate: Template = (id, language) => {
  const t = inLanguage(language);
  return `\
# ${t({ en: 'Play: ', ru: 'Решить задачу:    ' })}  inbox-sim run ./${id}.yaml
# ${t({ en: 'Test: ', ru: 'Проверить задачу: ' })}  inbox-sim test ./${id}.yaml
# ${t({ en: 'Grade:', ru: 'Проверить решение:' })}  inbox-sim run ./${id}.yaml --solution answer.yaml
id: ${yamlId(id)}
# ${t({ en: 'You can write a text in both languages: {en: ..., ru: ...}', ru: 'Текст можно написать на двух языках: {en: ..., ru: ...}' })}
title: ${t({ en: 'Bonus points, exactly once', ru: 'Бонусы ровно один раз' })}
# ${t({ en: 'Shown after any win.', ru: 'Показывается после любого верного решения.' })}
teaches: ${t({ en: 'Kafka can deliver a record again, so a consumer must be idempotent.', ru: 'Kafka может доставить запись повторно, поэтому консьюмер должен быть идемпотентным.' })}

# ${t({ en: 'Besides crashes and lost replies: duplicates, races, pauses, outages, a replay and a backlog.', ru: 'Кроме падений и потерянных ответов: дубли, гонки, паузы, долгие отказы, повторная доставка и очередь.' })}
survives: all

${renderSetup(t)}
${renderChecks(t)}
${renderTask(t)}
${renderTestSolutions(t)}`;
};

const renderSetup = (t: Translate) => `\
# ${t({ en: 'The starter schema and code, with the bug.', ru: 'Исходные схема и код, с багом.' })}
databases:
  loyalty:
    schema: |
      CREATE TABLE bonuses (event_id text, customer text, points integer);
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE accounts (customer text PRIMARY KEY, balance integer);
      INSERT INTO accounts VALUES ('Anna', 100), ('Vera', 100);
topics:
  purchases: { partitions: 1, event-id: value.event_id }
groups:
  loyalty: { topic: purchases, reset: earliest }
processes:
  loyalty:
    program: handler
    database: loyalty
    group: loyalty
    code: |
      INSERT INTO bonuses VALUES (:event_id, :customer, :points)
      UPDATE accounts SET balance = balance + :points WHERE customer = :customer
      commit offset
`;

const renderChecks = (t: Translate) => `\
# ${t({ en: 'A solution wins if these invariants hold in every run.', ru: 'Решение верное, если эти инварианты выполняются в каждом прогоне.' })}
invariants:
  - once-per-fact:
      name: one-bonus-per-purchase
      table: loyalty.bonuses
      fact: [event_id, customer, points]
      topic: purchases
  - counter-matches-events:
      name: correct-balance
      counter: loyalty.accounts.balance
      key: customer
      topic: purchases
      add: points
  - drained
  # ${t({ en: 'Your own rule: a query that must return no rows.', ru: 'Ваше правило: запрос, который не должен возвращать строк.' })}
  - name: one-account-per-customer
    sql: SELECT customer FROM accounts GROUP BY customer HAVING count(*) > 1
    message: ${t({ en: 'A customer has more than one account.', ru: 'У клиента больше одного счёта.' })}

# ${t({ en: 'Each branch is one input. The later ones rule out shortcuts.', ru: 'Каждая ветка — отдельный набор входных данных. Все, кроме первой, отсекают обходные пути.' })}
events:
  anna: { topic: purchases, value: { event_id: purchase-1, customer: Anna, points: 50 } }
  vera-7: { topic: purchases, value: { event_id: purchase-7, customer: Vera, points: 20 } }
  vera-1: { topic: purchases, value: { event_id: purchase-1, customer: Vera, points: 20 } }
branches:
  main:
    steps:
      - shop: { produce: anna }
      - run: loyalty
  similar-purchases:
    steps:
      - shop: { produce: [vera-7, vera-1] }
      - { run: loyalty, times: 2 }
  two-customers:
    steps:
      - shop: { produce: [anna, vera-7] }
      - { run: loyalty, times: 2 }
`;

const renderTask = (t: Translate) => `\
challenge:
  goal: >-
    ${t({ en: 'Store one bonus for each purchase, and add its points to the balance exactly once.', ru: 'Сохраните по одному бонусу на покупку и добавьте его к балансу ровно один раз.' })}
    ${t({ en: 'Keep one account for each customer.', ru: 'У каждого клиента должен остаться один счёт.' })}
    ${t({ en: 'Purchase ids can arrive out of order.', ru: 'Id покупок могут приходить не по порядку.' })}
  hints:
    - ${t({ en: 'What happens if loyalty crashes right after the INSERT?', ru: 'Что будет, если loyalty упадёт сразу после INSERT?' })}
    - ${t({ en: 'Store the event id in inbox, in the same transaction as the bonus and the balance.', ru: 'Сохраните id события в inbox в одной транзакции с бонусом и балансом.' })}
  max-faults: 1
  # ${t({ en: 'The task lists these inputs, and the grader runs sequences of them, with duplicates.', ru: 'Эти данные видны в условии. Грейдер составляет из них последовательности, в том числе с дублями.' })}
  inputs:
    purchase:
      ids: event_id
      fields: { customer: [Anna, Vera], points: [1, 20, 2000000] }
  # ${t({ en: 'The first sentence of a loss. inbox-sim adds the reason.', ru: 'Первая фраза о неверном решении. Причину inbox-sim допишет сам.' })}
  losses:
    one-bonus-per-purchase:
      duplicated: \${customer} ${t({ en: 'got the points for', ru: 'получает бонусы за' })} \${event_id} \${times}.
      missing: \${customer} ${t({ en: 'never got the points for', ru: 'остаётся без бонусов за' })} \${event_id}.
    correct-balance:
      wrong: ${t({ en: 'The balance is wrong for', ru: 'Неверный баланс у клиента' })} \${customer}.
  # ${t({ en: 'Students can edit only the parts listed here. An empty value keeps the starter text.', ru: 'Студент может менять только перечисленные здесь части. Пустое значение оставляет исходный текст.' })}
  solution:
    schema:
      loyalty:
    code:
      loyalty: |
        BEGIN
        INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
        if row
          INSERT INTO bonuses VALUES (:event_id, :customer, :points)
          UPDATE accounts SET balance = balance + :points WHERE customer = :customer
        end
        COMMIT
        commit offset
`;

const renderTestSolutions = (t: Translate) => `\
  # ${t({ en: '"inbox-sim test" grades these too. Sites and links omit them.', ru: 'Эти решения тоже проверяет "inbox-sim test". На сайт и в ссылки они не попадают.' })}
  must-win:
    unique-key:
      schema:
        loyalty: |
          CREATE TABLE bonuses (event_id text UNIQUE, customer text, points integer);
          CREATE TABLE accounts (customer text PRIMARY KEY, balance integer);
          INSERT INTO accounts VALUES ('Anna', 100), ('Vera', 100);
      code:
        loyalty: |
          BEGIN
          INSERT INTO bonuses VALUES (:event_id, :customer, :points) ON CONFLICT DO NOTHING
          if row
            UPDATE accounts SET balance = balance + :points WHERE customer = :customer
          end
          COMMIT
          commit offset
  must-lose:
    lost-update:
      code:
        loyalty: |
          BEGIN
          INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
          if row
            INSERT INTO bonuses VALUES (:event_id, :customer, :points)
            SELECT balance FROM accounts WHERE customer = :customer
            UPDATE accounts SET balance = :balance + :points WHERE customer = :customer
          end
          COMMIT
          commit offset
    second-account:
      schema:
        loyalty: |
          CREATE TABLE bonuses (event_id text UNIQUE, customer text, points integer);
          CREATE TABLE accounts (customer text, balance integer);
          INSERT INTO accounts VALUES ('Anna', 100), ('Vera', 100);
      code:
        loyalty: |
          BEGIN
          INSERT INTO bonuses VALUES (:event_id, :customer, :points) ON CONFLICT DO NOTHING
          if row
            INSERT INTO accounts VALUES (:customer, :points)
          end
          COMMIT
          commit offset
    offset-first:
      code:
        loyalty: |
          commit offset
          INSERT INTO bonuses VALUES (:event_id, :customer, :points)
          UPDATE accounts SET balance = balance + :points WHERE customer = :customer
`;
