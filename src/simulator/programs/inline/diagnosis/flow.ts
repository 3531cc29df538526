// Blocks, conditions and transactions that cannot do what their author meant.

import { findIntended } from '../../../../common/yaml/intended-word.ts';
import { isWord } from '../../../../servers/postgres/sql/split.ts';
import { CodeProblem, parseCode } from '../code.ts';
import { codeTexts } from '../code-texts.ts';
import { commands } from '../commands.ts';
import { scanNesting } from '../split.ts';
import type { Finding, Source, Statement } from './source.ts';

const texts = {
  alwaysRow: (call: string) => ({
    en: `SELECT ${call} always returns a row, even if it finds nothing, and "if" checks only whether there is a row; select the rows themselves`,
    ru: `SELECT ${call} всегда возвращает строку, даже если ничего не нашёл, а «if» проверяет только, есть ли строка; выбирайте сами строки`,
  }),
  noWhere: {
    en: 'this SELECT always returns a row, true or false, and "if" checks only whether there is a row; put the condition after WHERE',
    ru: 'этот SELECT всегда возвращает строку, с true или false, а «if» проверяет только, есть ли строка; перенесите условие в WHERE',
  },
  alwaysInserts: {
    en: 'this INSERT adds a row or fails, so the "if" below it never sees a duplicate; add ON CONFLICT DO NOTHING',
    ru: 'этот INSERT либо добавляет строку, либо падает, поэтому «if» под ним не увидит дубль; добавьте ON CONFLICT DO NOTHING',
  },
  noStatement: (command: string) => ({
    en: `"${command}" reads the result of the statement above it, but there is none`,
    ru: `«${command}» смотрит на результат предыдущего запроса, а выше запросов нет`,
  }),
  noReturning: {
    en: 'without RETURNING, this statement returns no rows, so "for each row" never runs',
    ru: 'без RETURNING этот запрос не возвращает строк, поэтому «for each row» не выполнится ни разу',
  },
  noCommit: {
    en: 'this BEGIN has no COMMIT, so its transaction is always rolled back',
    ru: 'у этого BEGIN нет COMMIT, поэтому транзакция всегда откатывается',
  },
  definition: {
    en: 'CREATE and ALTER belong in the schema of the database, not in the code',
    ru: 'CREATE и ALTER пишут в схеме базы, а не в коде',
  },
  endAsCommit: {
    en: '"end" closes only an "if" or a loop; a transaction ends with COMMIT',
    ru: '«end» закрывает только «if» или цикл; транзакцию завершает COMMIT',
  },
  commitAsOffset: {
    en: 'COMMIT ends a transaction, but no BEGIN has opened one; the offset is committed by "commit offset"',
    ru: 'COMMIT завершает транзакцию, а здесь она не открыта через BEGIN; offset коммитит команда «commit offset»',
  },
  insideHandler: (handler: string) => ({
    en: `every line below "${handler}" runs only after that error, whatever its indentation; move the error handler below the main code`,
    ru: `все строки ниже «${handler}» выполняются только после этой ошибки, отступ роли не играет; перенесите обработчик в конец кода`,
  }),
};

const startsWith = (statement: Statement | undefined, ...words: string[]) => isWord(statement?.tokens[0], ...words);
const isCommit = (statement: Statement) => !statement.command && startsWith(statement, 'commit');
const opensBlock = ({ command }: Statement) => command === commands.if || command === commands.each;
const indentOf = ({ start }: Statement, source: Source) => start - source.lineStart(start);

export function* findParserError(source: Source): Iterable<Finding> {
  const { text, context, statements } = source;
  try {
    if (context.role !== 'schema') parseCode(text, context.role);
  } catch (error) {
    if (!(error instanceof CodeProblem)) throw error;
    const lineStart = text.split('\n', error.line - 1).join('\n').length;
    const at = statements.find(({ end }) => end > lineStart);
    if (!at) return;
    const isOpen = statements.some((statement) => startsWith(statement, 'begin')) && !statements.some(isCommit);
    const unclosed = opensBlock(at) && findBlockWithoutEnd(source);
    if (error.why === codeTexts.strayEnd && isOpen) yield { at, cause: texts.endAsCommit, fix: 'COMMIT' };
    else if (isCommit(at) && context.role === 'handler' && !/\b(?:begin|offset)\b/i.test(source.masked))
      yield { at, cause: texts.commitAsOffset, fix: 'commit offset' };
    else if (startsWith(at, 'create', 'alter')) yield { at, cause: texts.definition };
    else if (unclosed) yield { at: unclosed, cause: codeTexts.noEnd(source.slice(unclosed)) };
    else yield { at, cause: error.why };
  }
}

