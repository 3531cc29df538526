// RIGHT: debit, gapless number and order commit together under the account lock and a unique request; the worker repeats the call with the order's stored uid as idempotency key; the exchange log is only diagnostics.
import { call, poll, retry, serve, tx } from '../lib.mjs';

if (process.argv[2] === 'api')
  serve({
    'POST /porucheniya': (b) =>
      retry(
        () =>
          tx(async (q) => {
            const {
              rows: [s],
            } = await q('SELECT * FROM "счета" WHERE "номер" = $1 FOR UPDATE', [b.счёт]);
            const {
              rows: [old],
            } = await q('SELECT "номер_документа" FROM "платёжные_поручения" WHERE "заявка" = $1', [b.заявка]);
            if (old) return [202, { номер: old.номер_документа }];
            if (Number(s.остаток) < b.сумма) return [422, { ошибка: 'недостаточно средств' }];
            const номер = `ПП-${s.последний_номер_пп + 1}`;
            await q(
              'UPDATE "счета" SET "остаток" = "остаток" - $2, "последний_номер_пп" = "последний_номер_пп" + 1 WHERE "номер" = $1',
              [b.счёт, b.сумма],
            );
            await q(
              'INSERT INTO "платёжные_поручения" ("заявка", "номер_документа", "счёт", "получатель", "сумма") VALUES ($1,$2,$3,$4,$5)',
              [b.заявка, номер, b.счёт, b.получатель, b.сумма],
            );
            return [202, { номер }];
          }),
        4,
      ),
  });
else
  poll(() =>
    tx(async (q) => {
      const {
        rows: [p],
      } = await q(
        `SELECT * FROM "платёжные_поручения" WHERE "статус" = 'принято' AND "повторить_после" <= now() ORDER BY "номер_документа" LIMIT 1 FOR UPDATE SKIP LOCKED`,
      );
      if (!p) return;
      const t0 = Date.now();
      const err = await call(
        `${process.env.GATEWAY_URL}/payments`,
        { номер: p.номер_документа, плательщик: p.счёт, получатель: p.получатель, сумма: p.сумма },
        { 'Idempotency-Key': p.уид },
      ).then(
        () => null,
        (e) => e.message,
      );
      await q(
        'INSERT INTO "журнал_обмена" ("поручение", "успех", "текст_ошибки", "длительность_мс") VALUES ($1,$2,$3,$4)',
        [p.уид, err === null, err, Date.now() - t0],
      );
      if (err === null)
        await q(`UPDATE "платёжные_поручения" SET "статус" = 'исполнено', "исполнено" = now() WHERE "уид" = $1`, [
          p.уид,
        ]);
      else
        await q(
          `UPDATE "платёжные_поручения" SET "повторить_после" = clock_timestamp() + interval '1 second' WHERE "уид" = $1`,
          [p.уид],
        );
    }),
  );
