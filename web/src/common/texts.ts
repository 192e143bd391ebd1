import { currentLanguage } from "./i18n.ts";

/** Returns the lookup function for one part's texts. A missing translation is a compile error. */
export function defineTexts<Key extends string>(
  texts: Record<Key, readonly [english: string, chinese: string]>,
): (textKey: Key) => string {
  return (textKey) => texts[textKey][currentLanguage() === "zh" ? 1 : 0];
}