/** The parser gives an `end` to the innermost block. The indentation shows which one it was meant for. */
function findBlockWithoutEnd(source: Source): Statement | undefined {
  return source.statements.find((statement, index) => {
    const indent = indentOf(statement, source);
    const following = source.statements.slice(index + 1).filter(({ command }) => command !== commands.else);
    const closing = following.find((other) => indentOf(other, source) <= indent);
    const isClosed = closing?.command === commands.end && indentOf(closing, source) === indent;
    return opensBlock(statement) && closing !== following[0] && !isClosed;
  });
}

export function* findUnknownTopics(source: Source): Iterable<Finding> {
  const { topics } = source.context;
  for (const statement of source.statements) {
    const topic = commands.send.pattern.exec(source.slice(statement))?.groups?.topic;
    const start = statement.tokens[2]?.start ?? 0;
    if (!topic || topics.length === 0 || topics.includes(topic)) continue;
    const at = { start, end: start + topic.length };
    yield { at, cause: codeTexts.unknownTopic(topic, topics.join(', ')), fix: findIntended(topic, topics) };
  }
}

export function* findConstantConditions(source: Source): Iterable<Finding> {
  const statements = source.statements.filter((statement) => !startsWith(statement, 'begin', 'commit', 'listen'));
  const hasHandler = statements.some((statement) => startsWith(statement, 'on'));
  for (const [index, block] of statements.entries()) {
    if (!opensBlock(block) || statements[index + 1]?.command === commands.end) continue;
    const query = statements[index - 1];
    const words = scanNesting(query?.tokens ?? []).topLevelWords;
    const has = (...keywords: string[]) => keywords.some((keyword) => words.includes(keyword));
    if (!query) yield { at: block, cause: texts.noStatement(source.slice(block)), mayRun: true };
    else if (block.command === commands.each) {
      if (startsWith(query, 'insert', 'update', 'delete') && !has('returning'))
        yield { at: query, cause: texts.noReturning, mayRun: true };
    } else if (startsWith(query, 'insert') && has('values') && !has('conflict', 'returning')) {
      if (!hasHandler && !source.schema.words.has('trigger') && !source.schema.words.has('rule'))
        yield {
          at: query,
          cause: texts.alwaysInserts,
          fix: `${source.slice(query)} ON CONFLICT DO NOTHING`,
          mayRun: true,
        };
    } else if (startsWith(query, 'select') && !has('group', 'having', 'over', 'except', 'intersect', 'offset'))
      yield* findConstantSelect(query, has('from', 'where'), source);
  }
}

function* findConstantSelect(query: Statement, isFiltered: boolean, source: Source): Iterable<Finding> {
  const start = query.tokens[1]?.start ?? query.end;
  const list = source.masked.slice(start, query.end);
  const [call, name] =
    /^(?:coalesce\()?(count|sum|min|max|avg|bool_or|bool_and) ?\([^()]*\)(?: *> *0)?/i.exec(list) ?? [];
  if (call) {
    const at = { start, end: start + call.length };
    const fix = /^count.*/i.test(call) && /^\s+(?:from|as)\b/i.test(list.slice(call.length)) ? '1' : undefined;
    yield { at, cause: texts.alwaysRow(`${name}(…)`), fix, mayRun: true };
  } else if (!isFiltered && /^(?:(?:not )?exists\b|pg_try_|:\w+ *[=<>!])/i.test(list)) {
    const at = { start, end: query.end };
    yield { at, cause: texts.noWhere, fix: `1 WHERE ${source.slice(at).replace(/ as \w+$/i, '')}`, mayRun: true };
  }
}

export function* findUnfinishedWork(source: Source): Iterable<Finding> {
  const { statements, context } = source;
  const handlerIndex = statements.findIndex((statement) => startsWith(statement, 'on'));
  const handler = statements[handlerIndex];
  const main = handler ? statements.slice(0, handlerIndex) : statements;
  const begin = main.find((statement) => startsWith(statement, 'begin', 'start'));
  const isOpen = begin && !main.some((statement) => isCommit(statement) || startsWith(statement, 'rollback', 'fail'));
  const commitsOffset = (some: readonly Statement[]) =>
    some.some(({ command }) => command === commands['commit-offset']);
  const isOutdented =
    handler &&
    statements
      .slice(handlerIndex + 2)
      .some((other) => !startsWith(other, 'on', 'end') && indentOf(other, source) <= indentOf(handler, source));
  const writes = main.some((statement) => startsWith(statement, 'insert', 'update', 'delete', 'with'));
  const last = main.at(-1);
  if (
    handler &&
    (main.length === 0 ||
      (isOpen && statements.some(isCommit)) ||
      (isOutdented && commitsOffset(statements) && !commitsOffset(main)))
  )
    yield { at: handler, cause: texts.insideHandler(source.slice(handler)), mayRun: true };
  else if (isOpen && writes) yield { at: begin, cause: texts.noCommit, mayRun: true };
  else if (
    context.role === 'handler' &&
    last &&
    main.length > 1 &&
    main.slice(-2).every(isCommit) &&
    !commitsOffset(main)
  )
    yield { at: last, cause: texts.commitAsOffset, fix: 'commit offset', mayRun: true };
}
