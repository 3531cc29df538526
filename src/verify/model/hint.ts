/** A limitation of what the verdict covers. */
export type Hint =
  /** The baseline changed these protected files, which are not compared. The paths are ready to print. */
  | { readonly kind: 'files-changed'; readonly files: string }
  /** The baseline went on after this line of its output, an error that file protection may have caused. */
  | { readonly kind: 'overlay-error'; readonly line: string }
  /** Neither the input nor the service writes to a topic that the service reads. */
  | { readonly kind: 'topic-without-input'; readonly topic: string }
  | { readonly kind: 'input-changed-nothing'; readonly input: number; readonly status: number | null }
  /** No partition has more than one record, so a skipped record cannot be detected. */
  | { readonly kind: 'no-second-record'; readonly topic: string }
  /** The topic did not exist when the service needed it, so we create it in advance. */
  | { readonly kind: 'topic-created'; readonly topic: string; readonly partitions?: number }
  /** The service produces with acks=0, so it never learns of a lost record. */
  | { readonly kind: 'no-acks'; readonly topic: string }
  /** A replication slot allows only one reader, so no schedule starts a second instance. */
  | { readonly kind: 'one-copy' }
  /** This outbox's relay does not mark rows, and no two inputs can insert into it concurrently. */
  | { readonly kind: 'no-free-pair'; readonly table: string }
  /** The topic's records are binary, and the checker cannot decode their fields. */
  | { readonly kind: 'opaque-records'; readonly topic: string; readonly varies: boolean }
  /** The input changes this table in a commit that no schedule can target. */
  | { readonly kind: 'commit-without-fault'; readonly table: string };
