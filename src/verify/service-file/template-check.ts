import type { Span } from '../../common/model/diagnostic.ts';
import type { LocalText } from '../../common/model/text.ts';
import { findSimilarNames } from '../../common/yaml/nearest.ts';
import { parseTemplate } from '../../common/yaml/template.ts';
import { databaseTemplateProblems } from './database-texts.ts';
import { DATABASE_PARTS, KAFKA_PARTS, POSTGRES_PARTS, PROCESS_PARTS, STUB_PARTS, TLS_CA } from './template.ts';
import { templateProblems } from './texts.ts';

/** The names available to a service's templates. */
export interface TemplateScope {
  readonly processes: readonly string[];
  /** The subset of `processes` that is not under test. */
  readonly helpers: readonly string[];
  readonly stubs: readonly string[];
  readonly hasPostgres: boolean;
  readonly databases: readonly string[];
  /** Set if no database is selected for this template. */
  readonly lacksDatabase?: boolean;
  hasVariable(name: string): boolean;
  checkEnvFileValue(template: string): LocalText | null;
  /** Whether an error was already reported for the definition of this process or stub. */
  isBroken(name: string): boolean;
}

/** Where a template appears. Config files and input commands do not belong to any process. */
export type TemplateContext = 'command' | 'file' | 'input';

export interface TemplateProblem {
  /** The position within the checked text. */
  readonly span: Span;
  readonly found: string;
  readonly why: LocalText;
}

/** An unescaped `${`, up to its `}` or, if it is not closed, up to the next `${` or the end of the line. */
const templateCandidate = /(?<!\$)\$\{(?:(?!\$\{)[^}\n])*\}?/g;
const shellVariableName = /^[A-Z_][A-Z\d_]*$/;
const maxShownChars = 60;
const availableExamples =
  '${postgres.url}, ${kafka.brokers}, ${tls.ca}, ${registry.url}, ${port}, ${processes.NAME.url}, ${stubs.NAME.url}, ${files}, ${folder}, ${env.NAME}';

/** The templates in a text that cannot be filled in. */
export function* findTemplateProblems(
  text: string,
  scope: TemplateScope,
  context: TemplateContext,
): Generator<TemplateProblem> {
  const knownNames = availableNames(scope);
  for (const { 0: source, index } of text.matchAll(templateCandidate)) {
    const isName = parseTemplate(source).kind === 'template';
    const why = isName
      ? checkTemplateName(source.slice('${'.length, -'}'.length), knownNames, scope, context)
      : templateProblems.syntax;
    const found = source.length > maxShownChars ? `${source.slice(0, maxShownChars - 1)}…` : source;
    if (why) yield { span: { start: index, end: index + source.length }, found, why };
  }
}

function availableNames({ processes, stubs, databases }: TemplateScope): string[] {
  const withPrefix = (prefix: string, parts: readonly string[]) => parts.map((part) => `${prefix}.${part}`);
  return [
    ...withPrefix('postgres', POSTGRES_PARTS),
    ...databases.flatMap((name) => withPrefix(`databases.${name}`, POSTGRES_PARTS)),
    ...withPrefix('kafka', KAFKA_PARTS),
    ...withPrefix('registry', STUB_PARTS),
    ...processes.flatMap((name) => withPrefix(`processes.${name}`, PROCESS_PARTS)),
    ...stubs.flatMap((name) => withPrefix(`stubs.${name}`, STUB_PARTS)),
    TLS_CA,
    'port',
    'files',
    'folder',
  ];
}

function checkTemplateName(
  name: string,
  knownNames: readonly string[],
  scope: TemplateScope,
  context: TemplateContext,
): LocalText | null {
  const [root = '', secondSegment = '', ...rest] = name.split('.');
  const [firstProcess = '', ...otherProcesses] = scope.processes.filter((process) => !scope.helpers.includes(process));
  if (root === 'saved') return context === 'input' ? null : templateProblems.savedElsewhere;
  if (root === 'env-files') return scope.checkEnvFileValue(name);
  if (root === 'env' && secondSegment !== '' && rest.length === 0)
    return scope.hasVariable(secondSegment) ? null : templateProblems.unset(secondSegment);
  if (root === 'postgres' && !scope.hasPostgres) return templateProblems.noPostgres;
  if (root === 'postgres' && scope.lacksDatabase && DATABASE_PARTS.includes(secondSegment))
    return databaseTemplateProblems.unspecifiedDatabase(scope.databases[0] ?? '', secondSegment);
  if (name === 'port' && context !== 'command' && otherProcesses.length > 0)
    return templateProblems.ambiguousPort(firstProcess);
  if (knownNames.includes(name)) return null;
  const isAlreadyReported = ['processes', 'stubs', 'databases'].includes(root) && scope.isBroken(secondSegment);
  if (isAlreadyReported) return null;
  if (shellVariableName.test(name)) return templateProblems.shellVariable(name);
  if (root === 'stubs' && scope.stubs.length === 0) return templateProblems.noStubs;
  if (root === 'databases' && scope.databases.length === 0)
    return databaseTemplateProblems.noDatabases(POSTGRES_PARTS.find((part) => part === rest[0]) ?? 'url');
  const formatNames = (names: readonly string[]) => names.map((variable) => `\${${variable}}`).join(', ');
  const siblings = knownNames.filter((variable) => variable.startsWith(`${root}.`));
  // Ignore the shared prefix when suggesting a name, because it would make all candidates look similar.
  const prefix = siblings.some((sibling) => sibling.startsWith(`${root}.${secondSegment}.`))
    ? `${root}.${secondSegment}.`
    : `${root}.`;
  const parts = siblings.filter((sibling) => sibling.startsWith(prefix)).map((sibling) => sibling.slice(prefix.length));
  const [similar] =
    parts.length > 0
      ? findSimilarNames(name.slice(prefix.length), parts).map((part) => prefix + part)
      : findSimilarNames(name, knownNames);
  if (similar !== undefined) return templateProblems.misspelt(formatNames([similar]));
  return templateProblems.unknown(
    parts.length > 0 ? formatNames(parts.map((part) => prefix + part)) : availableExamples,
  );
}
