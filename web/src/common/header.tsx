import { t } from "./i18n.ts";
import { saveSettings, settings } from "./settings.ts";

/** The logo and name at the top of each page. */
export function Brand() {
  return (
    <div class="brand">
      <svg width="21" height="15" viewBox="0 0 21 15" aria-hidden="true">
        <path d="M3 6h4L4 15H0zM10 3h4L10 15H6zM17 0h4l-5 15h-4z" />
      </svg>
      <span>Lockstep</span>
    </div>
  );
}

/** The language and theme toggles. */
export function AppearanceButtons() {
  const { language, theme } = settings;
  return (
    <>
      <button
        type="button"
        id="language"
        lang={language === "en" ? "zh-CN" : "en"}
        onClick={() => saveSettings(language === "en" ? "zh" : "en", theme)}
      >
        {language === "en" ? "中文" : "EN"}
      </button>
      <button
        type="button"
        id="theme"
        aria-label={t("theme")}
        onClick={() => saveSettings(language, theme === "dark" ? "light" : "dark")}
      >
        ◐
      </button>
    </>
  );
}
