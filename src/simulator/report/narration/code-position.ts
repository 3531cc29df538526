// Says where in the code a moment is.

import { parseRowCount } from '../../../common/model/sql.ts';
import { type CodeTrace, findCodePosition } from '../../engine/listings/trace-code.ts';
import type { OperationDone } from '../../trace/event.ts';
import type { Formatter } from '../formatter.ts';
import { listingTexts, splitListing } from '../listing/code-lines.ts';
import type { Moment } from './moment.ts';

const en = { noRow: 'no row', waitsFor: (names: string) => `waits for ${names}` };
const ru: typeof en = { noRow: 'нет строки', waitsFor: (names) => `ждёт ${names}` };

/** An operation's result in a word or two, for the end of its line. Empty for a plain success. */
export function describeLineResult(operation: OperationDone, format: Formatter): string {
  const { client, blockedBy, error, result, name } = operation;
  const words = { en, ru }[format.language];
  if (client === 'waiting' && blockedBy) return words.waitsFor(blockedBy.join(', '));
  if (client === 'error' && error) return format.wording.reply.error(error.code);
  if (client !== 'ok') return format.words.failed[client];
  if (result?.kind === 'offset') return format.wording.reply.offset(result.offset);
  if (result?.kind !== 'sql') return '';
  if (name === 'commit' && result.tag === 'ROLLBACK') return result.tag;
  const count = parseRowCount(result.tag);
  if (count === null) return '';
  return count === 0 ? words.noRow : format.words.rows(count);
}

/** Adds the line before which a participant crashed to the brief form of its crash. */
export function withCrashLine(moment: Moment, code: CodeTrace | undefined): Moment {
  const line = findCodePosition(code, moment.event)?.crashedBefore;
  const listing = code?.listings.get(moment.actor ?? '');
  if (!line || !listing) return moment;
  return {
    ...moment,
    brief: ({ language }) => {
      const { crashesBefore, crashesAtEnd } = listingTexts[language];
      const text = splitListing(listing)[line - 1]?.trim();
      return [{ text: text === undefined ? crashesAtEnd : crashesBefore(line, text), tone: 'bad', sign: '✗' }];
    },
  };
}
