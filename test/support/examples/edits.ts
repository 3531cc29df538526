import type { ExampleName } from '../../../src/cli/new/templates/template.ts';
import type { BugPatternKind } from '../../../src/simulator/bug-patterns/bug-patterns.ts';

/** A small change that puts a typical bug into an example. */
export interface Edit {
  readonly mistake: BugPatternKind;
  readonly language: ExampleName;
  readonly file: string;
  readonly from: string;
  readonly to: string;
}

export const edits: readonly Edit[] = [
  {
    mistake: 'two-transactions',
    language: 'java',
    file: 'src/main/java/History.java',
    from: 'repo.saveHistory(event);',
    to: 'repo.commit(); repo.saveHistory(event);',
  },
  {
    mistake: 'select-then-insert',
    language: 'python',
    file: 'repository.py',
    from: 'return self.conn.execute(TRY_INBOX, [event_id]).fetchone() is not None',
    to: `if self.conn.execute("SELECT 1 FROM inbox WHERE event_id = %s", [event_id]).fetchone():
            return False
        self.conn.execute("INSERT INTO inbox(event_id) VALUES (%s)", [event_id])
        return True`,
  },
  {
    mistake: 'offset-as-key',
    language: 'typescript',
    file: 'main.ts',
    from: 'return value;',
    to: 'return { ...value, event_id: String(JSON.parse(line).offset) };',
  },
  {
    mistake: 'ticket-as-key',
    language: 'go',
    file: 'process.go',
    from: 'TryInbox(ctx, event.EventID)',
    to: 'TryInbox(ctx, event.TicketID)',
  },
  {
    mistake: 'swallowed-error',
    language: 'go',
    file: 'repository.go',
    from: 'return err == nil, err',
    to: 'return err == nil, nil',
  },
  {
    mistake: 'no-rows-is-error',
    language: 'go',
    file: 'repository.go',
    from: 'return false, nil',
    to: 'return false, err',
  },
  {
    mistake: 'applied-after-failed-commit',
    language: 'go',
    file: 'process.go',
    from: 'if err := repo.Commit(); err != nil {\n\t\treturn OutcomeUnknown, err\n\t}',
    to: 'repo.Commit()',
  },
];

export function applyEdit(source: string, { from, to, file }: Pick<Edit, 'file' | 'from' | 'to'>): string {
  const pieces = source.split(from);
  if (pieces.length !== 2) throw new Error(`${file} must contain this exactly once: ${from}`);
  return pieces.join(to);
}
