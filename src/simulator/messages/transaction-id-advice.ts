import type { LocalText } from '../../common/model/text.ts';

/** The successor of each function that returns a transaction id as a plain number, or a snapshot of such numbers. */
const successors: Readonly<Record<string, string>> = {
  txid_current: 'pg_current_xact_id',
  txid_current_if_assigned: 'pg_current_xact_id_if_assigned',
  txid_current_snapshot: 'pg_current_snapshot',
  txid_snapshot_xmin: 'pg_snapshot_xmin',
  txid_snapshot_xmax: 'pg_snapshot_xmax',
  txid_snapshot_xip: 'pg_snapshot_xip',
};

/** For a refused function that a statement has reached through the schema. A successor is refused only with a cast. */
export function adviseOnTransactionId(refused: string): LocalText {
  const name = successors[refused] ?? refused;
  const type = name === 'pg_current_snapshot' ? 'pg_snapshot' : 'xid8';
  const call = name.startsWith('pg_snapshot_') ? `${name}(pg_current_snapshot())` : `${name}()`;
  return {
    en: `The call is in the "schema" of the database, for example in a default or a trigger. There, use ${call} without a cast, and give its column the type ${type}.`,
    ru: `Вызов находится в ключе "schema" базы, например в DEFAULT или в триггере. Используйте там ${call} без приведения типа, а столбцу задайте тип ${type}.`,
  };
}
