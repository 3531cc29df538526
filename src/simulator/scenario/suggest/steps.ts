// Rewrites a step that has the right words in the wrong form.

import { isMap, isScalar, type Node } from 'yaml';
import { canStandAlone } from '../../../common/model/actor-step-traits.ts';
import type { Help, Span } from '../../../common/model/diagnostic.ts';
import { selectModifiers } from '../../../common/model/names.ts';
import { explainWord, findOurWord } from '../../../common/model/vocabulary.ts';
import { inBraces, toFlowText, toPairText } from '../../../common/yaml/flow-text.ts';
import { type NodePair, pairsOf, spanFrom, spanOf, valueNode } from '../../../common/yaml/reader.ts';
import { unsignedInteger } from '../../../common/yaml/rules.ts';
import { childOf, textOf } from '../expand/nodes.ts';
import { findOperationByName, participantSteps } from '../link/mistyped-step.ts';
import { findByName, type SymbolTable } from '../link/symbol-table.ts';

const texts = {
  until: {
    en: 'a process pauses before an operation, so name the operation, or its line in the code',
    ru: 'процесс встаёт на паузу перед операцией, поэтому укажите операцию или её строку в коде',
  },
  actor: {
    en: 'an operation follows the name of its actor, and a producer needs no declaration',
    ru: 'операция пишется после имени актора; продюсера объявлять не нужно',
  },
  server: {
    en: 'Kafka and PostgreSQL have their own steps, "broker" and "postgres"',
    ru: 'для Kafka и PostgreSQL есть свои шаги: "broker" и "postgres"',
  },
  oneBroker: {
    en: 'for a topic with "replicas", the steps "broker: { stop: 2 }" and "broker: { start: 2 }" control one broker',
    ru: 'у топика с "replicas" отдельным брокером управляют шаги "broker: { stop: 2 }" и "broker: { start: 2 }"',
  },
  runAll: {
    en: 'to run all processes, write only "run: { until: idle }"',
    ru: 'чтобы работали все процессы, напишите только "run: { until: idle }"',
  },
  request: { en: 'a request is a key of "run"', ru: 'запрос передаётся в шаге "run"' },
  modifier: {
    en: 'this key belongs to another step; put it below the action of that step, without a dash',
    ru: 'этот ключ относится к другому шагу; напишите его под действием того шага, без дефиса',
  },
};

/** The key that the short form of an operation sets, and an example of its value. */
const shortForms: ReadonlyMap<string, readonly [key: string, example?: string]> = new Map([
  ['produce', ['event']],
  ['enqueue', ['event']],
  ['fetch', ['max']],
  ['commit-offset', ['offset', '1']],
  ['send-offsets', ['offset', '1']],
  ['seek', ['offset', '0']],
  ['effect', ['name']],
  ['nack', ['record']],
]);

export function suggestStepForm(step: Node, symbols: SymbolTable): void {
  const { reader } = symbols;
  const run = childOf(step, 'run');
  const until = run && (childOf(step, 'until') ?? childOf(run, 'until'));
  if (until) reader.addHelp(spanOf(until), suggestUntil(until));
  const pairs = pairsOf(step);
  const modifiers = selectModifiers(pairs.map(({ key }) => textOf(key)));
  const action = pairs.find(({ key }) => !modifiers.includes(textOf(key)));
  const [first] = pairs;
  if (action) {
    const span = spanFrom(spanOf(action.key), spanOf(valueNode(action)));
    if (reader.hasErrorIn(span)) reader.addHelp(span, suggestAction(action, span, symbols));
  } else if (first && !modifiers.includes('say') && (modifiers.includes('fault') || modifiers.includes('expect'))) {
    const isCheck = modifiers.join() === 'expect';
    reader.addHelp(
      spanOf(step),
      isCheck ? { edit: { span: spanOf(first.key), text: 'check' } } : { advice: texts.modifier },
    );
  } else if (/^[\w-]+ \S+$/.test(textOf(step)))
    reader.addHelp(spanOf(step), { edit: { span: spanOf(step), text: textOf(step).replace(' ', ': ') } });
}

/** Reads `2`, `line 2`, `{before: 2}`, `{after: 1}`, `{before: commit}` and `{idle: true}`. */
function suggestUntil(node: Node): Help {
  const words: string[] = toFlowText(node).match(/[\w-]+/g) ?? [];
  const [point, ...others] = words.filter((word) => !/^(?:before|after|at|line|true)$/.test(word));
  const hasValidForm = words[0] === 'line' ? isMap(node) : words.length === 1 && !unsignedInteger.test(textOf(node));
  if (point === undefined || others.length > 0 || hasValidForm) return {};
  const isAfter = words.includes('after');
  if (!unsignedInteger.test(point))
    return { advice: texts.until, edit: isAfter ? undefined : { span: spanOf(node), text: point } };
  const text = inBraces([`line: ${Number(point) + (isAfter ? 1 : 0)}`]);
  return { advice: texts.until, edit: { span: spanOf(node), text } };
}

