/** A paragraph of a goal, or the items of a list. */
export type GoalBlock = string | string[];

/** Splits a goal into paragraphs and lists. A line that starts with `- ` begins an item, and an indented line continues it. */
export function splitGoal(goal: string): GoalBlock[] {
  const blocks: GoalBlock[] = [];
  for (const line of goal.trim().split(/\r?\n(?![ \t]+[^-\s])/)) {
    const text = line.replace(/\s*\n\s*/g, ' ').trim();
    const last = blocks.at(-1);
    const item = /^- +(.+)/.exec(text)?.[1];
    if (item && Array.isArray(last)) last.push(item);
    else if (item) blocks.push([item]);
    else if (text && typeof last === 'string') blocks[blocks.length - 1] = `${last} ${text}`;
    else if (text) blocks.push(text);
  }
  return blocks;
}
