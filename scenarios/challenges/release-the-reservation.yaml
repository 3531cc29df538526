id: release-the-reservation
title:
  en: Release the reservation
  ru: Снимите резерв
teaches:
  en: >-
    An outbox delivers every event, but not always once or in order. So a compensating action, such as a cancellation,
    must leave a record even if there is nothing to undo yet. That record stops an order that arrives late or again.
  ru: >-
    Outbox доставит каждое событие, но не обязательно один раз и по порядку. Поэтому компенсация, например отмена,
    должна оставить след в базе, даже если отменять пока нечего. Он и остановит заказ, который опоздал или пришёл снова.

survives: [outages, replay, backlog]
challenge:
  goal:
    en: >-
      Keep stock.reserved equal to the quantity in the orders that are not cancelled, and never release what an order
      has not reserved. shop's outbox publishes orders (type "placed") and their cancellations (type "cancelled", the
      same order_id and sku, the opposite quantity). An order has one sku, which stock lists. A cancellation can
      overtake its order by a day, or follow it a month later. A duplicate can be 25 hours late. stock must stay a
      table, not a view.
    ru: >-
      Держите в stock.reserved столько товара, сколько его в неотменённых заказах, и снимайте только то, что заказ
      зарезервировал. shop публикует через outbox заказы (type «placed») и их отмены (type «cancelled», те же order_id и
      sku, то же quantity с минусом). В заказе один sku, и он есть в stock. Отмена может обогнать заказ на сутки, а
      может прийти через месяц. Дубль может опоздать на 25 часов. stock должна остаться таблицей, а не view.
  outage: warehouse.stock
  backlog: { event_id: "placed-${n}", order_id: "order-${n}" }
  replay: { event_id: placed-9, order_id: order-9 }
  searches:
    two-partitions: { instances: { warehouse: 2 }, partitions: 2, max-faults: 0 }
    two-partitions-two-customers: { instances: { warehouse: 2 }, partitions: 2, max-faults: 0 }
    two-consumers: { instances: { warehouse: 2 }, max-faults: 0 }
    two-consumers-two-customers: { instances: { warehouse: 2 }, max-faults: 0 }
    two-customers: { max-faults: 0 }
  scripted: [busy-day, late-cancellation]
  inputs:
    placed:
      ids: [event_id, order_id]
      fields: { type: placed, customer: [Anna, Boris], sku: [lamp, desk], quantity: [1, 2, 40000] }
    cancelled:
      of: placed
      overtakes: true
      ids: event_id
      fields: { type: cancelled, quantity: "-${quantity}" }
  losses:
    only-open-orders-are-reserved:
      wrong:
        en: The reserved quantity of the ${sku} does not match the open orders.
        ru: Резерв товара ${sku} не совпадает с неотменёнными заказами.
  hints:
    - en: The cancellation can arrive before the reservation. What tells warehouse later that the order is cancelled?
      ru: Отмена может прийти раньше резерва. Откуда warehouse потом узнает, что заказ отменён?
    - en: >-
        Keep one row for each order, with a status, and never delete it. Let both events insert that row, so that the
        primary key decides which one is first.
      ru: >-
        Храните по строке со статусом на каждый заказ и не удаляйте её. Пусть эту строку вставляют оба события: тогда
        первичный ключ решит, какое из них первое.
    - en: >-
        Reserve only if an order inserted the row. Release only if a cancellation changed its status from placed to
        cancelled.
      ru: >-
        Резервируйте, только если строку вставил заказ. Снимайте резерв, только если отмена сменила статус с placed на
        cancelled.
  solution:
    schema:
      warehouse: |
        CREATE TABLE stock (sku text PRIMARY KEY, reserved integer);
        CREATE TABLE reservations (order_id text PRIMARY KEY, status text);
    code:
      warehouse: |
        BEGIN
        INSERT INTO reservations VALUES (:order_id, :type) ON CONFLICT DO NOTHING
        if row
          SELECT 1 WHERE :type = 'placed'
        else
          UPDATE reservations SET status = 'cancelled'
            WHERE order_id = :order_id AND status = 'placed' AND :type = 'cancelled'
        end
        if row
          UPDATE stock SET reserved = reserved + :quantity WHERE sku = :sku
        end
        COMMIT
        commit offset
  must-lose:
    # An id need not end with a number.
    id-as-number:
      schema:
        warehouse: |
          CREATE TABLE stock (sku text PRIMARY KEY, reserved integer);
          CREATE TABLE reservations (order_id bigint, sku text, quantity integer NOT NULL, cancelled boolean NOT NULL, PRIMARY KEY (order_id, sku));
      code:
        warehouse: |
          BEGIN
          SELECT 1 WHERE :type = 'placed'
          if row
            INSERT INTO reservations VALUES (split_part(:order_id, '-', 2)::bigint, :sku, :quantity, false) ON CONFLICT DO NOTHING
            if row
              INSERT INTO stock VALUES (:sku, :quantity) ON CONFLICT (sku) DO UPDATE SET reserved = coalesce(stock.reserved, 0) + EXCLUDED.reserved
            end
          else
            INSERT INTO reservations VALUES (split_part(:order_id, '-', 2)::bigint, :sku, 0, true) ON CONFLICT (order_id, sku) DO UPDATE SET cancelled = true WHERE NOT reservations.cancelled RETURNING quantity AS held
            if row
              UPDATE stock SET reserved = reserved - :held WHERE sku = :sku
            end
          end
          COMMIT
          commit offset
    # A large quantity does not fit the column.
    small-quantity:
      schema:
        warehouse: |
          CREATE TABLE stock (sku text PRIMARY KEY, reserved integer);
          CREATE TABLE reservations (order_id text, sku text, quantity smallint NOT NULL, cancelled boolean NOT NULL, PRIMARY KEY (order_id, sku));
      code:
        warehouse: |
          BEGIN
          SELECT 1 WHERE :type = 'placed'
          if row
            INSERT INTO reservations VALUES (:order_id, :sku, :quantity, false) ON CONFLICT DO NOTHING
            if row
              INSERT INTO stock VALUES (:sku, :quantity) ON CONFLICT (sku) DO UPDATE SET reserved = coalesce(stock.reserved, 0) + EXCLUDED.reserved
            end
          else
            INSERT INTO reservations VALUES (:order_id, :sku, 0, true) ON CONFLICT (order_id, sku) DO UPDATE SET cancelled = true WHERE NOT reservations.cancelled RETURNING quantity AS held
            if row
              UPDATE stock SET reserved = reserved - :held WHERE sku = :sku
            end
          end
          COMMIT
          commit offset

