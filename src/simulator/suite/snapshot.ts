/** A case's snapshot file. Failures are returned as messages, never thrown. `read` returns null for a missing file. */
export interface SnapshotFile {
  /** The name of the file, for messages. */
  readonly name: string;
  read(): { readonly text: string } | { readonly reason: string } | null;
  /** Returns the error message, or null on success. */
  write(text: string): Promise<string | null>;
}

/** How to handle a missing or different snapshot. */
export type SnapshotPolicy =
  /** Neither read nor write. */
  | 'ignore'
  /** Never write. For CI, where new snapshots would go unreviewed. */
  | 'compare'
  /** Write missing snapshots. */
  | 'add'
  /** Write missing snapshots and overwrite different ones. */
  | 'update';

export type SnapshotResult =
  | { readonly kind: 'matched' | 'written' | 'updated' | 'missing' | 'ignored' }
  | { readonly kind: 'differs'; readonly stored: string }
  /** The file has merge conflict markers, starting at `line`. */
  | { readonly kind: 'conflict'; readonly line: number }
  | { readonly kind: 'unreadable' | 'unwritable'; readonly reason: string }
  /** The snapshot is missing and was not written, because the run did not go as expected. */
  | { readonly kind: 'none' };

/** Compares `text` with the stored snapshot. Writes only if the policy allows it and the run went as expected. */
export async function compareSnapshot(
  text: string,
  file: SnapshotFile,
  policy: SnapshotPolicy,
  isAsExpected: boolean,
): Promise<SnapshotResult> {
  if (policy === 'ignore') return { kind: 'ignored' };
  const mayUpdate = policy === 'update' && isAsExpected;
  const contents = file.read();
  if (contents === null) {
    if (!isAsExpected) return { kind: 'none' };
    return policy === 'compare' ? { kind: 'missing' } : writeSnapshot(text, file, 'written');
  }
  if ('reason' in contents) return { kind: 'unreadable', reason: contents.reason };
  if (contents.text === text) return { kind: 'matched' };
  if (mayUpdate) return writeSnapshot(text, file, 'updated');
  const line = conflictLine(contents.text);
  return line === null ? { kind: 'differs', stored: contents.text } : { kind: 'conflict', line };
}

async function writeSnapshot(text: string, file: SnapshotFile, kind: 'written' | 'updated'): Promise<SnapshotResult> {
  const reason = await file.write(text);
  return reason === null ? { kind } : { kind: 'unwritable', reason };
}

const conflictStartMarker = /^<{7}( |$)/;

const conflictEndMarker = /^>{7}( |$)/;

/** The line of the first Git conflict marker, from 1; null if there is no conflict. */
function conflictLine(text: string): number | null {
  const lines = text.split('\n');
  const begin = lines.findIndex((line) => conflictStartMarker.test(line));
  const isConflict = begin >= 0 && lines.slice(begin).some((line) => conflictEndMarker.test(line));
  return isConflict ? begin + 1 : null;
}
