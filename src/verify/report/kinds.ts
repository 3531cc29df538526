// What the reports show differently for some kinds of schedule. Their names are in `wording/*/verify-kinds.ts`.

import type { Schedule } from '../model/schedule.ts';

interface KindPresentation {
  /** Set if the schedule points to no particular write, so that the report shows no statement. */
  readonly blamesNoWrite?: true;
  /** Set if the second instance is known to do the work once it has started. */
  readonly secondTakesOver?: true;
}

const presentations: Partial<Record<Schedule['kind'], KindPresentation>> = {
  'two-copies': { secondTakesOver: true },
  fetch: { blamesNoWrite: true },
  retention: { blamesNoWrite: true },
  'long-backlog': { blamesNoWrite: true },
  refusal: { blamesNoWrite: true },
  stress: { blamesNoWrite: true },
};

export const presentationOf = ({ kind }: Schedule): KindPresentation => presentations[kind] ?? {};
