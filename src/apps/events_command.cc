// lockstep events: prints a cluster's event stream. See docs/trade/events.md.
#include <CLI/CLI.hpp>
#include <chrono>
#include <cstdio>
#include <memory>
#include <string>
#include <utility>

#include "apps/common/command_error.h"
#include "apps/common/operator_keys.h"
#include "apps/common/subcommands.h"
#include "base/exit_codes.h"
#include "lockstep/events.h"
#include "protocol/events/event_json.h"
#include "protocol/events/event_sbe.h"

namespace lockstep {
namespace {

struct EventsArguments {
  sdk::events::ReaderOptions reader;
  std::string keys_file;
  std::string format = "json";
  bool follows = false;
};

// Returns false if the output is closed or full.
bool PrintEventPage(sdk::events::Page& page, bool is_json) {
  std::string text;
  page.events.push_back({.position = page.position, .time_ns = page.time_ns, .body = page.end});
  for (const sdk::events::Event& event : page.events) {
    is_json ? AppendEventLine(event, text) : AppendEventFrame(event, text);
  }
  return std::fwrite(text.data(), 1, text.size(), stdout) == text.size() &&
         std::fflush(stdout) == 0;
}

int PrintEvents(EventsArguments arguments) {
  using sdk::events::PageOutcome;
  const auto key = FindOperatorKey(arguments.keys_file);
  if (!key) {
    return FailCommand("events", key.error());
  }
  arguments.reader.api_key = key->api_key;
  arguments.reader.api_secret = key->api_secret;
  arguments.reader.wait = std::chrono::seconds(arguments.follows ? 1 : 0);
  arguments.reader.deadline = std::chrono::seconds(10);
  sdk::events::Reader reader(std::move(arguments.reader));
  for (;;) {
    sdk::events::Page page = reader.Next();
    if (page.outcome == PageOutcome::kUnavailable && arguments.follows) {
      PrintError("events", page.reason + "; still trying");
      continue;
    }
    if (!page.ok()) {
      const std::string hint =
          page.end.cursor.empty() ? "" : "\nTo go on, add: --cursor " + page.end.cursor;
      return FailCommand("events", page.reason + hint,
                         page.outcome == PageOutcome::kRefused ? kExitBadInput : kExitFailed);
    }
    const bool is_last = page.end.is_caught_up && !arguments.follows;
    if ((is_last || !page.events.empty()) && !PrintEventPage(page, arguments.format == "json")) {
      return FailCommand("events", "the output cannot be written");
    }
    if (is_last) {
      return 0;
    }
  }
}

}  // namespace

void AddEventsCommand(CLI::App& root, int& exit_code) {
  auto arguments = std::make_shared<EventsArguments>();
  arguments->reader.nodes = {"127.0.0.1:8080"};
  CLI::App& events =
      *root.add_subcommand("events", "Print a cluster's orders, trades, balances and other events");
  events
      .add_option("--http", arguments->reader.nodes,
                  "HTTP address:port of the cluster's nodes or its standby, separated by commas")
      ->delimiter(',')
      ->capture_default_str();
  events.add_option("--keys", arguments->keys_file,
                    "A keys file; default: LOCKSTEP_API_KEY and LOCKSTEP_API_SECRET");
  events
      .add_option("--cursor", arguments->reader.cursor,
                  "Where to begin: a printed cursor, or the state at the newest or oldest snapshot")
      ->capture_default_str();
  events.add_flag("--follow", arguments->follows, "Wait for new events instead of exiting");
  events.add_option("--format", arguments->format, "JSON lines, or framed SBE messages")
      ->check(CLI::IsMember({"json", "sbe"}))
      ->capture_default_str();
  events.callback([arguments, &exit_code] { exit_code = PrintEvents(*arguments); });
}

}  // namespace lockstep