function suggestAction(action: NodePair, span: Span, symbols: SymbolTable): Help {
  const key = textOf(action.key);
  const value = valueNode(action);
  const name = textOf(value);
  const actor = symbols.actor(key);
  if (actor) {
    const step = findOperationByName(name) ? undefined : findOurWord(name, 'step', participantSteps);
    return step
      ? { edit: { span, text: `${step}: ${key}` } }
      : suggestOperation(value, 'transactional.id' in actor.producer, symbols);
  }
  if (symbols.isParticipant(symbols.resolveName(key))) {
    const request = childOf(value, 'request');
    const text = request && `run: { process: ${key}, request: ${toFlowText(request)} }`;
    return text && pairsOf(value).length === 1 ? { advice: texts.request, edit: { span, text } } : {};
  }
  const state = key === 'postgres' && findOurWord(name, 'broker-change', ['down', 'up']);
  if (state) return { edit: { span, text: `postgres: ${state}` } };
  if (key === 'run' && /^(?:all|idle|everything)$/.test(name))
    return { advice: texts.runAll, edit: { span: spanOf(value), text: '{ until: idle }' } };
  if (key === 'broker') return suggestBrokerChange(value, symbols);
  if (key === 'reset-offsets' && isScalar(value)) {
    const group = findByName(symbols.groups, name) ?? symbols.groups[0];
    return group ? { edit: { span, text: `${key}: { group: ${group.name}, to: earliest }`, isExample: true } } : {};
  }
  const stepType = findOurWord(key, 'step');
  const [, serverName = name, brokerId] = /^(.+?)-?(\d+)$/.exec(name) ?? [];
  const server = findByName(symbols.databases, name)
    ? 'postgres'
    : findOurWord(serverName, 'step', ['broker', 'postgres']);
  const isParticipant = symbols.isParticipant(symbols.resolveName(name)) || symbols.reader.isBroken(name);
  if (server && !isParticipant && (stepType === 'crash' || stepType === 'stop' || stepType === 'start')) {
    if (server === 'broker' && brokerId)
      return {
        advice: texts.oneBroker,
        edit: { span, text: `broker: { ${stepType === 'start' ? 'start' : 'stop'}: ${brokerId} }` },
      };
    return { advice: texts.server, edit: { span, text: `${server}: ${stepType === 'start' ? 'up' : 'down'}` } };
  }
  const operation = findOperationByName(key);
  if (!operation) return {};
  if (symbols.actor(name) && canStandAlone(operation))
    return { advice: texts.actor, edit: { span, text: `${name}: ${operation}` } };
  if (operation !== 'produce' && operation !== 'enqueue') return {};
  return { advice: texts.actor, edit: { span, text: `publisher: { ${operation}: ${toFlowText(value)} }` } };
}

/** Reads `poll`, `commit offset 3` and `produce e1`. */
function suggestOperation(value: Node, isTransactional: boolean, symbols: SymbolTable): Help {
  const span = spanOf(value);
  const [first, ...options] = pairsOf(value);
  if (first && textOf(first.key) === 'commit' && !isTransactional)
    return { edit: { span: spanOf(first.key), text: 'commit-offset' } };
  if (first) return nestOptions(span, first, options);
  const phrase = textOf(value)
    .replace(/\(\)|;/g, '')
    .replace(/^commit(?= \d|$)/, isTransactional ? '$&' : 'commit-offset');
  const [, start = '', last] = /^(\S+(?: \S+)?) (\S+)$/.exec(phrase) ?? [];
  const operation = findOperationByName(phrase) ?? findOperationByName(start);
  if (!operation) return {};
  const argument = findOperationByName(phrase) ? undefined : last;
  if (argument === undefined && canStandAlone(operation)) return { edit: { span, text: operation } };
  const [shortKey, example] = shortForms.get(operation) ?? [];
  const text = argument ?? (shortKey === 'event' ? symbols.events[0]?.name : example);
  return text === undefined ? {} : { edit: { span, text: `{ ${operation}: ${text} }`, isExample: text !== argument } };
}

/** Reads `{produce: e1, count: 3}`, and `{seek: 0}` where the partition is needed. */
function nestOptions(span: Span, operation: NodePair, options: readonly NodePair[]): Help {
  const name = textOf(operation.key);
  const [shortKey] = shortForms.get(name) ?? [];
  const argument = valueNode(operation);
  const needsPartition = options.length === 0 && shortKey === 'offset' && unsignedInteger.test(textOf(argument));
  const hasOwnAdvice = shortKey === 'event' && options.some(({ key }) => explainWord(textOf(key), 'record'));
  if (!shortKey || hasOwnAdvice || (options.length === 0 && !needsPartition)) return {};
  const own = isMap(argument) ? pairsOf(argument).map(toPairText) : [`${shortKey}: ${toFlowText(argument)}`];
  const pairs = needsPartition ? ['partition: 0', ...own] : [...own, ...options.map(toPairText)];
  return { edit: { span, text: `{ ${name}: ${inBraces(pairs)} }`, isExample: needsPartition } };
}

/** Reads `{crash: leader}` and `{stop: broker-2}`. Only a topic with replicas has numbered brokers. */
function suggestBrokerChange(value: Node, { topics, reader }: SymbolTable): Help {
  const [pair, other] = pairsOf(value);
  if (!pair || other) return {};
  const key = textOf(pair.key);
  const target = textOf(valueNode(pair));
  const change = key === 'fail-over' ? 'stop' : findOurWord(key, 'broker-change', ['stop', 'start', 'stall']);
  const [number] = /\d{1,2}$/.exec(target) ?? [];
  const namesLeader = target === 'leader' || findByName(topics, target) !== undefined;
  if (!change || (!number && !namesLeader && target !== 'follower')) return {};
  const span = spanOf(value);
  if (topics.some(({ name, replicas }) => replicas ?? reader.isBroken(name))) {
    const broker = namesLeader ? '1' : (number ?? '2');
    return { edit: { span, text: `{ ${change}: ${broker} }`, isExample: broker !== number } };
  }
  const topic = findByName(topics, target) ?? topics[0];
  if (change !== 'stop' || !topic) return {};
  const advice = {
    en: 'brokers have numbers only if a topic declares "replicas"',
    ru: 'номера у брокеров есть, только если у топика задан "replicas"',
  };
  return { advice, edit: { span, text: namesLeader ? `{ fail-over: ${topic.name} }` : 'down', isExample: true } };
}
