/** A lesson with one question, whose second answer is right. Its schema is in a file beside the folder `lessons`. */
export function ownLesson(id: string, question = 'How many rows?'): string {
  return `id: ${id}
title: Lesson ${id}
teaches: The secret is one row.
databases:
  shop: { schema: ../shop.sql }
actors:
  anna: { database: shop }
steps:
  - anna: INSERT INTO orders VALUES (1)
    ask: { question: "${question}", answers: [None, One], right: 2, because: It inserts one. }
    expect: { count: 1 }
`;
}

/** Three custom lessons, one of which overrides a bundled lesson, and two bundled lessons. */
export const ownCourseFiles: Readonly<Record<string, string>> = {
  'course.yaml': `id: spring
title: Весенний курс
chapters:
  - title: Start
    lessons: [lessons/first.yaml, duplicate-900, lessons/copy.yaml]
  - title: End
    lessons: [crash-before-offset-commit, lessons/last.yaml]
homework:
  - { title: Your turn, text: Write a handler., commands: inbox-sim check ./handler }
`,
  'package.json': '{}',
  'shop.sql': 'CREATE TABLE orders (id int);\n',
  'lessons/first.yaml': ownLesson('first'),
  'lessons/copy.yaml': ownLesson('two-events-901'),
  'lessons/last.yaml': ownLesson('last'),
};
