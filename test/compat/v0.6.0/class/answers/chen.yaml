code:
  billing: |
    INSERT INTO paymets VALUES (:event_id, :customer, :amount)
    commit offset
