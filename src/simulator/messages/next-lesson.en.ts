/** Why a lesson or a challenge is suggested after another one. */
export const nextLesson = {
  /** `mend` is the stored name of a fix challenge. */
  challenge: { break: 'your turn: cause the failure yourself', mend: 'your turn: fix the code' },
  optionalChallenge: 'an optional challenge: apply what this chapter taught',
  lesson: (number: number, total: number) => `the next lesson, ${number} of ${total} on the path`,
  start: (total: number) => `new to this? Start the course at lesson 1 of ${total}`,
  final: 'the final challenge: apply everything that you learned',
  recap: 'the rules of the learning path on one screen',
  homework: 'you can do the homework now, or leave it for later',
  end: 'the learning path ends here; read the other chapters when you need them',
  homeworkNext: 'this was the last lesson; the homework is next',
};
