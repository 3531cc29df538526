/** Returns the 0-based line that contains `offset`. */
export function lineAt(text: string, offset: number): number {
  return text.slice(0, offset).split('\n').length - 1;
}

export function endOfLine(text: string, line: number): number {
  return text.split('\n', line + 1).join('\n').length;
}

/** Swaps a line with its neighbor; null if it has none on that side. */
export function withLineMoved(text: string, line: number, direction: -1 | 1): string | null {
  const lines = text.split('\n');
  const moved = lines[line];
  const other = lines[line + direction];
  if (moved === undefined || other === undefined) return null;
  return lines
    .with(line, other)
    .with(line + direction, moved)
    .join('\n');
}
