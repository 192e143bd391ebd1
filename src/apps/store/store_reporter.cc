#include "apps/store/store_reporter.h"

#include <algorithm>
#include <thread>

#include "admin/api/admin_route.h"
#include "base/clock.h"
#include "base/time_units.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "protocol/text/json_reader.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

void StoreReporter::Start() {
  for (const MemberAddresses& member : cluster_.members) {
    std::thread([this, address = member.HttpAddress()] { ReportForever(address); }).detach();
  }
}

void StoreReporter::Confirm(std::int64_t position, std::int64_t time_ns) {
  const std::scoped_lock lock(mutex_);
  position_ = position;
  time_ns_ = time_ns;
  changed_.NotifyAll();
}

bool StoreReporter::AwaitDemand(std::chrono::milliseconds timeout) {
  std::unique_lock lock(mutex_);
  changed_.WaitFor(lock, timeout, [this] { return wanted_ > position_; });
  return std::exchange(wanted_, 0) > position_;
}

void StoreReporter::ReportForever(const std::string& address) {
  constexpr std::chrono::milliseconds kRetryPause{250};
  constexpr std::chrono::milliseconds kUnnamedPause{3'000};
  // A member holds one report, so two backups of one store would release each other without end.
  constexpr std::chrono::milliseconds kIdlePause{10};
  RestClient client(address);
  for (;;) {
    const auto wanted = Report(client);
    if (!wanted || *wanted < 0) {
      std::this_thread::sleep_for(wanted ? kUnnamedPause : kRetryPause);
      continue;
    }
    std::unique_lock lock(mutex_);
    if (!is_named_.exchange(true)) {
      wanted_ = 1;  // so that a waiver ends without waiting for the schedule
    }
    if (*wanted <= position_) {
      lock.unlock();
      std::this_thread::sleep_for(kIdlePause);
      continue;
    }
    wanted_ = std::max(wanted_, *wanted);
    changed_.NotifyAll();
    changed_.WaitFor(lock, kRetryPause, [&] { return position_ >= *wanted; });
  }
}

Result<std::int64_t> StoreReporter::Report(RestClient& client) {
  constexpr std::int64_t kReportTimeoutMs = 2'000;
  constexpr std::uint32_t kReportWindowMs = 10'000;
  RestParameters parameters;
  parameters.Add("store", location_);
  {
    const std::scoped_lock lock(mutex_);
    parameters.Add("position", std::to_string(position_)).Add("time", std::to_string(time_ns_));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto response,
      client.Send(MakeSignedRequest(routes::kReportStore.method, routes::kReportStore.path,
                                    parameters, cluster_.credentials,
                                    SystemClock().WallNs() / kNsPerUs, kReportWindowMs),
                  kReportTimeoutMs));
  if (response.status / 100 == 4) {
    return -1;  // for example, a member of an earlier release
  }
  return ReadJson<std::int64_t>(response.body, "the response",
                                [](JsonReader& reader, std::int64_t& wanted) {
                                  wanted = reader.Number("wanted");
                                  return Status::Ok();
                                });
}

}  // namespace lockstep
