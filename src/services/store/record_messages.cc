#include "services/store/record_messages.h"

#include <span>
#include <type_traits>
#include <utility>
#include <vector>

#include "auth/crypto/plain_bytes.h"
#include "auth/crypto/seal.h"
#include "base/strings.h"

namespace lockstep {
namespace {

constexpr std::string_view kRecordRequestContext = "lockstep record request 1";

// Visits a message's fields in their order on the wire.
template <class Message, class Visit>
void VisitRecordFields(Message& message, const Visit& visit) {
  const auto each = [&](auto&... fields) { (visit(fields), ...); };
  if constexpr (std::is_same_v<std::remove_const_t<Message>, RecordRequest>) {
    each(message.kind, message.service, message.challenge, message.ticket, message.server,
         message.point, message.start, message.count, message.name, message.bytes);
  } else {
    each(message.kind, message.outcome, message.was_at, message.has_forgotten,
         message.may_lack_revocations, message.ticket, message.timeline, message.server,
         message.last, message.next, message.records);
  }
}

template <class Message>
std::string SealFields(const MasterKey& secret, std::span<const std::byte> context,
                       const Message& message) {
  std::vector<std::byte> plain;
  VisitRecordFields(message, [&]<class Field>(const Field& field) {
    if constexpr (std::is_same_v<Field, std::string>) {
      AppendNumber(plain, static_cast<std::uint32_t>(field.size()));
      AppendBytes(plain, AsBytes(field));
    } else {
      AppendNumber(plain, field);
    }
  });
  const auto sealed = Seal(secret, context, plain);
  return {reinterpret_cast<const char*>(sealed.data()), sealed.size()};
}

template <class Message>
std::optional<Message> UnsealFields(const MasterKey& secret, std::span<const std::byte> context,
                                    std::string_view sealed) {
  const auto plain = Unseal(secret, context, AsBytes(sealed));
  if (!plain) {
    return std::nullopt;
  }
  PlainReader reader(*plain);
  Message message;
  VisitRecordFields(message, [&]<class Field>(Field& field) {
    if constexpr (std::is_same_v<Field, std::string>) {
      const std::size_t size = reader.Take<std::uint32_t>();
      field.resize(size < plain->size() ? size : plain->size());
      reader.TakeInto(std::as_writable_bytes(std::span(field)));
    } else if constexpr (std::is_same_v<Field, bool>) {
      field = reader.Take<std::uint8_t>() != 0;
    } else {
      field = reader.Take<Field>();
    }
  });
  return reader.ok() ? std::optional(std::move(message)) : std::nullopt;
}

}  // namespace

MasterKey RecordSecret(const MasterKey& members_secret) {
  return members_secret.Derive("lockstep records 1");
}

std::string SealRecordRequest(const MasterKey& secret, const RecordRequest& request) {
  return SealFields(secret, AsBytes(kRecordRequestContext), request);
}

std::string SealRecordResponse(const MasterKey& secret, const RecordRequest& request,
                               const RecordResponse& response) {
  return SealFields(secret, request.challenge, response);
}

std::optional<RecordRequest> UnsealRecordRequest(const MasterKey& secret, std::string_view sealed) {
  auto request = UnsealFields<RecordRequest>(secret, AsBytes(kRecordRequestContext), sealed);
  if (request && (request->kind > RecordRequest::Kind::kCommit ||
                  std::to_underlying(request->service) >= kRecordServices)) {
    return std::nullopt;
  }
  return request;
}

std::optional<RecordResponse> UnsealRecordResponse(const MasterKey& secret,
                                                   const RecordRequest& request,
                                                   std::string_view sealed) {
  return UnsealFields<RecordResponse>(secret, request.challenge, sealed);
}

}  // namespace lockstep
