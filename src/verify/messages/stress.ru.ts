import { pluralize } from '../../common/messages/pluralize.ru.ts';
import type { VerifyWording } from './verify.en.ts';

export const stress = {
  planned: (seed) => `входы пачками под случайными сбоями (seed ${seed})`,
  summary: ({ inputs, instances, hasTransactions, hasSmallFetches }, faults) => {
    const parts = [
      `${pluralize(inputs, 'вход', 'входа', 'входов')} в стресс-прогоне${instances === 2 ? ' на двух инстансах' : ''}`,
    ];
    if (hasTransactions) parts.push('записи пишутся в транзакции Kafka');
    if (hasSmallFetches) parts.push('fetch возвращает мало записей');
    parts.push(...faults);
    return parts.join('; ');
  },
  manyFaults: (count) => pluralize(count, 'случайный сбой', 'случайных сбоя', 'случайных сбоев'),
  stall: (sideEffect, seconds, holdsReply) => `${holdsReply ? 'ответ на ' : ''}${sideEffect} задержан на ${seconds} с`,
  serverRestart: (server) => `${server} перезапускается`,
  copy: (input, copy) => `${input}, копия ${copy}`,
  reproduced: (times, runs) => `С этими входами и сбоями баг проявился в ${times} из ${runs} прогонов.`,
  differs: 'По сравнению с прогоном тех же входов по одному и без сбоев:',
  passed: (seeds, inputs, faults) =>
    `Стресс: пройдено seed: ${seeds}, входов под сбоями: ${inputs}, случайных сбоев: ${faults}.`,
  tryMore: 'Чтобы перебрать больше, добавьте --stress 10m.',
  inputCopiesIgnored:
    'Не удалось скопировать входы так, чтобы они давали новую работу без ошибок, поэтому в стрессе участвовали только заданные входы. Добавьте "repeat: 200" в "send" или "http" в файле сервиса и вставьте ${n} в id.',
  problems: {
    'stress-no-inputs':
      'Для стресса нужен вход "send" или "http" после всех команд и сохранённых ответов либо вход с "repeat".',
    'stress-control-unfinished':
      'Сервис не обработал копии входов даже без сбоев. Добавьте ко входу "repeat" и вставьте ${n} в каждое значение, которое должно быть уникальным.',
    'stress-unknown-request':
      'Запрос завершился ошибкой, и неизвестно, применился ли он. Дайте каждому запросу уникальный id, который сервис сохраняет, или укажите "idempotent: true", если это так.',
    'stress-order':
      'Результат зависит от порядка входов и не совпал ни с одним из проверенных порядков. Чтобы проверить такой сервис, возьмите входы, которые в любом порядке дают один результат.',
    'stress-parked': 'После сбоев сервис отложил часть работы в dead letters, поэтому результат не с чем сравнить.',
    'stress-batching': 'Результат отличается, но это можно объяснить обработкой батчами.',
    'stress-timers':
      'Результат зависит от таймера, например от поиска зависших задач или очистки. В тестах запускайте такой поиск чаще или задайте --recovery-timeout больше его интервала.',
    'stress-not-reproduced':
      'Результат разошёлся один раз, и повторить это не удалось. Возможно, в сервисе редкая гонка; --stress 10m переберёт больше seed.',
    'stress-no-start':
      'Сервис не запустился или разошёлся с эталоном ещё до первого сбоя. Возьмите менее загруженную машину.',
    'stress-no-faults': 'Результат верный, но ни один случайный сбой не сработал. --stress 10m переберёт больше seed.',
    'stress-out-of-time': 'Проверка закончилась раньше, чем этот seed дал результат.',
  },
} satisfies VerifyWording['stress'];
