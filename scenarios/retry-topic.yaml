id: retry-topic
title:
  en: Try again later, through a retry topic
  ru: Повторить позже, через retry-топик
intro:
  en: >-
    Anna changes her address twice, and the first update hits a temporary error. If the delivery service keeps the wrong
    address, she will not get her parcels.
  ru: >-
    Анна дважды меняет адрес, и первое обновление падает с временной ошибкой. Если у доставки останется не тот адрес,
    посылок Анна не получит.
teaches:
  en: >-
    A retry topic avoids head-of-line blocking, but later events with the same key overtake the retried event. The stale
    event can then overwrite newer data: a lost update. If order matters, retry in place, or reject stale events by
    version.
  ru: >-
    Retry-топик не даёт партиции встать (head-of-line blocking), но следующие события с тем же ключом обгоняют
    отложенное. Потом оно затирает свежие данные: это потерянное обновление (lost update). Если порядок важен, ретрайте
    на месте или отсеивайте устаревшие события по версии.

databases:
  delivery:
    schema: CREATE TABLE addresses (customer text PRIMARY KEY, city text, version integer)
    rows: { addresses: [[Anna, Riga, 0]] }
topics:
  moves: { partitions: 1 }
  moves.retry: { partitions: 1 }
events:
  to-oslo: { topic: moves, key: Anna, value: { event_id: to-oslo, customer: Anna, city: Oslo, version: 1 } }
  to-rome: { topic: moves, key: Anna, value: { event_id: to-rome, customer: Anna, city: Rome, version: 2 } }
groups:
  delivery: { topic: moves, reset: earliest }
  retrier: { topic: moves.retry, reset: earliest }
actors:
  delivery:
    database: delivery
    group: delivery
    listing: |
      UPDATE addresses SET city = :city, version = :version
        WHERE customer = :key
      commit offset
      on error 55P03
        send to moves.retry
  retrier:
    database: delivery
    group: retrier
    listing: |
      UPDATE addresses SET city = :city, version = :version
        WHERE customer = :key
      commit offset
invariants:
  - copy-matches-source: { copy: delivery.addresses, topic: moves, key: customer, columns: [city] }
define:
  read: { fetch: 1, as: move }
  save: UPDATE addresses SET city = ${move.value.city}, version = ${move.value.version} WHERE customer = ${move.key}
  save-if-newer: >-
    UPDATE addresses SET city = ${move.value.city}, version = ${move.value.version}
    WHERE customer = ${move.key} AND version < ${move.value.version}
  postpone: { produce: { topic: moves.retry, key: "${move.key}", value: "${move.value}" } }

steps:
  - profile: { produce: to-oslo }
  - profile: { produce: to-rome }
    say:
      en: Anna changes her address to Oslo, and then to Rome. Both events have her key, so Kafka keeps their order.
      ru: Анна меняет адрес на Осло, а потом на Рим. Ключ у событий один, поэтому Kafka сохраняет их порядок.
  - delivery: { do: read }
    expect: { records: [to-oslo] }
  - delivery: { do: save }
    fault: { error: "55P03" }
    say:
      en: The row is locked for a moment. The record is fine, and a later attempt will succeed.
      ru: Строка ненадолго заблокирована. С записью всё в порядке, и позже попытка пройдёт.

