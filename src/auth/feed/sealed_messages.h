// The feed's requests and responses on the wire, sealed with a 32-byte secret that the Auth service
// and all gateways share.
//
// A request contains a challenge of 32 random bytes, and its response only decrypts with that
// challenge. So each side knows that the other has the secret, and nobody else can read, forge or
// replay a response, with or without TLS. An attacker who replays a request gets a response but
// cannot read it.
// Threads: pure functions.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "auth/crypto/master_key.h"
#include "auth/feed/gateway_report.h"
#include "auth/feed/key_change.h"

namespace lockstep {

inline constexpr std::string_view kFeedPath = "/auth/v1/feed";

struct FeedRequest {
  std::array<std::byte, 32> challenge{};
  FeedPosition known;
  std::uint32_t wait_ms = 0;
};

// Creates a request with a new random challenge.
[[nodiscard]] FeedRequest MakeFeedRequest(const FeedPosition& known, std::uint32_t wait_ms);

// Returns text for a URL's query string.
[[nodiscard]] std::string SealFeedRequest(const MasterKey& secret, const FeedRequest& request);
// Returns nullopt if the text was not sealed with this secret.
[[nodiscard]] std::optional<FeedRequest> UnsealFeedRequest(const MasterKey& secret,
                                                           std::string_view text);

// A report is the body of a POST to the same path. Its response is sealed like any other.
struct ReportRequest {
  FeedRequest request;  // only its challenge counts
  GatewayReport report;
};
[[nodiscard]] std::string SealReport(const MasterKey& secret, const FeedRequest& request,
                                     const GatewayReport& report);
[[nodiscard]] std::optional<ReportRequest> UnsealReport(const MasterKey& secret,
                                                        std::string_view text);

[[nodiscard]] std::vector<std::byte> SealFeedResponse(const MasterKey& secret,
                                                      const FeedRequest& request,
                                                      std::span<const std::byte> response);
// Returns nullopt if `sealed` is not the response to this request.
[[nodiscard]] std::optional<std::vector<std::byte>> UnsealFeedResponse(
    const MasterKey& secret, const FeedRequest& request, std::span<const std::byte> sealed);

}  // namespace lockstep
