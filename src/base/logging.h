// How a server reports to its operator: LogWarning("history", "{} is missing", path).
//
// Arguments may contain users' text. Messages with the same format count as repeats, except that
// the format "{}" compares the text. docs/operate/operations.md#log-messages says what each level
// means. The SDK does not link fmt, so its folders call WriteLog. The engine logs nothing.
// Threads: any. A call blocks while stderr does.
#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

namespace lockstep {

enum class LogLevel : std::uint8_t { kInfo, kWarning, kError };
enum class LogFormat : std::uint8_t { kText, kJson };

void SetLogFormat(LogFormat format);

// Messages of one `kind` count as repeats; without a kind, equal messages do.
void WriteLog(LogLevel level, std::string_view component, std::string_view message,
              std::string_view kind = {});
// Reports suppressed repeats whose period is over. A server's main thread calls it regularly.
void ReportSuppressedRepeats();

// Logs the error with which the process ends. Safe in a signal handler and in a forked child.
void LogCrash(std::string_view component, std::initializer_list<std::string_view> message);

inline void LogFormatted(LogLevel level, std::string_view component, fmt::string_view format,
                         fmt::format_args arguments) {
  const std::string message = fmt::vformat(format, arguments);
  const std::string_view kind(format.data(), format.size());
  WriteLog(level, component, message, kind == "{}" ? std::string_view() : kind);
}

// Returns the format string. fmt 9 has only an implicit conversion, which fmt 12 deprecates.
template <class Format>
fmt::string_view TextOfFormat(const Format& format) {
  if constexpr (requires { format.get(); }) {
    return format.get();
  } else {
    return format;
  }
}

template <class... Args>
void LogInfo(std::string_view component, fmt::format_string<const Args&...> format,
             const Args&... arguments) {
  LogFormatted(LogLevel::kInfo, component, TextOfFormat(format),
               fmt::make_format_args(arguments...));
}

template <class... Args>
void LogWarning(std::string_view component, fmt::format_string<const Args&...> format,
                const Args&... arguments) {
  LogFormatted(LogLevel::kWarning, component, TextOfFormat(format),
               fmt::make_format_args(arguments...));
}

template <class... Args>
void LogError(std::string_view component, fmt::format_string<const Args&...> format,
              const Args&... arguments) {
  LogFormatted(LogLevel::kError, component, TextOfFormat(format),
               fmt::make_format_args(arguments...));
}

}  // namespace lockstep
