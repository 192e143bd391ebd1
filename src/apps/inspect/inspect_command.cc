// lockstep inspect: the command line, and the subcommands that print files without replaying them.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "apps/common/subcommands.h"
#include "apps/inspect/inspect_output.h"
#include "apps/inspect/state_inspection.h"
#include "base/exit_codes.h"
#include "base/os/data_directory.h"
#include "base/status.h"
#include "protocol/entry.h"
#include "protocol/text/text.h"
#include "sequencer/journal/log_reader.h"
#include "sequencer/journal/segment.h"

namespace lockstep {
namespace {

struct InspectArguments {
  std::string path;
  std::int64_t from = 0;
  std::uint64_t limit = UINT64_MAX;
  bool marks = false;
};

int Report(const Status& status) {
  if (status.ok()) {
    return 0;
  }
  PrintInspectNote(status.message());
  return status.code() == StatusCode::kNotFound || status.code() == StatusCode::kInvalidArgument
             ? kExitBadInput
             : kExitFailed;
}

void PrintFrame(const FrameView& frame) {
  if (frame.header.kind != FrameKind::kEntry) {
    fmt::print("{} mark durable={}\n", frame.header.position, frame.header.durable_start);
    return;
  }
  EntryReader reader(frame.payload);
  if (!reader.IsEntry()) {
    fmt::print("{} invalid entry: {} bytes\n", frame.EndPosition(), frame.payload.size());
    return;
  }
  auto header = reader.Header();
  fmt::print("{} entry timestamp={} node={} boot={:016x} batch={} commands={} bytes={}\n",
             frame.EndPosition(), frame.header.timestamp_ns, header.originNode(), header.bootId(),
             header.batchSequence(), header.commandCount(), frame.payload.size());
  for (auto command = reader.Next(); !command.empty(); command = reader.Next()) {
    fmt::print("  {}\n", ToText(command));
  }
}

// Finds the segments to read: all those in a data directory or its journal/, or a single file. Sets
// `end` to the log position at which to stop printing.
Result<std::vector<Segment>> SegmentsAt(const std::string& path, std::int64_t& end) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  end = INT64_MAX;
  if (fs::is_directory(path, ignored)) {
    const std::string log = data_part::kJournal.In(path);
    return ListSegments(fs::is_directory(log, ignored) ? log : path);
  }
  fs::path parent = fs::path(path).parent_path();
  auto segments = ListSegments(parent.empty() ? "." : parent.string());
  if (!segments) {
    return segments;
  }
  const std::int64_t base =
      ParsePositionFileName(fs::path(path).filename().string(), kSegmentEnding);
  std::erase_if(*segments, [base](const Segment& segment) { return segment.base < base; });
  if (base < 0 || segments->empty() || segments->front().base != base) {
    return Error(StatusCode::kNotFound, path + ": not a segment of a log");
  }
  end = segments->front().End();
  return segments;
}

int InspectLog(const InspectArguments& arguments) {
  std::int64_t end_position = 0;
  const auto segments = SegmentsAt(arguments.path, end_position);
  if (!segments) {
    return Report(segments.error());
  }
  if (segments->empty()) {
    return Report({StatusCode::kNotFound, arguments.path + ": no log here"});
  }
  std::uint64_t printed = 0;
  const auto end = ReadLog(*segments, segments->front().base, [&](const FrameView& frame) {
    const bool wanted = frame.header.kind == FrameKind::kEntry || arguments.marks;
    if (wanted && frame.EndPosition() >= arguments.from && frame.header.position < end_position &&
        printed < arguments.limit) {
      PrintFrame(frame);
      ++printed;
    }
  });
  if (!end) {
    return Report(end.error());
  }
  fmt::print("log: {} segments, positions {} to {}, {} entries, {} bytes of entries\n",
             segments->size(), segments->front().base, end->position, end->entries,
             end->entry_bytes);
  if (end->torn_end != end->position) {
    fmt::print("torn tail: {} bytes at position {}: {}\n", end->torn_end - end->position,
               end->position, end->torn_reason);
  }
  return 0;
}

int InspectSnapshot(const InspectArguments& arguments) {
  const auto facts = VerifySnapshotFile(arguments.path);
  if (!facts) {
    return Report(facts.error());
  }
  fmt::print(
      "snapshot: position {}, written at {} ns, {} bytes of state, digest {:016x}, all checksums "
      "good\n",
      facts->position, facts->written_ns, facts->payload_bytes, facts->digest);
  return 0;
}

void AddStateCommands(CLI::App& inspect, int& exit_code) {
  auto arguments = std::make_shared<StateArguments>();
  const char* const at_help =
      "A log position, or a time such as 2026-05-01T12:00:00Z; default: now";
  inspect.add_option("--at", arguments->at, at_help);
  const auto add = [&](const char* name, const char* help, Status (*run)(const StateArguments&),
                       bool takes_several) -> CLI::App& {
    CLI::App& command = *inspect.add_subcommand(name, help);
    if (takes_several) {
      command
          .add_option(
              "sources", arguments->sources,
              "Data directory, backup or node URL; with several clusters, NAME=SOURCE for each")
          ->required();
    } else {
      const auto set = [arguments](const std::string& source) { arguments->sources = {source}; };
      command.add_option_function<std::string>("source", set, "Data directory, backup or node URL")
          ->required();
    }
    command.add_option("--at", arguments->at, at_help);
    command.add_option("--keys", arguments->keys, "Operator key file, for a node URL");
    command.add_flag("--ignore-snapshots", arguments->replay.ignore_snapshots,
                     "Replay from the log's first entry");
    command.add_option("--skip-entry", arguments->replay.skip_entry,
                       "Also leave out the entry at this position");
    command.callback([arguments, run, &exit_code] { exit_code = Report(run(*arguments)); });
    return command;
  };

  add("digest", "Load and replay; print the state digest", InspectDigest, false);

  CLI::App& book = add("book", "Print an order book", InspectBook, false);
  book.add_option("symbol", arguments->symbol, "Symbol, such as BTCUSDT")->required();
  book.add_option("--depth", arguments->depth, "Price levels per side")
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();

  CLI::App& account =
      add("account", "Print an account's balances, positions and orders", InspectAccount, false);
  account.add_option("id", arguments->account, "Account number")->required();

  add("totals", "Print each asset's totals", InspectTotals, true);

  CLI::App& audit =
      add("audit", "Load and replay; check conservation and all invariants", InspectAudit, true);
  audit
      .add_option("--custody", arguments->custody_file,
                  "Compare with the custody's figures: a CSV file of asset,amount")
      ->check(CLI::ExistingFile);

  CLI::App& proof = add("liabilities", "Publish a proof of liabilities over all clusters",
                        InspectLiabilities, true);
  proof
      .add_option(
          "--publish", arguments->publish_directories,
          "Write the proof into this directory (repeatable); default: the given data directories")
      ->allow_extra_args(false)
      ->check(CLI::ExistingDirectory);
  proof.add_option("--roots", arguments->roots_file,
                   "Write the public totals and roots to this JSON file");
}

}  // namespace

