// Language and theme: the user's choice, or else the browser's preference.
import { markChanged } from "./changes.ts";
import { type Language, setLanguage } from "./i18n.ts";

export type Theme = "dark" | "light";

export const settings = {
  language: "en" as Language,
  theme: "dark" as Theme,
};

export function loadSettings(): void {
  const stored = (name: string) => localStorage.getItem(name);
  const language = stored("language") ?? (navigator.language.startsWith("zh") ? "zh" : "en");
  const theme = stored("theme") ?? (matchMedia("(prefers-color-scheme: light)").matches ? "light" : "dark");
  apply(language === "zh" ? "zh" : "en", theme === "light" ? "light" : "dark");
}

export function saveSettings(language: Language, theme: Theme): void {
  localStorage.setItem("language", language);
  localStorage.setItem("theme", theme);
  apply(language, theme);
  markChanged("settings");
}

function apply(language: Language, theme: Theme): void {
  settings.language = language;
  settings.theme = theme;
  setLanguage(language);
  document.documentElement.dataset.theme = theme;
}
