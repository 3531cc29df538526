id: second-consumer-joins
title:
  en: A second consumer joins the group
  ru: В группу входит второй консьюмер
intro:
  en: >-
    The team starts a second instance of billing just as the first one picks up order-7. The customer expects to be
    charged once.
  ru: >-
    Команда запускает второй инстанс billing, как раз когда первый взял в работу order-7. Покупатель рассчитывает
    заплатить один раз.
teaches:
  en: >-
    A rebalance, even a cooperative one, revokes a partition, but the application keeps the records that it already
    fetched. The new owner starts at the committed offset and gets them too. Drop or finish them on revocation, and
    still use an inbox.
  ru: >-
    Ребаланс, даже кооперативный, отбирает партицию, но не записи, которые приложение уже получило. Новый владелец начнёт с
    закоммиченного offset и получит их тоже. При отзыве партиции выбрасывайте или доделывайте их, а inbox всё равно нужен.

databases:
  billing:
    schema: CREATE TABLE charges (event_id text NOT NULL, charged_by text NOT NULL)
    roles: { effect: charges }
topics:
  orders: { partitions: 2 }
events:
  order-7: { topic: orders, partition: 1, key: "7", value: { event_id: order-7 } }
  order-8: { topic: orders, partition: 0, key: "8", value: { event_id: order-8 } }
groups:
  billing: { topic: orders, reset: earliest }
actors:
  billing-1:
    {
      formerly: C1,
      database: billing,
      group: billing,
      subscribe: true,
      consumer: { partition.assignment.strategy: cooperative-sticky },
    }
  billing-2:
    formerly: C2
    database: billing
    group: billing
    subscribe: true
    consumer: { partition.assignment.strategy: cooperative-sticky }
    listing: |
      INSERT INTO charges VALUES (:event_id, 'billing-2')
      commit offset
  billing-3:
    database: billing
    group: billing
    subscribe: true
    consumer: { group.protocol: consumer }
    listing: |
      INSERT INTO charges VALUES (:event_id, 'billing-3')
      commit offset
  billing-4: { group: billing, subscribe: true, consumer: { group.protocol: consumer } }
invariants:
  - one-row-per-event
  - no-lost-event

steps:
  - shop: { produce: order-7 }
  - billing-1: join
  - advance: 3s
    expect: { assignment: { billing: { billing-1: [0, 1] } } }
    say:
      en: >-
        A new group waits a little for more members, and then assigns the partitions. The generation counts these
        rebalances.
      ru: Новая группа немного ждёт других участников, а потом делит партиции. Generation — порядковый номер ребаланса.
  - billing-1: fetch
    as: queued
    expect: { records: [order-7] }
    say:
      en: billing-1 puts the record into a queue for its worker threads, and keeps polling.
      ru: billing-1 кладёт запись в очередь для своих воркеров и продолжает вызывать poll.
  - billing-2: join
  - billing-1: fetch
    say:
      en: The group must reassign its partitions. billing-1 takes part in that rebalance while it waits in poll.
      ru: Группе нужно заново поделить партиции. billing-1 участвует в этом ребалансе, пока ждёт в poll.
  - advance: 3s
    say:
      en: "The rebalance is cooperative: billing-1 keeps partition 0 and gives up only partition 1, from which the queued record came."
      ru: "Ребаланс кооперативный: партиция 0 остаётся у billing-1, а отдаёт он только партицию 1. Запись в очереди как раз из неё."
  - advance: 3s
    expect: { assignment: { billing: { billing-1: [0], billing-2: [1] } } }
  - billing-2: fetch
    as: order
    expect: { records: [order-7] }
    say:
      en: No offset is committed for the record, so its new owner gets it.
      ru: Offset за эту запись никто не закоммитил, поэтому её получает новый владелец.
  - billing-2: INSERT INTO charges VALUES (${order.event}, 'billing-2')
  - billing-2: { commit-offset: { partition: 1, offset: 1 } }

