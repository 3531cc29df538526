import { limits } from '../../common/base/limits.ts';
import { pluralize } from '../../common/messages/pluralize.en.ts';
import type { DiagnosticArgs, DiagnosticCode } from '../../common/model/diagnostic.ts';
import { formatCodePoint } from '../../common/text/code-point.ts';
import { classifyUnrepeatable, type UnrepeatableKind } from '../../servers/postgres/sql/unrepeatable.ts';
import { aroundWarnings, warnings } from '../stored/words/warnings.ts';
import { parts } from './diagnostic-parts.en.ts';
import { describeMistakenWord } from './not-a-step.en.ts';
import { suite } from './suite.en.ts';
import { unsupportedSql } from './unsupported-sql.en.ts';

const repeatableAlternatives: Record<UnrepeatableKind, string> = {
  time: 'use now(), which follows the scenario clock, or a constant',
  random: 'use a constant, or nextval() of a sequence if the values must differ',
  uuid: 'use gen_random_uuid() without a schema name, which returns the same UUIDs in every run',
  backend: 'identify the session by a constant, such as the participant name',
  wal: 'add a database with "replica-of", which makes WAL positions repeatable, or use a sequence',
};

const sentences: { readonly [C in DiagnosticCode]: (args: DiagnosticArgs[C], hasAdvice?: boolean) => string } = {
  'yaml-syntax': ({ problem, message }) => `invalid YAML: ${problem === 'other' ? message : parts.yaml[problem]}`,
  'too-deep': ({ limit }) => `more than ${limit} levels of nesting; flatten the structure`,
  empty: () => 'the file contains no scenario; it needs at least an id',
  'unknown-key': ({ key, step, invariant, missing, nearest, known }, hasAdvice) => {
    if (hasAdvice) return step ? `"${key}" is not an actor or a step type` : `unknown key "${key}"`;
    if (invariant)
      return `unknown key "${key}"${listAvailable(known)}. For your own SQL, write "- { name: my-rule, sql: SELECT ..., message: What went wrong }"; the query must return no rows`;
    const missingNote = missing ? `; the required key "${missing}" is missing` : '';
    if (!step) return `unknown key "${key}"${suggest(nearest, known)}${missingNote}`;
    const hint =
      nearest.length > 0 ? suggestNearest(nearest) : `; define it in "actors", or use one of ${formatNames(known)}`;
    return `"${key}" is not an actor or a step type${hint}`;
  },
  'unquoted-text': (args) =>
    'key' in args
      ? `"${args.key}" is read as a key, because a colon follows it; quote the whole string`
      : `"${args.rest}" is read as a key without a value, because a comma ends a string inside braces; if it is part of the string before it, quote the whole string`,
  'look-alike-letter': ({ name, meant: intendedName, letter, alphabet }) => {
    const foundAlphabet = alphabet === 'cyrillic' ? 'Cyrillic' : 'Latin';
    const expectedAlphabet = alphabet === 'cyrillic' ? 'Latin' : 'Cyrillic';
    return `the "${letter}" (${formatCodePoint(letter)}) in "${name}" is a ${foundAlphabet} letter, while ${intendedName} has a ${expectedAlphabet} one that looks the same; retype it`;
  },
  'actor-runs': ({ actor, example }) =>
    `${actor} is an actor and has no program to run; write each operation as a step, such as "${actor}: ${example}"`,
  'operation-as-sql': ({ actor, found, right: correctForm }) =>
    `"${found}" is not valid SQL or a valid operation; write "${actor}: ${correctForm}"`,
  'not-a-step': describeMistakenWord,
  'comment-cuts-text': () =>
    '"#" after a space starts a YAML comment, which cuts off this statement inside SQL quotes; quote the whole statement, or use a "|" block',
  'odd-character': ({ kind, character }) =>
    kind === 'fence'
      ? 'this line is a Markdown code fence, not YAML; delete it'
      : `found ${parts.oddCharacter(character)}; ${parts.oddCharacterFix[kind]}`,
  'each-missing': () =>
    `${'${each}'} is only available in a step with "each"; add "each: name" to loop over the rows or records saved under that name`,
  'duplicate-name': (args) =>
    'id' in args
      ? suite.sameId(args.id, args.otherFile)
      : `duplicate ${parts.named[args.what]} "${args.name}"; change or remove one of the two`,
  'missing-key': ({ keys }) => `${keys.map((key) => `"${key}"`).join(' or ')} is required here; add it`,
  'actor-lacks': describeMissingCapability,
  'process-acts': ({ process, action }, hasAdvice) =>
    hasAdvice
      ? `${process} is a process, and has no operation "${action}"`
      : `${process} is a process and can only run its program; write "run: ${process}", or use an actor for ${action}`,
  'wrong-type': ({ expected, found }) => describeMismatch(expected, found),
  'wrong-value': ({ expected, found }) => describeMismatch(expected, found),
  'unknown-name': ({ what: nameKind, name, of: owner, nearest, known }, hasAdvice) => {
    if (nameKind === 'fault' && hasAdvice) return `unknown fault "${name}"`;
    if (nameKind === 'fault') {
      const nearestHint = nearest.length > 0 ? suggestNearest(nearest) : '';
      return `unknown fault "${name}"${listAvailable(known)}${nearestHint}`;
    }
    const ownerNote = owner === undefined ? '' : ` of ${owner}`;
    return `there is no ${parts.named[nameKind]} "${name}"${ownerNote}${hasAdvice ? '' : suggest(nearest, known)}`;
  },
  'not-one-action': ({ actions }) =>
    actions.length === 0
      ? 'a step needs one action: an actor with SQL or an operation, or a step type such as run, start, stop, crash, restart, advance, check, say'
      : `a step must have exactly one action, but this one has ${actions.join(', ')}; split it into separate steps`,
  'impossible-fault': ({ operation, fault, why, detail }) =>
    `${operation} does not support the fault ${fault}: ${parts.impossible[why](detail)}`,
  'fault-not-in-step': ({ operation, known }) =>
    known.length === 0
      ? `this step does not send "${operation}"; move the fault to the step that does`
      : `this step never sends "${operation}"; its operations are ${known.join(', ')}`,
  'reserved-name': ({ name }) => `"${name}" is a reserved word; choose another name`,
  'wrong-expression': ({ found, why }) => {
    if (why === 'records') return 'expressions are not allowed in "records"; use literal values';
    if (why === 'event') return 'expressions are not allowed in an event; use literal values';
    if (why === 'invariant') return 'expressions are not allowed in an invariant; use literal values';
    return `"${found}" is not a valid expression; write ${'${name}'} or ${'${name.first.column}'}, or escape it as ${'$${'}`;
  },
  'quoted-expression': ({ found }) =>
    `${found} is quoted, so it is not substituted; remove the quotes to pass the value as a parameter`,
  'missing-parameter': ({ parameter, given: valueCount }) => {
    if (valueCount === null) return `an invariant has no parameters; replace ${parameter} with a literal value`;
    const reason = valueCount === 0 ? 'the step has no "params"' : `"params" has ${pluralize(valueCount, 'value')}`;
    return `no value for ${parameter}: ${reason}; add the value to "params", or write ${'${name}'} instead of ${parameter}`;
  },
  'not-remembered': ({ actor, name, nearest, known }) => {
    const hasCandidates = nearest.length > 0 || known.length > 0;
    const hint = hasCandidates
      ? suggest(nearest, known)
      : `; save it with "as: ${name}" in an earlier step of ${actor}`;
    return `${actor} has no saved value "${name}" at this step${hint}`;
  },
  'modifier-not-here': ({ modifier, action }) =>
    `"${modifier}" does not apply to ${action}; remove it or move it to the right step`,
  'expectation-not-here': ({ key, action }) =>
    `"${key}" cannot be expected from ${action}; remove it or move it to the right step`,
  'refused-statement': ({ why, words, place, file }) => {
    const filePrefix = file === undefined ? '' : `${file}: `;
    const placeText = place === 'step' ? 'in a step' : 'in a schema';
    return `${filePrefix}${words} is not allowed ${placeText}: ${unsupportedSql[why].why}; ${unsupportedSql[why].instead}`;
  },
  'several-statements': () => 'a step can have only one SQL statement; move this one to a separate step',
  'schema-file': ({ file, problem }) =>
    `cannot use ${file}: ${typeof problem === 'string' ? parts.fileProblem[problem] : problem.en}`,
  'not-simulated': ({ setting, reason }) => `"${setting}" is not simulated: ${parts.notSimulated[reason]}`,
  'conflicting-settings': ({ conflict }) => parts.conflict[conflict],
  // This stored code is about conflicting program options.
  'knobs-conflict': ({ program, knob: option, other, why }) =>
    `${program} cannot combine "${option}" with "${other}": ${why.en}`,
  'wrong-code': ({ line, why }) => `in line ${line} of the code: ${why.en}`,
  'wrong-challenge': ({ why }) => why.en,
  'wrong-template': ({ found, why }) => `cannot fill in ${found}: ${why.en}`,
  todo: ({ text }) => `unresolved item: ${text}`,
  'unusable-file': ({ file, why }) =>
    `cannot use ${file}: ${typeof why === 'string' ? parts.fileProblem[why] : why.en}`,
  ...warnings,
  'wall-clock': ({ word }) => `${word} differs from run to run; ${repeatableAlternatives[classifyUnrepeatable(word)]}`,
  'skipped-migration': (args) =>
    args.advice ? `${args.file} is skipped: ${args.advice.en}` : warnings['skipped-migration'](args),
};

