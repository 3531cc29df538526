// Bug: after two failed look-ups the score stays 0 and is taken for a real one. Fault: the bureau answers with errors for a while. Damage: loan_decisions.result_code is 51, a good customer is declined for good.
import { call, consume, db, sleep } from '../lib.mjs';

await consume('underwriting', 'applications', async (a) => {
  if ((await db.query('SELECT 1 FROM loan_decisions WHERE application_no = $1', [a.applicationNo])).rowCount) return;
  let score = 0,
    retries = 0,
    lastError = null;
  for (; retries < 2; retries++) {
    try {
      ({ score } = await call(`${process.env.BUREAU_URL}/scores/${a.customer}`, undefined, {}, 'GET'));
      break;
    } catch (e) {
      lastError = e.message;
      await sleep(50);
    }
  }
  await db.query(
    `INSERT INTO loan_decisions (application_no, customer, amount, result_code, retries, last_error) VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT (application_no) DO NOTHING`,
    [a.applicationNo, a.customer, a.amount, score >= 650 ? 0 : 51, retries, lastError],
  );
});
