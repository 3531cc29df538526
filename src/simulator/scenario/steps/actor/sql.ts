import { isScalar } from 'yaml';
import { assertDefined } from '../../../../common/base/assert.ts';
import { ACTOR_STEPS } from '../../../../common/model/names.ts';
import { parseSessionName, sessionName } from '../../../../common/model/session-name.ts';
import { type Located, type Reader, sourceOf, spanOf } from '../../../../common/yaml/reader.ts';
import { type Rule, text } from '../../../../common/yaml/rules.ts';
import { summarizeSql } from '../../../../servers/postgres/sql/summary.ts';
import { walPositionFunctions } from '../../../../servers/postgres/sql/unrepeatable.ts';
import { reportMistypedStep } from '../../link/mistyped-step.ts';
import { reportCutByComment, reportOperationAsSql } from '../../link/not-sql.ts';
import { linkStatement } from '../../link/statement.ts';
import { findByName } from '../../link/symbol-table.ts';
import { defineActorStep, REQUEST_KEYS, RESTRICTED_MODIFIERS } from '../step-type.ts';

/** Accepts any scalar, even an empty one, because `link` gives better errors for text that is not SQL. */
const anyScalar: Rule<Located<string>> = {
  ...text,
  read: (node, reader) => (isScalar(node) ? { value: sourceOf(node), span: spanOf(node) } : text.read(node, reader)),
};

/** `actor: SELECT ...`, or `actor.session: SELECT ...`. The word `sql` itself is never written. */
export const sql = defineActorStep({
  grammar: anyScalar,
  link(source, context) {
    const { symbols, reader, key } = context;
    const { actor, session } = parseSessionName(key.value);
    if (reportNonSql(source, actor, reader)) return undefined;
    const spec = assertDefined(symbols.actor(actor), `actor ${actor}`);
    const { sessions } = spec;
    const names = Object.keys(sessions).map((session) => sessionName(actor, session));
    // A scenario may deliberately demonstrate a PostgreSQL syntax error.
    const mayBeInvalidOnPurpose = names.length > 0 && context.expectsError;
    if (!mayBeInvalidOnPurpose && reportMistypedStep(source, spec, reader)) return undefined;
    if (names.length === 0) return reader.actorLacks(key.span, { actor, lack: 'database', action: 'SQL' });
    if (!Object.hasOwn(sessions, session)) return reader.unknownName('session', key, names);
    const database = findByName(symbols.databases, sessions[session] ?? '');
    const linked = linkStatement(
      source,
      context.params,
      reader,
      'step',
      database?.hasWalPosition ? walPositionFunctions : [],
    );
    if (!linked) return undefined;
    const { statement } = linked;
    for (const template of statement.parameters) context.checkReferences(template, source.span);
    return { actor, session, statement, operation: linked.operation };
  },
  modifiers: RESTRICTED_MODIFIERS,
  expectKeys: ['rows', 'count', 'tag', 'constraint', 'blocked', ...REQUEST_KEYS],
  operations: ({ operation }) => [operation],
  formatScriptLine: ({ actor, session, statement }) => `${sessionName(actor, session)}: ${oneLine(statement.source)}`,
  subject: ({ statement, session }) => ({ text: statement.source, ...(session === '' ? {} : { session }) }),
  heading({ text }) {
    const { verb, table } = summarizeSql(text);
    return {
      begin: { en: 'begins a transaction', ru: 'открывает транзакцию' },
      commit: { en: 'commits', ru: 'коммитит' },
      rollback: { en: 'rolls back', ru: 'откатывает транзакцию' },
      select: table ? { en: `reads ${table}`, ru: `читает ${table}` } : { en: 'runs a query', ru: 'выполняет запрос' },
      lock: {
        en: `reads and locks rows${table ? ` of ${table}` : ''}`,
        ru: `читает и блокирует строки${table ? ` ${table}` : ''}`,
      },
      insert: { en: `inserts into ${table ?? 'a table'}`, ru: `пишет в ${table ?? 'таблицу'}` },
      update: { en: `updates ${table ?? 'a table'}`, ru: `обновляет ${table ?? 'таблицу'}` },
      delete: { en: `deletes from ${table ?? 'a table'}`, ru: `удаляет из ${table ?? 'таблицы'}` },
      other: { en: 'runs a statement', ru: 'выполняет запрос' },
    }[verb];
  },
});

/** Reports an operation written without its braces, or a statement that a YAML comment cut short. */
function reportNonSql(source: Located<string>, actor: string, reader: Reader): boolean {
  if (ACTOR_STEPS.some((word) => word === source.value.trim())) {
    reader.wrongValue(source.span, { is: 'actor-action', actor }, source.value);
    return true;
  }
  return reportOperationAsSql(actor, source, reader) || reportCutByComment(source, reader);
}

function oneLine(statement: string): string {
  return statement.trim().replace(/\s+/g, ' ');
}
