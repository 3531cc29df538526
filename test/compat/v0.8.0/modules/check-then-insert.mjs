export const sink = ({ pool }) => async (record) => {
  const { rowCount } = await pool.query('SELECT 1 FROM stored WHERE event_id = $1', [record.value.event_id]);
  if (rowCount === 0) await pool.query('INSERT INTO stored VALUES ($1)', [record.value.event_id]);
  await record.commitOffset();
};
