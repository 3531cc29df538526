import { limits } from '../../../common/base/limits.js';
import { defaultFaults } from '../../../common/model/fault.js';
import {
  entries,
  list,
  localText,
  mapping,
  oneOrMore,
  optional,
  required,
  withAlias,
  withSpan,
} from '../../../common/yaml/collections.js';
import { described, integer, oneOf, orNothing, type Read, type Rule, text } from '../../../common/yaml/rules.js';

const key = <T>(description: string, rule: Rule<T>) => optional(described(description, rule));
const requiredKey = <T>(description: string, rule: Rule<T>) => required(described(description, rule));

const faultKind = oneOf('fault', defaultFaults);

const move = mapping({
  step: requiredKey('The number of the step to inject the fault into, starting at 1.', integer(1, limits.steps)),
  operation: requiredKey('The operation to inject the fault into, such as commit.', text),
  occurrence: key(
    'Which occurrence of that operation within the step, starting at 1.',
    integer(1, limits.faultOccurrence),
  ),
  fault: requiredKey('The fault type.', faultKind),
});

export const solution = mapping({
  moves: key(
    'The faults that violate the invariant in "break". Their count is shown as the minimum needed.',
    withSpan(list(move)),
  ),
  schema: key(
    'The fixed SQL, by database. The student may edit the listed schemas. An empty value means that the starter SQL is already correct.',
    entries(text, orNothing(text)),
  ),
  code: key(
    'The fixed code, by process. The student may edit the listed processes. An empty value means that the starter code is already correct.',
    entries(text, orNothing(text)),
  ),
});

const lossMessages = mapping({
  duplicated: key('An event was applied more than once.', localText),
  missing: key('An event was never applied.', localText),
  wrong: key('An event was stored with wrong values.', localText),
  unexpected: key('A row exists although its source does not.', localText),
  stuck: key('A consumer or a relay never gets past an event.', localText),
});

const search = mapping({
  instances: key(
    'The number of instances of the listed processes: {billing: 2}. The instances of an endpoint get its requests in turn.',
    entries(text, integer(1, 3)),
  ),
  'max-faults': key('The maximum number of faults in one test run of this branch.', integer(0, 3)),
});

export const challenge = mapping({
  goal: requiredKey('What the student must achieve, in a sentence or two.', localText),
  break: key(
    'The invariant that the student must violate. Without it, the student fixes the code until all invariants hold.',
    text,
  ),
  faults: key(
    "The faults that the student may inject, or that the student's code is tested with. The default is all faults except delays.",
    oneOrMore(faultKind),
  ),
  'max-faults': key('The maximum number of faults in one test run. The default is 1.', integer(0, 3)),
  instances: withAlias(
    'copies',
    key(
      "How many instances of each consumer and poller run in parallel when the student's code is tested. The default is 1.",
      integer(1, 3),
    ),
  ),
  searches: key(
    'Other limits for some branches, by name. Use them to test each race separately, which keeps the searches small.',
    entries(text, search),
  ),
  'runs-last': key(
    'Processes that the search runs only while all others are idle. This shortens it, and loses nothing for a consumer that shares only a topic with the others.',
    oneOrMore(text),
  ),
  scripted: key(
    "Branches that run the student's code only once, as written, without a search. Use them for long inputs.",
    oneOrMore(text),
  ),
  losses: key('The first sentence of a loss, by invariant and by what went wrong.', entries(text, lossMessages)),
  hints: key('Hints, shown one at a time before the solution.', list(localText)),
  solution: requiredKey('The reference solution.', solution),
  'must-win': key(
    'More solutions, by name. "inbox-sim test" checks that each one wins. Sites and links omit them.',
    entries(text, solution),
  ),
  'must-lose': key(
    'Incorrect solutions, by name. "inbox-sim test" checks that each one loses. Sites and links omit them.',
    entries(text, solution),
  ),
});

export type ParsedSolution = Read<typeof solution>;
export type ParsedChallenge = Read<typeof challenge>;
