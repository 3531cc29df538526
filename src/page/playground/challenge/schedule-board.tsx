import type { Language } from '../../../common/model/text.ts';
import type { ScheduleAttempt } from '../../../course/challenge/schedule.ts';
import { describeNextTurn, scheduleWordings } from '../../../course/messages/schedule-wordings.ts';
import { type BoardProcess, canRun } from '../../../simulator/picture/schedule-board.ts';
import { Card } from '../../diagram/card.tsx';
import { Programs } from '../../diagram/programs.tsx';
import { useWidth } from '../../diagram/use-width.ts';
import { useView } from '../../diagram/view.ts';

interface ProcessProps {
  readonly process: BoardProcess;
  readonly lang: Language;
}

const minProgramWidth = 350;

interface BoardProps {
  readonly attempt: ScheduleAttempt;
  readonly lang: Language;
}

export function BoardPrograms({ attempt: { picture, board }, lang }: BoardProps) {
  const view = useView({ picture, at: board.at.processes, lang });
  const [ref, width] = useWidth();
  const nextLines = new Map(board.processes.map(({ name, line }) => [name, line]));
  const members = board.processes.flatMap(({ name }) => view.flow.programs.filter(({ id }) => id === name));
  return (
    <div class="place" ref={ref}>
      <Programs
        view={view}
        members={members}
        hiddenIds={[]}
        sharesPanel={members.length * minProgramWidth > width}
        nextLines={nextLines}
      />
    </div>
  );
}

export function BoardDatabases({ attempt: { picture, board }, lang }: BoardProps) {
  const view = useView({ picture, at: board.at.tables, lang });
  const databases = picture.cast.filter(({ kind }) => kind === 'database');
  return (
    <div class="place schedule-tables" data-moving="true">
      {databases.map((member) => (
        <Card key={member.id} view={{ ...view, cast: picture.cast }} member={member} />
      ))}
    </div>
  );
}

/** It uses `aria-disabled`, because a disabled button loses focus. */
export function TurnButton({ process, lang, isOpen, onClick }: ProcessProps & { isOpen: boolean; onClick(): void }) {
  return (
    <button
      type="button"
      data-turn={process.name}
      data-blocked={process.waitsFor.length > 0}
      aria-disabled={!isOpen || !canRun(process)}
      onClick={onClick}
    >
      <b>{process.name}:</b> {describeNextTurn(process, scheduleWordings[lang])}
    </button>
  );
}

/** For a screen reader: the result of each process's furthest line, and what it does next. */
export function describeProcess(process: BoardProcess, lang: Language): string {
  const result = Object.values(process.results).at(-1)?.[lang];
  return `${process.name}: ${result ? `${result}, ` : ''}${describeNextTurn(process, scheduleWordings[lang])}.`;
}
