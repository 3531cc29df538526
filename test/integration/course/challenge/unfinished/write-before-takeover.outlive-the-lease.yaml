code:
  worker: |
    UPDATE jobs SET lease_until = now() + interval '1 minute', token = token + 1
      WHERE NOT done AND (lease_until IS NULL OR lease_until < now())
      RETURNING event_id, customer, token
    for each row
      effect label key :event_id
      SELECT 1 FROM jobs WHERE event_id = :event_id AND token = :token
      if row
        BEGIN
        INSERT INTO shipments VALUES (:event_id, :customer)
        UPDATE jobs SET done = true WHERE event_id = :event_id
        COMMIT
      end
    end
