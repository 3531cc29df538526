code:
  billing: |
    BEGIN
    INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
    if row
      INSERT INTO payments VALUES (:event_id, :customer, :amount)
    end
    COMMIT
    commit offset
    DELETE FROM inbox WHERE event_id <> :event_id
