// A correct relay: polls every 5 s; every minute, frees claims older than 5 minutes.
export const relay = ({ pool, send }) => {
  setInterval(
    () =>
      pool
        .query(
          "UPDATE outbox SET status = 'new' WHERE status = 'claimed' AND claimed_at < now() - $1 * interval '1 ms'",
          [300_000],
        )
        .catch(() => {}),
    60_000,
  );
  (async () => {
    for (;;) {
      try {
        const { rows } = await pool.query(
          "UPDATE outbox SET status = 'claimed', claimed_at = now() WHERE status = 'new' RETURNING event_id",
        );
        for (const value of rows) await send({ value });
        if (rows.length)
          await pool.query("UPDATE outbox SET status = 'sent' WHERE event_id = ANY($1)", [rows.map((r) => r.event_id)]);
      } catch {}
      await new Promise((resolve) => setTimeout(resolve, 5000));
    }
  })();
};
