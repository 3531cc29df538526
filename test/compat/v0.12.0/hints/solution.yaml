code:
  billing: |
    INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
    if row
      INSERT INTO payments VALUES (:event_id, :customer, :amount)
    end
    commit offset
