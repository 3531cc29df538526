# Any engine runs it, as it sends no notification: LISTEN and NOTIFY are refused by name. What a notification does is proved on
# a server, in test/integration/servers/postgres/server/notifications-and-locks.test.ts; here is what whoever relies on one is left with.
id: a19-nobody-listens
title:
  en: A notification that nobody hears
  ru: Уведомление, которого никто не слышит
teaches:
  en: A relay that is woken by NOTIFY believes that it listens, also when its connection is long gone. A notification is not kept for whoever is away. Only a poll of its own finds the row.
  ru: Relay, которого будит NOTIFY, считает, что слушает, даже когда его соединения давно нет. Уведомление не ждёт отсутствующего. Строку находит только собственный опрос.

databases:
  orders:
    schema: ./outbox.sql
    roles: { source: { table: outbox, pending: published_at } }
topics:
  orders: { partitions: 1 }
actors:
  W1: { database: orders }
  R1: { sessions: { listener: orders, work: orders }, memory: { listening: "yes" } }
invariants:
  - no-lost-event
  - drained

steps:
  - R1.listener: SELECT ${listening} AS listening
    expect: { rows: [["yes"]] }
    say:
      en: The connection in which R1 has said LISTEN.
      ru: Соединение, в котором R1 выполнил LISTEN.
  - kill-session: R1.listener
    say:
      en: It goes away silently. Nobody reads from it, so nobody notices.
      ru: Оно тихо пропадает. Из него никто не читает, и никто этого не замечает.
  - W1: BEGIN
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'order-7')
    say:
      en: W1 says NOTIFY in the same transaction. It goes out at COMMIT, to whoever listens then.
      ru: В той же транзакции W1 выполняет NOTIFY. Он уйдёт при COMMIT — тем, кто слушает в этот момент.
  - W1: COMMIT
    expect: { tag: COMMIT }
  - R1.work: SELECT ${listening} AS listening
    expect: { rows: [["yes"]] }
    say:
      en: R1 still believes that it listens. Nothing has woken it.
      ru: R1 по-прежнему уверен, что слушает. Его ничто не разбудило.

branches:
  with-poll:
    title: { en: it also polls every 30 seconds, ru: он ещё и опрашивает раз в 30 секунд }
    steps:
      - advance: 30s
      - R1.work: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id
        as: batch
        expect: { rows: [[e1, order-7]] }
      - R1: { produce: { topic: orders, key: "${batch.key}", value: { event_id: "${batch.event_id}" } } }
      - R1.work: UPDATE outbox SET published_at = now() WHERE event_id = ${batch.event_id} RETURNING published_at - created_at
        expect: { rows: [["00:00:30"]] }
        say:
          en: The delay is the interval of the poll.
          ru: Задержка равна интервалу опроса.
    end:
      tables: { orders.outbox: [{ event_id: e1, published_at: "2026-10-03 09:00:30+00" }] }
      log: { orders: { 0: [e1] } }
      violates: []
  without-poll:
    title: { en: it relies on notifications alone, ru: он полагается только на уведомления }
    steps:
      - advance: 1d
        say:
          en: A day later the row is still there.
          ru: И через сутки строка всё ещё ждёт.
    end:
      tables: { orders.outbox: [{ event_id: e1, published_at: ~ }] }
      log: { orders: { 0: [] } }
      violates: [drained]
