import { formatLocation } from '../../common/model/place-text.ts';
import { notExercisedSentences } from '../invariants/registry.ts';
import type * as en from './end.en.ts';

export const subjects = {
  offset: (group, partition) => `offset группы ${group} в ${formatLocation(partition, 'ru', 'inside')}`,
  lag: (group, partition) => `lag группы ${group} в ${formatLocation(partition, 'ru', 'inside')}`,
  lsn: (database) => `LSN базы ${database}`,
  members: (group) => `участники группы ${group}`,
  keyOf: (key, name) => `${key} для ${name}`,
  keyOfPartition: (key, partition) => `${key} для ${formatLocation(partition, 'ru', 'inside')}`,
  violatesFor: (variant) => `violates для варианта ${variant}`,
} satisfies typeof en.subjects;

export const end = {
  unmetInStep: (branch, step, line, problem) =>
    `${branch === null ? '' : `ветка ${branch}, `}шаг ${step}, строка ${line}: ${problem}`,
  evidenceTruncated: (shownCount, omittedCount) => `показано нарушений: ${shownCount}, не показано: ${omittedCount}`,
  furtherEvidence: (count) => `... ещё ${count}`,
  notExercised: notExercisedSentences('ru'),
  ranOnServer: (server) => `на ${server} (--postgres)`,
  stillBlocked: (names) => `всё ещё ждёт блокировку: ${names}`,
  queryNeverRan: 'Его запрос ни разу не выполнялся.',
  howToExercise: 'Добавьте шаги, которые проверят инвариант, или уберите его из "invariants".',
  aborted: (step) => `Прогон остановлен ${step === null ? 'после шагов' : `на шаге ${step}`}; ничего не проверено.`,
  inBranch: (branch, problem) => `ветка ${branch}: ${problem}`,
} satisfies typeof en.end;
