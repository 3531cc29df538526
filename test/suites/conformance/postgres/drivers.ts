import { describe, expect, it } from 'vitest';
import type { Answer } from '../../../../src/servers/postgres/database.ts';
import { toStatementShape } from '../../../../src/servers/postgres/driver/driver-reply.ts';
import { brief, expectAnswers, twoDrivers } from './driver-support.ts';
import type { ServerOf } from './suite.ts';

const shape = ({ answer }: { answer: Answer }) =>
  answer.kind === 'done' ? toStatementShape(answer.result) : brief({ answer });
const bytes = (hex: string) => Uint8Array.from(Buffer.from(hex, 'hex'));
const insert = 'INSERT INTO inbox VALUES ($1, $2) RETURNING at';
const insertShape = { parameterTypes: [25, 1184], columns: [{ name: 'at', type: 1184 }] };
const noRows = { parameterTypes: [], columns: null };
const fresh = 'WITH fresh AS (INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING event_id)';

/** Each case lists the results after the other transaction rolls back and after it commits. */
const inboxInserts = [
  ['INSERT INTO inbox(event_id) VALUES ($1);', 'INSERT 0 1', '23505'],
  [
    '/* app */ insert into "public"."inbox" ("event_id","at") values ($1,DEFAULT) on conflict ("event_id") do nothing returning "public"."inbox"."event_id"',
    'x',
    'INSERT 0 0',
  ],
  [
    'INSERT INTO inbox AS i VALUES ($1, CURRENT_TIMESTAMP(3)) ON CONFLICT ON CONSTRAINT inbox_pkey DO NOTHING',
    'INSERT 0 1',
    'INSERT 0 0',
  ],
  [
    'INSERT INTO inbox VALUES (CAST($1 AS character varying(9)), now()::TIMESTAMP WITH TIME ZONE)',
    'INSERT 0 1',
    '23505',
  ],
  [
    'INSERT INTO inbox VALUES ($1) ON CONFLICT (event_id) DO UPDATE SET event_id = excluded.event_id RETURNING (xmax = 0)',
    't',
    'f',
  ],
  ['INSERT INTO inbox SELECT $1 WHERE NOT EXISTS (SELECT 1 FROM inbox WHERE event_id = $1)', 'INSERT 0 1', '23505'],
  [`${fresh} SELECT EXISTS (SELECT 1 FROM fresh)`, 't', 'f'],
  [`${fresh} INSERT INTO effects(event_id) SELECT event_id FROM fresh RETURNING id`, '1', 'INSERT 0 0'],
  [`${fresh} INSERT INTO effects(event_id) SELECT $1 WHERE EXISTS (SELECT FROM fresh) RETURNING id`, '2', 'INSERT 0 0'],
] as const;

export function describeDrivers(server: ServerOf): void {
  describe('a driver session', () => {
    describeShapes(server);
    describeWaits(server);
    describeConversions(server);
  });
}

