import { effectOnRequest, isCrash, isLoss } from '../../common/model/fault.ts';
import { recordName } from '../../common/model/record.ts';
import type { Language } from '../../common/model/text.ts';
import { quoteBlank } from '../../common/text/visible.ts';
import type { Run } from '../../simulator/engine/run.ts';
import type { Instruction } from '../../simulator/programs/inline/code.ts';
import type { FeedbackWording } from '../messages/cause.en.ts';
import { feedbackWordings } from '../messages/feedback-wordings.ts';
import { type Harm, isAffectedRow, nameAffectedEvent } from './harm.ts';
import type { CodeProcess, ExecutedLine, Iteration } from './iterations.ts';
import { carriesValue } from './units.ts';
import { listWrites, type Write } from './writes.ts';

/** Describes what one process did with the affected event, and collects the lines that it mentions. */
export class LossExplainer {
  readonly run: Run;
  readonly harm: Harm;
  readonly process: CodeProcess;
  readonly allIterations: readonly Iteration[];
  readonly language: Language;
  readonly mentioned: Set<Instruction>;
  readonly texts: FeedbackWording['why'];
  /** The name of the affected event. */
  readonly event: string;
  /** All iterations of the process. */
  readonly iterations: readonly Iteration[];
  /** The iterations that handled the affected event. */
  readonly attempts: readonly Iteration[];

  constructor(
    run: Run,
    harm: Harm,
    process: CodeProcess,
    allIterations: readonly Iteration[],
    language: Language,
    mentioned: Set<Instruction>,
  ) {
    this.run = run;
    this.harm = harm;
    this.process = process;
    this.allIterations = allIterations;
    this.language = language;
    this.mentioned = mentioned;
    this.texts = feedbackWordings[language].why;
    this.event = nameAffectedEvent(harm) || this.texts.theEvent;
    this.iterations = allIterations.filter((iteration) => iteration.process === process);
    this.attempts = this.iterations.filter((iteration) => this.#handlesEvent(iteration));
  }

  /** The name of the event that an iteration handled, or else that of the affected one. */
  nameEvent({ record }: Iteration): string {
    return quoteBlank(record?.event ?? this.event);
  }

  /** Narrows the explanation to one event, if the violation itself names none or several. */
  focusOn(event: string): LossExplainer {
    const harm = { ...this.harm, events: [event], key: '' };
    return new LossExplainer(this.run, harm, this.process, this.allIterations, this.language, this.mentioned);
  }

  /** For lines that are part of the story, but not at fault. */
  withoutMentions(): LossExplainer {
    return new LossExplainer(this.run, this.harm, this.process, this.allIterations, this.language, new Set());
  }

  /** Returns the line's number, and marks the line. */
  mention({ instruction }: Pick<ExecutedLine, 'instruction'>): number {
    this.mentioned.add(instruction);
    return this.process.fileLines?.[instruction.line - 1] ?? instruction.line;
  }

  isAffected({ iteration, change: { table, before, after } }: Write): boolean {
    return isAffectedRow(this.harm, this.run, `${iteration.process.database}.${table}`, after ?? before);
  }

  columnsOf({ iteration, change }: Write): readonly string[] {
    return this.run.world.databases.get(iteration.process.database)?.get(change.table)?.info.columns ?? [];
  }

  /** Whether the line sent or received the affected event's id. */
  carriesEvent(line: ExecutedLine): boolean {
    return this.harm.events.some((event) => carriesValue(line, event));
  }

  /** Returns a clause that says how a line failed. */
  describeFailure(line: ExecutedLine): string {
    const { actor, fault, error, server } = line.operation;
    const { failure } = this.texts;
    const lineNumber = this.mention(line);
    const wasExecuted = effectOnRequest(fault?.kind) === 'executed';
    if (isCrash(fault?.kind))
      return wasExecuted ? failure.crashAfter(actor, lineNumber) : failure.crashBefore(actor, lineNumber);
    if (isLoss(fault?.kind) && !wasExecuted) return failure.lostRequest(lineNumber);
    if (isLoss(fault?.kind)) return server === 'done' ? failure.lostSuccess(lineNumber) : failure.lostReply(lineNumber);
    return fault ? failure.transient(lineNumber) : failure.error(lineNumber, error?.code ?? '');
  }

  /** Consecutive equal faults share one clause, with their count. */
  describeFaults(): string[] {
    const lines = this.iterations.flatMap((iteration) => iteration.lines);
    const repeats: { clause: string; count: number }[] = [];
    for (const line of lines.filter(({ operation }) => operation.fault)) {
      const clause = this.describeFailure(line);
      const previous = repeats.at(-1);
      if (previous?.clause === clause) previous.count++;
      else repeats.push({ clause, count: 1 });
    }
    const { times } = feedbackWordings[this.language].what;
    return repeats.map(({ clause, count }) => (count === 1 ? clause : `${clause} (${times(count)})`));
  }

  #handlesEvent(iteration: Iteration): boolean {
    const { events, key } = this.harm;
    if (events.length === 0 && key === '') return true;
    if (iteration.record && events.length > 0)
      return events.includes(iteration.record.event ?? recordName(iteration.record));
    return (
      iteration.lines.some((line) => this.carriesEvent(line)) ||
      listWrites([iteration]).some((write) => this.isAffected(write))
    );
  }
}
