import { useMemo, useState } from 'preact/hooks';
import { summarizeSql } from '../../servers/postgres/sql/summary.ts';
import { databaseId } from '../../simulator/picture/nodes.ts';
import type { Labels } from './labels.ts';
import { ShowAll, scrollableProps, ViolationNote } from './parts.tsx';
import type { TableSpace } from './reserved-space.ts';
import { type Column, describeColumns, firstColumnWidth, fitColumns } from './table-columns.ts';
import { type Line, selectVisibleLines, type TableNote } from './table-lines.ts';
import { useWidth } from './use-width.ts';
import type { View } from './view.ts';
import './table.css';

interface TableProps {
  readonly name: string;
  /** Absent for the table of external calls. */
  readonly database?: string;
  readonly columns: readonly string[];
  readonly lines: readonly Line[];
  readonly tableSpace: TableSpace;
  readonly notes: readonly TableNote[];
  readonly view: View;
}

const minWidth = 190;
const isStored = ({ session, sign }: Line) => session === null && sign !== '-';

export function Table({ name, database, columns, lines, tableSpace, notes, view }: TableProps) {
  const { words } = view;
  const firstWidth = firstColumnWidth(tableSpace);
  const [ref, width] = useWidth();
  const [isOpen, setOpen] = useState(false);
  const allColumns = useMemo(
    () => describeColumns(columns, [...tableSpace.rows], tableSpace.updatedColumns),
    [columns, tableSpace],
  );
  const visibleColumns = isOpen ? allColumns : fitColumns(allColumns, width - firstWidth);
  const totalWidth = visibleColumns.reduce((sum, column) => sum + column.width, 0);
  const visibleLines = isOpen ? lines : selectVisibleLines(lines);
  const isCallList = database === undefined;
  const isTruncated =
    visibleLines.length < lines.length ||
    totalWidth > width - firstWidth ||
    visibleLines.some(({ values }) =>
      allColumns.some(
        (column) => !visibleColumns.includes(column) || !column.isShownInFull(values[column.index] ?? null),
      ),
    );
  const flexBasis = Math.max(
    minWidth,
    allColumns.reduce((sum, column) => sum + column.width, firstWidth),
  );
  const emptyText = isCallList ? words.noCalls : words.noRows;
  return (
    <div
      class="place-table"
      style={{ flexBasis: `${flexBasis}px` }}
      ref={ref}
      data-table={isCallList ? undefined : name}
      data-database={database}
    >
      <div class="place-caption">
        <b title={name}>{name}</b>
        {(isOpen || visibleLines.length < lines.length) && (
          <span class="place-count">{words.rows(lines.filter(isStored).length)}</span>
        )}
        {(isOpen || isTruncated) && <ShowAll name={name} isOpen={isOpen} words={words} onChange={setOpen} />}
      </div>
      <div class="place-rows" style={{ '--lines': String(tableSpace.height) }} {...(isOpen && scrollableProps(name))}>
        <table aria-label={name}>
          <Head
            visibleColumns={visibleColumns}
            totalWidth={totalWidth}
            firstWidth={firstWidth}
            isOpen={isOpen}
            words={words}
          />
          {[...new Set(visibleLines.map(({ session }) => session))].map((session) => (
            <RowGroup
              key={session}
              view={view}
              name={name}
              database={database}
              lines={visibleLines.filter((line) => line.session === session)}
              columns={visibleColumns}
              isOpen={isOpen}
            />
          ))}
          {(lines.length === 0 || visibleLines.length < lines.length) && (
            <tfoot>
              <tr>
                <td colSpan={visibleColumns.length + 1}>
                  {lines.length ? words.hidden(lines.length - visibleLines.length) : emptyText}
                </td>
              </tr>
            </tfoot>
          )}
        </table>
        {notes.map((note) =>
          note.kind === 'violation' ? (
            <ViolationNote view={view} violation={note.violation} />
          ) : (
            <div
              class="place-note place-wait"
              data-waiter={note.waiter}
              data-new={Boolean(view.moment?.message?.blockedBy)}
            >
              {words.waitsFor(note.waiter, note.holders.join(', '))}
            </div>
          ),
        )}
      </div>
    </div>
  );
}

