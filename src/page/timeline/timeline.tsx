import { useMemo } from 'preact/hooks';
import type { Language } from '../../common/model/text.ts';
import { durationText } from '../../common/text/duration.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { Moment, Picture } from '../../simulator/picture/picture.ts';
import { symbolLabels } from '../../simulator/report/timeline/labels.ts';
import { HEADER, type Layout, layOut } from '../../simulator/report/timeline/layout.ts';
import { drawSection } from '../../simulator/report/timeline/section.ts';
import { drawLegendSample, mark, SAMPLE, type Shape } from '../../simulator/report/timeline/shapes.ts';
import { useScroller } from './use-scroller.ts';
import './timeline.css';

const labels = {
  en: { timeline: 'Timeline', start: 'Start', legend: 'Legend', step: 'Step', clock: 'Time since the run began' },
  ru: {
    timeline: 'Шкала времени',
    start: 'Начало',
    legend: 'Обозначения',
    step: 'Шаг',
    clock: 'Время с начала прогона',
  },
};

/** The target distance between the first and last lanes. With six lanes, it leaves room for the diagram on a laptop. */
const LANES_HEIGHT = 160;

interface TimelineProps {
  readonly picture: Picture;
  /** The number of moments played; 0 is the start. */
  readonly at: number;
  /**
   * The furthest moment that the user has seen. Later moments are not drawn, because they would give the answers away.
   */
  readonly reached: number;
  /** The ids of the lanes that stay empty for now. */
  readonly hiddenIds: readonly string[];
  readonly lang: Language;
  readonly onSelect: (at: number) => void;
}

export function Timeline({ picture, at: requestedMoment, reached, hiddenIds, lang, onSelect }: TimelineProps) {
  const fullLayout = useMemo(() => layOut(picture, lang, LANES_HEIGHT), [picture, lang]);
  const layout = withoutLanes(fullLayout, hiddenIds);
  const { width, height, columns } = layout;
  const at = Math.min(requestedMoment, picture.moments.length);
  const lastDrawn = Math.max(at, reached);
  const { scroller, left, right, onScroll, holdStill } = useScroller(columns[at]);
  const describe = (index: number) => {
    const moment = picture.moments[index - 1];
    if (!moment) return labels[lang].start;
    return `${labels[lang].step} ${moment.step}${index <= lastDrawn ? `: ${moment.text[lang]}` : ''}`;
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const target = targetOfKey(event.key, at, layout);
    if (target === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    holdStill();
    if (columns[target]) onSelect(target);
  };
  const onClick = ({ target }: MouseEvent) => {
    const index = (target as Element).getAttribute('data-moment');
    holdStill();
    if (index !== null) onSelect(Number(index));
  };
  return (
    <div class="time">
      <LaneNames layout={fullLayout} hiddenIds={hiddenIds} />
      <Clock moments={picture.moments.slice(0, at)} lang={lang} />
      <div
        class="time-scroller"
        ref={scroller}
        role="slider"
        tabIndex={0}
        aria-label={labels[lang].timeline}
        aria-valuemin={0}
        aria-valuemax={picture.moments.length}
        aria-valuenow={at}
        aria-valuetext={describe(at)}
        onScroll={onScroll}
        onKeyDown={onKeyDown}
        onClick={onClick}
      >
        <svg width={width} height={height} aria-hidden="true">
          {columns
            .filter((column) => column.right > left && column.left < right)
            .map((column) => (
              <rect
                key={column.at}
                class={column.at === at ? 'time-column time-current' : 'time-column'}
                data-moment={column.at}
                x={column.left + 1}
                y={HEADER}
                width={column.right - column.left - 2}
                height={height - HEADER - 2}
                rx={8}
              >
                <title>{describe(column.at)}</title>
              </rect>
            ))}
          <Shapes shapes={drawSection(layout, left, Math.min(right, width), lastDrawn)} />
        </svg>
      </div>
      <Legend layout={layout} lastDrawn={lastDrawn} lang={lang} />
    </div>
  );
}

function withoutLanes(layout: Layout, ids: readonly string[]): Layout {
  if (ids.length === 0) return layout;
  const hiddenLaneYs = layout.lanes.flatMap(({ id, y }) => (ids.includes(id) ? y : []));
  const isShown = ({ y }: { readonly y: number }) => !hiddenLaneYs.includes(y);
  return { ...layout, lanes: layout.lanes.filter(isShown), spans: layout.spans.filter(isShown) };
}

/** Handles the standard slider keys. Page Up and Page Down move by a whole step. */
function targetOfKey(key: string, at: number, { columns, brackets }: Layout): number | undefined {
  const end = columns.length - 1;
  const targets: Record<string, number> = {
    ArrowLeft: at - 1,
    ArrowDown: at - 1,
    ArrowRight: at + 1,
    ArrowUp: at + 1,
    PageDown: brackets.findLast(({ first }) => first.at < at)?.first.at ?? 0,
    PageUp: brackets.find(({ first }) => first.at > at)?.first.at ?? end,
    Home: 0,
    End: end,
  };
  return targets[key];
}

function Clock({ moments, lang }: { readonly moments: readonly Moment[]; readonly lang: Language }) {
  const clock = moments.flatMap(({ changes }) => changes).findLast((change) => change.kind === 'clock');
  if (!clock?.elapsed) return null;
  const text = durationText(clock.elapsed, lang);
  return (
    <p class="time-clock" title={`${labels[lang].clock}: ${text}`} data-new={moments.at(-1)?.changes.includes(clock)}>
      <svg width="16" height="16" role="img" aria-label={labels[lang].clock}>
        <Shapes shapes={mark('clock', [8, 8])} />
      </svg>
      <span>{text}</span>
    </p>
  );
}

function LaneNames({ layout, hiddenIds }: { readonly layout: Layout; readonly hiddenIds: readonly string[] }) {
  return (
    <div class="time-names">
      {layout.lanes.map(({ id, name, detail, y }) => (
        <div
          key={y}
          class={hiddenIds.includes(id) ? 'time-later' : undefined}
          style={{ marginTop: `${y - 10}px` }}
          title={`${name} ${detail}`}
        >
          <b>{escapeControlChars(name)}</b>
          <span>{escapeControlChars(detail)}</span>
        </div>
      ))}
    </div>
  );
}

/** The timeline legend. Symbols that have not appeared yet still take up space, so that the layout does not shift. */
function Legend({
  layout,
  lastDrawn,
  lang,
}: {
  readonly layout: Layout;
  readonly lastDrawn: number;
  readonly lang: Language;
}) {
  return (
    <ul class="time-legend" aria-label={labels[lang].legend}>
      {layout.legend
        .toSorted((one, other) => one.at - other.at)
        .map(({ sign, at }) => (
          <li key={sign} class={at > lastDrawn ? 'time-later' : undefined}>
            <svg {...SAMPLE} aria-hidden="true">
              <Shapes shapes={drawLegendSample(sign)} />
            </svg>
            {symbolLabels[sign][lang]}
          </li>
        ))}
    </ul>
  );
}

function Shapes({ shapes }: { readonly shapes: readonly Shape[] }) {
  return (
    <g class="time-shapes">
      {shapes.map(({ tag: Tag, tone, attributes, text }) => (
        <Tag {...attributes} style={{ color: `var(--${tone})` }}>
          {text}
        </Tag>
      ))}
    </g>
  );
}
