import { isDelay } from '../../common/model/fault.ts';
import type { KafkaOperation } from '../../common/model/names.ts';
import { splitGraphemes, widthOf } from '../../common/text/layout.ts';
import type { Palette } from '../../common/text/paint.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { ServeWording } from '../../serve/messages/serve.en.ts';
import { ruleText, type ServeRule } from '../../serve/report/rule-text.ts';
import { LINK_FAULTS } from '../../serve/rule-parser.ts';
import type { WireFault } from '../../servers/wire/armed-faults.ts';
import type { NamedMember } from './controls.ts';
import type { LegendRow } from './screen.ts';

/** One keyboard row per operation, with one key for each of `LINK_FAULTS`. All of these errors are retriable. */
const faultRows = [
  { operation: 'produce', keys: '12345', error: 'NOT_ENOUGH_REPLICAS' },
  { operation: 'commit-offset', keys: 'asdfg', error: 'COORDINATOR_NOT_AVAILABLE' },
  { operation: 'fetch', keys: 'zxcvb', error: 'KAFKA_STORAGE_ERROR' },
] as const satisfies readonly { operation: KafkaOperation; keys: string; error: string }[];

const commitRow = { operation: 'commit', keys: '67890', error: '40001' } as const;

export const actionKeys = { expire: 'e', release: 'r', disarm: 'u', quit: 'q' } as const;

/** The user picks a member with one digit. */
export const membersPerPage = 9;
const maxTitleColumns = 79;
const maxListedRules = 9;

export function ruleForKey(key: string): ServeRule | null {
  const commitKind = LINK_FAULTS[[...commitRow.keys].indexOf(key)];
  if (commitKind) return { operation: 'commit', fault: createFault(commitKind, commitRow.error) };
  for (const { operation, keys, error } of faultRows) {
    const kind = LINK_FAULTS[[...keys].indexOf(key)];
    if (kind) return { operation, fault: createFault(kind, error) };
  }
  return null;
}

function createFault<Code>(kind: (typeof LINK_FAULTS)[number], code: Code): WireFault<Code> {
  if (kind === 'error') return { kind, code };
  return isDelay(kind) ? { kind, milliseconds: null } : { kind };
}

export interface LegendState {
  readonly armed: readonly ServeRule[];
  /** The number of requests and replies that a delay is holding back. */
  readonly held: number;
  /** While the user is choosing a member to expire, the members on the current and later pages. */
  readonly members: readonly NamedMember[] | null;
}

/** A key and what it does. A label without a key heads a row. */
interface LegendItem {
  readonly key: string;
  readonly label: string;
}

/** Draws the key legend below the event log. */
export class Legend {
  private readonly words: ServeWording['legend'];
  private readonly paint: Palette;
  private readonly hasPostgres: boolean;

  constructor(words: ServeWording['legend'], paint: Palette, hasPostgres = false) {
    this.words = words;
    this.paint = paint;
    this.hasPostgres = hasPostgres;
  }

  rows({ armed, held, members }: LegendState, columns: number, height: number): LegendRow[] {
    const { words, paint } = this;
    const width = columns - 1;
    const title = `── ${members ? words.whichMember : words.title} `.padEnd(Math.min(width, maxTitleColumns), '─');
    const keys = (members ? this.#memberItems(members) : this.#keyItems()).flatMap((items) =>
      this.#packIntoRows(items, width),
    );
    const statusParts: string[] = [];
    if (held > 0) statusParts.push(words.held(held));
    if (armed.length > 0)
      statusParts.push(words.armed(armed.length, armed.slice(0, maxListedRules).map(ruleText).join('; ')));
    const status = statusParts.join(' · ');
    const rows = [
      createRow(title, width, paint.quiet),
      ...keys,
      status === '' ? createRow(words.idle, width, paint.quiet) : createRow(status, width, paint.warning),
    ];
    // Rows that have scrolled off the screen could not be erased.
    return rows.slice(-Math.max(1, height - 2));
  }

  #keyItems(): LegendItem[][] {
    const actions = Object.entries(actionKeys) as [keyof typeof actionKeys, string][];
    const operationRows = this.hasPostgres ? [...faultRows, commitRow] : faultRows;
    const faultItems = operationRows.map(({ operation, keys }) => [
      { key: '', label: operation.padEnd('commit-offset'.length) },
      ...LINK_FAULTS.map((kind, index) => ({ key: keys.charAt(index), label: kind })),
    ]);
    const actionItems = actions.map(([action, key]) => ({ key, label: this.words.actions[action] }));
    return [...faultItems, actionItems];
  }

  #memberItems(members: readonly NamedMember[]): LegendItem[][] {
    const { words } = this;
    const page = members.slice(0, membersPerPage);
    const nextPageItems: LegendItem[] = members.length > page.length ? [{ key: '0', label: words.moreMembers }] : [];
    return [
      page.map(({ name, group }, index) => ({ key: String(index + 1), label: words.member(name, group) })),
      [...nextPageItems, { key: 'Esc', label: words.cancel }],
    ];
  }

  #packIntoRows(items: readonly LegendItem[], width: number): LegendRow[] {
    const rows: LegendRow[] = [];
    for (const { key, label } of items) {
      const prefix = key && `${key} `;
      const fittedLabel = truncateTo(label, width - prefix.length);
      const text = prefix + fittedLabel;
      const painted = (key && `${this.paint.code(key)} `) + fittedLabel;
      const lastRow = rows.at(-1);
      if (!lastRow || widthOf(`${lastRow.text}  ${text}`) > width) rows.push({ text, painted });
      else rows[rows.length - 1] = { text: `${lastRow.text}  ${text}`, painted: `${lastRow.painted}  ${painted}` };
    }
    return rows;
  }
}

function createRow(fullText: string, width: number, color: (text: string) => string): LegendRow {
  const text = truncateTo(fullText, width);
  return { text, painted: color(text) };
}

/** Escapes `text` and cuts it to `width` columns. */
function truncateTo(text: string, width: number): string {
  const escaped = escapeControlChars(text);
  if (widthOf(escaped) <= width) return escaped;
  let prefix = '';
  for (const grapheme of splitGraphemes(escaped)) {
    if (widthOf(prefix + grapheme) >= width) break;
    prefix += grapheme;
  }
  return `${prefix}…`;
}
