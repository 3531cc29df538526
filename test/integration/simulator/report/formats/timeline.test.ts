import { describe, expect, it } from 'vitest';
import type { Message, Moment } from '../../../../../src/simulator/picture/picture.ts';
import { renderMermaid } from '../../../../../src/simulator/report/formats/mermaid.ts';
import { layOut } from '../../../../../src/simulator/report/timeline/layout.ts';
import { drawSection } from '../../../../../src/simulator/report/timeline/section.ts';
import { becomes, both, commit, event, pictureOf, transaction } from './made-up-picture.ts';

const layoutOf = (moments: readonly Moment[]) => layOut(pictureOf(moments), 'en');

/** Each sign with its first moment, then each span that is not a whole lane with its first and last moment. */
function drawn(moments: readonly Moment[]): string {
  const { legend, spans, columns } = layoutOf(moments);
  const at = (x: number) => columns.find(({ right }) => x < right)?.at ?? '';
  return [
    ...legend.map(({ sign, at }) => `${sign}@${at}`),
    ...spans
      .map(({ stroke, left, right }) => `${stroke}:${at(left)}-${at(right)}`)
      .filter((span) => span !== 'running:0-'),
  ].join(' ');
}

describe('the timeline', () => {
  it.each([
    ['an answered request', [commit('ok', 'done')], 'request@1 reply@1 done@1'],
    ['a refused request', [commit('error', 'refused')], 'request@1 error@1'],
    ['a lost request', [commit('no-reply', 'nothing')], 'lost@1 unknown@1'],
    ['a lost reply', [commit('no-reply', 'done')], 'request@1 done@1 lost@1 unknown@1'],
    ['a loss that the client does not notice', [commit('ok', 'nothing')], 'lost@1'],
    [
      'a delayed request',
      [commit('waiting', 'pending'), event(), commit('ok', 'done')],
      'request@3 reply@3 done@3 delayed@1 delayed:1-3',
    ],
    [
      'a late reply',
      [commit('waiting', 'done'), event(), commit('ok', 'done')],
      'request@1 reply@3 done@1 delayed@1 delayed:1-3',
    ],
    [
      'a lock wait',
      [commit('waiting', 'blocked'), event(), commit('ok', 'done')],
      'request@1 reply@3 done@3 blocked@1 blocked:1-3',
    ],
    [
      'a crash in a lock wait',
      [commit('waiting', 'blocked'), event(becomes('crashed')), event()],
      'request@1 blocked@1 crashed@2 running:0-2 blocked:1-2',
    ],
    [
      'a crash and a restart',
      [commit('crashed', 'nothing', becomes('crashed')), event(becomes('running'))],
      'unsent@1 crashed@1 restart@2 running:0-1 running:2-',
    ],
    ['a freeze', [event(becomes('frozen')), event(becomes('running'))], 'frozen@1 running:0-1 frozen:1-2 running:2-'],
    [
      'an eviction',
      [true, false].map((isEvicted) => event({ kind: 'eviction', consumer: 'end', isEvicted })),
      'evicted@1 evicted:1-2',
    ],
    [
      'a request that gets no reply',
      [{ ...event(), message: { ...(commit('ok', 'done').message as Message), oneWay: true } }],
      'request@1 done@1',
    ],
    ['an outage', [event({ kind: 'broker', isUp: false })], 'outage@1 running:0-1 outage:1-'],
    ['time that passes', [{ ...event({ kind: 'clock', elapsed: 1 }), actor: null }], 'clock@1'],
    [
      'two transactions',
      [event(transaction('a', [])), event(transaction('a', []), transaction('b', [])), event(transaction('a', null))],
      'transaction@1 transaction:1-3 transaction:2-',
    ],
  ])('draws %s', (_name, moments, expected) => {
    expect(drawn(moments)).toBe(expected);
  });

  it('does not give away what comes later', () => {
    const [lucky, unlucky] = [commit('ok', 'done'), commit('crashed', 'nothing', becomes('crashed'))].map((last) => {
      const layout = layoutOf([commit('waiting', 'pending'), last]);
      return [1, 2].map((reached) => drawSection(layout, 0, layout.width, reached));
    });
    expect(lucky?.[0]).toEqual(unlucky?.[0]);
    expect(lucky?.[1]).not.toEqual(unlucky?.[1]);
  });

  it("hides a step's heading until its question is answered", () => {
    const layout = layoutOf([event(), { ...event(), question: { text: both('What now?') } }, event()]);
    const heading = (reached: number) => drawSection(layout, 0, layout.width, reached).find(({ text }) => text)?.text;
    expect([1, 2].map(heading)).toEqual(['1', '1 · Work']);
  });

  it('draws replication, and no lane for a database that the run does not touch', () => {
    const database = (name: string, replicaOf: string | null) =>
      ({ id: `db:${name}`, name, kind: 'database', replicaOf, tables: [] }) as const;
    const replay = event({ kind: 'row', database: 'near', table: 't', change: 'insert', before: null, after: [] });
    const picture = {
      ...pictureOf([
        { ...event(), actor: 'db:main' },
        { ...replay, actor: 'db:near' },
      ]),
      cast: [database('main', null), database('near', 'main'), database('far', 'main'), database('other', null)],
    };
    const { lanes, legend } = layOut(picture, 'en');
    expect(lanes.map(({ detail }) => detail)).toEqual(['main', 'near', 'far']);
    expect(legend).toEqual([{ sign: 'replication', at: 2 }]);
    expect(renderMermaid([picture], 'en')).toContain('p1-)p2: event');
  });

  it('needs no more shapes for a section of a long run than of a short one', () => {
    const section = (length: number) => drawSection(layoutOf(Array.from({ length }, () => event())), 1000, 2000);
    expect(section(5000)).toEqual(section(50));
  });
});