databases:
  warehouse:
    schema: |
      CREATE TABLE stock (sku text PRIMARY KEY, reserved integer);
      CREATE TABLE reservations (order_id text PRIMARY KEY);
    rows:
      stock: [{ sku: lamp, reserved: 0 }, { sku: desk, reserved: 0 }]
topics:
  orders: { partitions: 1 }
events:
  placed-1:
    topic: orders
    value: { event_id: placed-1, order_id: order-1, type: placed, customer: Anna, sku: lamp, quantity: 5 }
  placed-2:
    topic: orders
    value: { event_id: placed-2, order_id: order-2, type: placed, customer: Boris, sku: lamp, quantity: 2 }
  cancelled-2:
    topic: orders
    value: { event_id: cancelled-2, order_id: order-2, type: cancelled, customer: Boris, sku: lamp, quantity: -2 }
  placed-3:
    topic: orders
    value: { event_id: placed-3, order_id: order-3, type: placed, customer: Boris, sku: lamp, quantity: 2 }
  placed-7:
    topic: orders
    value: { event_id: placed-7, order_id: order-7, type: placed, customer: Vera, sku: desk, quantity: 1 }
  cancelled-7:
    topic: orders
    value: { event_id: cancelled-7, order_id: order-7, type: cancelled, customer: Vera, sku: desk, quantity: -1 }
