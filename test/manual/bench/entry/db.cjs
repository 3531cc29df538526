exports.charge = async (pool, order) => {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const { rowCount } = await client.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [order.event_id]);
    if (rowCount)
      await client.query('UPDATE accounts SET balance = balance + $1 WHERE customer = $2', [
        order.amount,
        order.customer,
      ]);
    await client.query('COMMIT');
    client.release();
  } catch (error) {
    client.release(true);
    throw error;
  }
};
