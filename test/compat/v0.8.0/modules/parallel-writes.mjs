// The offset commit can overtake the INSERT.
export const sink = ({ pool }) => async (record) => {
  await Promise.all([
    pool.query('INSERT INTO stored VALUES ($1) ON CONFLICT DO NOTHING', [record.value.event_id]),
    record.commitOffset(),
  ]);
};
