#include "auth/feed/sealed_messages.h"

#include <sodium.h>

#include <utility>

#include "auth/crypto/base64.h"
#include "auth/crypto/plain_bytes.h"
#include "auth/crypto/seal.h"

namespace lockstep {
namespace {

constexpr std::string_view kRequest = "lockstep key feed question 2";
constexpr std::string_view kResponse = "lockstep key feed answer 2";
constexpr std::string_view kReport = "lockstep key feed report 1";

std::vector<std::byte> ResponseContext(const FeedRequest& request) {
  std::vector<std::byte> context;
  AppendText(context, kResponse);
  AppendBytes(context, request.challenge);
  return context;
}

}  // namespace

FeedRequest MakeFeedRequest(const FeedPosition& known, std::uint32_t wait_ms) {
  FeedRequest request{.challenge = {}, .known = known, .wait_ms = wait_ms};
  randombytes_buf(request.challenge.data(), request.challenge.size());
  return request;
}

std::string SealFeedRequest(const MasterKey& secret, const FeedRequest& request) {
  std::vector<std::byte> plain;
  AppendBytes(plain, request.challenge);
  AppendFeedPosition(plain, request.known);
  AppendNumber(plain, request.wait_ms);
  return Base64Encode(Seal(secret, std::as_bytes(std::span(kRequest)), plain), Base64Form::kUrl);
}

std::optional<FeedRequest> UnsealFeedRequest(const MasterKey& secret, std::string_view text) {
  const auto sealed = Base64Decode(text, Base64Form::kUrl);
  if (!sealed) {
    return std::nullopt;
  }
  const auto plain = Unseal(secret, std::as_bytes(std::span(kRequest)), *sealed);
  if (!plain) {
    return std::nullopt;
  }
  PlainReader reader(*plain);
  FeedRequest request;
  reader.TakeInto(request.challenge);
  request.known = TakeFeedPosition(reader);
  request.wait_ms = reader.Take<std::uint32_t>();
  return reader.ok() && reader.AtEnd() ? std::optional(request) : std::nullopt;
}

std::string SealReport(const MasterKey& secret, const FeedRequest& request,
                       const GatewayReport& report) {
  std::vector<std::byte> plain(request.challenge.begin(), request.challenge.end());
  AppendBytes(plain, EncodeReport(report));
  return Base64Encode(Seal(secret, std::as_bytes(std::span(kReport)), plain), Base64Form::kUrl);
}

std::optional<ReportRequest> UnsealReport(const MasterKey& secret, std::string_view text) {
  const auto sealed = Base64Decode(text, Base64Form::kUrl);
  if (!sealed) {
    return std::nullopt;
  }
  const auto plain = Unseal(secret, std::as_bytes(std::span(kReport)), *sealed);
  FeedRequest request;
  if (!plain || plain->size() < request.challenge.size()) {
    return std::nullopt;
  }
  PlainReader(*plain).TakeInto(request.challenge);
  auto report = DecodeReport(std::span(*plain).subspan(request.challenge.size()));
  return report ? std::optional(ReportRequest{.request = request, .report = std::move(*report)})
                : std::nullopt;
}

std::vector<std::byte> SealFeedResponse(const MasterKey& secret, const FeedRequest& request,
                                        std::span<const std::byte> response) {
  return Seal(secret, ResponseContext(request), response);
}

std::optional<std::vector<std::byte>> UnsealFeedResponse(const MasterKey& secret,
                                                         const FeedRequest& request,
                                                         std::span<const std::byte> sealed) {
  return Unseal(secret, ResponseContext(request), sealed);
}

}  // namespace lockstep
