// Formats the full timeline of one schedule.

import { faultTexts } from '../../../common/model/fault-descriptions.js';
import { recordText } from '../../../common/model/place-text.js';
import { recordName } from '../../../common/model/record.js';
import type { RowChange } from '../../../common/model/sql.js';
import { wrapValue } from '../../../common/text/layout.js';
import { commitOf, isInput } from '../../../verify/change.js';
import type { Happening, Played } from '../../../verify/result.js';
import type { State } from '../../../verify/state.js';
import { type Told, tellBrokerEvent } from '../serve/broker-lines.js';
import { MemberNames } from '../serve/member-names.js';
import { serveWordings } from '../serve/port-narrator.js';
import { paintedLine } from '../serve/serve-line.js';
import { itemText } from './differences.js';
import { changeText, inputText, serverNames, statementText } from './phrases.js';
import { cut, type View } from './view.js';

const shown = { lines: 400, rows: 6, call: 160 };

/** Describes the timeline events of one schedule. Events must be passed in order. */
export class HappeningNarrator {
  readonly #names = new MemberNames();
  readonly #read = new Set<string>();

  constructor(
    readonly start: State | null,
    readonly view: View,
  ) {}

  /**
   * Returns a line that describes the event, followed by any detail lines. Returns nothing for an unimportant event.
   */
  tell(happening: Happening): Told[] {
    const { view } = this;
    const { story } = view.words;
    switch (happening.kind) {
      case 'input': {
        const text = story.comes(inputText(happening.index, view), happening.isRepeat, happening.toSecond === true);
        return [['>', text, 'heading']];
      }
      case 'garbage':
        return [['>', story.garbageComes(happening.topic), 'heading']];
      case 'backlog':
        return [['…', story.gates[happening.what], 'warning']];
      case 'server': {
        const text = story.server[happening.what](serverNames[happening.server]);
        return [happening.what === 'back' ? ['·', text, 'warning'] : ['✗', text, 'bad']];
      }
      case 'statement-fault':
        return [
          [
            '✗',
            `${statementText(happening.shape, view)}: ${happening.code === null ? story.connectionDies : story.injected(happening.code)}`,
            'bad',
          ],
        ];
      case 'response':
        return [
          [
            '<',
            story[happening.isCommand ? 'commandEnds' : 'responds'](happening.status, happening.index + 1),
            'plain',
          ],
        ];
      case 'broker': {
        const { event } = happening;
        // verify removes dead members immediately, so do not report a session timeout.
        if (event.kind === 'member-removed' && event.cause === 'session-timeout')
          return [['-', story.removed(this.#names.remove(event), event.group), 'plain']];
        const told = event.kind === 'batch-appended' && isInput(event) ? { ...event, clientId: '' } : event;
        return tellBrokerEvent(told, this.#names, serveWordings[view.lang])?.() ?? [];
      }
      case 'fetched': {
        const record = recordName(happening);
        const isRepeat = this.#read.has(record);
        this.#read.add(record);
        return [['·', story.fetched(recordText(happening, view.lang), isRepeat), 'plain']];
      }
      case 'commit': {
        const { rows } = happening;
        const texts = rows.slice(0, shown.rows).map((row) => this.#rowText(row));
        if (rows.length > shown.rows) texts.push(view.words.more(rows.length - shown.rows));
        return [
          ['✓', story.commits(changeText(commitOf(rows), view)), 'added'],
          ...texts.map((text): Told => [' ', text, 'quiet']),
        ];
      }
      case 'call': {
        const { stub, method, path, body } = happening.call;
        return [['+', story.calls(stub, cut(`${method} ${path} ${body}`.trim(), shown.call)), 'added']];
      }
      case 'decoded':
        return [['·', story.decoded(happening.source), 'plain']];
      case 'confirm':
        return [['✓', story.confirms(happening.source), 'added']];
      case 'fault':
        return [this.#fault(happening)];
      case 'service': {
        const { what, process } = happening;
        const text = process === undefined ? story.service[what] : story.process(process, what === 'killed');
        return [[what === 'killed' ? '✗' : '·', text, what === 'killed' ? 'bad' : 'warning']];
      }
      case 'exited':
        return [['✗', story.exited(happening.process, happening.status), 'bad']];
    }
  }

  #fault(happening: Happening & { readonly kind: 'fault' }): Told {
    const { view } = this;
    const { story } = view.words;
    const told = (sign: string, note: string | undefined): Told => [
      sign,
      `${changeText(happening.change, view)}: ${note}`,
      sign === '✗' ? 'bad' : 'warning',
    ];
    if (happening.fault === 'error') return told('✗', story.injected(happening.code));
    if (happening.fault === 'released') return told('…', story.released);
    if (happening.fault === 'held') return told('…', faultTexts.delay.note?.[view.lang]);
    return told('✗', faultTexts[happening.fault].note?.[view.lang]);
  }

  /** Formats a row change. An update shows only the key and the changed columns. */
  #rowText({ table, kind, before, after }: RowChange): string {
    const columns = this.start?.tables.find(({ name }) => name === table)?.columns ?? [];
    const fields = (after ?? before ?? []).flatMap((value, at) => {
      const name = columns[at]?.name ?? String(at + 1);
      const old = before?.[at] ?? null;
      if (!before || !after) return [[name, value] as const];
      if (old !== value) return [[name, `${cut(old ?? 'NULL', 28)} → ${cut(value ?? 'NULL', 28)}`] as const];
      return columns[at]?.isKey ? [[name, value] as const] : [];
    });
    return `${{ insert: '+', update: '~', delete: '-', truncate: '-' }[kind]} ${table}: ${itemText(fields) || kind.toUpperCase()}`;
  }
}

export function happeningLines({ start, happenings }: Played, view: View): string[] {
  const narrator = new HappeningNarrator(start, view);
  const timeOf = (at: number) => (at / 1000).toFixed(3);
  const width = timeOf(happenings.at(-1)?.at ?? 0).length;
  const wrap = (text: string, indent: number) => wrapValue(text, view.columns - indent);
  const lines: string[] = [];
  for (const [index, happening] of happenings.entries()) {
    if (lines.length >= shown.lines)
      return [...lines, ...view.prose(view.words.story.leftOut(happenings.length - index))];
    for (const [at, [sign, text, tone]] of narrator.tell(happening).entries()) {
      const time = (at === 0 ? timeOf(happening.at) : '').padStart(width);
      lines.push(...paintedLine({ stamp: { time, sign }, text, tone }, view.paint, wrap));
    }
  }
  return lines;
}
