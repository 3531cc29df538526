import { Fragment } from 'preact';
import { useMemo } from 'preact/hooks';
import { isSqlOperation } from '../../common/model/names.ts';
import { highlight, type SyntaxSpan } from '../../course/report/challenge/highlight.ts';
import { findFirstToken } from '../../servers/postgres/sql/lexer.ts';
import { CodeLine } from './code-line.tsx';
import { useFaultMenu } from './fault-menu.tsx';
import type { Participant } from './layout.ts';
import { describeResult } from './line-result.ts';
import { scrollableProps } from './parts.tsx';
import { findReminder } from './reminder.ts';
import { shortenIds } from './short-id.ts';
import type { View } from './view.ts';
import {
  coversLine,
  findPreviousWork,
  listEarlierStatements,
  listStatements,
  type ProgramLine,
  type ProgramState,
} from './work-units.ts';

interface Props {
  readonly view: View;
  readonly member: Participant;
  readonly program: ProgramState;
  readonly nextLine: number | null | undefined;
}

const maxReservedStatements = 8;
/** About how many characters fit into a row of a panel. */
const rowLength = 60;
const indentOf = (text: string) => ({ '--indent': `${text.length - text.trimStart().length + 2}ch` });

function highlightRequest({ text, action }: ProgramLine): SyntaxSpan[] | undefined {
  const line = shortenIds(text).replaceAll('\n', ' ');
  return isSqlOperation(action?.message?.operation ?? '') ? highlight(line)[0] : [{ kind: 'plain', text: line }];
}

/** A program's lines with their results. Invisible lines give it one height for the whole run. */
export function CodePanel(props: Props) {
  const { view, member, program } = props;
  const { lines, cut } = program;
  const { words, units } = view;
  const listing = useMemo(() => highlight(member.listing?.join('\n') ?? ''), [member]);
  const reserved = useMemo(() => {
    const unlisted = (units.get(member.id) ?? []).filter((unit) => !unit.some(({ code }) => code?.isListed));
    const texts = unlisted.map((unit, index) =>
      [...listEarlierStatements(member, findPreviousWork(unlisted.slice(0, index))), ...listStatements(unit)]
        .slice(0, maxReservedStatements)
        .flatMap(({ text, action }) =>
          action?.message?.client === 'error' ? [shortenIds(text), ''] : shortenIds(text),
        ),
    );
    const sizeOf = (lines: readonly string[]) =>
      lines.reduce((sum, text) => sum + Math.ceil((text.length + 1) / rowLength), 0);
    return [member.listing ?? [], ...texts].sort((one, other) => sizeOf(other) - sizeOf(one))[0] ?? [];
  }, [units, member]);
  const reminder = findReminder(view, program);
  const markIndex = (cut ?? reminder)?.index ?? -1;
  const mark = cut ? (
    <li class="code-cut" data-past={cut.isPast}>
      ↯{' '}
      {cut.isPast
        ? words.crashedEarlier(cut.event === program.latest?.event ? '' : shortenIds(cut.event ?? ''))
        : words.crashedHere}
    </li>
  ) : (
    <li class="code-reminder">{reminder?.text}</li>
  );
  return (
    <div class="code" data-short={Boolean(member.listing) && reserved.length <= maxReservedStatements}>
      <div class="code-space" data-listed={Boolean(member.listing)}>
        {reserved.map((text) => (
          <div class="code-line" style={indentOf(text)} data-reserve={text} />
        ))}
      </div>
      <div class="code-lines" {...scrollableProps(words.codeOf(member.name))}>
        <ol>
          {lines.map((line, index) => (
            <Fragment key={index}>
              {markIndex === index && mark}
              <Line
                {...props}
                line={line}
                index={index}
                spans={(line.number ? listing[index] : highlightRequest(line)) ?? []}
              />
            </Fragment>
          ))}
          {markIndex >= lines.length && mark}
        </ol>
      </div>
    </div>
  );
}

function Line(props: Props & { line: ProgramLine; index: number; spans: readonly SyntaxSpan[] }) {
  const { view, member, program, line, index, spans, nextLine } = props;
  const { action, number, text, isSkipped, isEarlier = false } = line;
  const { cut, lines, latest } = program;
  const executions = (view.units.get(member.id) ?? [])
    .flat()
    .filter(({ message }) => message && !message.late)
    .filter((other) => (number ? coversLine(other, number) : other.message?.id === action?.message?.id));
  const openFaultMenu = useFaultMenu(view, line, executions);
  const isCutOff = cut && !cut.isPast && index >= cut.index;
  const isCurrent = nextLine === undefined ? action?.at === view.scene.at : number === nextLine;
  const result = action && lines[index + 1]?.action !== action ? describeResult(view, action) : undefined;
  const note = isCurrent && !action ? view.words.runsNext : result?.text;
  const error = result && action?.message?.client === 'error' && action.message;
  // The bound values usually explain an error. A line without a number already has them.
  const values = error && number && action === latest ? shortenIds(error.request) : '';
  // So do the values of a query whose result reveals a violation.
  const query = result && number && isCurrent && action?.breaches && action.message?.request;
  const showsQuery = query && !error && findFirstToken(query)?.value === 'select' && /:\w/.test(text);
  const Tag = openFaultMenu ? 'button' : 'div';
  return (
    <li
      data-line={number}
      data-tone={result?.tone}
      data-latest={action && action === latest}
      data-dim={isCutOff || isSkipped}
      data-later={(executions[0]?.at ?? 0) > (view.revealedUntil ?? Infinity)}
      data-earlier={isEarlier}
      aria-current={isCurrent ? 'step' : undefined}
    >
      <Tag
        class="code-line"
        style={indentOf(text)}
        title={action?.message?.request}
        {...(openFaultMenu && { 'aria-haspopup': 'dialog', onClick: openFaultMenu })}
      >
        <i>{number}</i>
        <CodeLine spans={spans} />
        <small title={action?.message?.clientKnows[view.lang]}>{isSkipped ? view.words.skipped : note}</small>
      </Tag>
      {showsQuery && <p class="code-error">{shortenIds(query)}</p>}
      {error && <p class="code-error">{`${values} → ${error.clientKnows[view.lang]}`}</p>}
    </li>
  );
}