branches:
  retry-later:
    title: { en: through the retry topic, ru: через retry-топик }
    steps:
      - delivery: { do: postpone }
        say:
          en: To keep the partition moving, delivery hands the record to another consumer, retrier.
          ru: Чтобы не задерживать партицию, delivery передаёт запись другому консьюмеру — retrier.
      - delivery: { do: read }
        expect: { records: [to-rome] }
      - delivery: { do: save }
      - delivery: { commit-offset: 2 }
      - retrier: { do: read }
        expect: { records: [to-oslo] }
      - retrier: { do: save }
        ask:
          question:
            en: retrier runs the same UPDATE for the postponed event. Where will Anna's parcels go?
            ru: retrier выполняет тот же UPDATE для отложенного события. Куда поедут посылки Анны?
          answers:
            - { en: "To Rome, her latest address", ru: "В Рим, по последнему адресу" }
            - { en: "To Oslo, her earlier address", ru: "В Осло, по предыдущему адресу" }
            - { en: "To Riga, because the UPDATE fails again", ru: "В Ригу: UPDATE снова не пройдёт" }
          right: 2
          because:
            en: Kafka keeps the order within a partition, not between two topics. The older event is applied last.
            ru: Kafka сохраняет порядок внутри партиции, но не между топиками. Старое событие обработано последним.
      - retrier: { commit-offset: 1 }
        say:
          en: Each event was processed once, so an inbox would not have helped.
          ru: Каждое событие обработано один раз, так что inbox здесь не помог бы.
    end:
      tables:
        delivery.addresses: [[Anna, Oslo, 1]]
      offsets: { delivery: { moves: { 0: 2 } }, retrier: { moves.retry: { 0: 1 } } }
      log: { moves: { 0: [to-oslo, to-rome] }, moves.retry: { 0: [to-oslo] } }
      violates: [copy-matches-source]
  retry-in-place:
    title: { en: retry in place, ru: ретрай на месте }
    actors:
      delivery:
        listing: |
          UPDATE addresses SET city = :city, version = :version
            WHERE customer = :key
          commit offset
          on error 55P03
            UPDATE addresses SET city = :city, version = :version
              WHERE customer = :key
    steps:
      - advance: 1s
      - delivery: { do: save }
        ask:
          question:
            en: delivery waits and repeats the UPDATE itself. What does that cost?
            ru: delivery ждёт и сам повторяет UPDATE. Чем за это приходится платить?
          answers:
            - { en: All later records of the partition wait too, ru: Ждут и все следующие записи партиции }
            - { en: Only Anna's later events wait, ru: Ждут только следующие события Анны }
            - { en: The events can still change places, ru: События всё равно могут поменяться местами }
          right: 1
          because:
            en: The order is preserved because later records wait. This works well for brief, transient errors.
            ru: Порядок сохраняется как раз потому, что обгонов нет. Это годится для коротких сбоев.
      - delivery: { do: read }
        expect: { records: [to-rome] }
      - delivery: { do: save }
      - delivery: { commit-offset: 2 }
    end:
      tables:
        delivery.addresses: [[Anna, Rome, 2]]
      offsets: { delivery: { moves: { 0: 2 } } }
      log: { moves: { 0: [to-oslo, to-rome] }, moves.retry: { 0: [] } }
      violates: []
  with-version:
    title: { en: the retry topic and a version, ru: retry-топик и версия }
    actors:
      delivery:
        listing: |
          UPDATE addresses SET city = :city, version = :version
            WHERE customer = :key AND version < :version
          commit offset
          on error 55P03
            send to moves.retry
      retrier:
        listing: |
          UPDATE addresses SET city = :city, version = :version
            WHERE customer = :key AND version < :version
          commit offset
    steps:
      - delivery: { do: postpone }
      - delivery: { do: read }
        expect: { records: [to-rome] }
      - delivery: { do: save-if-newer }
      - delivery: { commit-offset: 2 }
      - retrier: { do: read }
        expect: { records: [to-oslo] }
      - retrier: { do: save-if-newer }
        expect: { count: 0 }
        ask:
          question:
            en: This UPDATE also compares versions. The row has version 2, and the event has 1. What happens?
            ru: Этот UPDATE ещё и сравнивает версии. В таблице уже версия 2, а в событии версия 1. Что произойдёт?
          answers:
            - { en: It fails and the record is postponed again, ru: "Будет ошибка, и запись снова отложат" }
            - { en: It writes Oslo, ru: Он запишет Осло }
            - { en: It changes no row, ru: Он не изменит ни одной строки }
          right: 3
          because:
            en: This works if each event carries the whole state, as an address does, and not a change such as "add 5".
            ru: Приём работает, если в событии всё состояние, как здесь адрес, а не изменение вроде «прибавить 5».
      - retrier: { commit-offset: 1 }
    end:
      tables:
        delivery.addresses: [[Anna, Rome, 2]]
      offsets: { delivery: { moves: { 0: 2 } }, retrier: { moves.retry: { 0: 1 } } }
      log: { moves: { 0: [to-oslo, to-rome] }, moves.retry: { 0: [to-oslo] } }
      violates: []
