code:
  loyalty: |
    BEGIN
    INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
    if row
      INSERT INTO bonuses VALUES (:event_id, :customer, :points)
      UPDATE accounts SET balance = balance + :points WHERE customer = :customer
    end
    COMMIT
    commit offset
