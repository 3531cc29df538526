import { useMemo, useRef } from 'preact/hooks';
import type { PictureNode } from '../../simulator/picture/picture.ts';
import { Card } from './card.tsx';
import { Exchange } from './exchange.tsx';
import { FlowLine } from './flow-line.tsx';
import { IdleDatabases } from './idle.tsx';
import { useLaterLabels } from './later-labels.ts';
import { arrangeStage } from './layout.ts';
import { scrollableProps } from './parts.tsx';
import { Programs } from './programs.tsx';
import { ReaderScreen } from './reader-screen.tsx';
import { useFit } from './use-fit.ts';
import { useTravel } from './use-travel.ts';
import { useWidth } from './use-width.ts';
import type { View } from './view.ts';
import { Wires } from './wires.tsx';
import './card.css';
import './diagram.css';

/** Draws the stage at one moment. Cards listed in `hiddenIds` are hidden but still take up space. */
export function Diagram({ view, hiddenIds }: { view: View; hiddenIds: readonly string[] }) {
  const { picture, flow, reservedSpace, lang, words } = view;
  const { at } = view.scene;
  // Animate only a step forward, not a jump or a step back.
  const lastMove = useRef({ at, isForward: false });
  if (lastMove.current.at !== at) lastMove.current = { at, isForward: at === lastMove.current.at + 1 };
  const [ref, width] = useWidth();
  const layout = useMemo(() => arrangeStage(flow, reservedSpace, width), [flow, reservedSpace, width]);
  const stage = useFit(layout.maxZoom, [picture, lang, width]);
  useTravel(stage, view, lastMove.current.isForward);
  const laterLabels = useLaterLabels(view);
  const cardOf = (member: PictureNode) => (
    <Card
      key={member.id}
      view={view}
      member={member}
      width={layout.shareOf(member)}
      isLater={hiddenIds.includes(member.id)}
    />
  );
  const difference = picture.moments.some(({ message }) => message?.differs) && (
    <div class="place-difference">
      <Exchange view={view} />
    </div>
  );
  const screens = flow.readers.map((member) => (
    <ReaderScreen key={member.id} view={view} member={member} isLater={hiddenIds.includes(member.id)} />
  ));
  const programs = (
    <Programs view={view} members={layout.programs} hiddenIds={hiddenIds} sharesPanel={layout.sharesPanel} />
  );
  return (
    <div
      class="place"
      ref={ref}
      data-at={at}
      data-differs={view.moment?.message?.differs ?? false}
      data-later-labels={laterLabels?.join(' ')}
      data-moving={lastMove.current.isForward}
      data-narrow={layout.isNarrow}
    >
      {layout.isNarrow && <FlowLine view={view} hiddenIds={hiddenIds} />}
      <div
        class="place-stage"
        ref={stage}
        data-column={layout.hasSinkColumn}
        data-grows={layout.growsPrograms ? 'programs' : 'servers'}
        style={{ '--sinks': `${layout.sinkWidth}px`, '--feeder': `${layout.feederWidth}px` }}
      >
        <div class="place-servers" {...(layout.isNarrow && scrollableProps(words.servers))}>
          <div class="place-sources">
            <Programs view={view} members={layout.feeders} hiddenIds={hiddenIds} sharesPanel={false} />
            {flow.sources.map(cardOf)}
          </div>
          <div class="place-sinks">
            {flow.sinks.map(cardOf)}
            {layout.readerWidth === 0 && screens}
            {layout.hasRoomBelowSinks && difference}
          </div>
        </div>
        {layout.readerWidth > 0 ? (
          <div class="place-front" style={{ '--reader': `${layout.readerWidth}px` }}>
            {screens}
            {programs}
          </div>
        ) : (
          programs
        )}
        {!layout.hasRoomBelowSinks && difference}
        <IdleDatabases view={view} />
        {!layout.isNarrow && <Wires key={width} view={view} hiddenIds={hiddenIds} />}
      </div>
    </div>
  );
}
