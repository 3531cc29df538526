import type { MistypedStep } from '../../common/model/not-a-step.ts';

export function describeMistakenWord({ word, why, actor, right: correctForm }: MistypedStep): string {
  const messages = {
    'share-groups': `«${word}» относится к share groups (KIP-932), а они не симулируются; используйте consumer group с fetch и commit-offset`,
    'consumer-protocol': `«${word}» происходит автоматически у участника с "group.protocol: consumer"; дайте времени пройти шагом "advance"`,
    'two-phase-commit': `«${word}» относится к двухфазному коммиту (KIP-939), а он не симулируется; используйте commit-transaction или abort-transaction`,
    reassignment: `«${word}» не симулируется: реплики партиции всегда остаются на своих брокерах`,
    election: `«${word}» — не шаг: нового лидера выбирают, когда останавливается прежний; для топика с "replicas" напишите "broker: {stop: 1}", для остальных — "broker: {fail-over: ТОПИК}"`,
    compaction: `«${word}» — не шаг: топик с "cleanup.policy: compact" брокер чистит сам; переведите часы шагом "advance"`,
    heartbeat: `«${word}» — не шаг: участник группы сам шлёт heartbeat, пока идёт время; остановить их можно шагом "freeze"`,
    flush: `«${word}» — не шаг: "produce" сам ждёт ответа, а записи после "enqueue" отправляет "ack"`,
    'world-step': `«${word}» — ${word === correctForm ? 'тип шага, а ' : ''}не операция актора; напишите "${correctForm}: ${actor}"`,
    'sql-word': `«${word}» — это SQL, а ${actor} работает только с Kafka; напишите "${actor}: ${correctForm}" или добавьте ему "database" в "actors"`,
  };
  return messages[why];
}
