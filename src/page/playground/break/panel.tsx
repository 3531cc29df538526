import './break.css';
import { maxEdits } from '../../../explore/stepping/edit.js';
import type { Playground } from '../use-playground.js';
import { Changes, Verdict } from './changes.js';
import { createEditContext, findChoices } from './editing.js';
import { Faults } from './faults.js';
import { labels } from './labels.js';
import { Processes, RestartPrompt } from './processes.js';
import { Sql } from './sql.js';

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