function describeShapes(server: ServerOf): void {
  it('describes statements without running them', async () => {
    const [a] = await twoDrivers(server());
    expect(shape(await a.describe(insert, [1043, 0]))).toEqual({ ...insertShape, parameterTypes: [1043, 1184] });
    for (const text of ['', '-- ping', 'BEGIN', 'SET search_path = public'])
      expect(shape(await a.describe(text))).toEqual(noRows);
    expect(shape(await a.describe('SELECT FROM inbox'))).toEqual({ ...noRows, columns: [] });
    expect(shape(await a.describe('SELECT CURRENT_TIMESTAMP'))).toEqual({
      ...noRows,
      columns: [{ name: 'current_timestamp', type: 1184 }],
    });
    await expectAnswers(a, 'TABLE inbox => SELECT 0\nSAVEPOINT s => 25P01');
  });

  it('describes statements in open, suspended and aborted transactions, and an error releases the locks', async () => {
    const [a, b] = await twoDrivers(server());
    await a.begin();
    await a.execute(insert, ['x', null]);
    for (const session of [a, b, a]) expect(shape(await session.describe(insert))).toEqual(insertShape);
    expect(brief(await b.execute(insert, ['x', null]))).toBe('blocked');
    const failed = await a.describe('TABLE missing');
    expect([brief(failed), failed.transaction, failed.resumed.map(shape)]).toEqual([
      '42P01',
      'aborted',
      [{ ...insertShape, parameterTypes: [] }],
    ]);
    expect([shape(await a.describe('COMMIT')), shape(await a.describe(insert))]).toEqual([noRows, '25P02']);
    expect(brief(await a.commit())).toBe('ROLLBACK');
  });

  it('gets the fields of an error', async () => {
    const [a] = await twoDrivers(server());
    const fields = {
      detail: 'Failing row contains (null, null).',
      schema: 'public',
      table: 'inbox',
      column: 'event_id',
    };
    expect((await a.execute(insert, [null, null])).answer).toMatchObject({ failure: { code: '23502', fields } });
    expect((await a.describe('SELECT eventid FROM inbox')).answer).toMatchObject({
      failure: { position: 8, fields: { hint: expect.stringContaining('inbox.event_id') } },
    });
  });

  it('does not see the DO block that raises an injected error', async () => {
    const [a] = await twoDrivers(server());
    const failure = { code: '53200', constraint: null, position: null, message: 'injected' };
    expect((await a.raise('53200')).answer).toEqual({ kind: 'error', failure });
  });
}

function describeWaits(server: ServerOf): void {
  it("gets PostgreSQL's message for a deadlock", async () => {
    const [a, b] = await twoDrivers(server());
    for (const [session, id] of [
      [a, 'x'],
      [b, 'y'],
    ] as const) {
      await session.begin();
      await session.execute(insert, [id, null]);
    }
    await a.execute(insert, ['y', null]);
    const last = await b.execute(insert, ['x', null]);
    const messages = [last, ...last.resumed].flatMap(({ answer }) =>
      answer.kind === 'error' ? answer.failure.message : [],
    );
    expect(messages).toEqual(['deadlock detected']);
  });

  it('waits for a table lock to describe a statement', async () => {
    const [a, b] = await twoDrivers(server());
    await a.begin();
    await a.execute('TRUNCATE inbox');
    expect([shape(await b.describe(insert)), shape(await a.describe('COMMIT'))]).toEqual(['blocked', noRows]);
    expect((await a.commit()).resumed.map(shape)).toEqual([insertShape]);
  });

  it('waits with the usual spellings of an inbox insert', async () => {
    const [a, b] = await twoDrivers(server());
    for (const [text, ...answers] of inboxInserts) {
      const found: string[] = [];
      for (const end of ['ROLLBACK', 'COMMIT']) {
        for (const first of ['DELETE FROM inbox', 'BEGIN', "INSERT INTO inbox VALUES ('x')"]) await a.execute(first);
        await b.begin();
        expect(await b.execute(text, ['x'], [1043]).then(brief, String), text).toBe('blocked');
        found.push(...(await a.execute(end)).resumed.map(brief));
        await b.rollback();
      }
      expect(found, text).toEqual(answers);
    }
  });

  // Without its declared type, `$1 / 2` would be an integer division, and `$2 IS NULL` an error.
  it.each([
    ['UPDATE inbox SET at = NULL WHERE $2 IS NULL RETURNING $1 / 2', '1.5'],
    ['SELECT $1 / 2 FROM inbox WHERE (SELECT $2 IS NULL) FOR UPDATE', '1.5'],
    ["INSERT INTO inbox VALUES ($2 IS NULL), ('x') ON CONFLICT DO NOTHING RETURNING event_id, $1 / 2", 'true,1.5'],
  ])('keeps the declared types while %s waits', async (text, rows) => {
    const [a, b] = await twoDrivers(server());
    for (const first of ["INSERT INTO inbox VALUES ('x')", 'BEGIN', 'UPDATE inbox SET at = now()'])
      await a.execute(first);
    await b.begin();
    expect(brief(await b.execute(text, ['3', null], [701, 23]))).toBe('blocked');
    expect((await a.commit()).resumed.map(brief)).toEqual([rows]);
  });
}

