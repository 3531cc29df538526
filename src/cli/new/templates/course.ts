import type { Language } from '../../../common/model/text.ts';
import { inLanguage, yamlId } from './template.ts';

export const firstLesson = 'lost-reply';

export function courseTemplate(id: string, language: Language): string {
  const t = inLanguage(language);
  return `\
# ${t({ en: 'Validate:  inbox-sim validate course.yaml', ru: 'Проверка:   inbox-sim validate course.yaml' })}
# ${t({ en: 'Preview:   inbox-sim open --course course.yaml', ru: 'Просмотр:   inbox-sim open --course course.yaml' })}

# ${t({ en: 'Progress and results are stored under this id. Do not change it after students start.', ru: 'Под этим id хранятся прогресс и результаты. Не меняйте его, когда студенты начнут курс.' })}
id: ${yamlId(id)}
# ${t({ en: 'You can write a text in both languages: {en: ..., ru: ...}', ru: 'Текст можно написать на двух языках: {en: ..., ru: ...}' })}
title: ${t({ en: 'Reliable messaging', ru: 'Надёжный обмен сообщениями' })}
about: ${t({ en: 'Why a record can be delivered twice, and what to do about it.', ru: 'Почему запись может прийти дважды и что с этим делать.' })}

# ${t({ en: 'A lesson is the path of your file, or the id of a bundled lesson from "inbox-sim list --all".', ru: 'Урок — это путь к вашему файлу или id встроенного урока из "inbox-sim list --all".' })}
chapters:
  - title: ${t({ en: 'Duplicates', ru: 'Дубли' })}
    lessons:
      - kafka-from-zero
      - duplicate-900
  - title: ${t({ en: 'Lost replies', ru: 'Потерянные ответы' })}
    lessons:
      - lessons/${firstLesson}.yaml

# ${t({ en: 'Tasks that follow the last lesson. The commands are displayed, never run.', ru: 'Задания после последнего урока. Команды только показываются.' })}
homework:
  - title: ${t({ en: 'Write the handler yourself', ru: 'Напишите обработчик сами' })}
    text: >-
      ${t({ en: 'The task is in history/process.go.', ru: 'Задание описано в history/process.go.' })}
      ${t({ en: 'You are done when the unit test and every lesson pass.', ru: 'Задание выполнено, когда проходят юнит-тест и все уроки.' })}
    commands:
      - inbox-sim new --template homework-go
      - go build -o /dev/null ./history
      - go test ./history
      - inbox-sim check 'go run ./history'
`;
}

export function packageTemplate(id: string, tarball: string): string {
  return `${JSON.stringify({ name: `course-${id}`, private: true, devDependencies: { 'inbox-sim': `file:${tarball}` } }, null, 2)}\n`;
}

export function ignoreTemplate(language: Language): string {
  const t = inLanguage(language);
  return `\
node_modules/
public/

# ${t({ en: "The students' names, work and grades must not be published.", ru: 'Имена, работы и оценки студентов публиковать нельзя.' })}
results/
submissions/
reports/
feedback/
*-solution.yaml
failure.yaml
*.csv
*.xlsx
*.zip
`;
}

export function workflowTemplate(language: Language): string {
  const t = inLanguage(language);
  const flags = `--course course.yaml --lang ${language}`;
  return `\
# ${t({ en: 'Tests every push, and publishes the default branch on GitHub Pages.', ru: 'Проверяет каждый push и публикует основную ветку на GitHub Pages.' })}
# ${t({ en: 'One-time repository setup: Settings > Pages > Source > GitHub Actions.', ru: 'Один раз выберите в репозитории: Settings > Pages > Source > GitHub Actions.' })}
name: course
on: [push, pull_request, workflow_dispatch]
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm install
      # ${t({ en: 'Fails if a lesson has no snapshot. To write one, run this command yourself, and commit the new files.', ru: 'Падает, если у урока нет снапшота. Чтобы записать его, выполните эту команду у себя и закоммитьте новые файлы.' })}
      - run: npx inbox-sim test ${flags} --reporter default --reporter github
      # ${t({ en: 'The site leaves out the solutions and hints of your challenges, but a public repository shows their files whole.', ru: 'На сайте нет решений и подсказок ваших задач, но в публичном репозитории их файлы видны целиком.' })}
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