void AddInspectCommand(CLI::App& root, int& exit_code) {
  CLI::App& inspect = *root.add_subcommand(
      "inspect", "Show a data directory at any past moment; prove liabilities");
  inspect.require_subcommand(1);
  auto arguments = std::make_shared<InspectArguments>();

  CLI::App& log = *inspect.add_subcommand("log", "Print the log entries, one line per command");
  log.add_option("path", arguments->path, "Data directory, or one .log file")->required();
  log.add_option("--from", arguments->from, "Start at this log position");
  log.add_option("--limit", arguments->limit, "Maximum number of entries");
  log.add_flag("--marks", arguments->marks, "Also print commit marks");
  log.callback([arguments, &exit_code] { exit_code = InspectLog(*arguments); });

  CLI::App& snapshot = *inspect.add_subcommand("snapshot", "Check every checksum of a snapshot");
  snapshot.add_option("file", arguments->path, "A .snapshot file")->required();
  snapshot.callback([arguments, &exit_code] { exit_code = InspectSnapshot(*arguments); });

  AddStateCommands(inspect, exit_code);
  for (CLI::App* const command : {&log, &snapshot}) {
    command->preparse_callback([&inspect](std::size_t /*arguments*/) {
      if (inspect.count("--at") != 0) {
        throw CLI::ValidationError("--at", "does not apply to log and snapshot");
      }
    });
  }
}

}  // namespace lockstep