function describeConversions(server: ServerOf): void {
  it('converts values of any type to and from the binary format', async () => {
    const [a] = await twoDrivers(server(), "CREATE TYPE mood AS ENUM ('ok')");
    const mood = Number(brief(await a.execute("SELECT 'mood'::regtype::oid")));
    for (const [type, text, hex] of [
      [16, 't', '01'],
      [20, '-2', 'fffffffffffffffe'],
      [17, '\\x00ff', '00ff'],
      [17, '\\x', ''],
      [25, '\ufeffя', 'efbbbfd18f'],
      [1184, '2000-01-01 00:00:01+00', '00000000000f4240'],
      [1700, '1.5', '000200000000000100011388'],
      [3802, '{}', '017b7d'],
      [1007, '{7}', '00000001000000000000001700000001000000010000000400000007'],
      [2278, '', ''],
      [mood, 'ok', '6f6b'],
    ] as const) {
      expect(await a.toText(type, bytes(hex))).toEqual({ kind: 'done', value: text });
      expect(await a.toBinary(type, text)).toEqual({ kind: 'done', value: bytes(hex) });
    }
    expect(await a.toText(25, bytes('ff'))).toMatchObject({ failure: { code: '22021' } });
    expect(await a.toText(999_999_999, bytes('00'))).toMatchObject({ kind: 'error' });
  });

  it('returns chosen columns in the binary format, with their text for the trace', async () => {
    const [a] = await twoDrivers(server());
    const { answer } = await a.execute("SELECT (1, 'a b'::text), 2, NULL::record", [], [], [true, false, true]);
    expect(answer).toMatchObject({
      result: {
        rows: [['(1,"a b")', '2', null]],
        rawRows: [['000000020000001700000004000000010000001900000003612062', '2', null]],
      },
    });
    for (const hex of ['', '7fffffff', '0000000100000017000000ff00'])
      expect(await a.toText(2249, bytes(hex))).toMatchObject({ failure: { code: '0A000' } });
  });

  it('keeps the binary format while a statement waits', async () => {
    const [a, b] = await twoDrivers(server());
    for (const first of ['BEGIN', "INSERT INTO inbox VALUES ('x')"]) await a.execute(first);
    expect(brief(await b.execute("INSERT INTO inbox VALUES ('x') RETURNING ROW(7)", [], [], [true]))).toBe('blocked');
    expect((await a.rollback()).resumed.map(brief)).toEqual(['00000001000000170000000400000007']);
  });

  it("converts exactly under another session's output settings", async () => {
    const [a, b] = await twoDrivers(server());
    for (const first of ['BEGIN', 'SET extra_float_digits = -5', 'SET IntervalStyle = sql_standard'])
      await a.execute(first);
    expect([
      await b.toText(701, bytes('3fd3333333333334')),
      await b.toText(1186, bytes('fffffffe52d8b800ffffffff00000000')),
    ]).toEqual([
      { kind: 'done', value: '0.30000000000000004' },
      { kind: 'done', value: '-1 days -02:00:00' },
    ]);
    await expectAnswers(a, 'SELECT pi() => 3.141592654');
  });

  it.each(['READ COMMITTED', 'SERIALIZABLE'])('converts without disturbing a %s transaction', async (level) => {
    const [a, b] = await twoDrivers(server());
    const script = `BEGIN ISOLATION LEVEL ${level} => BEGIN
      INSERT INTO inbox VALUES ('x') => INSERT 0 1
      SAVEPOINT s => SAVEPOINT
      SELECT 1 / 0 => 22012
      SELECT 1 => 25P02
      ROLLBACK TO s => ROLLBACK
      COMMIT => COMMIT
      BEGIN => BEGIN
      SELECT 1 / 0 => 22012
      COMMIT => ROLLBACK
      SELECT event_id FROM inbox => x`;
    await expectAnswers(a, script, async () => {
      for (const session of [a, b]) {
        expect(await session.toText(21, bytes('000000'))).toMatchObject({ failure: { code: '22P03' } });
        expect(await session.toText(21, bytes('0007'))).toEqual({ kind: 'done', value: '7' });
      }
    });
  });
}
