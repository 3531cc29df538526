// Recognizes the statements that drivers and ORMs send while they connect. The rule is conservative: a statement that it
// misses only makes a search larger.

import { codeTokens } from '../../servers/postgres/sql/code.ts';
import type { Token } from '../../servers/postgres/sql/lexer.ts';
import { isName } from '../../servers/postgres/sql/names.ts';
import { isOperator, isWord } from '../../servers/postgres/sql/split.ts';
import { toTree } from '../../servers/postgres/sql/tree.ts';
import { splitWith } from '../../servers/postgres/sql/writes.ts';

/** They describe the schema, which a program cannot change. */
const catalogs = new Set(
  'am attribute class collation database enum extension namespace proc range roles settings type'
    .split(' ')
    .map((name) => `pg_${name}`),
);

const functions = new Set(
  `version current_schema current_schemas current_database current_setting set_config pg_is_in_recovery format_type
  to_regtype coalesce cast lower array_agg`.split(/\s+/),
);

const keywordsBeforeParenthesis = 'select from join on where and or not in any exists as'.split(' ');
const forbiddenWords = 'insert update delete merge into for table'.split(' ');
const clockPattern = /^(?:now|today|tomorrow|yesterday|current_(?:date|time|timestamp)|localtime(?:stamp)?)$/i;

/** Whether it only sets up the session or asks about the server, and cannot touch the user's data, locks or the clock. */
export function isSessionLocal(text: string): boolean {
  const tokens = codeTokens(text);
  if (isWord(tokens[0], 'set', 'show', 'reset')) return true;
  if (!isWord(tokens[0], 'select', 'with')) return false;
  const isHarmless = (token: Token, index: number) => {
    if (isWord(token, ...forbiddenWords) || clockPattern.test(token.value)) return false;
    const isCall = isName(token) && isOperator(tokens[index + 1], '(') && !isWord(token, ...keywordsBeforeParenthesis);
    return !isCall || (functions.has(token.value) && isInCatalogSchema(tokens, index));
  };
  // A query of constants is a program's own health check, which should get faults.
  const asksServer = tokens.some((token) => isName(token) && (catalogs.has(token.value) || functions.has(token.value)));
  return asksServer && tokens.every(isHarmless) && readsOnlyCatalogs(tokens);
}

function isInCatalogSchema(tokens: readonly Token[], index: number): boolean {
  return !isOperator(tokens[index - 1], '.') || tokens[index - 2]?.value === 'pg_catalog';
}

function readsOnlyCatalogs(tokens: readonly Token[]): boolean {
  const tree = toTree(tokens);
  // Inside its own definition, the name of a WITH query still means a table.
  const isQueryName = ({ value, start }: Token) =>
    splitWith(tree).queries.some((query) => query.end <= start && tree[tree.indexOf(query) - 2]?.value === value);
  const levels = [{ nodes: tree, startsInFrom: false }];
  for (const { nodes, startsInFrom } of levels) {
    let isInFrom = startsInFrom;
    let expectsRelation = startsInFrom;
    for (const [index, node] of nodes.entries()) {
      if (node.children) {
        levels.push({ nodes: node.children, startsInFrom: expectsRelation });
        expectsRelation = false;
      } else if (isWord(node, 'select', 'group', 'order', 'from', 'join')) {
        isInFrom = isWord(node, 'from', 'join');
        expectsRelation = isInFrom;
      } else if (isOperator(node, ',')) expectsRelation = isInFrom;
      else if (expectsRelation && !isOperator(node, '.') && !isOperator(nodes[index + 1], '.')) {
        const isKnown = catalogs.has(node.value) || isQueryName(node) || isOperator(nodes[index + 1], '(');
        if (!isKnown || !isInCatalogSchema(nodes, index)) return false;
        expectsRelation = false;
      }
    }
  }
  return true;
}
