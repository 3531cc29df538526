import { limits } from '../../../common/base/limits.js';
import { FAULT_KINDS, isDelay } from '../../../common/model/fault.js';
import {
  entries,
  list,
  localText,
  located,
  mapping,
  oneOrMore,
  optional,
  required,
} from '../../../common/yaml/collections.js';
import { described, integer, oneOf, orNothing, type Read, type Rule, text } from '../../../common/yaml/rules.js';

const key = <T>(description: string, rule: Rule<T>) => optional(described(description, rule));
const requiredKey = <T>(description: string, rule: Rule<T>) => required(described(description, rule));

/** A delay would need the student to say for how long. */
const faultKind = oneOf(
  'fault',
  FAULT_KINDS.filter((kind) => !isDelay(kind)),
);

const move = mapping({
  step: requiredKey('The number of the step in which the fault comes, from 1.', integer(1, limits.steps)),
  operation: requiredKey('The operation that the fault hits, such as commit.', text),
  occurrence: key('Which such operation of the step it hits, from 1.', integer(1, limits.faultOccurrence)),
  fault: requiredKey('The kind of the fault.', faultKind),
});

const solution = mapping({
  moves: key(
    'The faults that reach the goal of "break". Their number is shown as the fewest possible.',
    located(list(move)),
  ),
  schema: key(
    'The mended SQL, by database. The student may change these. Without a value, the start is right.',
    entries(text, orNothing(text)),
  ),
  code: key(
    'The mended code, by process. The student may change these. Without a value, the start is right.',
    entries(text, orNothing(text)),
  ),
});

export const challenge = mapping({
  goal: requiredKey('What the student must achieve, in a sentence or two.', localText),
  break: key(
    'The invariant that the student must violate. Without it, the student mends the code until all invariants hold.',
    text,
  ),
  faults: key(
    'The faults that the student, or the attack on the student, may use. The default is all but the delays.',
    oneOrMore(faultKind),
  ),
  'max-faults': key('How many faults one attack may have. The default is 1.', integer(0, 3)),
  copies: key(
    'How many copies of each consumer and poller work side by side in an attack. The default is 1.',
    integer(1, 3),
  ),
  hints: key('They are shown one at a time, and the solution after them.', list(localText)),
  solution: requiredKey('How the author wins.', solution),
});

export type ReadChallenge = Read<typeof challenge>;
