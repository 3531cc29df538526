import './break.css';
import { maxEdits } from '../../../simulator/stepping/edit.js';
import type { Lab } from '../use-lab.js';
import { Changes, Verdict } from './changes.js';
import { choicesIn, editingOf } from './editing.js';
import { Faults } from './faults.js';
import { labels } from './labels.js';
import { Crashed, Processes } from './processes.js';
import { Sql } from './sql.js';

export function BreakPanel({ lab }: { lab: Lab }) {
  const words = labels[lab.lang];
  const choices = choicesIn(lab.played, lab);
  const editing = choices && editingOf(lab, choices);
  const { length } = lab.spec.edits;
  return (
    <div class="break" data-playing={lab.isPlaying}>
      {length >= maxEdits && (
        <p class="lab-notice" data-kind="warning">
          {words.full(maxEdits)}
        </p>
      )}
      {editing ? <Faults {...editing} /> : <p class="lab-hint">{words.waiting}</p>}
      <div class="break-verdict" role="status">
        {editing && <Verdict {...editing} />}
      </div>
      {choices?.notes.map((note) => (
        <p class="lab-hint">{note[lab.lang]}</p>
      ))}
      {editing && length > 0 && <Crashed {...editing} />}
      {editing && <Processes {...editing} />}
      <Sql lab={lab} />
      {editing && length > 0 && <Changes {...editing} />}
    </div>
  );
}
