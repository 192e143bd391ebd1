#include "gateway/ingress_adapter.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>

#include "auth/key_store.h"
#include "base/limits.h"
#include "base/strong_id.h"
#include "base/threads/ingress_ring.h"
#include "gateway/shares/customer_share.h"
#include "lockstep_sbe/AccountStatus.h"
#include "lockstep_sbe/CommandHeader.h"
#include "lockstep_sbe/Query.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/query_kind.h"
#include "protocol/registered_accounts.h"
#include "protocol/sessions.h"

namespace lockstep {

bool IngressAdapter::ReserveTarget(std::span<const std::byte> command) const {
  const std::uint16_t template_id = ReadMessageHeader(command).template_id;
  const bool sets_status = template_id == sbe::SetAccountStatus::sbeTemplateId();
  const bool may_open = sets_status || template_id == sbe::CreateAccount::sbeTemplateId() ||
                        template_id == sbe::SetContract::sbeTemplateId();
  if (!may_open || keys_ == nullptr || keys_->Reserve(AccountId(TargetAccountOf(command)))) {
    return true;
  }
  // A freeze waits for nothing.
  const std::uint8_t status = sets_status ? Decode<sbe::SetAccountStatus>(command).statusRaw() : 0;
  return status == sbe::AccountStatus::DISABLED || status == sbe::AccountStatus::RESTRICTED;
}

std::uint32_t IngressAdapter::OwnerOf(AccountId account) const {
  const AccountId main_account = keys_->MainAccountOf(account);
  return main_account == account ? 0 : static_cast<std::uint32_t>(main_account.value());
}

std::uint32_t IngressAdapter::OwnerOfSender(AccountId sender) {
  KnownOwner& known = owners_[sender.value() % owners_.size()];
  if (known.account != sender) {
    known = {.account = sender, .owner = OwnerOf(sender)};
  }
  return known.owner;
}

void IngressAdapter::StampHeader(std::span<std::byte> message, const Origin& origin,
                                 std::int64_t received_ns) {
  sbe::CommandHeader header(SbeBuffer(message.data()), kMessageHeaderBytes, message.size(),
                            sbe::CommandHeader::sbeSchemaVersion());
  std::uint16_t flags = origin.flags;
  std::uint32_t owner = 0;
  if (keys_ != nullptr) {
    if (keys_->IsRegistered(origin.account)) {
      flags |= kCommandSenderIsRegistered;
      owner = OwnerOfSender(origin.account);
    }
    if (const AccountId target(TargetAccountOf(message)); !target.IsNone()) {
      const bool is_registered = keys_->IsRegistered(target);
      flags |= is_registered ? kCommandTargetIsRegistered : std::uint16_t{0};
      owner = is_registered ? OwnerOf(target) : 0;
    }
  }
  header.originNode(node_.value()).flags(flags).reserved(owner);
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

bool IngressAdapter::WouldTakeReserve(std::span<const std::byte> command,
                                      const Origin& origin) const {
  return shares_ != nullptr && !origin.is_operator &&
         shares_->WouldTakeReserve(origin.account, command);
}

bool IngressAdapter::SubmitCommand(std::span<std::byte> message, const Origin& origin,
                                   std::int64_t received_ns) {
  if (WouldTakeReserve(message, origin) || (shares_ != nullptr && !origin.is_operator &&
                                            !shares_->AdmitsRows(origin.account, message))) {
    return false;
  }
  StampHeader(message, origin, received_ns);
  return Write(commands_, message);
}

bool IngressAdapter::SubmitQuery(std::span<std::byte> message, const Origin& origin,
                                 std::int64_t received_ns) {
  StampHeader(message, origin, received_ns);
  if (!Write(queries_, message)) {
    return false;
  }
  if (CustomerShare* const share = shares_ == nullptr ? nullptr : shares_->Find(origin.account)) {
    share->ChargeRead(CustomerShare::kQueryDeposit);
  }
  return true;
}

bool IngressAdapter::SubmitGuard(const Origin& origin, std::int64_t received_ns) {
  std::array<std::byte, kMessageHeaderBytes + sbe::Tick::sbeBlockLength()> message{};
  Encode<sbe::Tick>(message.data(), message.size());
  StampHeader(message, origin, received_ns);
  return !WouldTakeReserve(message, origin) && Write(commands_, message);
}

bool IngressAdapter::SubmitDisconnectCancel(const Origin& origin, std::int64_t received_ns) {
  std::array<std::byte, limits::kMaxCommandBytes> buffer{};
  auto cancel = Encode<sbe::CancelAll>(buffer.data(), buffer.size());
  cancel.symbol(0).reason(sbe::EndReason::DISCONNECT).side(sbe::Side::NONE).reserved16(0);
  const std::span message(buffer.data(), kMessageHeaderBytes + cancel.encodedLength());
  // The share of the disk does not apply, because other customers' cancels wait behind this one.
  StampHeader(message, origin, received_ns);
  cancel.header().flags(cancel.header().flags() | kCommandEndsConnection);
  return !WouldTakeReserve(message, origin) && Write(commands_, message);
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
