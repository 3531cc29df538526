const ordinaryFirstWord =
  /^(?:В|У|Все|Вызов|Групп[ае]|Данные|Для|Дубль|Запись|Запрос|Клиент|Пока|Событие|Строка|Судя|Счётчик):? /;

/** Lowercases the first word of a sentence that follows a colon. A name from the scenario keeps its case. */
export function afterColon(sentence: string): string {
  return sentence.replace(ordinaryFirstWord, (word) => word.toLowerCase());
}
