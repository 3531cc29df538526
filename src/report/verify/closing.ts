// The end of the report: what was set aside, what was tried, and the count.

import type { SetAside } from '../../verify/judge/difference.js';
import { groupBy } from '../../verify/judge/groups.js';
import type { Played } from '../../verify/result.js';
import { scheduleKinds } from '../../verify/schedule.js';
import { nameOf, type OutcomeName, styleOf, type Weight, weightOf, weights } from './outcome.js';
import { type Ending, hasFired, otherWarningsOf, shortfallOf, statusOf } from './verdict.js';
import type { View } from './view.js';
import { lateWarnings, warningLines } from './warnings.js';

const renamings: readonly SetAside['why'][] = ['id', 'sequence', 'time'];
const shownIds = 24;

export function closingLines(ending: Ending, view: View): string[] {
  const { schedules, played, setAside } = ending;
  const shortfall = shortfallOf(ending, view);
  const hasTotal = view.subject.replay === null && schedules.length > 0;
  const paragraphs = [
    setAsideLines(setAside, view).map(view.paint.quiet),
    hasTotal && played.some(hasFired) ? triedLines(played, view).map(view.paint.quiet) : [],
    lateWarnings(ending, view).flatMap((each) => warningLines(each, view)),
    shortfall === null ? [] : view.prose(shortfall, 0).map(view.paint.warning),
    hasTotal ? namedLines(played, view) : [],
    hasTotal ? totalLines(ending, view) : [],
  ];
  return paragraphs.flatMap((lines) => (lines.length > 0 ? ['', ...lines] : []));
}

/** Each number has its word beside it, and the failures come first. */
function totalLines(ending: Ending, view: View): string[] {
  const { schedules, played } = ending;
  const { words, subject } = view;
  const count = (weight: Weight) => played.filter((each) => weightOf(each) === weight).length;
  const [failed, warned, passed, others] = [
    count('failed'),
    count('warning'),
    count('passed'),
    otherWarningsOf(ending),
  ];
  const suspected = played.filter((each) => nameOf(each) === 'suspected').length;
  const unplayed = schedules.length - failed - warned - passed - suspected;
  const status = statusOf(ending, subject);
  const hasWarnings = warned + others > 0;
  const weight = status === 'inconclusive' ? status : status !== 'passed' ? 'failed' : hasWarnings ? 'warning' : status;
  const { sign, colour } = styleOf(weight, view);
  const sentences = [
    words.total({ all: schedules.length, failed, warned, passed, suspected, unplayed }),
    ...(others > 0 ? [words.otherWarnings(others)] : []),
    ...(subject.isStrict && hasWarnings ? [words.strict] : []),
  ];
  return view.item(`${sign} ${sentences.join(' ')}`, 0).map(colour);
}

/** Lists all, because any of them could hide a mistake. The fields of one place stand together. */
function setAsideLines(setAside: readonly SetAside[], view: View): string[] {
  const { words } = view;
  const section = (heading: string, isRenamed: boolean) => {
    const lines = Object.entries(words.whys).flatMap(([why, label]) => {
      const entries = setAside.filter((each) => each.why === why && renamings.includes(each.why) === isRenamed);
      const places = [...groupBy(entries, ({ place }) => place.name)].map(([name, group]) => {
        const fields = [...new Set(group.map(({ field }) => field))];
        if (fields.includes(null)) return name;
        return fields.length === 1 ? `${name}.${fields[0]}` : `${name} (${fields.join(', ')})`;
      });
      return places.length > 0 ? view.item(`${label}: ${places.join(', ')}`) : [];
    });
    return lines.length > 0 ? [...view.prose(heading, 0), ...lines] : [];
  };
  return [...section(words.renamed, true), ...section(words.leftOut, false)];
}

function triedLines(played: readonly Played[], view: View): string[] {
  const { words, service, subject } = view;
  const fired = groupBy(played.filter(hasFired), ({ schedule }) => schedule.kind);
  const kinds = scheduleKinds.flatMap((kind) => {
    const count = fired.get(kind)?.length ?? 0;
    return count === 0 ? [] : words.kinds[kind] + (count > 1 ? ` ×${count}` : '');
  });
  const suspected = new Set(played.flatMap((each) => (nameOf(each) === 'suspected' ? each.schedule.kind : [])));
  const untried = scheduleKinds.flatMap((kind) => (fired.has(kind) || suspected.has(kind) ? [] : words.kinds[kind]));
  const hasPlainRequest = service.input.some((input) => input.kind === 'http' && !input.idempotent);
  return [
    words.tried(kinds.join(', ')),
    words.notTried(untried.join(', ')) + (hasPlainRequest ? ` ${words.notRepeated}` : ''),
    subject.hasRealKafka ? words.realBroker : words.simulatedBroker,
  ].flatMap((text) => view.item(text, 0));
}

function namedLines(played: readonly Played[], view: View): string[] {
  const byName = groupBy(played, nameOf);
  return (Object.keys(weights) as OutcomeName[]).flatMap((name) =>
    [...groupBy(byName.get(name) ?? [], weightOf)].flatMap(([weight, some]) => {
      if (name === 'same' || name === 'kept') return [];
      const ids = some.map(({ schedule }) => schedule.id);
      const { sign, colour } = styleOf(weight, view);
      const listed = name === 'out-of-time' ? view.few(ids, shownIds) : ids;
      return view.item(`${sign} ${view.words.names[name]}: ${listed.join(', ')}`).map(colour);
    }),
  );
}
