// WRONG: the card's sessions are revoked at the wallet provider only when this delivery did the blocking; after a kill following the COMMIT (or its lost reply) the revoke call is never made, and the stolen card stays usable in the wallet.
import { call, consume, forever, tx, uuid } from '../lib.mjs';

await consume('cards', 'card-reports', async (e) => {
  const blocked = await tx(async (q) => {
    const [c] = await q(
      'UPDATE cards SET status = 9, lock_version = lock_version + 1, updated_at = now() WHERE id = $1 AND status = 1 RETURNING wallet_session',
      [e.cardId],
    );
    if (c)
      await q(`INSERT INTO audit_log (entity, entity_id, action, details) VALUES ('card', $1, 'block', $2)`, [
        e.cardId,
        { reason: e.reason, reportId: e.reportId },
      ]);
    return c;
  });
  if (blocked)
    await forever(() =>
      call(
        'POST',
        '/auth/token/revoke',
        { session: blocked.wallet_session },
        { 'Idempotency-Key': e.reportId, 'X-Request-Id': uuid() },
      ),
    );
});
