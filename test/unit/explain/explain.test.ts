import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { DIAGNOSTIC_CODES, type Diagnostic } from '../../../src/common/model/diagnostic.ts';
import { FAULT_KINDS } from '../../../src/common/model/fault.ts';
import { faultTexts } from '../../../src/common/model/fault-descriptions.ts';
import { INVARIANTS, OUTCOMES } from '../../../src/common/model/names.ts';
import { LANGUAGES } from '../../../src/common/model/text.ts';
import { UNSUPPORTED_SQL_CODES } from '../../../src/common/model/unsupported-sql.ts';
import { widthOf } from '../../../src/common/text/layout.ts';
import { findSimilarNames } from '../../../src/common/yaml/nearest.ts';
import { diagnosticExamples } from '../../../src/explain/diagnostic-examples.ts';
import { renderTermList, renderTerms } from '../../../src/explain/explain.ts';
import { WORDS } from '../../../src/explain/messages/words.en.ts';
import { explainWordings, findTerms, knownNames, termsIn } from '../../../src/explain/terms.ts';
import { unsupportedSqlExamples } from '../../../src/explain/unsupported-sql-examples.ts';
import { describeStatement } from '../../../src/servers/postgres/sql/statement.ts';
import { invariantTexts } from '../../../src/simulator/invariants/registry.ts';
import { loadScenario } from '../../../src/simulator/scenario/load.ts';
import { bundledIds, bundledText } from '../../support/bundled.ts';
import { diagnoseExample, scenarioAround } from '../../support/example.ts';

function saidOf(example: string, of?: Diagnostic['code']): readonly Diagnostic['code'][] {
  return diagnoseExample(example, of).diagnostics.map(({ code }) => code);
}

describe('examples', () => {
  test.each(DIAGNOSTIC_CODES)('the invalid example of %s triggers that diagnostic', (code) => {
    expect(saidOf(diagnosticExamples[code].wrong, code)).toContain(code);
  });

  test.each(DIAGNOSTIC_CODES)('the valid example of %s has no diagnostics', (code) => {
    expect(saidOf(diagnosticExamples[code].right, code)).toEqual([]);
  });

  test.each(FAULT_KINDS)('the example of the fault %s is valid and uses that fault', (kind) => {
    expect(saidOf(faultTexts[kind].example)).toEqual([]);
    const loaded = loadScenario(scenarioAround(faultTexts[kind].example));
    const steps = loaded.kind === 'scenario' ? loaded.scenario.branches.flatMap((branch) => branch.steps) : [];
    expect(steps.flatMap(({ faults }) => faults.map(({ fault }) => fault.kind))).toEqual([kind]);
  });

  test.each(UNSUPPORTED_SQL_CODES)('the example statement for %s is rejected for that reason', (code) => {
    expect(describeStatement(unsupportedSqlExamples[code], 'invariant').unsupported?.code).toBe(code);
  });
});

