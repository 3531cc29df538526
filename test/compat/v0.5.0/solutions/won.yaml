schema:
  billing: |
    CREATE TABLE payments (event_id text PRIMARY KEY, customer text, amount integer);
code:
  billing: |
    INSERT INTO payments VALUES (:event_id, :customer, :amount) ON CONFLICT DO NOTHING
    commit offset
