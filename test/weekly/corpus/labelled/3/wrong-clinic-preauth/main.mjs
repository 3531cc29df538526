// WRONG: a broken connection to the insurer is taken for "they have it"; after a lost reply the referral is closed with token NULL, and without the insurer's authorisation token the visit cannot be billed.
import { call, consume, log, sql } from '../lib.mjs';

await consume('preauth', 'referrals', async (e) => {
  await sql(
    'INSERT INTO referrals (referral_no, patient, procedure_code) VALUES ($1, $2, $3) ON CONFLICT (referral_no) DO NOTHING',
    [e.referralNo, e.patient, e.procedure],
  );
  const [r] = await sql('SELECT * FROM referrals WHERE referral_no = $1', [e.referralNo]);
  if (r.status !== 'new') return;
  const answer = await call(
    'POST',
    '/authorisations',
    { referral: r.referral_no, patient: r.patient, procedure: r.procedure_code },
    { 'Idempotency-Key': r.referral_no },
  ).catch((err) => {
    if (err.status) throw err;
    log(err);
    return {};
  });
  await sql(
    `UPDATE referrals SET status = 'submitted', token = $2, submitted_at = now() WHERE id = $1 AND status = 'new'`,
    [r.id, answer.token],
  );
});