describe.each(LANGUAGES)('in %s', (language) => {
  test('everything that a message, a step or a report names can be explained', () => {
    const names = [...DIAGNOSTIC_CODES, ...FAULT_KINDS, ...INVARIANTS, ...OUTCOMES, ...UNSUPPORTED_SQL_CODES, ...WORDS];
    for (const name of names) expect(findTerms(name, language), name).not.toEqual([]);
  });

  test('the explanation of a category lists all its members', () => {
    const { fault, outcome } = explainWordings[language].words;
    for (const kind of FAULT_KINDS) expect(fault.text).toContain(kind);
    for (const name of OUTCOMES) expect(outcome.text).toContain(name);
  });

  test('every explanation is unique and written in sentences', () => {
    const texts = termsIn(language).flatMap(({ paragraphs }) => paragraphs);
    for (const text of texts) expect(text).toMatch(/^["\p{L}].*\.$/su);
    expect(new Set(texts).size).toBe(texts.length);
  });

  test('text wraps to the width, and examples are not wrapped', () => {
    const shown = renderTerms(findTerms('refused-statement', language), language, 60);
    const [text = ''] = shown.split(explainWordings[language].wrong);
    expect(text.split('\n').every((line) => widthOf(line) <= 60)).toBe(true);
    expect(shown).toContain('    steps:\n      - W1: SET statement_timeout = 100\n');
  });

  test('the list has every name once', () => {
    const list = renderTermList(language, 80);
    const inOneLine = list.replaceAll(/\n +/g, ' ');
    for (const { displayName: called } of termsIn(language)) expect(inOneLine).toContain(called);
    for (const columns of [40, 80]) {
      const lines = renderTermList(language, columns).split('\n');
      expect(lines.filter((line) => widthOf(line) > columns)).toEqual([]);
    }
  });
});

test('no text is left untranslated', () => {
  for (const { name, paragraphs, displayName: called } of termsIn('en'))
    expect(paragraphs.join() + called, name).not.toMatch(/\p{sc=Cyrillic}/u);
  for (const { name, paragraphs } of termsIn('ru')) {
    for (const text of paragraphs) expect(text, name).toMatch(/\p{sc=Cyrillic}/u);
  }
});

test('a term is found by its name, its words and its Russian name', () => {
  const found = (typed: string) => findTerms(typed, 'en').map(({ kind, name }) => `${kind} ${name}`);
  expect(found('committed offset')).toEqual(['word committed-offset']);
  expect(found('Committed-Offset')).toEqual(['word committed-offset']);
  expect(found('сохранённый  offset')).toEqual(['word committed-offset']);
  expect(found('сохраненный offset')).toEqual(['word committed-offset']);
  expect(found('CDC')).toEqual(['word cdc']);
  expect(found('двойная запись')).toEqual(['word dual-write']);
  expect(found('Публикатор')).toEqual(found('relay'));
  expect(found('replica lag')).toEqual(['word replica']);
  expect(found('неизвестный исход')).toEqual(['outcome unknown']);
  expect(found('schema')).toEqual(['refusal schema']);
  expect(found('nothing')).toEqual([]);
});

test("a term's alias resolves only to that term", () => {
  for (const { name, otherNames: also } of termsIn('en'))
    for (const other of also) expect(findTerms(other, 'en'), other).toEqual(findTerms(name, 'en'));
});

test('every referenced bundled scenario exists', () => {
  const shown = termsIn('en').flatMap((term) => term.shownBy ?? []);
  expect(shown.length).toBeGreaterThan(30);
  expect(shown.filter((scenario) => !bundledIds().includes(scenario))).toEqual([]);
});

test.each(INVARIANTS)('the scenario for %s expects a violation of it', (name) => {
  const announced: string[] = [];
  parse(bundledText(invariantTexts(name).lesson), (key, value) => {
    if (key === 'violates') announced.push(...Object.values(value as string[] | Record<string, string[]>).flat());
    return value;
  });
  expect(announced).toContain(name);
});

test('suggests the closest names for a typo', () => {
  expect(findSimilarNames('uknown-key', knownNames('en'))[0]).toBe('unknown-key');
  expect(findSimilarNames('чекпойнт', knownNames('ru'))).toEqual([]);
  expect(findSimilarNames('ребалансеровка', knownNames('ru'))[0]).toBe('ребалансировка');
});

test('renders a term', () => {
  expect(renderTerms(findTerms('never-produced', 'en'), 'en', 80)).toBe(`never-produced · warning about a scenario

The scenario defines an event, but no step sends it.

Either a step is missing, or the event is no longer needed.

Wrong:
    events:
      e1: {topic: tickets, value: {event_id: e1}}
    steps:
      - run: history

Correct:
    events:
      e1: {topic: tickets, value: {event_id: e1}}
    steps:
      - publisher: {produce: e1}
      - run: history

(The rest of the scenario is omitted.)
`);
  expect(renderTerms(findTerms('lag', 'ru'), 'ru', 80)).toBe(`лаг (lag) · термин

Отставание группы: конец лога минус закоммиченный offset.

Позиция на лаг не влияет. Нулевой лаг значит только, что offset дошёл до конца.
События при этом могли остаться необработанными.

Урок об этом: inbox-sim run highest-offset-wins
`);
});
