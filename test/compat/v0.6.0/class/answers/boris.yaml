code:
  billing: |
    INSERT INTO payments VALUES (:event_id, :customer, :amount)
    commit offset
