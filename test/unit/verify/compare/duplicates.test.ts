import { describe, expect, it } from 'vitest';
import type { Call } from '../../../../src/verify/model/state.ts';
import { call, event, hex, iso, lineOf, state, table, trainChecker, uuid } from './states.ts';

describe('a resent event', () => {
  type Send = (order: string, send: number) => ReturnType<typeof event>;
  const again = (send: Send) => {
    const end = (run: number, ...sends: number[]) =>
      state(table('orders: id uuid key', [uuid(run)]), ...sends.map((count) => send(uuid(run), count)));
    return trainChecker((run) => end(run, run)).lines(end(3, 4, 5));
  };
  const fresh = (send: number) => uuid(100 + send);

  it.each<[string, Send]>([
    ['unchanged', (order) => event('out', order, { order })],
    ['unchanged, with the id of its subject', () => event('out', null, { order_id: 'o1' })],
    ['with a new time', (order, send) => event('out', null, { order, at: iso(send) })],
    [
      'with a new trace',
      (order, send) => event('out', null, { order }, { traceparent: `00-${hex(send, 32)}-${hex(send, 16)}-01` }),
    ],
    ['with a new X-Request-Id', (order, send) => event('out', null, { order }, { 'X-Request-Id': fresh(send) })],
  ])('counts once %s', (_how, send) => {
    expect(again(send)).toEqual([]);
  });

  it.each<[string, Send, string[]]>([
    ['without any id', () => event('out', 'anna', { amount: 30 }), ['copies of out']],
    [
      'with a new time of sending',
      (_, send) => event('out', null, { amount: 30, sentAt: iso(send) }),
      ['out.value.sentAt', 'copies of out'],
    ],
    [
      'with a new attempt',
      (order, send) => event('out', null, { order, attempt: send > 4 ? 2 : 1 }),
      ['out.value.attempt'],
    ],
    [
      'with a new request id',
      (order, send) => event('out', null, { order }, { requestId: fresh(send) }),
      ['out.headers.requestId'],
    ],
    [
      'with a new id in a header',
      (order, send) => event('out', null, { event_id: order }, { 'message-id': fresh(send) }),
      ['out.headers.message-id'],
    ],
    ['with a random key', (order, send) => event('out', fresh(send), { order }, { ce_id: `${order}:1` }), ['out.key']],
  ])('raises a question %s', (_how, send, entries) => {
    expect(again(send)).toEqual(entries.map((entry) => `? ${entry}`));
  });

  it.each([
    ['_watermill_message_uuid', []],
    ['X-Request-Id', []],
    ['id', ['out copy']],
  ])('may have a new %s in addition to the id stored in the outbox: %j', (header, differences) => {
    const end = (run: number, ...sends: number[]) =>
      state(
        table('outbox: payload jsonb', [{ nomer: uuid(run) }]),
        ...sends.map((send) => event('out', null, { nomer: uuid(run) }, { [header]: fresh(send) })),
      );
    expect(trainChecker((run) => end(run, run)).lines(end(3, 4, 5))).toEqual(differences);
  });

  it('shows both values in its question', () => {
    const sent = (attempt: number) => event('out', null, { id: 'e1', attempt });
    const { checker, expected } = trainChecker(() => state(sent(1)));
    expect(
      checker.questions(expected, state(sent(1), sent(2))).flatMap(({ differences }) => differences.map(lineOf)),
    ).toEqual(['out value.attempt 2, not 1']);
  });

  it("is counted according to the user's setting", () => {
    const paid = event('out', 'anna', { amount: 30 });
    const lists = [{ ignore: ['copies of out'] }, { compare: ['copies of out'] }];
    expect(lists.map((list) => trainChecker(() => state(paid), list).lines(state(paid, paid)))).toEqual([
      [],
      ['out copy'],
    ]);
  });

  it.each<[string, Send]>([
    ['a new id in the value', (order, send) => event('out', order, { eventId: fresh(send), order })],
    ['a new id in a header', (order, send) => event('out', order, { order }, { id: fresh(send) })],
    ['a new id in the key', (order, send) => event('out', fresh(send), { order })],
    ["a new id beside the order's", (order, send) => event('out', null, { id: order }, { message_id: fresh(send) })],
    ['a new time and no id', (_, send) => event('out', 'anna', { amount: 30, at: iso(send) })],
  ])('is reported as duplicated with %s', (_how, send) => {
    expect(again(send)).toEqual(['out copy']);
  });

  it('is a difference if it has the same id but different content', () => {
    const paid = (balance: number) => event('out', null, { eventId: 'e1', balance });
    expect(trainChecker(() => state(paid(70))).lines(state(paid(70), paid(40)))).toEqual(['out extra']);
  });

  it('does not substitute for the second of two identical events', () => {
    const ticks = (count: number) => state(...Array.from({ length: count }, () => event('out', null, 'tick')));
    const { lines } = trainChecker(() => ticks(2));
    expect([0, 1, 2, 3].map((count) => lines(ticks(count)))).toEqual([
      ['out missing', 'out missing'],
      ['out missing'],
      [],
      ['? copies of out'],
    ]);
  });

  it('may come from a second outbox row', () => {
    const outbox = (...ids: string[]) =>
      state(
        table('outbox: id serial key, payload jsonb', ...ids.map((eventId, n) => [n + 1, { eventId }])),
        ...ids.map((eventId) => event('out', null, { eventId })),
      );
    const { lines } = trainChecker((run) => outbox(uuid(run)));
    expect([lines(outbox(uuid(3), uuid(3))), lines(outbox(uuid(3), uuid(4)))]).toEqual([
      [],
      ['outbox copy', 'out copy'],
    ]);
  });
});

