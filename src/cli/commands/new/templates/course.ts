import type { Language } from '../../../../common/model/text.js';
import { inLanguage, yamlId } from './template.js';

export const firstLesson = 'lost-reply';

export function courseTemplate(id: string, language: Language): string {
  const t = inLanguage(language);
  return `\
# ${t('Validate:  inbox-sim validate course.yaml', 'Проверка:   inbox-sim validate course.yaml')}
# ${t('Preview:   inbox-sim open --course course.yaml', 'Просмотр:   inbox-sim open --course course.yaml')}

# ${t('Progress and results are stored under this id. Do not change it after students start.', 'Под этим id хранятся прогресс и результаты. Не меняйте его, когда студенты начнут курс.')}
id: ${yamlId(id)}
# ${t('You can write a text in both languages: {en: ..., ru: ...}', 'Текст можно написать на двух языках: {en: ..., ru: ...}')}
title: ${t('Reliable messaging', 'Надёжный обмен сообщениями')}
about: ${t('Why a record can be delivered twice, and what to do about it.', 'Почему запись может прийти дважды и что с этим делать.')}

# ${t('A lesson is the path of your file, or the id of a bundled lesson from "inbox-sim list --all".', 'Урок — это путь к вашему файлу или id встроенного урока из "inbox-sim list --all".')}
chapters:
  - title: ${t('Duplicates', 'Дубли')}
    lessons:
      - kafka-from-zero
      - duplicate-900
  - title: ${t('Lost replies', 'Потерянные ответы')}
    lessons:
      - lessons/${firstLesson}.yaml

# ${t('Tasks that follow the last lesson. The commands are displayed, never run.', 'Задания после последнего урока. Команды только показываются.')}
homework:
  - title: ${t('Write the handler yourself', 'Напишите обработчик сами')}
    text: >-
      ${t('Create the example consumer, delete the body of ProcessHistoryOnce in history/process.go, and write your own.', 'Создайте пример консьюмера, удалите тело ProcessHistoryOnce в history/process.go и напишите своё.')}
      ${t('You are done when every lesson passes.', 'Задание выполнено, когда проходят все уроки.')}
    commands:
      - inbox-sim new --template go
      - go build -o /dev/null ./history
      - inbox-sim check 'go run ./history'
`;
}

export function packageTemplate(id: string, tarball: string): string {
  return `${JSON.stringify({ name: `course-${id}`, private: true, devDependencies: { 'inbox-sim': `file:${tarball}` } }, null, 2)}\n`;
}

export function ignoreTemplate(language: Language): string {
  const t = inLanguage(language);
  return `node_modules/\npublic/\n# ${t("The students' names must not be published.", 'Имена студентов публиковать нельзя.')}\nresults/\n*.csv\n`;
}

export function workflowTemplate(language: Language): string {
  const t = inLanguage(language);
  const flags = `--course course.yaml --lang ${language}`;
  return `\
# ${t('Tests every push, and publishes the default branch on GitHub Pages.', 'Проверяет каждый push и публикует основную ветку на GitHub Pages.')}
# ${t('One-time repository setup: Settings > Pages > Source > GitHub Actions.', 'Один раз выберите в репозитории: Settings > Pages > Source > GitHub Actions.')}
name: course
on: [push, pull_request, workflow_dispatch]
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - run: npm install
      # ${t('To compare whole runs too, commit lessons/__snapshots__ and remove --no-snapshots.', 'Чтобы сверять прогоны целиком, закоммитьте lessons/__snapshots__ и уберите --no-snapshots.')}
      - run: npx inbox-sim test ${flags} --no-snapshots --reporter default --reporter github
      - run: npx inbox-sim site public ${flags}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: public
  publish:
    needs: test
    if: github.event_name != 'pull_request' && github.ref == format('refs/heads/{0}', github.event.repository.default_branch)
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    concurrency: pages
    environment:
      name: github-pages
      url: \${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v5
`;
}
