import type {
  Message,
  Moment,
  ParticipantState,
  Picture,
  PictureChange,
} from '../../../../../src/simulator/picture/picture.ts';

export const both = (text: string) => ({ en: text, ru: text });

export function event(...changes: PictureChange[]): Moment {
  return { step: 1, actor: 'end', label: both('event'), text: both('It happens.'), changes };
}

export function commit(client: Message['client'], server: Message['server'], ...changes: PictureChange[]): Moment {
  const views = { client, server, clientKnows: both(client), serverHas: both(server), differs: client === 'no-reply' };
  const message = { id: 1, late: false, operation: 'commit', to: 'db:main', request: 'COMMIT', fault: null, ...views };
  return { ...event(...changes), label: both('commit'), message };
}

export const becomes = (state: ParticipantState): PictureChange => ({ kind: 'participant', name: 'end', state });

export const transaction = (session: string, rows: [] | null): PictureChange => ({
  kind: 'transaction',
  database: 'main',
  session,
  rows,
});

/** Kafka, a consumer and its database. The consumer's name is a keyword of Mermaid. */
export function pictureOf(moments: readonly Moment[], title = 'Title'): Picture {
  return {
    title: both(title),
    branchTitle: null,
    variantSummary: null,
    cast: [
      { id: ':kafka', name: 'Kafka', kind: 'broker', groups: [] },
      { id: 'end', name: 'end', kind: 'participant', role: 'consumer', group: null, variant: null },
      {
        id: 'db:main',
        name: 'main',
        kind: 'database',
        replicaOf: null,
        tables: [{ name: 't', columns: ['v'], role: null }],
      },
    ],
    initial: [],
    steps: [{ index: 1, heading: both('Work') }],
    moments,
    end: { summary: both('As expected.'), invariants: [], problems: [], teaches: null, next: [] },
  };
}
