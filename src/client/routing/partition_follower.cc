#include "client/routing/partition_follower.h"

#include <fcntl.h>
#include <unistd.h>

#include <cstddef>
#include <fstream>
#include <span>
#include <string_view>
#include <unordered_set>
#include <utility>

#include "base/os/posix_file.h"
#include "base/threads/stop_thread.h"
#include "base/threads/thread_kind.h"
#include "client/rest/rest_request.h"
#include "net/http_request.h"

namespace lockstep {
namespace {

constexpr std::int64_t kWaitMs = 1'000;
constexpr std::int64_t kTimeoutMs = kWaitMs + 1'000;
// With another Coordinator to turn to, a silent one is left sooner.
constexpr std::int64_t kShortWaitMs = 500;
constexpr std::int64_t kShortTimeoutMs = kShortWaitMs + 1'000;
constexpr std::chrono::milliseconds kPause{200};
// The pause before trying the next Coordinator while none of them can reach the map's store.
constexpr std::chrono::milliseconds kStaleMapPause{1'000};

Result<std::string> Get(RestClient& client, std::string_view path,
                        const RestParameters& parameters = {},
                        std::int64_t timeout_ms = kTimeoutMs) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto response,
                            client.Send(MakePublicRequest(path, parameters), timeout_ms));
  if (response.status != kHttpOk) {
    return Error(StatusCode::kUnavailable,
                 std::string(path) + " returned status " + std::to_string(response.status));
  }
  return std::move(response.body);
}

}  // namespace

Result<std::unique_ptr<PartitionFollower>> PartitionFollower::Start(Options options,
                                                                    const Clock& clock) {
  std::unique_ptr<PartitionFollower> follower(new PartitionFollower(std::move(options), clock));
  LOCKSTEP_RETURN_IF_ERROR(follower->ReadCopy());
  follower->thread_ = std::thread([raw = follower.get()] { raw->Run(); });
  return follower;
}

void PartitionFollower::Stop() { StopThread(thread_, mutex_, stop_, wake_); }

bool PartitionFollower::Pause(std::chrono::milliseconds time) {
  std::unique_lock lock(mutex_);
  return !wake_.WaitFor(lock, time, [this] { return stop_; });
}

// The saved copy has two lines: the map, then exchangeInfo.
Status PartitionFollower::ReadCopy() {
  std::ifstream file(options_.copy_path);
  if (options_.copy_path.empty() || !file) {
    return Status::Ok();
  }
  std::string map_line;
  std::string info_line;
  std::getline(file, map_line);
  std::getline(file, info_line);
  auto map = ParsePartitionMap(map_line);
  auto info = SplitExchangeInfo(info_line);
  if (!map || !info) {
    return {StatusCode::kCorruption,
            options_.copy_path + ": " + (map ? info.error() : map.error()).message() +
                "; if you remove the file, the node waits for a Coordinator"};
  }
  known_.map = std::move(*map);
  known_.info = std::move(*info);
  Publish();
  return Status::Ok();
}

void PartitionFollower::WriteCopy() {
  if (options_.copy_path.empty()) {
    return;
  }
  const std::string text = ToJson(known_.map) + "\n" + JoinExchangeInfo(known_.info, 0) + "\n";
  // Several followers, in one or more processes, may write the same copy, so each gets its own
  // temporary file.
  static std::atomic<unsigned> count = 0;
  const std::string temp_path =
      options_.copy_path + ".new" + std::to_string(getpid()) + "-" + std::to_string(++count);
  const auto file = OpenFile(temp_path, O_WRONLY | O_CREAT | O_TRUNC);
  Status written =
      file ? WriteAt(file->get(), temp_path, std::as_bytes(std::span(text)), 0) : file.error();
  if (written.ok()) {
    written = SyncData(file->get(), temp_path);
  }
  if (written.ok()) {
    written = RenameFile(temp_path, options_.copy_path);
  }
  if (!written.ok() && options_.log_line) {
    options_.log_line(LogLevel::kWarning,
                      "the partition map could not be saved to disk: " + written.message());
  }
}

