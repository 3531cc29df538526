code:
  billing: |
    INSERT INTO paymnts VALUES (:event_id, :customer, :amount)
    commit offset