groups:
  warehouse: { topic: orders, reset: earliest, committed: { 0: 0 } }
processes:
  warehouse:
    program: handler
    database: warehouse
    group: warehouse
    subscribe: false
    code: |
      BEGIN
      SELECT 1 WHERE :type = 'placed'
      if row
        INSERT INTO reservations VALUES (:order_id) ON CONFLICT DO NOTHING
      else
        DELETE FROM reservations WHERE order_id = :order_id
      end
      if row
        UPDATE stock SET reserved = reserved + :quantity WHERE sku = :sku
      end
      COMMIT
      commit offset
invariants:
  - counter-matches-events:
      name: only-open-orders-are-reserved
      counter: warehouse.stock.reserved
      topic: orders
      add: quantity
      key: sku
  - name: never-released-too-much
    when: always
    sql: SELECT sku, reserved FROM stock WHERE reserved < 0
    message:
      en: warehouse released more than it had reserved.
      ru: warehouse снял с резерва больше, чем зарезервировал.
  - drained

branches:
  main:
    title: { en: Boris cancels his order, ru: Борис отменяет заказ }
    steps:
      - shop: { produce: [placed-2, cancelled-2] }
      - run: warehouse
        expect: { tables: { warehouse.stock: [{ sku: lamp, reserved: 2 }, { sku: desk, reserved: 0 }] } }
      - run: warehouse
  overtaken:
    title: { en: The cancellation arrives first, ru: Отмена приходит первой }
    steps:
      - shop: { produce: [cancelled-7, placed-7] }
      - { run: warehouse, times: 2 }
    end:
      violates: [only-open-orders-are-reserved]
  two-customers:
    title: { en: Two customers, ru: Два клиента }
    steps:
      - shop: { produce: [placed-1, placed-2, cancelled-2, cancelled-2, placed-2] }
      - run: { process: warehouse, until: idle }
    end:
      violates: [only-open-orders-are-reserved]
  busy-day:
    title: { en: The order arrives a day late, ru: Заказ опаздывает на сутки }
    steps:
      - shop: { produce: [placed-3, cancelled-2] }
      - run: { process: warehouse, until: idle }
        expect: { tables: { warehouse.stock: [{ sku: lamp, reserved: 2 }, { sku: desk, reserved: 0 }] } }
      - advance: 24h
      # Other events first, because the code may clean its tables after it handles a record.
      - shop: { produce: [placed-7, cancelled-7, placed-2] }
      - run: { process: warehouse, until: idle }
      - advance: 25h
      - shop: { produce: [placed-1, cancelled-7, placed-2] }
      - run: { process: warehouse, until: idle }
    end:
      violates: [only-open-orders-are-reserved]
  late-cancellation:
    title: { en: Boris cancels a month later, ru: Борис отменяет заказ через месяц }
    steps:
      - shop: { produce: placed-2 }
      - run: warehouse
      - advance: 30d
      - shop: { produce: [placed-7, cancelled-7, cancelled-2] }
      - run: { process: warehouse, until: idle }
  two-partitions:
    title: { en: An order and its cancellation at once, ru: Заказ и его отмена одновременно }
    steps:
      - shop: { produce: [placed-2, cancelled-2] }
      - run: { process: warehouse, until: idle }
  two-partitions-two-customers:
    title: { en: Two orders at once, ru: Два заказа одновременно }
    steps:
      - shop: { produce: [placed-1, placed-2] }
      - run: { process: warehouse, until: idle }
  two-consumers:
    title: { en: Both instances get the same records, ru: Оба инстанса получают одни и те же записи }
    steps:
      - shop: { produce: [placed-2, cancelled-2] }
      - run: { process: warehouse, until: idle }
  two-consumers-two-customers:
    title: { en: Both instances get two orders, ru: Оба инстанса получают два заказа }
    steps:
      - shop: { produce: [placed-1, placed-2] }
      - run: { process: warehouse, until: idle }
