import type { Language } from '../../model/text.js';
import { type Wording, wordings } from '../../wording/wordings.js';
import { Formatter } from '../formatter.js';

/** Kafka's own name for a partition, such as `tickets.v1-1`, looks like a typo to a student. */
export function spellPartitions(names: string, spell: (topic: string, partition: string) => string): string {
  return names.replace(/([\w.-]+)-(\d+)(?![\w.-])/g, (_, topic, partition) => spell(topic, partition));
}

/** The sentences of the text report, with partitions spelled out. */
export class PictureFormatter extends Formatter {
  override readonly wording: Wording;
  override readonly words: Wording['story'];

  constructor(language: Language) {
    super(language, { columns: 80, color: 0, tables: 'changed' });
    const { story, step, background, evidence, moments } = wordings[language];
    const { partition } = moments;
    const alone = (names: string) => spellPartitions(names, partition.alone);
    const inside = (name: string) => spellPartitions(name, partition.afterPreposition);
    this.words = {
      ...story,
      inLog: (log) => story.inLog(inside(log)),
      record: (log, offset) => story.record(inside(log), offset),
    };
    this.wording = {
      ...wordings[language],
      story: this.words,
      evidence: {
        ...evidence,
        'no-position': (args) => evidence['no-position']({ ...args, partition: inside(args.partition ?? '') }),
        'offset-behind': (args) => evidence['offset-behind']({ ...args, partition: inside(args.partition ?? '') }),
      },
      step: { ...step, position: (log, ...rest) => step.position(inside(log), ...rest) },
      background: {
        ...background,
        queued: (log) => background.queued(inside(log)),
        assigned: (process, logs) => background.assigned(process, alone(logs)),
        logStart: (log, ...rest) => background.logStart(alone(log), ...rest),
        truncated: (log, offset) => background.truncated(alone(log), offset),
        expired: (group, log, offset) => background.expired(group, inside(log), offset),
        committed: (process, log, offset) => background.committed(process, inside(log), offset),
      },
    };
  }
}
