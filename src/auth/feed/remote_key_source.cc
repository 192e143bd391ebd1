#include "auth/feed/remote_key_source.h"

#include <cstdint>
#include <span>
#include <utility>

#include "auth/feed/sealed_messages.h"
#include "client/rest/rest_request.h"

namespace lockstep {
namespace {

// Time for the network and for a page of thousands of keys, on top of the long-poll timeout.
constexpr std::int64_t kResponseMs = 2'000;
// Time for a commit for each change of a report.
constexpr std::int64_t kReportMs = 5'000;

}  // namespace

RemoteKeySource::RemoteKeySource(std::string address, MasterKey secret)
    : address_(address), secret_(std::move(secret)), client_(std::move(address)) {}

Result<std::vector<std::byte>> RemoteKeySource::Fetch(const FeedPosition& known,
                                                      std::int64_t wait_ms) {
  const FeedRequest request = MakeFeedRequest(known, static_cast<std::uint32_t>(wait_ms));
  RestParameters parameters;
  parameters.Add("question", SealFeedRequest(secret_, request));
  return Exchange(MakePublicRequest(kFeedPath, parameters), request, wait_ms + kResponseMs);
}

Result<ReportResponse> RemoteKeySource::Report(const GatewayReport& report) {
  const FeedRequest request = MakeFeedRequest({}, 0);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto plain,
                            Exchange({.method = RestMethod::kPost,
                                      .target = std::string(kFeedPath),
                                      .api_key = {},
                                      .body = SealReport(secret_, request, report)},
                                     request, kReportMs));
  auto response = DecodeReportResponse(plain);
  if (!response) {
    return Error(StatusCode::kCorruption, address_ + ": the response to a report is malformed");
  }
  return std::move(*response);
}

Result<std::vector<std::byte>> RemoteKeySource::Exchange(const RestRequest& sent,
                                                         const FeedRequest& request,
                                                         std::int64_t timeout_ms) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, client_.Send(sent, timeout_ms));
  if (response.status != 200) {
    return Error(StatusCode::kUnavailable, address_ + ": HTTP " + std::to_string(response.status) +
                                               ": " + response.body.substr(0, 200));
  }
  auto plain = UnsealFeedResponse(secret_, request, std::as_bytes(std::span(response.body)));
  if (!plain) {
    return Error(StatusCode::kCorruption,
                 address_ + ": the server's feed secret differs from this node's");
  }
  return std::move(*plain);
}

}  // namespace lockstep
