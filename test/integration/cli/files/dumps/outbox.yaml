id: outbox
title: A dump of an outbox library
teaches: The library and its extensions have their own schemas.
databases:
  pay: { schema: ./outbox.sql, rows: { routes: [{ path: pay.card }] } }
  standby: { replica-of: pay, lag: 1s }
actors: { A: { database: pay }, B: { database: pay }, R: { database: standby } }
steps:
  - A: INSERT INTO public.payments VALUES (7)
  - A: BEGIN
  - A: UPDATE outbox.routes SET position = 5 WHERE path <@ 'pay'
  - B: UPDATE outbox.routes SET position = position + 1 WHERE path = 'pay.card'
    expect: { blocked: A }
  - A: UPDATE outbox.routes SET position = position * 2
  - A: COMMIT
  - advance: 1s
  - R: SELECT * FROM outbox.pending
    expect: { rows: [[1, outbox.messages, 7]] }
end:
  tables:
    standby.routes: [[pay.card, 11]]
