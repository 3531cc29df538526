import { type GridRow, tableFits } from '../../common/text/table.ts';

/** Such as `billing.ts:14 INSERT inbox`. */
const sourceLabel = /^(\S+):(\d+ .*)$/;
/** Leaves a line number, a verb and the start of a name. */
const minLabelLength = 18;

/** Names each file once, above its operations. Rows without a file, such as a process's name, stay in place. */
function groupByFile(rows: readonly GridRow[], maxLength: number): GridRow[] {
  const sections: GridRow[][] = [];
  const sectionsByFile = new Map<string, GridRow[]>();
  for (const row of rows) {
    const [first = '', ...verdicts] = row.cells;
    const [, file, operation] = sourceLabel.exec(first) ?? [];
    if (!file) {
      sections.push([row]);
      sectionsByFile.clear();
      continue;
    }
    let section = sectionsByFile.get(file);
    if (!section) {
      section = [{ cells: [shorten(file, maxLength), ...verdicts.map(() => '')] }];
      sections.push(section);
      sectionsByFile.set(file, section);
    }
    // A note such as "(never ran)" must stay whole.
    const label = first.endsWith(')') ? `:${operation}` : shorten(`:${operation}`, maxLength);
    section.push({ ...row, cells: [label, ...verdicts] });
  }
  return sections.flat();
}

/** Keeps the end too, because names often share their start. */
function shorten(text: string, maxLength: number): string {
  const characters = [...text];
  if (characters.length <= maxLength) return text;
  const endLength = Math.floor(maxLength / 3);
  return [...characters.slice(0, maxLength - endLength - 1), '…', ...characters.slice(-endLength)].join('');
}

/** Shortens the labels of a module's operations until each row takes one line. Returns null if that is not enough. */
export function fitSourceRows(rows: readonly GridRow[], indent: number, columns: number): GridRow[] | null {
  if (!rows.some(({ cells: [first = ''] }) => sourceLabel.test(first))) return null;
  for (let maxLength = columns; maxLength >= minLabelLength; maxLength--) {
    const grouped = groupByFile(rows, maxLength);
    const withoutNotes = grouped.filter(({ cells }) => !cells[0]?.endsWith(')'));
    if (tableFits(withoutNotes, indent, columns)) return grouped;
  }
  return null;
}
