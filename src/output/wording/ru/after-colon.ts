/** Lowercases the first word of a sentence that follows a colon. A name from the scenario keeps its case. */
export function afterColon(sentence: string): string {
  return sentence.replace(/^(?:В|У|Все|Группа|Для|Дубль|Запрос|Событие):? /, (word) => word.toLowerCase());
}
