// The lease expires, but the result and the "done" flag are written separately.
export const worker = ({ pool }) => {
  async function poll() {
    const { rows: [job] } = await pool.query("UPDATE jobs SET lease = now() + interval '10 seconds' WHERE NOT done AND (lease IS NULL OR lease < now()) RETURNING id");
    if (!job) return;
    await pool.query('INSERT INTO results VALUES ($1)', [job.id]);
    await pool.query('UPDATE jobs SET done = true WHERE id = $1', [job.id]);
  }
  setInterval(() => poll().catch(() => {}), 5000);
};
