import { limits } from '../../../../common/base/limits.ts';
import { mapping, optional, required, shorthand } from '../../../../common/yaml/collections.ts';
import { described, integer, text } from '../../../../common/yaml/rules.ts';
import { defineWorldStep } from '../step-type.ts';

export const replay = defineWorldStep({
  grammar: described(
    'Lets a replica replay the commits of its primary: all, or the given number.',
    shorthand('replica', mapping({ replica: required(text), commits: optional(integer(1, limits.steps)) })),
  ),
  link({ replica, commits }, { symbols, reader }) {
    const replicas = symbols.databases.filter(({ isReplica }) => isReplica).map(({ name }) => name);
    if (!replicas.includes(replica.value)) return reader.unknownName('replica', replica, replicas);
    return { replica: replica.value, commits: commits?.value ?? null };
  },
  expectKeys: ['resumed'],
  formatScriptLine: ({ replica, commits }) => `replay ${replica}${commits === null ? '' : `: ${commits}`}`,
  subject: ({ replica, commits }) => ({ replica, ...(commits === null ? {} : { count: commits }) }),
  heading: ({ replica, count }) =>
    count === undefined
      ? { en: `${replica} replays all that it has received`, ru: `${replica} применяет все полученные коммиты` }
      : {
          en: `${replica} replays ${count} ${count === 1 ? 'commit' : 'commits'}`,
          ru: `${replica} применяет коммиты: ${count}`,
        },
});
