id: case-a21-slot-recreated
title:
  en: The slot is created anew
  ru: Слот создан заново
teaches:
  en: A new replication slot starts now. What was committed between the loss of the old one and its creation is in no stream, unless the relay compares the slot with the position that it has stored itself.
  ru: Новый слот репликации начинается с этой минуты. Что закоммичено между потерей старого и созданием нового, не попадёт ни в один поток, если relay не сравнит слот с позицией, которую хранит сам.

databases:
  orders:
    # The slot is a row here: where it stands, and that it can be lost, is all that this case needs of it.
    schema: |
      CREATE TABLE outbox (
        id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        event_id text NOT NULL UNIQUE,
        key text NOT NULL
      );
      CREATE TABLE slots (slot text PRIMARY KEY, confirmed bigint NOT NULL);
    roles: { source: outbox }
  connect:
    schema: CREATE TABLE relay_offsets (relay text PRIMARY KEY, confirmed bigint NOT NULL)
topics:
  orders: { partitions: 1 }
actors:
  W1: { database: orders }
  R1: { sessions: { source: orders, offsets: connect } }
  Op: { database: orders }
invariants:
  - no-lost-event

steps:
  - Op: INSERT INTO slots SELECT 'relay', coalesce(max(id), 0) FROM outbox
    expect: { count: 1 }
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'A')
  - R1.source: SELECT id, event_id, key FROM outbox, slots WHERE slot = 'relay' AND id > confirmed ORDER BY id
    as: batch
    expect: { rows: [[1, e1, A]] }
  - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
    each: batch
  - R1.source: UPDATE slots SET confirmed = ${batch.last.id} WHERE slot = 'relay'
  - R1.offsets: INSERT INTO relay_offsets VALUES ('relay', ${batch.last.id})
  - crash: R1
  - Op: DELETE FROM slots WHERE slot = 'relay'
    expect: { count: 1 }
    say:
      en: The primary fails over, and the new one has no such slot.
      ru: Происходит failover, и на новом primary такого слота нет.
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e2', 'A')
  - restart: R1
  - R1.source: SELECT confirmed FROM slots WHERE slot = 'relay'
    expect: { rows: [] }
  - R1.source: INSERT INTO slots SELECT 'relay', coalesce(max(id), 0) FROM outbox RETURNING confirmed
    as: slot
    expect: { rows: [[2]] }
    say:
      en: The relay creates its slot, as on its first day. It starts behind e2.
      ru: Relay создаёт свой слот, как в первый день. Он начинается после e2.
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e3', 'A')

branches:
  connects-without-complaint:
    title: { en: the relay connects without complaint, ru: relay подключается молча }
    steps:
      - R1.source: SELECT id, event_id, key FROM outbox, slots WHERE slot = 'relay' AND id > confirmed ORDER BY id
        as: batch
        expect: { rows: [[3, e3, A]] }
        say:
          en: There is no error and no gap to be seen. e2 is in no stream.
          ru: Ни ошибки, ни видимого пропуска. События e2 нет ни в одном потоке.
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1.source: UPDATE slots SET confirmed = ${batch.last.id} WHERE slot = 'relay'
      - R1.offsets: UPDATE relay_offsets SET confirmed = ${batch.last.id} WHERE relay = 'relay'
    end:
      tables:
        orders.outbox: [[1, e1, A], [2, e2, A], [3, e3, A]]
        orders.slots: [[relay, 3]]
        connect.relay_offsets: [[relay, 3]]
      log: { orders: { 0: [e1, e3] } }
      violates: [no-lost-event]
  compares-with-its-own-position:
    title: { en: the relay compares the slot with its own position, ru: relay сверяет слот со своей позицией }
    steps:
      - R1.offsets: SELECT confirmed, confirmed < ${slot.confirmed}::bigint AS gap FROM relay_offsets WHERE relay = 'relay'
        as: stored
        expect: { rows: [[1, t]] }
        say:
          en: The stored position is older than the slot. The relay refuses to start from the slot.
          ru: Сохранённая позиция старше слота. Начинать со слота relay отказывается.
      - R1.source: SELECT id, event_id, key FROM outbox WHERE id > ${stored.confirmed} ORDER BY id
        as: batch
        expect: { rows: [[2, e2, A], [3, e3, A]] }
        say:
          en: The rows are still in the outbox, so the gap can be read from the table.
          ru: Строки ещё лежат в outbox, поэтому пропуск можно дочитать из таблицы.
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1.source: UPDATE slots SET confirmed = ${batch.last.id} WHERE slot = 'relay'
      - R1.offsets: UPDATE relay_offsets SET confirmed = ${batch.last.id} WHERE relay = 'relay'
    end:
      tables:
        orders.outbox: [[1, e1, A], [2, e2, A], [3, e3, A]]
        orders.slots: [[relay, 3]]
        connect.relay_offsets: [[relay, 3]]
      log: { orders: { 0: [e1, e2, e3] } }
      violates: []
