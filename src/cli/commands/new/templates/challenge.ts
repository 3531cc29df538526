import { inLanguage, type Template, yamlId } from './template.js';

type Translate = ReturnType<typeof inLanguage>;

/** A fix challenge on a custom schema. docs/guide/09-challenges.md walks through it. */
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
    roles: { effect: bonuses }
topics:
  purchases: { partitions: 1 }
groups:
  loyalty: { topic: purchases, reset: earliest }
processes:
  loyalty:
    program: handler
    database: loyalty
    group: loyalty
    code: |
      INSERT INTO bonuses VALUES (:event_id, :customer, :points)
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
  - one-row-per-event
  - drained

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
      - shop: { produce: vera-7 }
      - shop: { produce: vera-1 }
      - run: loyalty
      - run: loyalty
  two-customers:
    steps:
      - shop: { produce: anna }
      - shop: { produce: vera-7 }
      - run: loyalty
      - run: loyalty
  late-duplicate:
    steps:
      - shop: { produce: anna }
      - run: loyalty
      - advance: 25h
      - shop: { produce: vera-7 }
      - shop: { produce: anna }
      - run: loyalty
      - run: loyalty
    end:
      violates: [one-bonus-per-purchase, one-row-per-event]
`;

const renderTask = (t: Translate) => `\
challenge:
  goal: >-
    ${t({ en: 'Credit the points for every purchase exactly once, even if loyalty crashes,', ru: 'Начислите бонусы за каждую покупку ровно один раз, даже если loyalty падает,' })}
    ${t({ en: 'ids arrive out of order, or a duplicate arrives a day later.', ru: 'id приходят не по порядку, а дубль — через сутки.' })}
    ${t({ en: 'A write to bonuses can fail 20 times in a row, and purchases can pile up.', ru: 'Запись в bonuses может упасть 20 раз подряд, а покупки — копиться.' })}
    ${t({ en: 'Kafka can deliver all records again for up to 25 hours.', ru: 'В течение 25 часов Kafka может доставить все записи заново.' })}
  hints:
    - ${t({ en: 'What happens if loyalty crashes right after the INSERT?', ru: 'Что будет, если loyalty упадёт сразу после INSERT?' })}
    - ${t({ en: 'Store the event id in inbox, in the same transaction as the bonus.', ru: 'Сохраните id события в inbox в одной транзакции с бонусами.' })}
  max-faults: 1
  instances: 1
  # ${t({ en: 'These branches run once as written, without injected faults.', ru: 'Эти ветки выполняются один раз, как написаны, без перебора сбоев.' })}
  scripted: [late-duplicate]
  # ${t({ en: 'Two more runs: a table or a topic rejects writes, and copies of the first input pile up.', ru: 'Ещё два прогона: таблица или топик отклоняет запись, и копятся копии первого события.' })}
  outage: loyalty.bonuses
  backlog: { event_id: "purchase-\${n}" }
  # ${t({ en: 'The group gets all its records again: at once, and 25 hours later, after this new input.', ru: 'Группа заново получает все записи: сразу и через 25 часов, после этого нового события.' })}
  replay: { event_id: purchase-9 }
  # ${t({ en: 'The first sentence of a loss. inbox-sim adds the reason.', ru: 'Первая фраза о неверном решении. Причину inbox-sim допишет сам.' })}
  losses:
    one-bonus-per-purchase:
      duplicated: \${customer} ${t({ en: 'got the points for', ru: 'получает бонусы за' })} \${event_id} \${times}.
      missing: \${customer} ${t({ en: 'never got the points for', ru: 'остаётся без бонусов за' })} \${event_id}.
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
        end
        COMMIT
        commit offset
`;

const renderTestSolutions = (t: Translate) => `\
  # ${t({ en: '"inbox-sim test" grades these too. Sites and links omit them.', ru: 'Эти решения тоже проверяет "inbox-sim test". На сайт и в ссылки они не попадают.' })}
  must-win:
    unique-key:
      schema:
        loyalty: CREATE TABLE bonuses (event_id text UNIQUE, customer text, points integer);
      code:
        loyalty: |
          INSERT INTO bonuses VALUES (:event_id, :customer, :points) ON CONFLICT DO NOTHING
          commit offset
  must-lose:
    offset-first:
      code:
        loyalty: |
          commit offset
          INSERT INTO bonuses VALUES (:event_id, :customer, :points)
    one-bonus-per-customer:
      code:
        loyalty: |
          DELETE FROM bonuses WHERE customer = :customer
          INSERT INTO bonuses VALUES (:event_id, :customer, :points)
          commit offset
`;
