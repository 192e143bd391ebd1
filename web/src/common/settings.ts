// The language and the theme: what the user chose, else what the browser says.
import { change } from "./changes.ts";
import { type Language, speak } from "./i18n.ts";

export type Theme = "dark" | "light";

export const settings = {
  language: "en" as Language,
  theme: "dark" as Theme,
};

export function startSettings(): void {
  const kept = (name: string) => localStorage.getItem(name);
  const language = kept("language") ?? (navigator.language.startsWith("zh") ? "zh" : "en");
  const theme = kept("theme") ?? (matchMedia("(prefers-color-scheme: light)").matches ? "light" : "dark");
  apply(language === "zh" ? "zh" : "en", theme === "light" ? "light" : "dark");
}

export function choose(language: Language, theme: Theme): void {
  localStorage.setItem("language", language);
  localStorage.setItem("theme", theme);
  apply(language, theme);
  change("settings");
}

function apply(language: Language, theme: Theme): void {
  settings.language = language;
  settings.theme = theme;
  speak(language);
  document.documentElement.dataset.theme = theme;
}
