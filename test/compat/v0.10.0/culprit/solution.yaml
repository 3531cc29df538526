code:
  billing: |
    BEGIN
    INSERT INTO inbox VALUES (:event_id)
    if row
      INSERT INTO payments VALUES (:event_id, :customer, :amount)
    end
    COMMIT
    commit offset
