// Debezium's change event: https://debezium.io/documentation/reference/stable/connectors/postgresql.html#postgresql-events

interface Field {
  readonly field: string;
  readonly text: string | null;
}

/**
 * Returns the path of the Debezium envelope: `value`, or `value.payload` if the schema is embedded. Returns null for
 * other records.
 */
function findEnvelopePath(leaves: readonly Field[]): string | null {
  const hasField = (name: string) => leaves.some(({ field }) => field === name);
  const isEnvelopeAt = (root: string) =>
    ['op', 'source.connector', 'source.snapshot'].every((name) => hasField(`${root}.${name}`));
  return ['value', 'value.payload'].find(isEnvelopeAt) ?? null;
}

/**
 * Rewrites a snapshot read (`r`) as an insert (`c`). A connector that restarts before storing its first offset emits
 * the inserted rows from a snapshot.
 */
export function withSnapshotAsInsert<Leaf extends Field>(leaves: readonly Leaf[]): readonly Leaf[] {
  const root = findEnvelopePath(leaves);
  if (root === null) return leaves;
  return leaves.map((leaf) => (leaf.field === `${root}.op` && leaf.text === 'r' ? { ...leaf, text: 'c' } : leaf));
}

/** The envelope's timestamps, and the connector's position in the WAL. */
const METADATA_FIELD = /^value\.(?:payload\.)?(?:(?:source\.)?ts_[mun]s|source\.(?:snapshot|sequence|lsn|txId|xmin))$/;

/** Whether the field only describes when and how the connector read the row. */
export function isConnectorMetadata({ field }: Field, leaves: readonly Field[]): boolean {
  return METADATA_FIELD.test(field) && findEnvelopePath(leaves) !== null;
}
