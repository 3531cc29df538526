import { describe, expect, test } from 'vitest';
import { ACTOR_STEPS, STEP_MODIFIERS, WORLD_STEPS } from '../../../src/common/model/names.ts';
import { LANGUAGES } from '../../../src/common/model/text.ts';
import { courseSchema } from '../../../src/course/course-file/schema.ts';
import { renderTerms } from '../../../src/explain/explain.ts';
import { allMeanings, findMeanings } from '../../../src/explain/meanings.ts';
import { stepExamples } from '../../../src/explain/step-examples.ts';
import { explainWordings } from '../../../src/explain/terms.ts';
import { brokerSettings, topicSettings } from '../../../src/servers/kafka/config/broker-config.ts';
import { consumerSettings, producerSettings } from '../../../src/servers/kafka/config/client-config.ts';
import { allOperations } from '../../../src/simulator/programs/operations.ts';
import { loadScenario } from '../../../src/simulator/scenario/load.ts';
import { scenarioSchema } from '../../../src/simulator/scenario/schema.ts';
import { serviceSchema } from '../../../src/verify/service-file/schema.ts';
import { cli } from '../../support/cli.ts';
import { scenarioAround } from '../../support/example.ts';

function wordsOfSchema(): string[] {
  const words: string[] = [];
  JSON.stringify([scenarioSchema(), serviceSchema(), courseSchema()], (key, value) => {
    if (key === 'properties') words.push(...Object.keys(value));
    if (key === 'enum' || key === 'const') words.push(...[value].flat().map(String));
    return value;
  });
  return words;
}

describe.each(LANGUAGES)('in %s', (language) => {
  const all = allMeanings(language);
  const placed = all.filter(({ places }) => places?.length);

  test('every key, value, operation and setting has an answer that says where to write it', () => {
    const settings = [topicSettings, brokerSettings, consumerSettings, producerSettings];
    const words = [
      ...wordsOfSchema(),
      ...allOperations,
      ...settings.flatMap(({ simulated }) => Object.keys(simulated)),
    ];
    expect(words).toContain('fail-over');
    expect(words.filter((word) => !placed.some(({ name }) => name === word))).toEqual([]);
  });

  test('every meaning has a text in this language', () => {
    const lacking = all.filter(
      ({ paragraphs: [text = ''] }) => text === '' || /\p{sc=Cyrillic}/u.test(text) !== (language === 'ru'),
    );
    expect(
      lacking.map(({ name, places }) => places?.[0] ?? name),
      `add "parent.key" to src/simulator/messages/${language}/explain-*-keys.ts`,
    ).toEqual([]);
  });

  test('no description remains for a removed key', () => {
    const used = new Set(all.flatMap(({ paragraphs }) => paragraphs));
    const { keys, operations, settings, service } = explainWordings[language];
    expect([keys, operations, settings, service.keys].flatMap(Object.values).filter((text) => !used.has(text))).toEqual(
      [],
    );
  });

  test('the answers fit 80 columns', () => {
    const added = placed.filter(({ kind }) => kind !== 'fault');
    expect(
      renderTerms(added, language, 80)
        .split('\n')
        .filter((line) => line.length > 80),
    ).toEqual([]);
  });
});

test.each([...WORLD_STEPS, ...ACTOR_STEPS, ...STEP_MODIFIERS, 'do'])('%s has a valid example that uses it', (word) => {
  const example = stepExamples[word] ?? '';
  expect(example).toMatch(word === 'sql' ? 'INSERT' : new RegExp(`\\b${word}\\b`));
  const loaded = loadScenario(scenarioAround(example));
  expect(loaded.kind === 'scenario' ? loaded.warnings : loaded.diagnostics).toEqual([]);
});

test.each([
  ['fetch', ['step fetch', 'operation fetch', 'verify-schedule fetch', 'word consumer']],
  ['tryInbox', ['identifier TryInbox', 'operation tryInbox']],
  ['restart:', ['step restart', 'verify-schedule restart', 'word crash']],
  ['occurrence', ['key occurrence', 'key occurrence', 'key occurrence']],
  ['earliest', ['value earliest', 'value earliest']],
  ['tickets', ['value tickets']],
  ['billing', ['program billing', 'value billing']],
  ['linger.ms', ['setting linger.ms']],
  ['course', ['word course']],
  ['course.yaml', ['word course']],
  ['Курс', ['word course']],
  ['constructor', []],
])('%s shows all its meanings, aliases last', (word, meanings) => {
  expect(findMeanings(word, 'en').map(({ kind, name }) => `${kind} ${name}`)).toEqual(meanings);
});

test('a course is explained without the lessons on cursors', async () => {
  expect((await cli(['explain', 'курс', '--lang', 'ru'])).out).toMatch(/^course · [\s\S]*homework\.\n$/);
});

test('the command explains a step type, and suggests a correction for a typo', async () => {
  expect((await cli(['explain', 'advance'])).out).toContain(
    'advance · step\n\nAdvances the simulated clock.\n\nWhere to write it:\n    steps.advance\n',
  );
  expect((await cli(['explain', 'failover'])).out).toContain('did you mean fail-over');
});
