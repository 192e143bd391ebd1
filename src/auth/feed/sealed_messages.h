// The feed's question and answer as they travel: sealed with a secret of 32 bytes that the Auth
// service and all gateways share.
//
// A question contains 32 random bytes, and its answer can only be decrypted together with them. So
// each side knows that the other has the secret, and nobody else can read, forge or repeat an
// answer, with or without TLS. An attacker who repeats a question receives an answer without being
// able to read it.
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
#include "auth/feed/key_change.h"

namespace lockstep {

inline constexpr std::string_view kFeedPath = "/auth/v1/feed";

struct FeedRequest {
  std::array<std::byte, 32> challenge{};
  FeedPosition known;
  std::uint32_t wait_ms = 0;
};

// Makes a question with new random bytes.
[[nodiscard]] FeedRequest MakeFeedRequest(const FeedPosition& known, std::uint32_t wait_ms);

// As text for the query of a URL.
[[nodiscard]] std::string SealFeedRequest(const MasterKey& secret, const FeedRequest& question);
// Returns nothing if the text was not sealed with this secret.
[[nodiscard]] std::optional<FeedRequest> UnsealFeedRequest(const MasterKey& secret,
                                                           std::string_view text);

[[nodiscard]] std::vector<std::byte> SealFeedResponse(const MasterKey& secret,
                                                      const FeedRequest& question,
                                                      std::span<const std::byte> response);
// Returns nothing if this is not the answer to the question.
[[nodiscard]] std::optional<std::vector<std::byte>> UnsealFeedResponse(
    const MasterKey& secret, const FeedRequest& question, std::span<const std::byte> sealed);

}  // namespace lockstep
