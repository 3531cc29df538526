export function findFilesWith(texts: readonly string[]): string[];
export function findSnapshotTests(files?: readonly string[]): string[];
