import type { Row } from '../../../common/model/sql.js';
import type { Language } from '../../../common/model/text.js';
import { type BoardProcess, type BoardTable, canRun } from '../../../output/picture/schedule-board.js';
import { highlight } from '../../../output/report/challenge/highlight.js';
import { describeNextTurn, scheduleWordings } from '../../../output/wording/schedule-wordings.js';
import { CodeLine } from '../../diagram/code-line.js';

interface ProcessProps {
  readonly process: BoardProcess;
  readonly lang: Language;
}

export function ProcessCode({ process, lang }: ProcessProps) {
  const { name, code, line, results, waitsFor } = process;
  const currentNote = waitsFor.length > 0 ? scheduleWordings[lang].blocked : '';
  return (
    <section class="schedule-code" aria-label={name} data-process={name} data-blocked={waitsFor.length > 0}>
      <h2>{name}</h2>
      <ol>
        {highlight(code).map((spans, index) => {
          const isCurrent = index + 1 === line;
          return (
            <li aria-current={isCurrent ? 'step' : undefined}>
              <span aria-hidden="true">
                {isCurrent && '▸'}
                {index + 1}
              </span>
              <code>
                <CodeLine spans={spans} />
              </code>
              <b>{isCurrent ? currentNote : results[index + 1]?.[lang]}</b>
            </li>
          );
        })}
      </ol>
    </section>
  );
}

/** It uses `aria-disabled`, because a disabled button loses focus. */
export function TurnButton({ process, lang, isOpen, onClick }: ProcessProps & { isOpen: boolean; onClick(): void }) {
  return (
    <button
      type="button"
      data-turn={process.name}
      data-blocked={process.waitsFor.length > 0}
      aria-disabled={!isOpen || !canRun(process)}
      onClick={onClick}
    >
      <b>{process.name}:</b> {describeNextTurn(process, scheduleWordings[lang])}
    </button>
  );
}

export function TableRows({
  table: { name, columns, rows, uncommitted },
  lang,
}: {
  table: BoardTable;
  lang: Language;
}) {
  const words = scheduleWordings[lang];
  const renderRow = (row: Row) => (
    <tr>
      {row.map((value) => (
        <td>{value ?? 'NULL'}</td>
      ))}
    </tr>
  );
  const renderNote = (text: string) => (
    <tr class="schedule-note">
      <td colSpan={columns.length}>{text}</td>
    </tr>
  );
  return (
    <table data-table={name}>
      <caption>{name}</caption>
      <thead>
        <tr>
          {columns.map((column) => (
            <th>{column}</th>
          ))}
        </tr>
      </thead>
      <tbody>{rows.length + uncommitted.length > 0 ? rows.map(renderRow) : renderNote(words.noRows)}</tbody>
      {uncommitted.map(({ row, change, owner }) => (
        <tbody data-uncommitted>
          {renderRow(row)}
          {renderNote(words.uncommitted(change, owner))}
        </tbody>
      ))}
    </table>
  );
}

/** For a screen reader: the result of each process's furthest line, and what it does next. */
export function describeProcess(process: BoardProcess, lang: Language): string {
  const result = Object.values(process.results).at(-1)?.[lang];
  return `${process.name}: ${result ? `${result}, ` : ''}${describeNextTurn(process, scheduleWordings[lang])}.`;
}
