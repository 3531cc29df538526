import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { platform } from '#platform';
import { currentLanguage } from '../../common/messages/language.ts';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { buildTarball } from '../../course/commands/pages/packed-package.ts';
import { courseMessages } from '../../course/messages/course-messages.ts';
import { suggestCommand } from '../../simulator/api/suggest-command.ts';
import { schemaCopyName, schemaFile } from '../../simulator/commands/schema-location.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import { version } from '../../terminal/version.ts';
import { type ExampleFlags, relativeToShell } from './new-example.ts';
import { createFiles, pathExists } from './new-files.ts';
import { courseTemplate, firstLesson, ignoreTemplate, packageTemplate, workflowTemplate } from './templates/course.ts';
import { programTemplate } from './templates/program.ts';

const courseSchema = 'course.schema.json';

/** Leaves room for the random suffix within the 64 characters of an id. */
const maxIdPrefixLength = 57;

/** Courses with the same id share a student's progress, and many authors choose the same folder name. */
function toCourseId(folder: string): string {
  return `${folder.slice(0, maxIdPrefixLength)}-${randomBytes(3).toString('hex')}`;
}

/** Writes a course into the new folder `id`. Returns the text to print: the files and the next commands. */
export async function newCourse(id: string, { dir, lang }: ExampleFlags): Promise<string> {
  if (pathExists(join(dir, id))) throw new UsageError(cliMessages().fileExists(escapeControlChars(join(dir, id))));
  const language = currentLanguage();
  const tarball = `inbox-sim-${version()}.tgz`;
  const schemaLine = (name: string) => `# yaml-language-server: $schema=./${name}\n`;
  const files = Object.entries({
    'course.yaml': schemaLine(courseSchema) + courseTemplate(toCourseId(id), language),
    [courseSchema]: readFileSync(platform.files.packagePath(`dist/${courseSchema}`)),
    [`lessons/${firstLesson}.yaml`]: schemaLine(schemaCopyName) + programTemplate(firstLesson, language),
    [`lessons/${schemaCopyName}`]: readFileSync(schemaFile),
    '.github/workflows/course.yml': workflowTemplate(language),
    '.gitignore': ignoreTemplate(language),
    'package.json': packageTemplate(id, tarball),
    [tarball]: await buildTarball(),
  }).map(([name, content]) => ({ path: join(dir, id, name), content }));
  createFiles(files);
  const { folder, env } = relativeToShell(dir, id);
  const course = join(folder, 'course.yaml');
  const texts = courseMessages().template;
  return [
    ...files.map(({ path }) => escapeControlChars(path)),
    '',
    texts.next,
    ...['test', 'open'].map((args) => `  ${suggestCommand(args, { course, lang }, env)}`),
    '',
    texts.start(escapeControlChars(course)),
    `  ${escapeControlChars(platform.files.packagePath(texts.manual))}`,
  ].join('\n');
}
