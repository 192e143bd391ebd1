#include "gateway/ingress_adapter.h"

#include <array>

#include "base/limits.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/CommandHeader.h"
#include "lockstep_sbe/Query.h"
#include "protocol/entry.h"
#include "protocol/query_kind.h"

namespace lockstep {

void IngressAdapter::StampHeader(std::span<std::byte> message, const Origin& origin,
                                 std::int64_t received_ns) {
  sbe::CommandHeader header(SbeBuffer(message.data()), kMessageHeaderBytes, message.size(),
                            sbe::CommandHeader::sbeSchemaVersion());
  header.originNode(node_.value()).flags(origin.flags).reserved(0);
  header.originSession(origin.session.value());
  header.account(origin.account.value());
  header.gatewayReceivedNs(received_ns);
}

bool IngressAdapter::Write(IngressRing& ring, std::span<const std::byte> message) {
  if (!after_iteration_) {
    return ring.TryWrite(message);
  }
  if (!ring.TryWriteQuietly(message)) {
    return false;
  }
  ++(&ring == &commands_ ? unsignalled_commands_ : unsignalled_queries_);
  if (unsignalled_commands_ + unsignalled_queries_ >= kMaxUnsignalled) {
    WakeReaders();
  } else if (!std::exchange(wakeup_scheduled_, true)) {
    after_iteration_([this] { EndIteration(); });
  }
  return true;
}

void IngressAdapter::EndIteration() {
  wakeup_scheduled_ = false;
  const bool is_few =
      fast_path_ && unsignalled_commands_ != 0 && unsignalled_commands_ <= kMaxOnFastPath;
  if (is_few) {
    // Reset first: the fast path sends responses, and a session that ends then may submit a cancel.
    unsignalled_commands_ = 0;
  }
  WakeReaders();
  if (is_few && !fast_path_()) {
    commands_.NotifyReader();
  }
}

void IngressAdapter::WakeReaders() {
  if (std::exchange(unsignalled_commands_, 0) != 0) {
    commands_.NotifyReader();
  }
  if (std::exchange(unsignalled_queries_, 0) != 0) {
    queries_.NotifyReader();
  }
}

bool IngressAdapter::SubmitCommand(std::span<std::byte> message, const Origin& origin,
                                   std::int64_t received_ns) {
  StampHeader(message, origin, received_ns);
  return Write(commands_, message);
}

bool IngressAdapter::SubmitQuery(std::span<std::byte> message, const Origin& origin,
                                 std::int64_t received_ns) {
  StampHeader(message, origin, received_ns);
  return Write(queries_, message);
}

bool IngressAdapter::SubmitDisconnectCancel(const Origin& origin, std::int64_t received_ns) {
  std::array<std::byte, limits::kMaxCommandBytes> buffer{};
  auto cancel = Encode<sbe::CancelAll>(buffer.data(), buffer.size());
  cancel.symbol(0).reason(sbe::EndReason::DISCONNECT).side(sbe::Side::NONE).reserved16(0);
  const std::span message(buffer.data(), kMessageHeaderBytes + cancel.encodedLength());
  return SubmitCommand(message, origin, received_ns);
}

bool IngressAdapter::SubmitSequenceQuery(const Origin& origin, std::int64_t received_ns) {
  std::array<std::byte, limits::kMaxCommandBytes> buffer{};
  auto query = Encode<sbe::Query>(buffer.data(), buffer.size());
  // A balance query has few rows and needs no symbol.
  query.kind(static_cast<std::uint8_t>(QueryKind::kBalances));
  query.putOrigClientOrderId("", 0);
  const std::span message(buffer.data(), kMessageHeaderBytes + query.encodedLength());
  return SubmitQuery(message, origin, received_ns);
}

}  // namespace lockstep
