#include "auth/feed/remote_key_source.h"

#include <cstdint>
#include <span>
#include <utility>

#include "auth/feed/sealed_messages.h"
#include "client/rest/rest_request.h"
#include "net/address.h"

namespace lockstep {
namespace {

// Time for the network and for a page of thousands of keys, on top of the long-poll timeout.
constexpr std::int64_t kResponseMs = 2'000;
// Time for a commit for each change of a report.
constexpr std::int64_t kReportMs = 5'000;
// How long a service may be silent if there is another one.
constexpr std::int64_t kFailoverMs = 1'000;

}  // namespace

RemoteKeySource::RemoteKeySource(const std::string& addresses, MasterKey secret)
    : addresses_(SplitAddresses(addresses)),
      secret_(std::move(secret)),
      clients_(addresses_.begin(), addresses_.end()) {}

template <class Attempt>
Result<std::vector<std::byte>> RemoteKeySource::TryEach(const Attempt& attempt) {
  Result<std::vector<std::byte>> response =
      Error(StatusCode::kUnavailable, "the Auth service has no address");
  for (std::size_t tried = 0; tried < clients_.size() && !response; ++tried) {
    response = attempt();
    if (!response) {
      current_ = (current_ + 1) % clients_.size();
    }
  }
  failed_rounds_ = response ? 0 : failed_rounds_ + 1;
  return response;
}

std::int64_t RemoteKeySource::PatienceMs() const {
  // One election in the store fails a round too, and a silent service must cost little after it.
  return clients_.size() == 1 || failed_rounds_ > 1 ? kResponseMs : kFailoverMs;
}

Result<std::vector<std::byte>> RemoteKeySource::Fetch(const FeedPosition& known,
                                                      std::int64_t wait_ms) {
  return TryEach([&] {
    const FeedRequest request = MakeFeedRequest(known, static_cast<std::uint32_t>(wait_ms));
    RestParameters parameters;
    parameters.Add("question", SealFeedRequest(secret_, request));
    return Exchange(MakePublicRequest(kFeedPath, parameters), request,
                    std::exchange(wait_ms, 0) + PatienceMs());
  });
}

Result<ReportResponse> RemoteKeySource::Report(const GatewayReport& report) {
  const auto send = [&]() -> Result<std::vector<std::byte>> {
    // A report may take long, so its own timeout would reveal a silent service too late.
    if (clients_.size() > 1) {
      const auto probed = clients_[current_].Send(MakePublicRequest("/healthz", {}), PatienceMs());
      if (!probed) {
        return std::unexpected(probed.error());
      }
    }
    const FeedRequest request = MakeFeedRequest({}, 0);
    return Exchange({.method = RestMethod::kPost,
                     .target = std::string(kFeedPath),
                     .api_key = {},
                     .body = SealReport(secret_, request, report)},
                    request, kReportMs);
  };
  LOCKSTEP_ASSIGN_OR_RETURN(const auto plain, TryEach(send));
  auto response = DecodeReportResponse(plain);
  if (!response) {
    return Error(StatusCode::kCorruption,
                 addresses_[current_] + ": the response to a report is malformed");
  }
  return std::move(*response);
}

Result<std::vector<std::byte>> RemoteKeySource::Exchange(const RestRequest& sent,
                                                         const FeedRequest& request,
                                                         std::int64_t timeout_ms) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, clients_[current_].Send(sent, timeout_ms));
  if (response.status != 200) {
    return Error(StatusCode::kUnavailable, addresses_[current_] + ": HTTP " +
                                               std::to_string(response.status) + ": " +
                                               response.body.substr(0, 200));
  }
  auto plain = UnsealFeedResponse(secret_, request, std::as_bytes(std::span(response.body)));
  if (!plain) {
    return Error(StatusCode::kCorruption,
                 addresses_[current_] + ": the server's feed secret differs from this node's");
  }
  return std::move(*plain);
}

}  // namespace lockstep
