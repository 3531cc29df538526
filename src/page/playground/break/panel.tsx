import './break.css';
import { maxEdits } from '../../../explore/stepping/edit.ts';
import type { Playground } from '../use-playground.ts';
import { Changes, Verdict } from './changes.tsx';
import { createEditContext, findChoices } from './editing.ts';
import { Faults } from './faults.tsx';
import { labels } from './labels.ts';
import { Processes, RestartPrompt } from './processes.tsx';
import { Sql } from './sql.tsx';

export function BreakPanel({ playground }: { playground: Playground }) {
  const words = labels[playground.lang];
  const choices = findChoices(playground.runResult, playground);
  const editing = choices && createEditContext(playground, choices);
  const editCount = playground.spec.edits.length;
  return (
    <div class="break" data-playing={playground.isPlaying}>
      {editCount >= maxEdits && (
        <p class="playground-notice" data-kind="warning">
          {words.full(maxEdits)}
        </p>
      )}
      {editing ? <Faults {...editing} /> : <p class="playground-hint">{words.waiting}</p>}
      <div class="break-verdict" role="status">
        {editing && <Verdict {...editing} />}
      </div>
      {choices?.notes.map((note) => (
        <p class="playground-hint">{note[playground.lang]}</p>
      ))}
      {editing && editCount > 0 && <RestartPrompt {...editing} />}
      {editing && <Processes {...editing} />}
      <Sql playground={playground} />
      {editing && editCount > 0 && <Changes {...editing} />}
    </div>
  );
}
