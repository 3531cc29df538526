import type { ServerAddress } from '../../servers/postgres/server/address.ts';
import { tableNameSql } from '../../servers/wire/postgres-proxy/gate-sql.ts';
import type { Shift } from '../model/state.ts';
import { InternalSession } from './internal-session.ts';

/** Each sequence advances by a different multiple of this. It is a prime, so that the last digits change too. */
const shiftUnit = 1009;

/** OFFSET 0 keeps `nextval` from running more than once for a sequence. */
const shiftQuery = (
  minShift: number,
) => `SELECT name, next - increment, step, increment, setval(oid, next + step, false) FROM (
  SELECT oid, name, increment, next, CASE WHEN next::numeric + 2 * step < most THEN step ELSE 0 END AS step FROM (
    SELECT c.oid, ${tableNameSql('c')} AS name, seqincrement AS increment, seqmax AS most, nextval(c.oid) AS next,
      ${minShift} + ${shiftUnit} * row_number() OVER (ORDER BY c.oid) AS step
    FROM pg_sequence JOIN pg_class c ON c.oid = seqrelid
    WHERE seqincrement > 0 AND seqmax > 2 * ${shiftUnit} AND c.relpersistence <> 't' OFFSET 0) AS taken) AS planned`;

/** Advances every sequence in the database by more than `minShift`, except those too close to their maximum. */
export async function shiftSequences(address: ServerAddress, minShift = 0): Promise<Shift['sequences']> {
  const session = new InternalSession(address, 'inbox_sim');
  const { results, failure } = await session
    .use((connection) => connection.script(shiftQuery(minShift)))
    .finally(() => session.close());
  if (failure) return [];
  return (results[0]?.rows ?? []).flatMap(([name, last, step, increment]) => {
    if (step === '0') return [];
    // Hibernate treats a sequence value as the end of an id block, except for the first value, which it treats as the
    // start.
    const steps = [Number(step), Number(step) - Number(increment) + 1];
    return { name: name ?? '', last: BigInt(last ?? 0), steps };
  });
}
