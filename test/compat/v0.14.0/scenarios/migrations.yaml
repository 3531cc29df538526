id: migrations
title: Folders of Liquibase and Flyway
databases:
  shop: { schema: ./liquibase }
  bank: { schema: ./flyway }
actors:
  Shop: { database: shop }
steps:
  - Shop: INSERT INTO orders (id) VALUES (1)
end:
  tables: { shop.orders: [[1, paid]], bank.accounts: [[anna]] }
