id: keep-the-newest-price
title:
  en: Keep the newest price
  ru: Сохраните последнюю цену
teaches:
  en: >-
    Retries reorder events, so apply an event only if its version is higher than the stored one. A deletion has a version
    too. Keep it as a tombstone, or an older event finds nothing to compare with and brings the item back.
  ru: >-
    Ретраи меняют порядок событий, поэтому применяйте событие, только если его версия выше сохранённой. У удаления тоже
    есть версия. Храните её как tombstone, иначе старому событию не с чем будет сравниться, и оно вернёт товар в продажу.

survives: [pauses, outages, replay, backlog]
challenge:
  goal:
    en: >-
      Make each item end with the price of its highest :version, an integer from 1. Retries reorder the price events. A
      NULL :price deletes the item until a higher version brings it back: prices must then have no row for it, or a NULL
      price. Events of one item can be in different partitions. prices must stay a table, not a view.
    ru: >-
      Оставьте у каждого товара цену из события с наибольшей :version (это integer от 1). Из-за ретраев события о ценах
      приходят не по порядку. NULL в :price удаляет товар, пока его не вернёт более новая версия: тогда в prices либо
      нет его строки, либо цена равна NULL. События одного товара могут попасть в разные партиции. prices должна
      остаться таблицей, а не view.
  backlog: { event_id: "event-${n}", item: "item-${n}" }
  replay: { event_id: event-99, item: spoon }
  searches:
    two-items: { max-faults: 0 }
    two-prices-at-once: { instances: { catalog: 2 }, partitions: 2, max-faults: 0 }
    two-updates-at-once: { instances: { catalog: 2 }, partitions: 2, max-faults: 0 }
    deletion-at-once: { instances: { catalog: 2 }, partitions: 2, max-faults: 0 }
    two-items-at-once: { instances: { catalog: 2 }, partitions: 2, max-faults: 0 }
  scripted: [late-price, late-deletion, deleted-twice, day-late-price, day-late-after-deletion]
  inputs:
    price:
      ids: [event_id, item]
      fields: &price { version: [1, 2, 9, 10, 2000000000], price: [null, 0, 150, 20000001] }
    other-price: { of: price, up-to: 3, ids: event_id, fields: *price, unique: version }
  compare: { table: catalog.prices, columns: [item, price], absent-if-null: price }
  losses:
    newest-price-is-kept:
      wrong:
        en: The ${item} does not have its newest price.
        ru: У товара ${item} осталась не последняя цена.
      missing:
        en: The ${item} should be on sale, but prices has no row for it.
        ru: Товар ${item} должен продаваться, но в prices его нет.
      duplicated:
        en: prices has more than one row for the ${item}.
        ru: В prices несколько строк для товара ${item}.
    deleted-item-stays-deleted:
      wrong:
        en: The ${item} was deleted, but it is on sale.
        ru: Товар ${item} удалили, а он продаётся.
    drained:
      stuck:
        en: catalog never gets past version ${version} of the ${item}.
        ru: catalog застрял на версии ${version} товара ${item}.
  hints:
    - en: The last event to arrive is not always the newest. What must catalog store to tell them apart?
      ru: Последнее пришедшее событие — не всегда самое новое. Что нужно хранить, чтобы их различать?
    - en: >-
        Add a version column, and compare in the statement that writes: ON CONFLICT ... DO UPDATE ... WHERE
        prices.version < :version.
      ru: >-
        Добавьте столбец version и сравнивайте версии в том же запросе, который пишет: ON CONFLICT ... DO UPDATE ...
        WHERE prices.version < :version.
    - en: DELETE removes the version too. Keep the row of a deleted item, with a NULL price.
      ru: DELETE стирает и версию. Оставляйте строку удалённого товара, записав в цену NULL.
  solution:
    schema:
      catalog: |
        CREATE TABLE prices (item text PRIMARY KEY, price integer, version integer NOT NULL);
    code:
      catalog: |
        INSERT INTO prices VALUES (:item, :price, :version)
          ON CONFLICT (item) DO UPDATE SET price = :price, version = :version
          WHERE prices.version < :version
        commit offset
  must-lose:
    deletion-forgets-the-version:
      schema:
        catalog: |
          CREATE TABLE prices (item text PRIMARY KEY, price integer, version integer NOT NULL);
      code:
        catalog: |
          INSERT INTO prices VALUES (:item, :price, :version)
            ON CONFLICT (item) DO UPDATE SET price = :price, version = :version
            WHERE prices.version < :version
          DELETE FROM prices WHERE price IS NULL
          commit offset
    # A free item is not a deleted one.
    zero-is-deleted:
      schema:
        catalog: |
          CREATE TABLE prices (item text PRIMARY KEY, price integer, version bigint);
      code:
        catalog: |
          INSERT INTO prices VALUES (:item, NULLIF(:price::integer, 0), :version) ON CONFLICT (item) DO UPDATE SET price = EXCLUDED.price, version = EXCLUDED.version WHERE prices.version < EXCLUDED.version
          commit offset

databases:
  catalog:
    schema: |
      CREATE TABLE prices (item text PRIMARY KEY, price integer NOT NULL);
topics:
  prices: { partitions: 1 }
