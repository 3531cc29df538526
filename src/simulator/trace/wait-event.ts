import type { LocalText } from '../../common/model/text.ts';
import { durationText } from '../../common/text/duration.ts';

export type WaitEvent = StepWaited | GroupWaits;

/** Follows the virtual time that a step has let pass by itself. */
export interface StepWaited {
  readonly kind: 'step-waited';
  readonly milliseconds: number;
}

/** A step ends before the group is stable. */
export interface GroupWaits {
  readonly kind: 'group-waits';
  readonly group: string;
  readonly members: readonly AbsentMember[];
}

/** A member that does not take part in its group's rebalance by itself. */
export interface AbsentMember {
  readonly name: string;
  /** A `busy` member is outside poll. */
  readonly why: 'busy' | 'frozen' | 'dead';
  /** The time until the group goes on without it. */
  readonly milliseconds: number;
}

const absences: Readonly<Record<AbsentMember['why'], (name: string, time: LocalText) => LocalText>> = {
  busy: (name, time) => ({
    en: `for ${name}, which is busy, until it polls again or for ${time.en}`,
    ru: `${name}: он занят, и ожидание продлится до его следующего poll, но не дольше ${time.ru}`,
  }),
  frozen: (name, time) => ({
    en: `for ${name}, which is frozen, for another ${time.en}`,
    ru: `${name}: он заморожен, ждать ещё ${time.ru}`,
  }),
  dead: (name, time) => ({
    en: `for the dead member of ${name}, for another ${time.en}`,
    ru: `${name}: этот участник упал, ждать ещё ${time.ru}`,
  }),
};

export function describeGroupWait(group: string, members: readonly AbsentMember[]): LocalText {
  const texts = members.map(({ name, why, milliseconds }) =>
    absences[why](name, { en: durationText(milliseconds, 'en'), ru: durationText(milliseconds, 'ru') }),
  );
  return {
    en: `group ${group} waits ${texts.map(({ en }) => en).join(', and ')}`,
    ru: `группа ${group} ждёт ${texts.map(({ ru }) => ru).join('; и ')}`,
  };
}

export interface RebalanceTime {
  readonly milliseconds: number;
  /** A busy member may poll sooner. After a member that died in its JoinGroup, or a cooperative round, another may follow. */
  readonly bound: 'exact' | 'upper' | 'lower';
}

const bounds: Readonly<Record<RebalanceTime['bound'], LocalText>> = {
  exact: { en: 'another', ru: 'осталось' },
  upper: { en: 'up to', ru: 'осталось не больше' },
  lower: { en: 'at least', ru: 'осталось не меньше' },
};

export function describeRebalance(group: string, { milliseconds, bound }: RebalanceTime): LocalText {
  return {
    en: `group ${group} is still rebalancing, for ${bounds[bound].en} ${durationText(milliseconds, 'en')}`,
    ru: `в группе ${group} идёт ребаланс, ${bounds[bound].ru} ${durationText(milliseconds, 'ru')}`,
  };
}
