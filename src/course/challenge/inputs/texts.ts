export const inputTexts = {
  noColumn: (table: string, column: string) => ({
    en: `${table} has no column "${column}"`,
    ru: `в ${table} нет столбца «${column}»`,
  }),
  missingRow: (table: string, row: string) => ({
    en: `${table} should have the row ${row}.`,
    ru: `В ${table} не хватает строки ${row}.`,
  }),
  unexpectedRow: (table: string, row: string) => ({
    en: `${table} has an unexpected row ${row}.`,
    ru: `В ${table} есть лишняя строка ${row}.`,
  }),
  missingCall: (effect: string, event: string) => ({
    en: `The call "${effect}" for ${event} is missing.`,
    ru: `Не хватает вызова «${effect}» для ${event}.`,
  }),
  unexpectedCall: (effect: string, event: string) => ({
    en: `There is an unexpected call "${effect}" for ${event}.`,
    ru: `Есть лишний вызов «${effect}» для ${event}.`,
  }),
  missingField: (field: string) => ({
    en: `the input has no field "${field}", so :${field} has no value`,
    ru: `во входных данных нет поля «${field}», поэтому у :${field} нет значения`,
  }),
  failed: (inputs: string) => ({
    en: `The code fails on these generated inputs: ${inputs}.`,
    ru: `Код ошибается на таких сгенерированных данных: ${inputs}.`,
  }),
};
