import { useMemo, useState } from 'preact/hooks';
import type { Labels } from './labels.js';
import { ShowAll, scrollable } from './parts.js';
import type { TableRoom } from './room.js';
import { type Column, describeColumns, fitColumns, signWidth } from './table-columns.js';
import { type Line, windowOf } from './table-lines.js';
import { useWidth } from './use-width.js';
import './table.css';

interface TableProps {
  readonly name: string;
  /** Absent for the table of outside calls. */
  readonly database?: string;
  readonly columns: readonly string[];
  readonly lines: readonly Line[];
  readonly room: TableRoom;
  readonly words: Labels;
}

const minWidth = 230;
const isStored = ({ session, sign }: Line) => session === null && sign !== '-';

export function Table({ name, database, columns, lines, room, words }: TableProps) {
  const [ref, width] = useWidth();
  const [isOpen, setOpen] = useState(false);
  const all = useMemo(() => describeColumns(columns, [...room.rows], room.updated), [columns, room]);
  const kept = isOpen ? all : fitColumns(all, width - signWidth);
  const total = kept.reduce((sum, column) => sum + column.width, 0);
  const shown = isOpen ? lines : windowOf(lines);
  const isLedger = database === undefined;
  const isCut =
    shown.length < lines.length ||
    total > width - signWidth ||
    shown.some(({ values }) =>
      all.some((column) => !kept.includes(column) || !column.isWhole(values[column.index] ?? null)),
    );
  const basis = Math.max(
    minWidth,
    all.reduce((sum, column) => sum + column.width, signWidth),
  );
  const empty = isLedger ? words.noCalls : words.noRows;
  return (
    <div
      class="place-table"
      style={{ flexBasis: `${basis}px` }}
      ref={ref}
      data-table={isLedger ? undefined : name}
      data-database={database}
    >
      <div class="place-caption">
        <b title={name}>{name}</b>
        <span class="place-count">{isLedger ? lines.length : words.rows(lines.filter(isStored).length)}</span>
        {(isOpen || isCut) && <ShowAll name={name} isOpen={isOpen} words={words} onChange={setOpen} />}
      </div>
      <div class="place-rows" style={{ '--lines': String(room.height + 1) }} {...(isOpen && scrollable(name))}>
        <table aria-label={name}>
          <Head {...{ kept, total, isOpen, words }} />
          {[...new Set(shown.map(({ session }) => session))].map((session) => (
            <tbody key={session} data-session={session}>
              {session !== null && (
                <tr>
                  <th scope="rowgroup" colSpan={kept.length + 1}>
                    {words.uncommitted(session)}
                  </th>
                </tr>
              )}
              {shown
                .filter((line) => line.session === session)
                .map((line, index) => (
                  <TableRow key={index} {...{ line, columns: kept, isOpen, isLedger, words }} />
                ))}
            </tbody>
          ))}
          {(lines.length === 0 || shown.length < lines.length) && (
            <tfoot>
              <tr>
                <td colSpan={kept.length + 1}>{lines.length ? words.hidden(lines.length - shown.length) : empty}</td>
              </tr>
            </tfoot>
          )}
        </table>
      </div>
    </div>
  );
}

function Head({ kept, total, isOpen, words }: { kept: Column[]; total: number; isOpen: boolean; words: Labels }) {
  return (
    <thead>
      <tr>
        <th scope="col" style={{ width: `${signWidth}px` }}>
          <span class="place-spoken">{words.change}</span>
        </th>
        {kept.map((column) => (
          <th key={column.index} scope="col" style={{ width: isOpen ? 'auto' : `${(100 * column.width) / total}%` }}>
            {column.name}
          </th>
        ))}
      </tr>
    </thead>
  );
}

function TableRow(props: { line: Line; columns: Column[]; isOpen: boolean; isLedger: boolean; words: Labels }) {
  const { line, columns, isOpen, isLedger, words } = props;
  const { values, before, sign } = line;
  const data = isLedger
    ? { 'data-effect': values[0], 'data-event': values[1] }
    : { 'data-row': JSON.stringify(values) };
  return (
    <tr data-sign={sign} {...(isStored(line) && data)}>
      <td>
        {sign && (
          <b role="img" aria-label={words.signs[sign]} title={words.signs[sign]}>
            {sign}
          </b>
        )}
      </td>
      {columns.map(({ index, shorten }) => {
        const [value = '', old = null] = [values[index], before?.[index]];
        const text = isOpen ? (value ?? 'NULL') : shorten(value);
        return (
          <td key={index} title={value ?? undefined} class={value === null ? 'place-null' : undefined}>
            {sign === '~' && old !== value ? <mark title={words.was(old ?? 'NULL')}>{text}</mark> : text}
          </td>
        );
      })}
    </tr>
  );
}