events:
  kettle-8: { topic: prices, value: { event_id: kettle-8, item: kettle, version: 8, price: 450 } }
  kettle-9: { topic: prices, value: { event_id: kettle-9, item: kettle, version: 9, price: 500 } }
  kettle-10: { topic: prices, value: { event_id: kettle-10, item: kettle, version: 10, price: 400 } }
  mug-1: { topic: prices, value: { event_id: mug-1, item: mug, version: 1, price: 100 } }
  mug-2: { topic: prices, value: { event_id: mug-2, item: mug, version: 2, price: null } }
  mug-3: { topic: prices, value: { event_id: mug-3, item: mug, version: 3, price: 150 } }
  mug-4: { topic: prices, value: { event_id: mug-4, item: mug, version: 4, price: null } }
  mug-5: { topic: prices, value: { event_id: mug-5, item: mug, version: 5, price: 150 } }
groups:
  catalog: { topic: prices, reset: earliest, committed: { 0: 0 } }
processes:
  catalog:
    program: handler
    database: catalog
    group: catalog
    code: |
      SELECT 1 WHERE :price::integer IS NULL
      if row
        DELETE FROM prices WHERE item = :item
      else
        INSERT INTO prices VALUES (:item, :price)
          ON CONFLICT (item) DO UPDATE SET price = :price
      end
      commit offset
invariants: [drained]

branches:
  main:
    title: { en: An older price arrives last, ru: Старая цена приходит последней }
    invariants: &newest
      - copy-matches-source:
          name: newest-price-is-kept
          copy: catalog.prices
          topic: prices
          key: item
          columns: [price]
          version: version
    steps:
      - shop: { produce: [kettle-10, kettle-9] }
      - { run: catalog, times: 2 }
    end:
      violates: [newest-price-is-kept]
  deletion:
    title: { en: An older price follows the deletion, ru: Старая цена приходит после удаления }
    invariants: &deleted
      - copy-matches-source:
          name: deleted-item-stays-deleted
          copy: catalog.prices
          topic: prices
          key: item
          columns: [price]
          version: version
          allow-missing: true
    steps:
      - shop: { produce: [mug-1, mug-4, mug-3] }
      - { run: catalog, times: 3 }
    end:
      violates: [deleted-item-stays-deleted]
  deletion-first:
    title: { en: The deletion arrives first, ru: Удаление приходит первым }
    invariants: *deleted
    steps:
      - shop: { produce: [mug-2, mug-1] }
      - { run: catalog, times: 2 }
    end:
      violates: [deleted-item-stays-deleted]
  back-on-sale:
    title: { en: A deleted item returns, ru: Удалённый товар возвращается }
    invariants: *newest
    steps:
      - shop: { produce: [mug-1, mug-2, mug-3] }
      - { run: catalog, times: 3 }
  two-items:
    title: { en: Two items, ru: Два товара }
    invariants: *newest
    steps:
      - shop: { produce: [kettle-9, mug-1] }
      - { run: catalog, times: 2 }
  late-price:
    title: { en: A price between two others, ru: Цена между двумя другими }
    invariants: *newest
    steps:
      - shop: { produce: [kettle-8, mug-1, kettle-10, mug-5, kettle-9, mug-3] }
      - { run: catalog, times: 6 }
    end:
      violates: [newest-price-is-kept]
  late-deletion:
    title: { en: An older deletion arrives last, ru: Старое удаление приходит последним }
    invariants: *newest
    steps:
      - shop: { produce: [kettle-9, mug-3, mug-5, mug-4] }
      - { run: catalog, times: 4 }
    end:
      violates: [newest-price-is-kept]
  deleted-twice:
    title: { en: Two deletions, ru: Два удаления }
    invariants: *deleted
    steps:
      - shop: { produce: [mug-2, mug-4, mug-3] }
      - { run: catalog, times: 3 }
    end:
      violates: [deleted-item-stays-deleted]
  day-late-price:
    title: { en: A price arrives a day late, ru: Цена опаздывает на сутки }
    invariants: *newest
    steps:
      - shop: { produce: [kettle-10, mug-1] }
      - { run: catalog, times: 2 }
      - advance: 25h
      # Another item first, because the code may clean up after it handles a record.
      - shop: { produce: [mug-3, mug-1, kettle-9] }
      - { run: catalog, times: 3 }
    end:
      violates: [newest-price-is-kept]
  day-late-after-deletion:
    title: { en: A price arrives a day after the deletion, ru: Цена приходит через сутки после удаления }
    invariants: *deleted
    steps:
      - shop: { produce: mug-2 }
      - run: catalog
      - advance: 25h
      # Another item first, because the code may clean up after it handles a record.
      - shop: { produce: [kettle-9, mug-1] }
      - { run: catalog, times: 2 }
    end:
      violates: [deleted-item-stays-deleted]
  two-prices-at-once:
    title: { en: Two prices of a new item at once, ru: Две цены нового товара одновременно }
    invariants: *newest
    steps:
      - shop: { produce: [kettle-9, kettle-10] }
      - { run: catalog, times: 2 }
  two-updates-at-once:
    title: { en: Two price changes at once, ru: Два изменения цены одновременно }
    invariants: *newest
    steps:
      - shop: { produce: [kettle-8, kettle-9, kettle-10] }
      - { run: catalog, times: 3 }
  deletion-at-once:
    title: { en: A price and a deletion at once, ru: Цена и удаление одновременно }
    invariants: *deleted
    steps:
      - shop: { produce: [mug-1, mug-2] }
      - { run: catalog, times: 2 }
  two-items-at-once:
    title: { en: Two items at once, ru: Два товара одновременно }
    invariants: *newest
    steps:
      - shop: { produce: [kettle-9, mug-1] }
      - { run: catalog, times: 2 }
