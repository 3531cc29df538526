import { useState } from 'preact/hooks';
import { Card } from './card.tsx';
import { ShowAll } from './parts.tsx';
import type { View } from './view.ts';

/** One line for the databases that the run does not touch, such as those of other branches. */
export function IdleDatabases({ view }: { view: View }) {
  const { picture, cast, scene, words } = view;
  const [isOpen, setOpen] = useState(false);
  const idle = picture.cast.filter((member) => member.kind === 'database' && !cast.includes(member));
  if (idle.length === 0) return null;
  const rowsIn = (name: string) =>
    scene.tables.reduce((sum, { database, rows }) => sum + (database === name ? rows.length : 0), 0);
  const list = idle.map(({ name }) => `${name} (${words.rows(rowsIn(name))})`).join(', ');
  return (
    <div class="place-others">
      <div class="place-role">
        {words.idle(list)} <ShowAll name={list} isOpen={isOpen} words={words} onChange={setOpen} />
      </div>
      {isOpen && idle.map((member) => <Card key={member.id} view={view} member={member} />)}
    </div>
  );
}
