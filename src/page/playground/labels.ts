export const PANELS = ['break', 'write', 'search', 'share'] as const;
export type PanelName = (typeof PANELS)[number];

const en = {
  playground: 'Playground',
  panels: { break: 'Break it', write: 'Write it', search: 'Search it', share: 'Share it' },
  purposes: {
    break: 'Inject a fault',
    write: 'Edit the scenario',
    search: 'Find the shortest way to break the program',
    share: 'Copy a link to this run',
  },
  chooseFault: 'Choose a fault in the panel, and see whether the program survives.',
  close: 'Close',
  enlarge: 'Enlarge the panel',
  loading: 'Loading…',
  notLoaded: 'This panel could not be loaded. Check your connection, then reload the page.',
  reload: 'Reload',
  retry: 'Try again',
  fullPage: 'Open the full page',
  origins: {
    page: '',
    own: 'Your text',
    search: 'Found by the search',
    link: 'Text from a link, not part of the course',
  },
  changed: (count: number) => `Run with ${count} ${count === 1 ? 'change' : 'changes'}`,
  outdated: 'The diagram shows an earlier version of the text',
  compare: 'Compare with the original',
  toLesson: 'Back to the lesson',
  toFile: 'Back to the file',
  toDraft: 'Back to your text',
  drafts: (count: number) => `Your other drafts (${count})`,
  draft: (id: number) => `Draft ${id}`,
  lines: (count: number) => `${count} ${count === 1 ? 'line' : 'lines'}`,
  remove: 'Delete',
  confirmRemove: (draft: string) => `Delete this draft? You cannot undo this.\n${draft}`,
  unreadableWork:
    'Some of your stored work here cannot be read. Reload the page, in case the site was updated. If you go on, a copy stays in the browser’s local storage, under “inbox-sim:unreadable”.',
  notStored: 'The browser does not let this page store your text. Copy it before you close the tab.',
  unknownRun: 'The link names a variant or branch that this scenario does not have.',
  opening: 'Preparing the run…',
  openingWhy: 'This run is not stored in the page, so your browser is running it now.',
  notOpened: 'This link cannot be opened',
  linkErrors: {
    damaged:
      'The link is truncated or damaged. Messengers often truncate long links: ask for the whole link, or for the scenario as a file.',
    oversized: 'The scenario is too large for a link. Ask for it as a file, and paste its text into “Write it”.',
  },
  openLesson: 'Open the lesson',
  openText: 'Open the text in the editor',
};

const ru: typeof en = {
  playground: 'Плейграунд',
  panels: { break: 'Сломать', write: 'Редактор', search: 'Найти баг', share: 'Поделиться' },
  purposes: {
    break: 'Устроить свой сбой',
    write: 'Изменить текст сценария',
    search: 'Найти кратчайший способ сломать программу',
    share: 'Скопировать ссылку на этот прогон',
  },
  chooseFault: 'Выберите сбой и посмотрите, выдержит ли его программа.',
  close: 'Закрыть',
  enlarge: 'Развернуть панель',
  loading: 'Загрузка…',
  notLoaded: 'Панель не загрузилась. Проверьте соединение и обновите страницу.',
  reload: 'Обновить',
  retry: 'Повторить',
  fullPage: 'Открыть в новой вкладке',
  origins: {
    page: '',
    own: 'Ваш текст',
    search: 'Результат поиска',
    link: 'Текст из ссылки, не из курса',
  },
  changed: (count) => `Изменений в прогоне: ${count}`,
  outdated: 'На схеме прежняя версия текста',
  compare: 'Сравнить с исходным',
  toLesson: 'Вернуться к уроку',
  toFile: 'Вернуться к файлу',
  toDraft: 'К вашему тексту',
  drafts: (count) => `Другие ваши черновики (${count})`,
  draft: (id) => `Черновик ${id}`,
  lines: (count) => `строк: ${count}`,
  remove: 'Удалить',
  confirmRemove: (draft) => `Удалить черновик? Восстановить его не получится.\n${draft}`,
  unreadableWork:
    'Часть вашей сохранённой работы не удалось прочитать. Обновите страницу: возможно, вышла новая версия сайта. Если продолжите, копия останется в local storage браузера, под ключом «inbox-sim:unreadable».',
  notStored: 'Браузер не даёт странице сохранить ваш текст. Скопируйте его, прежде чем закрыть вкладку.',
  unknownRun: 'В этом сценарии нет варианта или ветки из ссылки.',
  opening: 'Готовим прогон…',
  openingWhy: 'Готовой записи этого прогона нет, поэтому браузер выполняет его сейчас.',
  notOpened: 'Не удалось открыть ссылку',
  linkErrors: {
    damaged:
      'Ссылка обрезана или повреждена. Мессенджеры часто режут длинные ссылки: попросите прислать её целиком или отправить сценарий файлом.',
    oversized: 'Сценарий не помещается в ссылку. Попросите прислать его файлом и вставьте текст в панель «Редактор».',
  },
  openLesson: 'Открыть урок',
  openText: 'Открыть текст в редакторе',
};

export const labels = { en, ru };