function Head(props: {
  visibleColumns: Column[];
  totalWidth: number;
  firstWidth: number;
  isOpen: boolean;
  words: Labels;
}) {
  const { visibleColumns, totalWidth, firstWidth, isOpen, words } = props;
  return (
    <thead>
      <tr>
        <th scope="col" style={{ width: `${firstWidth}px` }}>
          <span class="place-spoken">{words.change}</span>
        </th>
        {visibleColumns.map((column) => (
          <th
            key={column.index}
            scope="col"
            style={{ width: isOpen ? 'auto' : `${(100 * column.width) / totalWidth}%` }}
          >
            {column.name}
          </th>
        ))}
      </tr>
    </thead>
  );
}

interface RowProps {
  readonly view: View;
  readonly name: string;
  readonly database: string | undefined;
  readonly columns: readonly Column[];
  readonly isOpen: boolean;
}

/** The committed rows, or one session's uncommitted rows. Their note comes last, so that a commit fills them in place. */
function RowGroup({ lines, ...props }: RowProps & { readonly lines: readonly Line[] }) {
  const {
    view: { moment, words },
    name,
    columns,
  } = props;
  const { session, isRolledBack } = lines[0] ?? {};
  const isJustWritten = moment?.changes.some(
    (change) => change.kind === 'transaction' && change.session === session && change.rows?.at(-1)?.table === name,
  );
  return (
    <tbody data-session={session} data-new={isJustWritten || isRolledBack} data-rolled-back={isRolledBack}>
      {lines.map((line, index) => (
        <TableRow key={index} line={line} {...props} />
      ))}
      {session && (
        <tr>
          <th scope="rowgroup" colSpan={columns.length + 1}>
            {isRolledBack ? words.rolledBack : words.uncommitted(session)}
          </th>
        </tr>
      )}
    </tbody>
  );
}

/** Whether the current statement read the event's row in this table, or inserted nothing because the table has one. */
function findAccess({ view: { moment, events }, name, database = '' }: RowProps, event: string | undefined) {
  const message = moment?.message;
  if (!moment || !event || message?.to !== databaseId(database)) return undefined;
  const { verb, table } = summarizeSql(message.request);
  if (verb === 'update' || verb === 'delete') return undefined;
  if (table !== name || events.inMoment(moment) !== event) return undefined;
  const result = `${moment.code?.result?.en} ${message.clientKnows.en}`;
  const isEmpty = /\b(no|0) row|unique_violation/.test(result);
  if (verb === 'insert') return isEmpty ? 'conflict' : undefined;
  return message.client === 'ok' && !isEmpty ? 'read' : undefined;
}

function TableRow(props: RowProps & { readonly line: Line }) {
  const {
    line,
    columns,
    isOpen,
    database,
    view: { words, events },
  } = props;
  const { values, before, sign, holder, violation } = line;
  const shownSign = violation ? '✗' : !line.isRolledBack && sign;
  const isCall = database === undefined;
  const event = events.inRow(isCall ? values.slice(1, 2) : values);
  const access = isStored(line) ? findAccess(props, event) : undefined;
  const dataAttributes = isCall ? { 'data-effect': values[0] } : { 'data-row': JSON.stringify(values) };
  return (
    <tr
      class="place-row"
      data-event={event}
      data-color={events.colorOf(event)}
      data-read={access === 'read'}
      data-conflict={access === 'conflict'}
      data-sign={sign}
      data-holder={holder}
      data-breach={violation?.invariant}
      {...(isStored(line) && dataAttributes)}
    >
      <td>
        {shownSign && (
          <b role="img" aria-label={words.signs[shownSign]} title={words.signs[shownSign]}>
            {shownSign}
          </b>
        )}
        {access === 'conflict' && <em>{words.alreadyHere}</em>}
        {holder && (
          <span class="place-holder" role="img" aria-label={words.lockedBy(holder)} title={words.lockedBy(holder)}>
            <svg viewBox="0 0 10 12" aria-hidden="true">
              <path d="M1 5h8v6H1z" fill="currentColor" />
              <path d="M2.7 5V3.3a2.3 2.3 0 0 1 4.6 0V5" fill="none" stroke="currentColor" />
            </svg>
            {holder}
          </span>
        )}
      </td>
      {columns.map(({ index, shorten }) => {
        const value = values[index] === undefined ? '' : values[index];
        const oldValue = before?.[index] ?? null;
        const text = isOpen ? (value ?? 'NULL') : shorten(value);
        return (
          <td key={index} title={value ?? undefined} class={value === null ? 'place-null' : undefined}>
            {sign === '~' && oldValue !== value ? <mark title={words.was(oldValue ?? 'NULL')}>{text}</mark> : text}
          </td>
        );
      })}
    </tr>
  );
}
