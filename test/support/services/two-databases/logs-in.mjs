// Logs in to its database, and does nothing else.
import { pool } from '../database.mjs';

await pool.query('SELECT 1');
setInterval(() => {}, 60_000);
