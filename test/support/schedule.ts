/** Expands `billing-1 x2, billing-2` into two turns of billing-1 and one of billing-2. */
export function turns(schedule: string): string[] {
  if (schedule === '') return [];
  return schedule.split(', ').flatMap((part) => {
    const [process = '', count = '1'] = part.split(' x');
    return Array.from({ length: Number(count) }, () => process);
  });
}

// In `be-the-scheduler`, the turns are BEGIN, SELECT, INSERT, UPDATE, COMMIT and the offset commit.
export const bothUpdate = 'billing-1 x4, billing-2 x4';
export const bothCommit = `${bothUpdate}, billing-1, billing-2`;
export const oneAfterTheOther = 'billing-1 x6, billing-2 x4';
