const en = {
  link: 'Link to this run',
  copyLink: 'Copy link',
  frame: 'Code to embed in your lesson',
  copyFrame: 'Copy iframe code',
  copied: 'Copied',
  copyByHand: 'The browser does not allow copying here. The text is selected: copy it yourself.',
  fromStart: 'Open at the start instead of this step',
  linkContents:
    'The link itself contains the run, with your text and changes, the step and the language. Nothing is uploaded.',
  local: {
    computer: 'This address works only on your computer.',
    network: 'This address works only in your local network.',
  },
  publish: 'To share with anyone, run this command, put the folder on a static host, and make the link there:',
  long: (chars: number) => `The link has ${chars} characters. Some messengers truncate links this long.`,
  tooLong: 'This scenario is too large for a link. Send its text from “Write it” as a file instead.',
  outdated: 'The link contains the last version that could run, without your latest changes.',
};

const ru: typeof en = {
  link: 'Ссылка на этот прогон',
  copyLink: 'Скопировать ссылку',
  frame: 'Код для вставки в ваш урок',
  copyFrame: 'Скопировать код iframe',
  copied: 'Скопировано',
  copyByHand: 'Браузер не разрешает копирование. Текст выделен: скопируйте его сами.',
  fromStart: 'Открывать с начала, а не с этого шага',
  linkContents: 'Прогон, ваш текст и изменения, шаг и язык записаны в самой ссылке. На сервер ничего не отправляется.',
  local: {
    computer: 'Этот адрес работает только на вашем компьютере.',
    network: 'Этот адрес работает только в вашей локальной сети.',
  },
  publish:
    'Чтобы ссылка открывалась у всех, выполните эту команду, выложите папку на статический хостинг и создайте ссылку там:',
  long: (chars) => `Символов в ссылке: ${chars}. Некоторые мессенджеры обрезают такие ссылки.`,
  tooLong: 'Сценарий не помещается в ссылку. Отправьте текст из панели «Редактор» файлом.',
  outdated: 'В ссылке последний текст, который удалось выполнить, без ваших свежих изменений.',
};

export const labels = { en, ru };
