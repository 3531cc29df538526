// What a code panel recalls between two lines: why the program repeats its work, or how long it stood still.

import { durationText } from '../../common/text/duration.ts';
import type { Moment } from '../../simulator/picture/picture.ts';
import { elapsedAt } from '../../simulator/picture/scene.ts';
import { silenceLabel } from './legs.ts';
import { shortenIds } from './short-id.ts';
import { nameOf, type View } from './view.ts';
import type { ProgramState } from './work-units.ts';

export interface Reminder {
  /** The number of lines above it. */
  readonly index: number;
  readonly text: string;
}

const minPause = 1000;

/** A panel has room for one remark, and a crash takes it. */
export function findReminder(view: View, program: ProgramState): Reminder | undefined {
  return program.cut ? undefined : (recallFailure(view, program) ?? recallPause(view, program));
}

function hasFailed({ message }: Moment): boolean {
  return message !== undefined && message.client !== 'waiting' && (message.client !== 'ok' || message.differs);
}

function recallFailure(view: View, { previous, lines, latest }: ProgramState): Reminder | undefined {
  const { words, lang } = view;
  const { code, message, event } = previous.find((action) => hasFailed(action) && action.code?.line) ?? {};
  const index = lines.findIndex(({ number }) => number === (code?.lastLine ?? code?.line)) + 1;
  if (!message || index === 0) return undefined;
  const serverView = message.differs ? ` (${nameOf(view, message.to)}: ${message.serverHas[lang]})` : '';
  const lastTime = words.lastTime(event === latest?.event ? '' : (event ?? ''));
  const failure = message.client === 'error' ? message.clientKnows[lang] : silenceLabel(message, words);
  return { index, text: shortenIds(`↑ ${lastTime}: ${failure}${serverView}`) };
}

function recallPause({ picture, words, lang }: View, { unit, lines }: ProgramState): Reminder | undefined {
  const requests = unit.filter(({ message }) => message);
  for (const [position, action] of [...requests.entries()].reverse()) {
    const before = requests[position - 1];
    const index = lines.findIndex((line) => line.action === action);
    // The time that a request waits for its reply is not a pause of the program.
    if (!before || index < 0 || action.message?.late) continue;
    const pause = elapsedAt(picture, action.at - 1) - elapsedAt(picture, before.at);
    if (pause >= minPause) return { index, text: words.pausedFor(durationText(pause, lang)) };
  }
  return undefined;
}
