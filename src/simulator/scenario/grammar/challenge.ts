import { limits } from '../../../common/base/limits.ts';
import { defaultFaults } from '../../../common/model/fault.ts';
import {
  entries,
  list,
  localText,
  mapping,
  oneOrMore,
  optional,
  required,
  withSpan,
} from '../../../common/yaml/collections.ts';
import {
  described,
  integer,
  oneOf,
  orNothing,
  type Read,
  type Rule,
  text,
  trueOrFalse,
} from '../../../common/yaml/rules.ts';
import { inputKeys } from './challenge-inputs.ts';

const optionalKey = <T>(description: string, rule: Rule<T>) => optional(described(description, rule));
const requiredKey = <T>(description: string, rule: Rule<T>) => required(described(description, rule));

const instanceCount = integer(1, 3);
const faultCount = integer(0, 3);
const faultKind = oneOf('fault', defaultFaults);

const move = mapping({
  step: requiredKey('The number of the step to inject the fault into, starting at 1.', integer(1, limits.steps)),
  operation: requiredKey('The operation to inject the fault into, such as commit.', text),
  occurrence: optionalKey(
    'Which occurrence of that operation within the step, starting at 1.',
    integer(1, limits.faultOccurrence),
  ),
  fault: requiredKey('The fault type.', faultKind),
});

export const solution = mapping({
  moves: optionalKey(
    'The faults that violate the invariant in "break". Their count is shown as the minimum needed.',
    withSpan(list(move)),
  ),
  schedule: optionalKey('With "interleave": the process that runs its next line, for each turn.', list(text)),
  schema: optionalKey(
    'The fixed SQL, by database. The student may edit the listed schemas. An empty value means that the starter SQL is already correct.',
    entries(text, orNothing(text)),
  ),
  code: optionalKey(
    'The fixed code, by process. The student may edit the listed processes. An empty value means that the starter code is already correct.',
    entries(text, orNothing(text)),
  ),
});

const lossMessages = mapping({
  duplicated: optionalKey('An event was applied more than once.', localText),
  missing: optionalKey('An event was never applied.', localText),
  wrong: optionalKey('An event was stored with wrong values.', localText),
  unexpected: optionalKey('A row exists although its source does not.', localText),
  stuck: optionalKey('A consumer or a relay never gets past an event.', localText),
});

const search = mapping({
  instances: optionalKey(
    'The number of instances of the listed processes: {billing: 2}. The instances of an endpoint get its requests in turn.',
    entries(text, instanceCount),
  ),
  'max-faults': optionalKey('The maximum number of faults in one test run of this branch.', faultCount),
  'runs-last': optionalKey('The processes that run last in this branch.', oneOrMore(text)),
  partitions: optionalKey(
    'The number of partitions in each topic. Records go to the partitions in turn unless they share a key, and each instance of a consumer reads its own partitions.',
    instanceCount,
  ),
});

export const challenge = mapping({
  goal: requiredKey(
    'What the student must achieve, in a sentence or two. Lines that start with `- ` form a list.',
    localText,
  ),
  break: optionalKey(
    'The invariant that the student must violate. Without it, the student fixes the code until all invariants hold.',
    text,
  ),
  interleave: optionalKey(
    'With "break": the processes that the student runs line by line, in any order, instead of injecting faults.',
    oneOrMore(text),
  ),
  faults: optionalKey(
    "The faults that the student may inject, or that the student's code is tested with. The default is all faults except delays.",
    oneOrMore(faultKind),
  ),
  'max-faults': optionalKey('The maximum number of faults in one test run. The default is 1.', faultCount),
  instances: optionalKey(
    "How many instances of each consumer and poller run in parallel when the student's code is tested. The default is 1.",
    instanceCount,
  ),
  searches: optionalKey(
    'Search settings for individual branches, by branch name. Use them to test each race separately, which keeps the searches small.',
    entries(text, search),
  ),
  'runs-last': optionalKey(
    'Processes that the search runs only while all others are idle. This shortens the search, and hides no bug if the process is a consumer that shares only a topic with the others.',
    oneOrMore(text),
  ),
  scripted: optionalKey(
    "Branches that run the student's code only once, as written, without a search. Use them for long inputs.",
    oneOrMore(text),
  ),
  sleeps: optionalKey(
    'Pollers that must sleep in "wait for notification", without a timeout, when they have no work.',
    oneOrMore(text),
  ),
  outage: optionalKey(
    'Topics and tables (database.table) to test with an outage. Each gets its own run, in which it rejects every write for an hour, or for 20 attempts at an event.',
    oneOrMore(text),
  ),
  backlog: optionalKey(
    `Adds a run in which copies of the first request or record pile up. List the fields that differ between the copies; \${n} is the number of the copy.`,
    withSpan(entries(text, text)),
  ),
  replay: optionalKey(
    'Adds runs in which each consumer group gets all its records again: once immediately, and once 25 hours later. One new request or record arrives in between; list the fields in which it differs from the first one.',
    withSpan(entries(text, text)),
  ),
  strict: optionalKey(
    'Grades as "explore" tests: "races" includes a fault, "outages" sends another input after one, and a loss through "reset" counts.',
    trueOrFalse,
  ),
  ...inputKeys,
  losses: optionalKey(
    'Your own first sentence for the feedback on a losing solution, by invariant and by what went wrong.',
    entries(text, lossMessages),
  ),
  hints: optionalKey('Hints, shown one at a time before the solution.', list(localText)),
  solution: requiredKey('The reference solution.', solution),
  withheld: optionalKey(
    'Marks a copy of a challenge whose "solution" is empty, so that no solution is offered. "site --no-solutions" writes such copies.',
    trueOrFalse,
  ),
  'skipped-trials': optionalKey(
    'With "withheld": the derived searches and runs that could not test the solution, and the initial rows that it does not keep. "site --no-solutions" writes this list.',
    list(text),
  ),
  'added-trials': optionalKey(
    'With "withheld": the optional searches, runs and checks that the solution passed. "site --no-solutions" writes this list.',
    list(text),
  ),
  'must-win': optionalKey(
    'More solutions, by name. "inbox-sim test" checks that each one wins. Sites and links omit them.',
    entries(text, solution),
  ),
  'must-lose': optionalKey(
    'Incorrect solutions, by name. "inbox-sim test" checks that each one loses. Sites and links omit them.',
    entries(text, solution),
  ),
});

export type ParsedSolution = Read<typeof solution>;
export type ParsedChallenge = Read<typeof challenge>;