/** Scenario diagnostics. */
export const en = {
  error: 'error',
  ...aroundWarnings,
  errors: (count: number) => `${count} ${count === 1 ? 'error' : 'errors'}`,
  invalidScenario: (file: string, errors: string) => `${file} is not a valid scenario (${errors}):`,
  /** The last line of `validate` for several files. */
  totals: (files: number, invalidCount: number, warnings: number, hasService = false) =>
    `${pluralize(files, hasService ? 'file' : 'scenario')}, ${invalidCount} with errors, ${pluralize(warnings, 'warning')}`,
  inBranches: (names: readonly string[]) =>
    `in the ${names.length === 1 ? 'branch' : 'branches'} ${formatNames(names.map((name) => `"${name}"`))}: `,
  alsoInLines: (lines: readonly number[]) =>
    ` (the same error is in ${lines.length === 1 ? 'line' : 'lines'} ${formatNames(lines.map(String))})`,
  unsupportedSql,
  sentences,
};

function describeMismatch(
  expected: DiagnosticArgs['wrong-type']['expected'],
  found: DiagnosticArgs['wrong-type']['found'],
) {
  const message = `expected ${parts.expected(expected)}`;
  return found === null ? message : `${message}; found ${parts.found(found)}`;
}

function describeMissingCapability({ actor, lack: missingCapability, action }: DiagnosticArgs['actor-lacks']): string {
  switch (missingCapability) {
    case 'database':
      return `${actor} has no database for ${action}; write {${actor}: {database: ...}} in "actors"`;
    case 'group':
      return `${actor} has no consumer group, so it cannot ${action}; write {${actor}: {group: ...}} in "actors"`;
    case 'record':
      return `${actor} has no consumer group, so there is no record for "${action}" to refer to; write {${actor}: {group: ...}} in "actors", or remove "${action}"`;
    case 'dead-letter':
      return `"${action}" dead-letters a record, but the group of ${actor} has no dead-letter topic; add "dead-letter: TOPIC" to it in "groups"`;
    case 'transactional-id':
      return `${actor} cannot ${action}: its producer has no transactional.id; write {${actor}: {producer: {transactional.id: ...}}} in "actors"`;
    case 'subscribe':
      return `${actor} cannot ${action}: it assigns its partitions manually and is not a group member; add "subscribe: true" next to its "group"`;
  }
}

const commaBeforeLastItem = /, ([^,]*)$/;

function suggest(nearest: readonly string[], known: readonly string[]): string {
  return nearest.length > 0 ? suggestNearest(nearest) : listAvailable(known);
}

function suggestNearest(nearest: readonly string[]): string {
  return `; did you mean ${nearest.join(', ').replace(commaBeforeLastItem, ' or $1')}?`;
}

function listAvailable(known: readonly string[]): string {
  return known.length > 0 ? `; available: ${formatNames(known)}` : '; define it first';
}

function formatNames(names: readonly string[]): string {
  const shownNames = names.slice(0, limits.shownNames).join(', ');
  return names.length > limits.shownNames ? `${shownNames}, ...` : shownNames;
}

export type DiagnosticWording = typeof en;
