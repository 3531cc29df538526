import { limits } from '../../../common/base/limits.ts';

const mebibytes = limits.scenarioBytes / 1024 / 1024;

const en = {
  editor: 'Scenario in YAML',
  keys: 'Ctrl+Space shows suggestions. Esc, then Tab leaves the editor.',
  suggest: 'Suggest',
  undo: 'Undo',
  redo: 'Redo',
  open: 'Open',
  download: 'Download',
  reset: 'Back to the original text',
  problems: 'Problems',
  line: (line: number) => `Line ${line}`,
  severity: { error: 'Error', warning: 'Warning' },
  more: (count: number) => `And ${count} more.`,
  status: {
    untouched: 'Edit the text to update the diagram.',
    playing: 'Running…',
    played: 'The diagram is up to date.',
    surprised: 'The run did not go as expected.',
    failed: 'Cannot run this text. The diagram is outdated.',
  },
  variantDiffers: (name: string) => `With the variant “${name}”, the run did not go as expected.`,
  retry: 'Try again',
  discardsEdits: 'Editing the text discards your changes from “Break it”.',
  editsDiscarded: 'This text runs without your changes from “Break it”.',
  restoreEdits: 'Go back to them',
  notices: {
    tooLarge: `A scenario can have at most ${mebibytes} MiB. Your text has not changed.`,
    notText: 'This file is not UTF-8 text. Choose a .yaml file.',
    unreadable: 'Cannot read this file.',
    noSuggestions: 'No suggestions here. Try after "key: " or on a new line.',
  },
  /** Translations of CodeMirror's built-in texts, keyed by the English text. */
  phrases: {} as Readonly<Record<string, string>>,
};

export type WriteLabels = typeof en;
export type Notice = keyof WriteLabels['notices'];

const ru: WriteLabels = {
  editor: 'Сценарий в YAML',
  keys: 'Ctrl+Пробел — подсказки. Esc, затем Tab — выйти из редактора.',
  suggest: 'Подсказать',
  undo: 'Отменить',
  redo: 'Повторить',
  open: 'Открыть',
  download: 'Скачать',
  reset: 'Вернуть исходный текст',
  problems: 'Проблемы',
  line: (line) => `Строка ${line}`,
  severity: { error: 'Ошибка', warning: 'Предупреждение' },
  more: (count) => `И ещё ${count}.`,
  status: {
    untouched: 'Измените текст, и схема обновится.',
    playing: 'Сценарий выполняется…',
    played: 'Схема соответствует тексту.',
    surprised: 'Результат не совпал с ожидаемым.',
    failed: 'Сценарий не выполнен, схема устарела.',
  },
  variantDiffers: (name) => `С вариантом «${name}» результат не совпал с ожидаемым.`,
  retry: 'Попробовать снова',
  discardsEdits: 'Если изменить текст, правки из панели «Сломать» сбросятся.',
  editsDiscarded: 'Этот текст выполняется без ваших правок из панели «Сломать».',
  restoreEdits: 'Вернуться к ним',
  notices: {
    tooLarge: `Сценарий не может быть больше ${mebibytes} МиБ. Ваш текст не изменился.`,
    notText: 'Это не текст в UTF-8. Выберите файл .yaml.',
    unreadable: 'Не удалось прочитать файл.',
    noSuggestions: 'Здесь подсказок нет. Попробуйте после «ключ: » или на новой строке.',
  },
  phrases: {
    'folded code': 'свёрнутый перевод',
    unfold: 'развернуть',
    'Folded lines': 'Свёрнуты строки',
    'Unfolded lines': 'Развёрнуты строки',
    to: '—',
    Completions: 'Подсказки',
    'Control character': 'Управляющий символ',
    'Selection deleted': 'Выделенный текст удалён',
  },
};

export const labels = { en, ru };
