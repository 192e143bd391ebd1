#include "recovery/backup/log_follower.h"

#include <cstddef>
#include <cstdint>
#include <expected>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admin/api/admin_route.h"
#include "base/clock.h"
#include "base/time_units.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"

namespace lockstep {

LogFollower::LogFollower(std::vector<std::string> members, Credentials credentials,
                         std::string reader)
    : members_(std::move(members)),
      credentials_(std::move(credentials)),
      reader_(std::move(reader)) {
  for (const std::string& member : members_) {
    clients_.push_back(std::make_unique<RestClient>(member));
  }
  MoveTo(0);
}

LogFollower::~LogFollower() = default;

void LogFollower::MoveTo(std::size_t member) {
  next_ = member < members_.size() ? member : 0;
  progress_ns_ = SystemClock().MonotonicNs();
}

Result<LogChunk> LogFollower::Read(std::int64_t from) {
  std::string reasons;
  std::size_t purged = 0;
  for (std::size_t tries = 0; tries < members_.size(); ++tries) {
    LogSender kind{};
    auto chunk = ReadFrom(next_, from, kind);
    if (chunk) {
      source_ = next_;
      ChooseNext(kind, chunk->header().to > from);
      return chunk;
    }
    purged += kind == LogSender::kPurged ? 1 : 0;
    reasons += (reasons.empty() ? "" : "; ") + members_[next_] + ": " + chunk.error().message();
    MoveTo(next_ + 1);
  }
  // A member that is down may still have the entries, but it may also never return.
  return Error(2 * purged > members_.size() ? StatusCode::kNotFound : StatusCode::kUnavailable,
               reasons);
}

void LogFollower::ChooseNext(LogSender kind, bool has_progress) {
  // Even an idle cluster logs several ticks in this time.
  constexpr std::int64_t kStalledNs = 400 * kNsPerMs;
  // Looking for a follower costs a timeout if it is cut off.
  constexpr std::int64_t kSearchIntervalNs = 10 * kNsPerSecond;
  const std::int64_t now_ns = SystemClock().MonotonicNs();
  if (has_progress) {
    progress_ns_ = now_ns;
  }
  if (kind == LogSender::kLastResort && now_ns >= next_search_ns_) {
    next_search_ns_ = now_ns + kSearchIntervalNs;
    MoveTo(next_ + 1);
  } else if (now_ns - progress_ns_ > kStalledNs) {
    MoveTo(next_ + 1);
  }
}

Result<LogChunk> LogFollower::ReadFrom(std::size_t member, std::int64_t from, LogSender& kind) {
  constexpr std::int64_t kReadTimeoutMs = 3'000;
  constexpr std::uint32_t kSignatureWindowMs = 10'000;
  RestParameters parameters;
  parameters.Add("from", std::to_string(from));
  parameters.Add("reader", reader_);
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto response,
      clients_[member]->Send(
          MakeSignedRequest(routes::kLog.method, routes::kLog.path, parameters, credentials_,
                            SystemClock().WallNs() / kNsPerUs, kSignatureWindowMs),
          kReadTimeoutMs));
  if (response.status != 200 || response.body.empty()) {
    return Error(StatusCode::kUnavailable,
                 "status " + std::to_string(response.status) + " " + response.body);
  }
  kind = static_cast<LogSender>(response.body.front());
  if (kind == LogSender::kPurged) {
    return Error(StatusCode::kNotFound,
                 "the log after position " + std::to_string(from) + " has been purged");
  }
  auto chunk = LogChunk::Parse(std::string_view(response.body).substr(1));
  if (chunk && chunk->header().from != from) {
    return Error(StatusCode::kCorruption, "the response has another part of the log");
  }
  return chunk;
}

}  // namespace lockstep
