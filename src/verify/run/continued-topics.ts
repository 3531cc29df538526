import type { Hint } from '../model/hint.ts';
import type { PlanningContext } from '../plan/planning.ts';
import type { ControlRuns } from './controls.ts';

/** Drops each note that asks for a second record, if a derived input provides one. */
export async function withoutContinuedTopics(
  hints: readonly Hint[],
  { service, faultPoints }: PlanningContext,
  controls: ControlRuns,
): Promise<Hint[]> {
  const isContinued = async (topic: string) => {
    const source = service.input.findIndex(
      (input, index) =>
        (input.kind === 'send' && input.topic === topic) ||
        faultPoints.byInput[index]?.some(
          ({ faultPoint: { change } }) => change.kind === 'produce' && change.topic === topic,
        ),
    );
    const followUp = await controls.followUpAt({ source, after: service.input.length - 1 });
    return followUp?.continuedTopics.includes(topic) ?? false;
  };
  const isDropped = await Promise.all(
    hints.map(async (hint) => hint.kind === 'no-second-record' && isContinued(hint.topic)),
  );
  return hints.filter((_, index) => !isDropped[index]);
}
