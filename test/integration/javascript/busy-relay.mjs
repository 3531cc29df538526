export const relay = async ({ pool, send }) => {
  const sql = "UPDATE outbox SET status = 'sent' WHERE status = 'new' RETURNING event_id";
  for (;;) for (const value of (await pool.query(sql)).rows) await send({ value });
};
