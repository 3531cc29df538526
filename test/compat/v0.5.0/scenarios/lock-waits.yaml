id: lock-waits
title: Lock waits, their order and a deadlock
databases:
  bank:
    schema: |
      CREATE TABLE accounts (id int PRIMARY KEY, balance int NOT NULL);
      CREATE TABLE transfers (id serial PRIMARY KEY, account int, amount int, at timestamptz DEFAULT now());
      INSERT INTO accounts VALUES (1, 100), (2, 200), (3, 300);
      CREATE FUNCTION deposit(account int, amount int) RETURNS int LANGUAGE sql
        AS 'UPDATE accounts SET balance = balance + amount WHERE id = account RETURNING balance';
      CREATE FUNCTION apply_transfer() RETURNS trigger LANGUAGE plpgsql
        AS 'BEGIN PERFORM deposit(NEW.account, NEW.amount); RETURN NEW; END';
      CREATE TRIGGER apply AFTER INSERT ON transfers FOR EACH ROW EXECUTE FUNCTION apply_transfer();
actors:
  A: { database: bank }
  B: { database: bank }
  C: { database: bank }
steps:
  - A: BEGIN
  - A: UPDATE accounts SET balance = balance + 1 WHERE id = 1
    expect: { count: 1 }
branches:
  resume-order:
    title: Two sessions wait for one row
    steps:
      - C: UPDATE accounts SET balance = balance * 2 WHERE id = 1 RETURNING balance
      - B: UPDATE accounts SET balance = balance - 50 WHERE id = 1 RETURNING balance
      - A: COMMIT
  merge:
    title: MERGE waits
    steps:
      - B: MERGE INTO accounts USING (SELECT 1 AS id) s ON accounts.id = s.id WHEN MATCHED THEN UPDATE SET balance = balance * 2
      - A: COMMIT
  cte:
    title: A data-modifying WITH waits, and keeps its snapshot
    steps:
      - B: WITH u AS (UPDATE accounts SET balance = balance * 2 WHERE id = 1 RETURNING *) SELECT u.balance AS updated, a.balance AS seen FROM u JOIN accounts a USING (id)
      - A: COMMIT
  function:
    title: A function waits until the lock holder crashes
    steps:
      - B: SELECT deposit(1, 10)
      - crash: A
  trigger:
    title: A trigger waits while the clock advances
    steps:
      - B: INSERT INTO transfers (account, amount) VALUES (1, 10)
      - advance: 5s
      - A: COMMIT
  lock-timeout:
    title: A wait times out
    steps:
      - B: BEGIN
      - B: SET LOCAL lock_timeout = '2s'
      - B: DELETE FROM accounts WHERE id = 1
        expect: { error: 55P03 }
      - advance: 3s
      - B: ROLLBACK
      - A: COMMIT
  deadlock:
    title: The session that closes the cycle is the victim
    steps:
      - B: BEGIN
      - B: SELECT deposit(2, 10)
      - C: BEGIN
      - C: SELECT deposit(3, 20)
      - A: UPDATE accounts SET balance = balance + 1 WHERE id = 2
      - B: UPDATE accounts SET balance = balance + 10 WHERE id = 3
      - C: UPDATE accounts SET balance = balance + 20 WHERE id = 1
        expect: { error: 40P01 }
      - C: ROLLBACK
      - B: COMMIT
      - A: COMMIT
      - A: SELECT now()
