// RIGHT: a slot has one ticket and a repeated request returns it; the ticket row is its own outbox (flag set after the send, stored event guid); the consumer dedups by that guid. Ticket numbers may have gaps.
import { consume, poll, producer, q, serve, tx } from '../lib.mjs';

const send = await producer();
await consume('lichnyy-kabinet', 'talony', (m) =>
  q(
    'INSERT INTO lichnyy_kabinet (guid_sobytiya, polis, tekst) VALUES ($1,$2,$3) ON CONFLICT (guid_sobytiya) DO NOTHING',
    [m.guid, m.polis, `Talon ${m.nomer}, kabinet ${m.kabinet}`],
  ),
);
serve({
  'POST /zapis': (b) =>
    tx(async (q) => {
      if (
        (
          await q('UPDATE raspisanie SET svobodno = false, versiya = versiya + 1 WHERE priem = $1 AND svobodno', [
            b.priem,
          ])
        ).rowCount
      )
        await q('INSERT INTO talony (priem, polis) VALUES ($1,$2)', [b.priem, b.polis]);
      const {
        rows: [t],
      } = await q('SELECT nomer FROM talony WHERE priem = $1 AND polis = $2', [b.priem, b.polis]);
      return t ? [200, t] : [409, { oshibka: 'vremya zanyato' }];
    }),
});
poll(async () => {
  for (const t of (
    await q(
      'SELECT t.*, r.kabinet FROM talony t JOIN raspisanie r USING (priem) WHERE NOT vygruzhen ORDER BY data_sozdaniya',
    )
  ).rows) {
    await send('talony', t.polis, { guid: t.guid_sobytiya, nomer: t.nomer, polis: t.polis, kabinet: t.kabinet });
    await q('UPDATE talony SET vygruzhen = true WHERE nomer = $1', [t.nomer]);
  }
});
