import { XMLValidator } from 'fast-xml-parser';
import { describe, expect, it } from 'vitest';
import type { Row } from '../../../../../src/common/model/sql.ts';
import type { PictureChange } from '../../../../../src/simulator/picture/picture.ts';
import { renderMarkdown } from '../../../../../src/simulator/report/formats/markdown.ts';
import { codeBlock, escapeInline } from '../../../../../src/simulator/report/formats/markdown-text.ts';
import { renderMermaid } from '../../../../../src/simulator/report/formats/mermaid.ts';
import { renderSvg } from '../../../../../src/simulator/report/formats/svg.ts';
import { becomes, both, commit, event, pictureOf, transaction } from './made-up-picture.ts';

const branches = [
  { ...pictureOf([commit('no-reply', 'done', transaction('a', []))]), branchTitle: both('Lost') },
  { ...pictureOf([commit('crashed', 'nothing', becomes('crashed'))]), branchTitle: both('Crash') },
];

function row(before: Row | null, after: Row | null): PictureChange {
  const existingRowChange = after ? 'update' : 'delete';
  return {
    kind: 'row',
    database: 'main',
    table: 't',
    change: before ? existingRowChange : 'insert',
    before,
    after,
  };
}

describe('SVG', () => {
  it('has every branch, and a legend of what occurs', () => {
    expect(
      renderSvg(branches, 'ru')
        .match(/[^>]+(?=<\/text>)/g)
        ?.join('|'),
    ).toMatchInlineSnapshot(
      `"Title|Lost|Kafka|брокер|end|консьюмер|PostgreSQL|main|1|commit|Crash|Kafka|брокер|end|консьюмер|PostgreSQL|main|1|commit|запрос|сервер выполнил|не дошёл|не отправлен|открытая транзакция|результат неизвестен|падение"`,
    );
  });

  it('is valid XML whatever the texts hold', () => {
    const text = '<b>&]]>\0\uffff\ud800';
    const svg = renderSvg([pictureOf([{ ...event(), label: both(text), text: both(text) }], text)], 'en');
    expect(XMLValidator.validate(svg)).toBe(true);
    expect(svg).toContain('<title>&lt;b&gt;&amp;]]&gt;\\u{0}\\u{ffff}\\u{d800}</title>');
    expect(svg).not.toMatch(/[^\n -~·]/);
  });

  it('continues a long run in new rows, with each moment once', () => {
    const svg = renderSvg([pictureOf(Array.from({ length: 50 }, () => event()))], 'en');
    expect([svg.match(/>Kafka</g)?.length, svg.match(/>event</g)?.length]).toEqual([3, 50]);
  });
});

describe('Mermaid', () => {
  it('has branches as alternatives, and ends every bar', () => {
    expect(renderMermaid(branches, 'en')).toMatchInlineSnapshot(`
      "sequenceDiagram
        title Title
        participant p1 as Kafka<br/>broker
        participant p2 as end<br/>consumer
        participant p3 as PostgreSQL<br/>main
        alt Lost
          Note over p1,p3: Step 1. Work
          p2->>p3: commit
          Note over p3: done
          p3--xp2: commit: reply (never arrives)
          Note over p2: no-reply
          activate p3
          deactivate p3
        else Crash
          Note over p1,p3: Step 1. Work
          Note over p2: commit (not sent)
          Note over p2: crash
        end
      "
    `);
  });

  it('escapes Mermaid syntax in text', () => {
    const [, title] = renderMermaid([pictureOf([], 'wrap: a;#1\n%% <b>')], 'en').split('\n');
    expect(title).toBe('  title wrap#58; a#59;#35;1 #37;#37; #60;b#62;');
  });
});

describe('Markdown', () => {
  it('has the question, the statement, both views and the changed rows', () => {
    const question = {
      text: both('Done?'),
      quiz: { answers: [both('No'), both('Yes')], right: 1, because: both('Only the reply is lost.') },
    };
    const moment = commit('no-reply', 'done', row(['a'], ['a|b']), row(['c'], null), row(null, [null]));
    const picture = { ...pictureOf([{ ...moment, question }]), initial: [row(null, ['a']), row(null, ['c'])] };
    expect(renderMarkdown([picture], 'en')).toMatchInlineSnapshot(`
      "# Title

      ## Before the first step

      **Table t**

      | v |
      | --- |
      | a |
      | c |

      ## Step 1. Work

      **Question.** Done?

      1. No
      2. Yes

      <details>
      <summary>Answer</summary>

      **2.** Yes

      Only the reply is lost.

      </details>

      It happens.

      \`\`\`sql
      COMMIT
      \`\`\`

      | What end knows |  | What the server has |
      | --- | --- | --- |
      | no-reply | ≠ | done |

      **Table t**

      | change | v |
      | --- | --- |
      | **updated** | a → a\\|b |
      | **added** | *NULL* |
      | **deleted** | c |

      ## Result

      **Table t**

      | v |
      | --- |
      | a\\|b |
      | *NULL* |

      As expected.
      "
    `);
  });

  it('shows only the changed rows of a long table', () => {
    const initial = Array.from({ length: 30 }, (_, index) => row(null, [`${index}`]));
    expect(renderMarkdown([{ ...pictureOf([event(row(null, ['new']))]), initial }], 'ru')).toContain(
      '| --- | --- |\n| **добавлено** | new |\n\nНе показано строк: 30.',
    );
  });

  it.each([
    ['<b>&amp;', '&lt;b&gt;&amp;amp;'],
    ['1. a\n# b', '1\\. a \\# b'],
    ['- [a](b) _c_ event_id $1', '\\- \\[a\\](b) \\_c\\_ event_id \\$1'],
  ])('escapes %j', (text, expected) => {
    expect(escapeInline(text)).toBe(expected);
  });

  it('keeps a fence inside a statement', () => {
    expect(codeBlock('sql', "'\n```\n'")).toBe("````sql\n'\n```\n'\n````");
  });
});