branches:
  queue-kept:
    title: { en: billing-1 keeps its queue, ru: billing-1 сохраняет очередь }
    steps:
      - billing-1: INSERT INTO charges VALUES (${queued.event}, 'billing-1')
        expect: { count: 1 }
        ask:
          question:
            en: A worker of billing-1 now takes the record from the queue. The partition belongs to billing-2. What happens?
            ru: Воркер billing-1 достаёт запись из очереди. Партиция уже у billing-2. Что произойдёт?
          answers:
            - { en: "Nothing: the rebalance has emptied the queue", ru: "Ничего: ребаланс очистил очередь" }
            - { en: The customer is charged again, ru: Деньги спишутся второй раз }
            - { en: "The INSERT fails: billing-1 is not the owner", ru: "INSERT упадёт: billing-1 больше не владелец" }
          right: 2
          because:
            en: The queue belongs to the application. Neither the Kafka client nor PostgreSQL knows of it.
            ru: Очередь принадлежит приложению. Ни клиент Kafka, ни PostgreSQL о ней не знают.
    end:
      tables: { billing.charges: [[order-7, billing-2], [order-7, billing-1]] }
      log: { orders: { 0: [], 1: [order-7] } }
      offsets: { billing: { orders: { 1: 1 } } }
      violates: [one-row-per-event]
  queue-dropped:
    title: { en: billing-1 drops the revoked records, ru: billing-1 выбрасывает отозванные записи }
    steps:
      - billing-1: fetch
        expect: { records: [] }
        ask:
          question:
            en: This billing-1 has dropped the queued record in onPartitionsRevoked. Does that rule out duplicates?
            ru: Этот billing-1 выбросил запись из очереди в onPartitionsRevoked. Значит, дублей больше не будет?
          answers:
            - { en: "Yes, each record now has one owner", ru: "Да, теперь у записи один владелец" }
            - { en: "No, a worker may have begun it already", ru: "Нет, воркер мог уже взять её в работу" }
          right: 2
          because:
            en: Dropping makes duplicates rare. Work that has begun, or that has no committed offset yet, still needs an inbox.
            ru: Дубли станут реже. Но если работа уже начата или её offset ещё не закоммичен, спасёт только inbox.
    end:
      tables: { billing.charges: [[order-7, billing-2]] }
      log: { orders: { 0: [], 1: [order-7] } }
      offsets: { billing: { orders: { 1: 1 } } }
      violates: []
  new-protocol:
    title: { en: the new group protocol (KIP-848), ru: новый протокол групп (KIP-848) }
    steps:
      - billing-1: leave
      - billing-2: leave
      - billing-3: join
        expect: { assignment: { billing: { billing-3: [0, 1] } } }
        say:
          en: "The new version sets group.protocol: consumer. Now the broker assigns the partitions, and does not wait for more members."
          ru: "В новой версии задан group.protocol: consumer. Теперь партиции распределяет брокер, и других участников он не ждёт."
      - billing-4: join
      - shop: { produce: order-8 }
      - billing-3: fetch
        as: next
        expect: { records: [order-8] }
      - billing-3: INSERT INTO charges VALUES (${next.event}, 'billing-3')
      - billing-3: { commit-offset: { partition: 0, offset: 1 } }
        expect: { client: ok }
        ask:
          question:
            en: billing-4 has joined, and the rebalance has not ended. billing-3 commits its offset in partition 0. What happens?
            ru: billing-4 вошёл в группу, ребаланс ещё не закончился. billing-3 коммитит offset в партиции 0. Что произойдёт?
          answers:
            - { en: The commit succeeds, ru: Коммит пройдёт }
            - { en: "It fails: the group is rebalancing", ru: "Коммит упадёт: идёт ребаланс" }
            - { en: It waits until the rebalance ends, ru: Коммит дождётся конца ребаланса }
          right: 1
          because:
            en: The broker checks the epoch of this member, not the state of the whole group.
            ru: Брокер проверяет epoch этого участника, а не состояние всей группы.
        say:
          en: >-
            The group is rebalancing, but billing-3 reads partition 0 and commits without interruption. With the classic protocol,
            every member must rejoin, and cannot commit from then until the rebalance ends. A partition that moves still needs an inbox.
          ru: >-
            Идёт ребаланс, но billing-3 читает партицию 0 и коммитит без перерыва. В классическом протоколе каждый участник
            входит в группу заново и с этого момента до конца ребаланса коммитить не может. Партиции, которая переезжает, inbox всё равно нужен.
      - billing-3: fetch
      - advance: 5s
        expect: { assignment: { billing: { billing-3: [0], billing-4: [1] } } }
        say:
          en: Each member learns its part from the reply to its own heartbeat. Only partition 1 changes its owner.
          ru: Каждый участник узнаёт свои партиции из ответа на собственный heartbeat. Владелец меняется только у партиции 1.
    end:
      tables: { billing.charges: [[order-7, billing-2], [order-8, billing-3]] }
      log: { orders: { 0: [order-8], 1: [order-7] } }
      offsets: { billing: { orders: { 0: 1, 1: 1 } } }
      violates: []
