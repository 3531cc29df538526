// Renders a schedule challenge: the code with a column for each process that runs it, and the tables.

import { limits } from '../../../common/base/limits.ts';
import type { Row } from '../../../common/model/sql.ts';
import { padEnd, widthOf } from '../../../common/text/layout.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import {
  type BoardProcess,
  type BoardTable,
  canRun,
  type ScheduleBoard,
} from '../../../simulator/picture/schedule-board.ts';
import { Formatter } from '../../../simulator/report/formatter.ts';
import { scheduleWordings } from '../../messages/schedule-wordings.ts';
import { numberedLines } from './parts.ts';

/** Fits the usual results, so that the code stays in place between turns. */
const minColumnWidth = 10;

export function boardLines({ processes, tables }: ScheduleBoard, format: Formatter): string[] {
  const codes = [...new Set(processes.map(({ code }) => code))];
  return [
    ...codes.flatMap((code) =>
      codeLines(
        code,
        processes.filter((process) => process.code === code),
        format,
      ),
    ),
    ...tables.flatMap((table) => tableLines(table, format)),
  ];
}

function codeLines(code: string, processes: readonly BoardProcess[], format: Formatter): string[] {
  const { language, options, paint } = format;
  const texts = processes.flatMap(({ name, results }) => [
    name,
    ...Object.values(results).map((result) => result[language]),
  ]);
  const width = Math.max(minColumnWidth, ...texts.map(widthOf)) + 1;
  const margin = width * processes.length;
  const codeFormat = new Formatter(language, { ...options, columns: format.columns - margin });
  const rows = numberedLines(code, [], codeFormat).flatMap((wrappedRows, index) => {
    const cells = processes.map((process) => renderCell(process, index + 1, width, format)).join('');
    return wrappedRows.map((row, rowIndex) => (rowIndex === 0 ? cells : ' '.repeat(margin)) + row);
  });
  const heading = processes.map(({ name }) => padEnd(name, width)).join('');
  return [paint.heading(heading.trimEnd()), ...rows];
}

function renderCell(process: BoardProcess, line: number, width: number, { language, paint }: Formatter): string {
  const { next, blocked } = scheduleWordings[language];
  if (process.line !== line) return padEnd(escapeControlChars(process.results[line]?.[language] ?? ''), width);
  return canRun(process) ? paint.question(padEnd(`▶ ${next}`, width)) : paint.warning(padEnd(`○ ${blocked}`, width));
}

function tableLines({ name, rows, uncommitted }: BoardTable, format: Formatter): string[] {
  const words = scheduleWordings[format.language];
  const formatRow = (row: Row) => `(${row.map((value) => format.inlineValue(value)).join(', ')})`;
  return [
    ...format.item(`${name}: ${rows.map(formatRow).join(' ') || words.noRows}`, 0).map(format.paint.heading),
    ...uncommitted
      .slice(0, limits.report.rows)
      .flatMap(({ row, change, owner }) => format.item(`${formatRow(row)} ${words.uncommitted(change, owner)}`, 2))
      .map(format.paint.warning),
  ];
}
