#include "gateway/ingress_adapter.h"

#include <array>

#include "auth/key_store.h"
#include "base/limits.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/CollectFunds.h"
#include "lockstep_sbe/CommandHeader.h"
#include "lockstep_sbe/CreateAccount.h"
#include "lockstep_sbe/CreditDeposit.h"
#include "lockstep_sbe/Deposit.h"
#include "lockstep_sbe/InternalTransfer.h"
#include "lockstep_sbe/ListWithdrawalAddress.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/SetAccountStatus.h"
#include "lockstep_sbe/SetAccountTerms.h"
#include "lockstep_sbe/SetContract.h"
#include "lockstep_sbe/Withdraw.h"
#include "protocol/entry.h"
#include "protocol/query_kind.h"
#include "protocol/registered_accounts.h"

namespace lockstep {
namespace {

// Returns the account that an operator's command names in its body, or 0.
std::uint64_t TargetAccountOf(std::span<const std::byte> message) {
  switch (ReadMessageHeader(message).template_id) {
    case sbe::CreateAccount::sbeTemplateId():
      return Decode<sbe::CreateAccount>(message).newAccount();
    case sbe::SetAccountStatus::sbeTemplateId():
      return Decode<sbe::SetAccountStatus>(message).targetAccount();
    case sbe::SetAccountTerms::sbeTemplateId():
      return Decode<sbe::SetAccountTerms>(message).targetAccount();
    case sbe::Deposit::sbeTemplateId():
      return Decode<sbe::Deposit>(message).targetAccount();
    case sbe::Withdraw::sbeTemplateId():
      return Decode<sbe::Withdraw>(message).targetAccount();
    case sbe::ListWithdrawalAddress::sbeTemplateId():
      return Decode<sbe::ListWithdrawalAddress>(message).targetAccount();
    case sbe::CreditDeposit::sbeTemplateId():
      return Decode<sbe::CreditDeposit>(message).targetAccount();
    case sbe::InternalTransfer::sbeTemplateId():
      return Decode<sbe::InternalTransfer>(message).targetAccount();
    case sbe::CollectFunds::sbeTemplateId():
      return Decode<sbe::CollectFunds>(message).targetAccount();
    case sbe::SetContract::sbeTemplateId():
      return Decode<sbe::SetContract>(message).fundAccount();
    default:
      return 0;
  }
}

}  // namespace

std::uint16_t IngressAdapter::RegistrationFlags(std::span<const std::byte> message,
                                                AccountId sender) const {
  if (keys_ == nullptr) {
    return 0;
  }
  const AccountId target(TargetAccountOf(message));
  return static_cast<std::uint16_t>(
      (keys_->IsRegistered(sender) ? kCommandSenderIsRegistered : 0U) |
      (!target.IsNone() && keys_->IsRegistered(target) ? kCommandTargetIsRegistered : 0U));
}

void IngressAdapter::StampHeader(std::span<std::byte> message, const Origin& origin,
                                 std::int64_t received_ns) {
  sbe::CommandHeader header(SbeBuffer(message.data()), kMessageHeaderBytes, message.size(),
                            sbe::CommandHeader::sbeSchemaVersion());
  header.originNode(node_.value()).reserved(0);
  header.flags(origin.flags | RegistrationFlags(message, origin.account));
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
