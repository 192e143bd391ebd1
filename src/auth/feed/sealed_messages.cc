#include "auth/feed/sealed_messages.h"

#include <sodium.h>

#include "auth/crypto/base64.h"
#include "auth/crypto/plain_bytes.h"
#include "auth/crypto/seal.h"

namespace lockstep {
namespace {

constexpr std::string_view kQuestion = "lockstep key feed question 2";
constexpr std::string_view kAnswer = "lockstep key feed answer 2";

std::vector<std::byte> AnswerContext(const FeedQuestion& question) {
  std::vector<std::byte> context;
  AppendText(context, kAnswer);
  AppendBytes(context, question.challenge);
  return context;
}

}  // namespace

FeedQuestion MakeFeedQuestion(const FeedPosition& known, std::uint32_t wait_ms) {
  FeedQuestion question{.challenge = {}, .known = known, .wait_ms = wait_ms};
  randombytes_buf(question.challenge.data(), question.challenge.size());
  return question;
}

std::string SealFeedQuestion(const MasterKey& secret, const FeedQuestion& question) {
  std::vector<std::byte> plain;
  AppendBytes(plain, question.challenge);
  AppendFeedPosition(plain, question.known);
  AppendNumber(plain, question.wait_ms);
  return Base64Encode(Seal(secret, std::as_bytes(std::span(kQuestion)), plain), Base64Form::kUrl);
}

std::optional<FeedQuestion> UnsealFeedQuestion(const MasterKey& secret, std::string_view text) {
  const auto sealed = Base64Decode(text, Base64Form::kUrl);
  if (!sealed) {
    return std::nullopt;
  }
  const auto plain = Unseal(secret, std::as_bytes(std::span(kQuestion)), *sealed);
  if (!plain) {
    return std::nullopt;
  }
  PlainReader reader(*plain);
  FeedQuestion question;
  reader.TakeInto(question.challenge);
  question.known = TakeFeedPosition(reader);
  question.wait_ms = reader.Take<std::uint32_t>();
  return reader.ok() && reader.AtEnd() ? std::optional(question) : std::nullopt;
}

std::vector<std::byte> SealFeedAnswer(const MasterKey& secret, const FeedQuestion& question,
                                      std::span<const std::byte> answer) {
  return Seal(secret, AnswerContext(question), answer);
}

std::optional<std::vector<std::byte>> UnsealFeedAnswer(const MasterKey& secret,
                                                       const FeedQuestion& question,
                                                       std::span<const std::byte> sealed) {
  return Unseal(secret, AnswerContext(question), sealed);
}

}  // namespace lockstep
