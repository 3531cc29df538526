id: compacted-outbox-topic
title:
  en: An outbox topic with compaction
  ru: Топик outbox с компакцией
intro:
  en: >-
    Anna deposits 100 and then 50, and the bank's reports must add up. To save disk space, the team has enabled
    compaction on the topic.
  ru: >-
    Анна вносит на счёт 100, потом ещё 50, и отчёты банка должны сойтись. А команда ради места на диске включила в
    топике compaction.
teaches:
  en: >-
    Log compaction keeps only the latest record of each key. If the key is the aggregate's id, a consumer that is behind
    misses events, and gets no error. Compact a topic only if each record holds the whole state and consumers need no
    history.
  ru: >-
    Компакция оставляет для каждого ключа только последнюю запись. Если ключ — id агрегата, отставший консьюмер молча
    пропустит события. Она годится, только когда в каждой записи всё состояние, а история консьюмерам не нужна.

databases:
  reports:
    schema: |
      CREATE TABLE deposits (event_id text PRIMARY KEY, amount integer NOT NULL);
      CREATE TABLE balances (account text PRIMARY KEY, balance integer NOT NULL);
    roles: { effect: deposits }
topics:
  accounts: { partitions: 1, config: { cleanup.policy: compact, segment.ms: 1h } }
events:
  anna-100: { topic: accounts, key: Anna, value: { event_id: anna-100, account: Anna, amount: 100, balance: 100 } }
  anna-50: { topic: accounts, key: Anna, value: { event_id: anna-50, account: Anna, amount: 50, balance: 150 } }
  boris-20: { topic: accounts, key: Boris, value: { event_id: boris-20, account: Boris, amount: 20, balance: 20 } }
groups:
  reports: { topic: accounts, reset: earliest }
actors:
  reports:
    database: reports
    group: reports
    listing: |
      INSERT INTO deposits VALUES (:event_id, :amount)
      commit offset  -- once per batch

steps:
  - relay: { produce: anna-100 }
  - relay: { produce: anna-50 }
    say:
      en: The relay publishes two deposits from the outbox. The key is the account, which keeps them in order.
      ru: Relay публикует из outbox два пополнения. Ключ — счёт клиента, чтобы сохранялся их порядок.
  - advance: 2h
    say:
      en: The consumer, reports, is down for two hours.
      ru: Консьюмер reports два часа не работает.
  - relay: { produce: boris-20 }
    say:
      en: This record starts a new segment, a file of the log. Kafka compacts only the closed segments.
      ru: С этой записи начинается новый сегмент — файл лога. Компакция трогает только закрытые сегменты.
  - advance: 1m
    expect: { log: { accounts: { 0: [anna-50, boris-20] } } }
    ask:
      question:
        en: The topic has cleanup.policy=compact, and reports has read nothing yet. What does compaction remove?
        ru: У топика cleanup.policy=compact, а reports ещё ничего не прочитал. Что удалит компакция?
      answers:
        - { en: "Nothing: it waits for the consumers", ru: "Ничего: она ждёт консьюмеров" }
        - { en: "Nothing: all three events have different ids", ru: "Ничего: у всех трёх событий разные id" }
        - { en: Anna's first deposit, ru: Первое пополнение Анны }
      right: 3
      because:
        en: Compaction compares only the keys, and does not look at committed offsets.
        ru: Компакция сравнивает только ключи и на закоммиченные offset не смотрит.
  - reports: fetch
    as: batch
    expect: { records: [anna-50, boris-20] }

branches:
  every-event:
    title: { en: the consumer needs every event, ru: консьюмеру нужно каждое событие }
    invariants: [no-lost-event, drained]
    steps:
      - reports: INSERT INTO deposits VALUES (${each.event}, ${each.value.amount})
        each: batch
      - reports: { commit-offset: "${batch.last.next}" }
        ask:
          question:
            en: reports has stored all that it got, and commits offset 3. How will it notice the missing 100?
            ru: reports сохранил всё, что получил, и коммитит offset 3. Как он заметит пропавшие 100?
          answers:
            - { en: By a lag that stays at 1, ru: "По лагу: он останется равным 1" }
            - { en: "It will not: no error, and the lag is 0", ru: "Никак: ошибок нет, лаг равен 0" }
            - { en: By OFFSET_OUT_OF_RANGE, ru: По ошибке OFFSET_OUT_OF_RANGE }
          right: 2
          because:
            en: Gaps between offsets are normal, so a fetch just returns the next record that exists.
            ru: Пропуски между offset — обычное дело, и fetch просто возвращает следующую уцелевшую запись.
    end:
      tables:
        reports.deposits: [[anna-50, 50], [boris-20, 20]]
        reports.balances: []
      log: { accounts: { 0: [anna-50, boris-20] } }
      offsets: { reports: { accounts: { 0: 3 } } }
      lag: { reports: { accounts: { 0: 0 } } }
      violates: [no-lost-event]
  latest-state:
    title: { en: the consumer needs the latest state, ru: консьюмеру нужно последнее состояние }
    invariants:
      - copy-matches-source: { copy: reports.balances, topic: accounts, key: account, columns: [balance] }
    actors:
      reports:
        listing: |
          INSERT INTO balances VALUES (:key, :balance)
            ON CONFLICT (account) DO UPDATE SET balance = excluded.balance
          commit offset  -- once per batch
    steps:
      - reports: >-
          INSERT INTO balances VALUES (${each.key}, ${each.value.balance})
          ON CONFLICT (account) DO UPDATE SET balance = excluded.balance
        each: batch
        ask:
          question:
            en: Each event also holds the new balance, and this reader stores only that. What does it store for Anna?
            ru: В каждом событии есть и новый баланс, а этот читатель хранит только его. Что он запишет для Анны?
          answers:
            - { en: "150, her true balance", ru: "150, её настоящий баланс" }
            - { en: "50, because one deposit is gone", ru: "50, ведь одно пополнение пропало" }
          right: 1
          because:
            en: The later record replaces the earlier one completely. Compaction is made for such topics.
            ru: Поздняя запись целиком заменяет раннюю. Для таких топиков компакция и придумана.
      - reports: { commit-offset: "${batch.last.next}" }
    end:
      tables:
        reports.deposits: []
        reports.balances: [[Anna, 150], [Boris, 20]]
      log: { accounts: { 0: [anna-50, boris-20] } }
      offsets: { reports: { accounts: { 0: 3 } } }
      violates: []
