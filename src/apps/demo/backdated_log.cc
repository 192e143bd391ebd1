#include "apps/demo/backdated_log.h"

#include <algorithm>
#include <thread>

#include "base/assert.h"
#include "client/wire.h"
#include "lockstep_sbe/CommandHeader.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/Trade.h"
#include "protocol/rules.h"
#include "protocol/text/text.h"
#include "sequencer/journal/journal_options.h"

namespace lockstep {
namespace {

JournalOptions BackdatedOptions(const std::string& directory, const Clock& clock) {
  JournalOptions options;
  options.directory = directory;
  options.sync = SyncPolicy::kNone;
  options.lock_wait_ns = 0;  // a wait would never end, because the clock stands still
  options.rules = kNewestRules;
  options.clock = &clock;
  return options;
}

}  // namespace

BackdatedLog::BackdatedLog(const std::string& directory, std::int64_t start_ns)
    : clock_(start_ns),
      engine_(EngineLimits(), *this),
      journal_(BackdatedOptions(directory, clock_)) {
  status_ = journal_.Recover(engine_);
  entry_.Begin(0, 0, 0);  // no node waits for the responses
}

void BackdatedLog::Add(std::span<const std::byte> command, std::uint64_t account) {
  std::array<std::byte, limits::kMaxCommandBytes> copy{};
  LOCKSTEP_ASSERT(command.size() <= copy.size());
  std::ranges::copy(command, copy.begin());
  sbe::CommandHeader(SbeBuffer(copy.data()), kMessageHeaderBytes, copy.size(),
                     sbe::CommandHeader::sbeSchemaVersion())
      .account(account);
  LOCKSTEP_ASSERT(entry_.Add(std::span(copy).first(command.size())));
}

void BackdatedLog::EndEntry(std::int64_t time_ns) {
  LOCKSTEP_ASSERT(time_ns >= clock_.WallNs());
  clock_.AdvanceNs(time_ns - clock_.WallNs());
  // Append fails while the ring is full or the next segment is not ready.
  while (status_.ok() && entry_.count() > 0 && !journal_.Append(entry_.Finish())) {
    Flush();
    std::this_thread::yield();
  }
  entry_.Begin(0, 0, 0);
}

void BackdatedLog::Flush() {
  if (!status_.ok()) {
    return;
  }
  journal_.Commit();
  journal_.ApplyCommitted(engine_, SIZE_MAX);
  if (journal_.storage_failed()) {
    status_ = {StatusCode::kIoError, journal_.StorageError()};
  }
}

void BackdatedLog::CommitSlowly(std::size_t length) {
  const auto event = std::span(event_).first(length);
  if (TemplateIdOf(event) == sbe::Trade::sbeTemplateId()) {
    ++trades_;
  } else if (TemplateIdOf(event) == sbe::Reject::sbeTemplateId() && status_.ok()) {
    status_ = {StatusCode::kInvalidArgument, "the engine rejected a command: " + ToText(event)};
  }
}

}  // namespace lockstep
