// Debezium's change event: https://debezium.io/documentation/reference/stable/connectors/postgresql.html#postgresql-events

interface Field {
  readonly field: string;
  readonly text: string | null;
}

/** `value`, or `value.payload` beside a schema. Null for any other record. */
function envelopeOf(leaves: readonly Field[]): string | null {
  const has = (name: string) => leaves.some(({ field }) => field === name);
  const isAt = (root: string) => ['op', 'source.connector', 'source.snapshot'].every((name) => has(`${root}.${name}`));
  return ['value', 'value.payload'].find(isAt) ?? null;
}

/** A connector that restarts before its first stored offset reads the rows from a snapshot: `r` then stands for `c`. */
export function withSnapshotAsInsert<Leaf extends Field>(leaves: readonly Leaf[]): readonly Leaf[] {
  const root = envelopeOf(leaves);
  if (root === null) return leaves;
  return leaves.map((leaf) => (leaf.field === `${root}.op` && leaf.text === 'r' ? { ...leaf, text: 'c' } : leaf));
}

/** Whether the field only tells when and how the connector has read the row. */
export function isOfConnector({ field }: Field, leaves: readonly Field[]): boolean {
  const isNamed = /^value\.(?:payload\.)?(?:(?:source\.)?ts_[mun]s|source\.(?:snapshot|sequence|lsn|txId|xmin))$/.test(
    field,
  );
  return isNamed && envelopeOf(leaves) !== null;
}
