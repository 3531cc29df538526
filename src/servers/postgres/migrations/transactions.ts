import type { ReadFile } from '../../../common/yaml/read-file.js';
import { tokenize } from '../sql/lexer.js';
import { applyEdits, type Edit } from '../sql/rewritten-sql.js';
import { isWord, splitStatements } from '../sql/split.js';

/** The comments with which migration tools run a file outside a transaction. */
const directives = [
  /^--\s*\+goose\s+no\s+transaction\b/i,
  // sql-migrate
  /^--\s*\+migrate\s+up\s+notransaction\b/i,
  // dbmate
  /^--\s*migrate:up\b.*\btransaction:false\b/i,
  /^---- tern: disable-tx ----/,
  // yoyo
  /^--\s*transactional:\s*false\b/i,
  // SQLx and Graphile Migrate
  /^--!?\s*no-transaction\s*$/,
  /^--\s*atlas:txmode\s+none\b/,
  // Liquibase
  /^--\s*changeset\b.*\brunInTransaction:false\b/i,
];

/** Flyway has the setting in a file next to the migration. */
const flywaySetting = /^\s*executeInTransaction\s*=\s*false\b/im;

/** Adds a COMMIT between the statements of a migration that asks for no transaction, preserving line numbers. */
export function withRequestedCommits(sql: string, path: string, readFile: ReadFile): string {
  if (!asksForNoTransaction(sql, path, readFile)) return sql;
  const commits: Edit[] = [];
  let isInTransaction = false;
  for (const { tokens, start } of splitStatements(sql)) {
    if (!isInTransaction) commits.push({ start, end: start, text: 'COMMIT; ' });
    if (isWord(tokens[0], 'begin', 'start')) isInTransaction = true;
    const endsTransaction = isWord(tokens[0], 'commit', 'end', 'rollback', 'abort');
    if (endsTransaction && !tokens.some((token) => isWord(token, 'to', 'chain'))) isInTransaction = false;
  }
  return applyEdits(sql, commits.slice(1)).text;
}

function asksForNoTransaction(sql: string, path: string, readFile: ReadFile): boolean {
  const comments = /transaction|tx/i.test(sql) ? tokenize(sql).filter(({ kind }) => kind === 'comment') : [];
  if (comments.some(({ text }) => directives.some((directive) => directive.test(text)))) return true;
  const settings = /__[^/]*\.sql$/.test(path) ? readFile(`${path}.conf`) : null;
  return settings !== null && 'text' in settings && flywaySetting.test(settings.text);
}