void PartitionFollower::Publish() {
  options_.on_change(std::make_shared<const PartitionState>(known_));
}

void PartitionFollower::Run() {
  ConfigureThread("partition-map", ThreadKind::kBackground);
  std::vector<std::unique_ptr<RestClient>> clients;
  clients.reserve(options_.coordinators.size());
  for (const std::string& address : options_.coordinators) {
    clients.push_back(std::make_unique<RestClient>(address));
  }
  for (std::size_t index = 0;;) {
    const Status polled = Poll(*clients[index % clients.size()]);
    if (polled.ok() && (!may_be_stale_ || clients.size() == 1)) {
      const std::lock_guard lock(mutex_);
      if (stop_) {
        return;
      }
      continue;
    }
    // Each Coordinator has its own version numbers.
    ++index;
    version_ = 0;
    info_version_ = 0;
    if (!polled.ok()) {
      OnFailure(polled);
    }
    if (!Pause(polled.ok() ? kStaleMapPause : kPause)) {
      return;
    }
  }
}

Status PartitionFollower::Poll(RestClient& client) {
  RestParameters parameters;
  const bool is_alone = options_.coordinators.size() == 1;
  parameters.Add("version", version_)
      .Add("waitMs", static_cast<std::uint64_t>(is_alone ? kWaitMs : kShortWaitMs));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto text, Get(client, "/coordinator/v1/nodes", parameters,
                                                 is_alone ? kTimeoutMs : kShortTimeoutMs));
  LOCKSTEP_ASSIGN_OR_RETURN(auto reports, ParseNodeReports(text));
  last_response_ns_.store(clock_.MonotonicNs());
  may_be_stale_ = reports.map_may_be_old;
  if (std::exchange(is_disconnected_, false) && options_.log_line) {
    options_.log_line(LogLevel::kInfo, "a Coordinator is reachable again");
  }
  if (reports.version == version_) {
    return Status::Ok();
  }
  bool is_new = false;
  // Ignore a lower epoch: it comes from a Coordinator that has not read the newest map yet.
  if (reports.epoch > known_.map.epoch) {
    LOCKSTEP_RETURN_IF_ERROR(FetchMap(client));
    is_new = true;
  }
  if (reports.exchange_info_version != info_version_) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto fetched, FetchInfo(client));
    info_version_ = reports.exchange_info_version;
    is_new = is_new || fetched;
  }
  known_.nodes = std::move(reports.nodes);
  version_ = reports.version;
  Publish();
  if (is_new) {
    WriteCopy();
  }
  return Status::Ok();
}

Status PartitionFollower::FetchMap(RestClient& client) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto text, Get(client, "/coordinator/v1/map"));
  LOCKSTEP_ASSIGN_OR_RETURN(auto map, ParsePartitionMap(text));
  if (map.epoch > known_.map.epoch) {
    known_.map = std::move(map);
  }
  return Status::Ok();
}

Result<bool> PartitionFollower::FetchInfo(RestClient& client) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto text, Get(client, "/coordinator/v1/exchangeInfo"));
  LOCKSTEP_ASSIGN_OR_RETURN(auto info, SplitExchangeInfo(text));
  // A Coordinator that started while a cluster was down does not know that cluster's symbols yet.
  std::unordered_set<std::string_view> missing;
  for (const PlacedSymbol& placed : known_.map.symbols) {
    missing.insert(placed.symbol);
  }
  for (const ListedSymbol& listed : info.symbols) {
    missing.erase(listed.symbol);
  }
  for (const ListedSymbol& known : known_.info.symbols) {
    if (missing.contains(known.symbol)) {
      info.symbols.push_back(known);
    }
  }
  const bool is_new = info != known_.info;
  known_.info = std::move(info);
  return is_new;
}

void PartitionFollower::OnFailure(const Status& error) {
  if (!is_disconnected_ && AgeNs() > kHintTtlNs) {
    is_disconnected_ = true;
    known_.nodes.clear();
    Publish();
    if (options_.log_line) {
      options_.log_line(
          LogLevel::kWarning,
          "no Coordinator is reachable; the last map remains valid: " + error.message());
    }
  }
}

}  // namespace lockstep
