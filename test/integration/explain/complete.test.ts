import { describe, expect, it } from 'vitest';
import { isPair, isScalar, isSeq, parseDocument, type Scalar, visit } from 'yaml';
import type { Language } from '../../../src/common/model/text.ts';
import { complete } from '../../../src/explain/completion/complete.ts';
import { catalog } from '../../../src/simulator/catalog/catalog.ts';
import { readScenario } from '../../../src/simulator/load/scenario-files.ts';

const setup = `
databases:
  shop:
    schema: |
      CREATE TABLE orders (id int);
topics: { tickets.v1: { partitions: 1 } }
events:
  "e1": { topic: tickets.v1, value: { topic: 1 } }
processes:
  история: { program: history }
actors:
  A: { sessions: { second: shop }, producer: { transactional.id: copier-1 } }
`;

/** `^` is the cursor. The names are declared below it. */
async function at(marked: string, lang: Language = 'en') {
  return complete({ text: marked.replace('^', '') + setup, offset: marked.indexOf('^') }, { lang });
}

function inlineCode(program: string, line: string): string {
  return `processes:\n  p:\n    program: ${program}\n    code: |\n      BEGIN\n      ${line}`;
}

describe('completion', () => {
  it.each([
    ['steps:\n  - crash: ^', ['история', 'A']],
    ['steps:\n- crash: ис^ # why', ['история', 'A']],
    ['title: "open\nsteps:\n  - { say: "😀, a: b", crash: ^', ['история', 'A']],
    ['steps: [{ run: { process: ^', ['история']],
    ['steps:\n  - run: {\n      process: история, # one\n      ^\n    }', ['until', 'request', 'order']],
    ['steps:\n  - kill-session: ^', ['история', 'A', 'A.second']],
    ['branches:\n  b:\n    steps:\n      - A: { produce: { event: ^ } }', ['e1']],
    ['define:\n  send: { produce: { topic: ^ } }', ['tickets.v1']],
    ['steps:\n  - A: { do: ^ }\ndefine: { send: COMMIT }', ['send']],
    ['end:\n  tables:\n    ^', ['shop.orders']],
    ['groups:\n  g:\n    ^\n    topic: t', ['topics', 'reset', 'committed', 'dead-letter']],
    ['groups:\n  g: { topics: [^', ['tickets.v1']],
    ['end:\n  last-stable-offset:\n    ^', ['tickets.v1']],
    ['end:\n  paused:\n    ^', ['история', 'A']],
    ['groups:\n  g: { topics: [a, b] }\nend:\n  paused: { A: { ^ } }', ['a', 'b']],
    ['end:\n  transactions:\n    ^', ['copier-1']],
    ['groups:\n  g:\n    dead-letter: ^', ['tickets.v1']],
    ['actors:\n  B: { consumer: { enable.auto.commit: ^ } }', ['true', 'false']],
    ['steps:\n  - crash: A # ^', []],
    ['steps:\n  - A: SELECT ^', []],
    ['steps:\n  - A: |\n      crash: ^', []],
    ['steps:\n  - crash: "^"', []],
    ['events:\n  e2: { value: { topic: ^ } }', []],
    ['constructor: { __proto__: { ^', []],
    ['steps:\n  - run: история\n    until: { ^ }', ['operation', 'line', 'occurrence']],
    ['steps:\n  - until:\n      ^: 1\n    run: история', ['operation', 'line', 'occurrence']],
    ['groups:\n  f: &f { topic: t }\n  g: { topic: t, <^ }', ['topics', 'reset', 'committed', 'dead-letter', '<<']],
    ['groups:\n  f: &f {}\n  g: { topic: t, <<: *f, ^ }', ['topics', 'reset', 'committed', 'dead-letter']],
    ['groups:\n  g: { topic: t, ^ }\n  f: &f {}', ['topics', 'reset', 'committed', 'dead-letter']],
    [inlineCode('handler', 'c^'), ['commit offset']],
    [inlineCode('poller', 'c^'), []],
    [inlineCode('poller', 'wait for n^'), ['wait for notification', 'wait for notification or 5s']],
    [inlineCode('handler', 'commit^'), []],
    [inlineCode('handler', 'SE^'), []],
    [inlineCode('handler', 'SELECT s^'), []],
    [
      `${inlineCode('endpoint', '')}\nbranches:\n  b:\n    processes:\n      p:\n        code: |\n          r^`,
      ['respond', 'respond 201'],
    ],
    [
      `${inlineCode('endpoint', '')}\nchallenge:\n  solution:\n    code:\n      p: |\n        r^`,
      ['respond', 'respond 201'],
    ],
    ['databases:\n  d:\n    schema: |\n      i^', []],
  ])('offers exactly the valid completions for %j', async (marked, labels) => {
    expect((await at(marked)).suggestions.map(({ label }) => label)).toEqual(labels);
  });

  it.each([
    ['st^', 'steps', 'steps:\n  - ^'],
    ['steps:\n  ru^', 'run', 'steps:\n  - run: ^'],
    ['steps:\n  - ch^', 'check', 'steps:\n  - check:\n      ^'],
    ['steps:\n  - r^um: история', 'run', 'steps:\n  - run^: история'],
    ['steps:\n  - { ex^ }', 'expect', 'steps:\n  - { expect: { ^ } }'],
    ['steps:\n  - fault: co^', 'commit', 'steps:\n  - fault: { commit: ^ }'],
    ['groups:\n  f: &f {}\n  g:\n    <^', '<<', 'groups:\n  f: &f {}\n  g:\n    <<: ^'],
    [inlineCode('handler', 'if n^'), 'if no row', inlineCode('handler', 'if no row^')],
    ['invariants: dr^', 'drained', 'invariants: [drained^]'],
  ])('completes %j with %s', async (marked, label, expected) => {
    const { from, to, suggestions } = await at(marked);
    const inserted = suggestions.find((suggestion) => suggestion.label === label)?.insert.join('^');
    expect(marked.slice(0, from) + inserted + marked.slice(to + 1)).toBe(expected);
  });

  it.each([
    ['steps:\n  - fault: { ^ }\n    run: история', 'tryInbox', 'saveOrder'],
    [`${inlineCode('handler', '')}\nsteps:\n  - run: p\n    until: ^`, 'next-line', 'tryInbox'],
    ['steps:\n  - run: история\n    until: ^', 'tryInbox', 'next-line'],
    ['processes:\n  p: { program: relay, ^ }', 'strategy', 'on-unknown'],
    ['processes:\n  p: { program: relay, variant: ^ }', 'cdc', 'inbox'],
  ])('offers only keywords that the program supports in %j', async (marked, own, foreign) => {
    const labels = (await at(marked)).suggestions.map(({ label }) => label);
    expect([own, foreign].filter((word) => labels.includes(word))).toEqual([own]);
  });

  it.each([
    ['^', 'broker', 'Настройки брокера. Называются так же, как в Kafka.'],
    [inlineCode('poller', 'f^'), 'fail', 'бросает ошибку'],
    ['topics:\n  t: { ^', 'partitions', 'Сколько партиций у топика в начале.'],
    ['databases: { d: { roles: { ^', 'effect', 'Таблица, в которую консьюмер пишет результат обработки события.'],
    ['define: { d: { produce: { ^', 'topic', 'Топик записи.'],
  ])('describes what a word means in %j', async (marked, label, description) => {
    expect((await at(marked, 'ru')).suggestions.find((suggestion) => suggestion.label === label)?.description).toBe(
      description,
    );
  });

  it("offers the steps of Kafka's transactions, and their faults", async () => {
    const labels = async (marked: string) => (await at(marked)).suggestions.map(({ label }) => label);
    const operations = ['init-transactions', 'commit-transaction', 'abort-transaction'];
    expect(await labels('steps:\n  - A: ^')).toEqual(
      expect.arrayContaining([...operations, 'begin-transaction', 'pause']),
    );
    expect(await labels('steps:\n  - A: { ^')).toEqual(expect.arrayContaining(['send-offsets', 'pause', 'resume']));
    expect(await labels('steps:\n  - broker: { ^')).toEqual(
      expect.arrayContaining(['stall', 'catch-up', 'stop', 'start']),
    );
    expect(await labels('steps:\n  - A: commit-transaction\n    fault: ^')).toContain('lost-reply');
  });

  it('offers every key that the lessons use where it is valid, with a description in both languages', {
    tags: 'slow',
  }, async () => {
    const seen = new Set<string>();
    const lacking: string[] = [];
    for (const { id } of catalog()) {
      const { text } = readScenario(id);
      for (const { path, key, start, end } of keysIn(text)) {
        const isOwnRequest = text.includes('program: endpoint') && path.includes('/request/');
        if (chosenByAuthor.test(path) || isOwnRequest || seen.has(path)) continue;
        const lang = seen.add(path).size % 2 ? 'en' : 'ru';
        const { suggestions } = await complete(
          { text: text.slice(0, start) + text.slice(end), offset: start },
          { lang },
        );
        if (!suggestions.some(({ label }) => label === key)) lacking.push(`${id} ${path}`);
        for (const { label, declaredIn, description } of suggestions)
          if (!declaredIn && !{ en: /[a-z]/, ru: /[а-я]/ }[lang].test(description)) lacking.push(`${lang} ${label}`);
      }
    }
    expect([...new Set(lacking)]).toEqual([]);
    expect(seen.size).toBeGreaterThan(300);
  });
});

/** Declarations of names, partition numbers, and data. */
const chosenByAuthor =
  /^(databases|topics|events|groups|processes|actors|branches|define|variants|branches\/\*\/actors|challenge\/(must-win|must-lose|backlog|replay|inputs|inputs\/[^/]+\/fields))\/[^/]+$|\/\d+$|\/(value|body|rows|headers|memory|sessions|pending|tables\/[^/]+)\//;

function keysIn(text: string) {
  const keys: { path: string; key: string; start: number; end: number }[] = [];
  visit(parseDocument(text, { schema: 'failsafe', uniqueKeys: false }), {
    Pair(_, { key }, ancestors) {
      if (!isScalar(key) || !key.range) return;
      const parents = ancestors.flatMap((ancestor) => {
        if (isPair(ancestor)) return [(ancestor.key as Scalar).value];
        return isSeq(ancestor) ? ['-'] : [];
      });
      const path = [...parents, key.value]
        .join('/')
        .replace(/^(branches|databases|topics|events|groups|processes|actors)\/[^/]+/, '$1/*');
      keys.push({ path, key: String(key), start: key.range[0], end: key.range[1] });
    },
  });
  return keys;
}
