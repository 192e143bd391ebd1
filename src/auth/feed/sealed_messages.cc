#include "auth/feed/sealed_messages.h"

#include <sodium.h>

#include "auth/crypto/base64.h"
#include "auth/crypto/plain_bytes.h"
#include "auth/crypto/seal.h"

namespace lockstep {
namespace {

constexpr std::string_view kQuestion = "lockstep key feed question 2";
constexpr std::string_view kResponse = "lockstep key feed answer 2";

std::vector<std::byte> ResponseContext(const FeedRequest& question) {
  std::vector<std::byte> context;
  AppendText(context, kResponse);
  AppendBytes(context, question.challenge);
  return context;
}

}  // namespace

FeedRequest MakeFeedRequest(const FeedPosition& known, std::uint32_t wait_ms) {
  FeedRequest question{.challenge = {}, .known = known, .wait_ms = wait_ms};
  randombytes_buf(question.challenge.data(), question.challenge.size());
  return question;
}

std::string SealFeedRequest(const MasterKey& secret, const FeedRequest& question) {
  std::vector<std::byte> plain;
  AppendBytes(plain, question.challenge);
  AppendFeedPosition(plain, question.known);
  AppendNumber(plain, question.wait_ms);
  return Base64Encode(Seal(secret, std::as_bytes(std::span(kQuestion)), plain), Base64Form::kUrl);
}

std::optional<FeedRequest> UnsealFeedRequest(const MasterKey& secret, std::string_view text) {
  const auto sealed = Base64Decode(text, Base64Form::kUrl);
  if (!sealed) {
    return std::nullopt;
  }
  const auto plain = Unseal(secret, std::as_bytes(std::span(kQuestion)), *sealed);
  if (!plain) {
    return std::nullopt;
  }
  PlainReader reader(*plain);
  FeedRequest question;
  reader.TakeInto(question.challenge);
  question.known = TakeFeedPosition(reader);
  question.wait_ms = reader.Take<std::uint32_t>();
  return reader.ok() && reader.AtEnd() ? std::optional(question) : std::nullopt;
}

std::vector<std::byte> SealFeedResponse(const MasterKey& secret, const FeedRequest& question,
                                        std::span<const std::byte> response) {
  return Seal(secret, ResponseContext(question), response);
}

std::optional<std::vector<std::byte>> UnsealFeedResponse(const MasterKey& secret,
                                                         const FeedRequest& question,
                                                         std::span<const std::byte> sealed) {
  return Unseal(secret, ResponseContext(question), sealed);
}

}  // namespace lockstep
