import { blankOut } from '../../sql/blank-out.ts';
import { isCopyData, tokenize } from '../../sql/lexer.ts';
import { isWord, splitStatements } from '../../sql/split.ts';
import { migrationProblems } from '../texts.ts';
import { baseName, type Folder, InvalidMigration, listLines, padNumbers, sortBy, type Tool } from '../tool.ts';
import { joinWholeFile } from '../transactions.ts';
import { sortByVersion } from '../versions.ts';

const name = 'Flyway';

/** Captures the prefix (Versioned, Baseline, Undo, Repeatable or a callback's event), the version and the description. */
const fileName =
  /^(?:([VBU])(\d+(?:[._]\d+)*)|(R(?=__)|(?:before|after)[A-Za-z]+|createSchema))(?:__(.*))?\.[sS][qQ][lL]$/;

function parseName(path: string): { prefix: string; version: string; description: string } {
  const [, versioned, version = '', other = '', description = ''] = fileName.exec(baseName(path)) ?? [];
  return {
    prefix: versioned ?? other,
    // 1.0 is the same version as 1.
    version: padNumbers(version.replaceAll('_', '.').replace(/(?:\.0+)+$/, '')),
    description: description.replaceAll('_', ' '),
  };
}

const versionOf = (path: string) => parseName(path).version;

/** These callbacks would run for each connection or each statement. */
const unsupportedEvent = /^(?:before|after)(?:Connect|EachMigrateStatement)$/;
/** The callbacks of other commands, of errors, and of a schema that does not exist yet. */
const otherEvent = /Clean|Undo|Baseline|Repair|Info|Report|Error|[cC]reateSchema|ValidateOperationFinish/;

export const flyway: Tool = {
  name,
  recognizes: ({ paths }) =>
    paths.some((path) => baseName(path).includes('__') && /^[VBR]$/.test(parseName(path).prefix)),
  select,
  omits(path) {
    const { prefix } = parseName(path);
    return /^(?:[VBUR]|beforeRepeatables)$/.test(prefix) || otherEvent.test(prefix);
  },
  read(text, path, folder) {
    const settings = readSettings(path, folder);
    const hasPlaceholders = settings.get('placeholderReplacement') !== 'false';
    const filled = hasPlaceholders ? fillPlaceholders(text, path) : text;
    const sql = joinWholeFile(filled, { commitsEach: settings.get('executeInTransaction') === 'false' });
    return parseName(path).prefix === 'beforeEachMigrate' ? sql : withResets(sql);
  },
};

function select(folder: Folder): string[] {
  const files = folder.paths.map((path) => ({ path, ...parseName(path) }));
  const unsupported = files.find(({ prefix }) => unsupportedEvent.test(prefix));
  if (unsupported) throw new InvalidMigration(migrationProblems.unsupported(name, unsupported.prefix), unsupported);
  const list = (wanted: string) =>
    sortBy(
      files.filter(({ prefix }) => prefix === wanted),
      ({ description }) => description,
    ).map(({ path }) => path);
  const isEnabled = (path: string) => readSettings(path, folder).get('shouldExecute') !== 'false';
  const withCallbacks = (paths: readonly string[]) =>
    paths.filter(isEnabled).flatMap((path) => [...beforeEach, path, ...afterEach]);
  const beforeEach = list('beforeEachMigrate');
  const afterEach = list('afterEachMigrate');
  // A baseline replaces all versions up to its own.
  const baseline = sortByVersion(name, list('B'), versionOf).slice(-1);
  const versioned = sortByVersion(name, list('V'), versionOf).filter((path) =>
    baseline.every((other) => versionOf(path) > versionOf(other)),
  );
  const repeatable = list('R');
  return [
    ...['beforeValidate', 'afterValidate', 'beforeMigrate'].flatMap(list),
    ...withCallbacks([...baseline, ...versioned]),
    ...list('afterVersioned'),
    ...(repeatable.length > 0 ? list('beforeRepeatables') : []),
    ...withCallbacks(repeatable),
    ...['afterMigrateApplied', 'afterMigrate', 'afterMigrateOperationFinish'].flatMap(list),
  ];
}

/** Flyway skips each `$$`, so the dollar-quoted `$${"a": 1}$$` is no placeholder. The limit keeps an error short. */
const placeholderOrDollars = /\$\$|\$\{[^}\r\n]{0,60}\}?/g;

/** The values of the other placeholders are in the application's configuration. In a comment, they do not matter. */
function fillPlaceholders(text: string, path: string): string {
  if (!text.includes('${')) return text;
  const sql = text.replace(placeholderOrDollars, (match) =>
    match.toLowerCase() === '${flyway:defaultschema}' ? 'public' : match,
  );
  const comments = tokenize(sql).filter((token) => token.kind === 'comment' && !isCopyData(token));
  for (const { 0: match, index } of blankOut(sql, comments).matchAll(placeholderOrDollars)) {
    if (match === '$$') continue;
    const line = sql.slice(0, index).split('\n').length;
    throw new InvalidMigration(migrationProblems.flywayPlaceholder(match, `${baseName(path)}.conf`), { line });
  }
  return sql;
}

const supportedSettings: Readonly<Record<string, RegExp>> = {
  executeInTransaction: /^(?:true|false)$/,
  shouldExecute: /^(?:true|false)$/,
  placeholderReplacement: /^(?:true|false)$/,
  encoding: /^utf-?8$/,
};

/** Reads the `.conf` file next to a migration. */
function readSettings(migrationPath: string, folder: Folder): Map<string, string> {
  const path = `${migrationPath}.conf`;
  const settings = new Map<string, string>();
  for (const { text, number } of listLines(folder.text(path))) {
    if (/^\s*(?:[#!]|$)/.test(text)) continue;
    const [, key = '', value = ''] = /^\s*(\w+)\s*[=:]\s*(.*)/.exec(text) ?? [];
    if (!Object.hasOwn(supportedSettings, key) || !supportedSettings[key]?.test(value.toLowerCase()))
      throw new InvalidMigration(migrationProblems.unsupported(name, text.trim()), { path, line: number });
    settings.set(key, value.toLowerCase());
  }
  return settings;
}

/** Flyway restores the search path and the role after each migration. */
function withResets(sql: string): string {
  const settings = splitStatements(sql).flatMap(({ tokens }) => {
    const setting = tokens[isWord(tokens[1], 'session') ? 2 : 1];
    if (isWord(tokens[0], 'set') && isWord(setting, 'role')) return 'ROLE';
    if (isWord(tokens[0], 'set') && isWord(setting, 'search_path', 'schema')) return 'search_path';
    const callsSetConfig = isWord(tokens[0], 'select') && tokens.some((token) => isWord(token, 'set_config'));
    return callsSetConfig && tokens.some(({ value }) => value === 'search_path') ? 'search_path' : [];
  });
  return sql + [...new Set(settings)].map((setting) => `\n;RESET ${setting}`).join('');
}