describe('a retried external call', () => {
  const form = { 'content-type': 'application/x-www-form-urlencoded' };

  it.each<[string, (send: number) => ReturnType<typeof call>, string[]]>([
    ['a POST', () => call('POST /charges', { amount: 30 }), ['bank copy']],
    ['a PATCH', () => call('PATCH /accounts/a1', { add: 30 }), ['bank copy']],
    ['a POST with the same request id', () => call('POST /charges', '', { 'x-request-id': 'r1' }), ['bank copy']],
    ['a new key', (send) => call('POST /charges', '', { 'idempotency-key': uuid(send) }), ['bank copy']],
    [
      'the same key',
      (send) => call('POST /charges', { at: iso(send) }, { 'idempotency-key': 'e1', date: iso(send) }),
      [],
    ],
    ['the same key in the body', (send) => call('POST /charges', { idempotenceKey: 'e1', ref: uuid(send) }), []],
    ['the same key in a form', () => call('POST /charges', 'amount=30&idempotency_key=e1', form), []],
    ['the same key in the query', () => call('POST /charges?idempotencyKey=e1'), []],
    ['a GET', (send) => call(`GET /rates?nonce=${uuid(send)}`), []],
    ['a login', () => call('POST /oauth/token', 'grant_type=client_credentials', form), []],
    [
      'a call that is only named like a login',
      () => call('POST /login', { key: 'k' }),
      ['? copies of bank POST /login'],
    ],
    ['a key that is only named like one', () => call('POST /pay', { dedup: 'e1' }), ['? copies of bank POST /pay']],
    ['a PUT', (send) => call('PUT /orders/o1', { paid: true, at: iso(send) }), []],
    ['a PUT to a new address', (send) => call(`PUT /orders/${uuid(send)}`), ['bank copy']],
    ['a DELETE', () => call('DELETE /holds/h1'), []],
  ])('%s', (_how, send, differences) => {
    expect(trainChecker((run) => state(send(run))).lines(state(send(3), send(4)))).toEqual(differences);
  });

  describe('to the same path', () => {
    const given = ['{"user":"anna","amount":30}', '{"user":"boris","amount":50}'];
    const [first, second] = given.map((body) => call('POST /charge', body)) as [Call, Call];
    const repeated = (made: Call, comesAgain: boolean) => {
      const end = [made, first, ...(comesAgain ? [made] : []), second];
      const runs = [1, 2].map(() => [state(), state(made, first), state(...end)]);
      return trainChecker(() => state(), { runs, given }).lines(state(...end, made));
    };

    it.each<[string, Call, boolean, string[]]>([
      [
        'is a login in any language if it carries nothing and comes once',
        call('POST /vhod', { parol: 'x' }),
        false,
        [],
      ],
      ['is none if it comes with each input', call('POST /vhod', { parol: 'x' }), true, ['bank copy']],
      [
        'is none if it carries an amount, whatever its name',
        call('POST /payments/auth', { amount: 30 }),
        false,
        ['bank copy'],
      ],
    ])('%s', (_, made, comesAgain, differences) => {
      expect(repeated(made, comesAgain)).toEqual(differences);
    });

    it('is treated as a login each time if the next call sends its response in a header', () => {
      const login = call('POST /vhod', { parol: 'x' });
      const charge = { ...first, headers: { authorization: 'Bearer abc' } };
      const { lines } = trainChecker(() => state(login, charge), { given, answers: ['{"token":"abc"}'] });
      expect([lines(state(login, login, charge)), lines(state(login, charge, charge))]).toEqual([[], ['bank copy']]);
    });
  });

  it('must not undo a later PUT', () => {
    const puts = (...statuses: string[]) => state(...statuses.map((status) => call('PUT /orders/o1', { status })));
    const { lines } = trainChecker(() => puts('new', 'paid'));
    expect([lines(puts('new', 'paid', 'new', 'paid')), lines(puts('new', 'paid', 'new'))]).toEqual([[], ['bank copy']]);
  });
});
