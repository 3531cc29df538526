import type { Schedule } from '../model/schedule.ts';
import { backlogKind } from './backlog/backlog.ts';
import type { KindDefinition } from './definition.ts';
import { deployKind } from './deploy.ts';
import { downtimeKind } from './downtime/downtime.ts';
import { errorKind } from './error.ts';
import { fetchKind } from './fetch.ts';
import { holdKind } from './hold.ts';
import { killKind } from './kill.ts';
import { lateCopyKind } from './late-copy/late-copy.ts';
import { lateReplyKind } from './late-reply.ts';
import { longBacklogKind } from './long-backlog/long-backlog.ts';
import { lostReplyKind } from './lost-reply.ts';
import { lostRequestKind } from './lost-request.ts';
import { outageKind } from './outage.ts';
import { permanentErrorKind } from './permanent-error/permanent-error.ts';
import { poisonKind } from './poison/poison.ts';
import { processKind } from './process.ts';
import { raceKind } from './race/race.ts';
import { rateLimitKind } from './rate-limit.ts';
import { rebalanceKind } from './rebalance.ts';
import { recoveryKind } from './recovery/recovery.ts';
import { restartKind } from './restart.ts';
import { retentionKind } from './retention.ts';
import { slowKind } from './slow.ts';
import { statementKind } from './statement/statement.ts';
import { stressKind } from './stress.ts';
import { twiceKind } from './twice.ts';
import { twoCopiesKind } from './two-copies.ts';

export const kindDefinitions: Readonly<Record<Schedule['kind'], KindDefinition>> = {
  kill: killKind,
  'lost-request': lostRequestKind,
  'lost-reply': lostReplyKind,
  error: errorKind,
  twice: twiceKind,
  hold: holdKind,
  outage: outageKind,
  'two-copies': twoCopiesKind,
  backlog: backlogKind,
  race: raceKind,
  slow: slowKind,
  statement: statementKind,
  deploy: deployKind,
  rebalance: rebalanceKind,
  restart: restartKind,
  process: processKind,
  poison: poisonKind,
  recovery: recoveryKind,
  fetch: fetchKind,
  retention: retentionKind,
  'long-backlog': longBacklogKind,
  'rate-limit': rateLimitKind,
  'late-reply': lateReplyKind,
  refusal: permanentErrorKind,
  'late-copy': lateCopyKind,
  downtime: downtimeKind,
  stress: stressKind,
};
