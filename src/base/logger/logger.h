// Writes the process's messages to stderr, each with one system call.
//
// Threads: any. A call blocks while stderr does.
#pragma once

#include <initializer_list>
#include <string_view>

#include "base/logger/log_line.h"

namespace lockstep {

void SetLogFormat(LogFormat format);

// Messages of one `kind` count as repeats; without a kind, equal messages do.
void WriteLog(LogLevel level, std::string_view component, std::string_view message,
              std::string_view kind = {});
// Reports suppressed repeats whose period is over. A server's main thread calls it regularly.
void ReportSuppressedRepeats();

// Logs the error with which the process ends. Safe in a signal handler and in a forked child.
void LogCrash(std::string_view component, std::initializer_list<std::string_view> message);

}  // namespace lockstep
