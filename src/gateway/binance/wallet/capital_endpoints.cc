#include "gateway/binance/wallet/capital_endpoints.h"

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "base/limits.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/command_outcome.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/command_bytes.h"
#include "gateway/binance/wallet/wallet_requests.h"
#include "gateway/ledger/address_patterns.h"
#include "gateway/ledger/payment_parameters.h"
#include "lockstep_sbe/AdvanceWithdrawal.h"
#include "lockstep_sbe/AssignDepositAddress.h"
#include "lockstep_sbe/ListWithdrawalAddress.h"
#include "lockstep_sbe/PaymentState.h"
#include "lockstep_sbe/RejectReason.h"
#include "lockstep_sbe/RequestWithdrawal.h"
#include "net/http_request.h"
#include "protocol/custody.h"
#include "protocol/query_kind.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"
#include "protocol/timeline/continuity_guards.h"

namespace lockstep {
namespace {

ApiResponse DepositAddressResponse(EndpointId endpoint, const std::string& coin,
                                   const PaymentAddress& address) {
  const bool is_list = endpoint == EndpointId::kDepositAddressList;
  const std::string object = JsonObject([&](JsonWriter& json) {
    json.Field("address", address.address.view());
    json.Field("coin", coin);
    json.Field("tag", address.tag.view());
    is_list ? json.Field("isDefault", 1) : json.Field("url", "");
  });
  return {.body = is_list ? "[" + object + "]" : object};
}

// Binance lists an address once for each coin.
void WriteListedAddress(JsonWriter& json, const ReferenceData& reference,
                        const CustodyRows::Address& row) {
  for (const NetworkTerms& terms : reference.custody_terms()) {
    if (row.listed_ns != 0 && terms.network == row.address.network) {
      json.BeginObject();
      WriteAddressMembers(json, row.address);
      json.Field("coin", reference.assets().at(AssetId(terms.asset)).name);
      json.Field("whiteStatus", true);
      json.TimeField("usableTime", row.listed_ns + terms.address_delay_s * kNsPerSecond);
      json.EndObject();
    }
  }
}

}  // namespace

NetworkName CapitalEndpoints::ReadNetworkOf(ParameterReader& reader, const AssetInfo& asset) const {
  const NetworkTerms* const terms =
      state_.reference.FindTerms(asset.id, reader.Optional("network").value_or(""));
  if (terms == nullptr) {
    reader.Fail(MakeWalletError(sbe::RejectReason::UNKNOWN_NETWORK));
    return {};
  }
  return terms->network;
}

void CapitalEndpoints::RequireMainAccount(const ApiCall& call, ParameterReader& reader) const {
  if (keys_.MainAccountOf(call.identity.account) != call.identity.account) {
    reader.Fail(MainAccountOnlyError());
  }
}

void CapitalEndpoints::RequireNoHold(const ApiCall& call, ParameterReader& reader) const {
  const std::int64_t until_ns = keys_.WithdrawalsHeldUntilNs(call.identity.account);
  if (call.received_ns < until_ns) {
    ApiError error = MakeWalletError(sbe::RejectReason::WITHDRAWALS_SUSPENDED);
    error.message =
        "The password or the authenticator was reset, so new withdrawals and addresses are "
        "suspended until " +
        std::to_string(until_ns / kNsPerMs) + ". Earlier withdrawals go on.";
    reader.Fail(std::move(error));
  }
}

void CapitalEndpoints::Submit(const ApiCall& call, const CommandBytes& command) {
  submitter_.Submit(call, SymbolId(), command, [](const CommandOutcome& outcome) {
    const auto write_id = [&](JsonWriter& json) {
      if (outcome.payment_id != 0) {
        json.Field("id", std::to_string(outcome.payment_id));
      }
    };
    return WalletRejection(outcome).value_or(ApiResponse{.body = JsonObject(write_id)});
  });
}

// A connector that had not seen an assignment would confirm a start that has lost it.
class CapitalEndpoints::AddressReply final : public ApiReply,
                                             public std::enable_shared_from_this<AddressReply> {
 public:
  AddressReply(CapitalEndpoints& owner, std::shared_ptr<ApiReply> client)
      : owner_(owner), client_(std::move(client)) {}

  void Send(ApiResponse response) override {
    if (response.status != kHttpOk) {
      return client_->Send(std::move(response));
    }
    SendWhenWitnessed(owner_.state_.PositionToRead(), std::move(response), kMaxWait / kPause);
  }

 private:
  static constexpr std::chrono::milliseconds kPause{20};
  static constexpr std::chrono::seconds kMaxWait{5};

  void SendWhenWitnessed(std::int64_t position, ApiResponse response,
                         std::int64_t tries_left) const {
    if (owner_.is_witnessed_(position, owner_.state_.clock.WallNs())) {
      return client_->Send(std::move(response));
    }
    if (tries_left == 0) {
      ApiError error = MakeError(ErrorKind::kBusy);
      error.message = "The custody system has not confirmed this address yet. Try again later.";
      return client_->Send(ErrorResponse(error));
    }
    owner_.loop_.After(kPause, [self = shared_from_this(), position, response, tries_left] {
      self->SendWhenWitnessed(position, response, tries_left - 1);
    });
  }

  CapitalEndpoints& owner_;
  const std::shared_ptr<ApiReply> client_;
};

void CapitalEndpoints::ShowDepositAddress(const ApiCall& original, ParameterReader& reader) {
  const AssetInfo asset = ReadCoin(reader, state_.reference, "coin");
  const NetworkName network = ReadNetworkOf(reader, asset);
  reader.Forbid("amount");  // only a Lightning invoice has one
  if (state_.reference.RulesOf(asset.id, network).funds.deposit_enabled == 0) {
    reader.Fail(
        {.code = -4019, .message = "Deposits of this asset are suspended on this network."});
  }
  if (!ValidateParameters(original, reader)) {
    return;
  }
  ApiCall call = original;
  if (HasGuard(ContinuityGuard::kHoldDepositAddress)) {
    call.reply = offsite_.InFrontOf(original.reply);
  }
  if (is_witnessed_ != nullptr) {
    call.reply = std::make_shared<AddressReply>(*this, std::move(call.reply));
  }
  const auto respond = [this, call, coin = asset.name, network](const QueryResponse& response) {
    for (const CustodyRows::Address& row : response.custody.addresses) {
      if (row.listed_ns == 0 && row.address.network == network) {
        return call.reply->Send(DepositAddressResponse(call.endpoint->id, coin, row.address));
      }
    }
    AssignAddress(call, coin, network);
  };
  const bool is_sent = queries_.QueryCustody(QueryKind::kAddresses, call.identity.account, 0,
                                             call.received_ns, respond);
  if (!is_sent) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

void CapitalEndpoints::AssignAddress(const ApiCall& call, const std::string& coin,
                                     const NetworkName& network) {
  if (submitter_.RespondIfDuplicate(call)) {
    return;
  }
  const auto fill = [&](auto& codec) { codec.putNetwork(network.bytes.data()); };
  const auto respond = [coin, endpoint = call.endpoint->id](const CommandOutcome& outcome) {
    if (outcome.address != nullptr) {
      return DepositAddressResponse(endpoint, coin, *outcome.address);
    }
    // Without a rejection, a copy of this request has just assigned the address; a retry finds it.
    return WalletRejection(outcome).value_or(ErrorResponse(MakeError(ErrorKind::kBusy)));
  };
  submitter_.Submit(call, SymbolId(),
                    CommandBytes::Of<sbe::AssignDepositAddress>(call.identity.request_id, fill),
                    respond);
}

void CapitalEndpoints::Withdraw(const ApiCall& call, ParameterReader& reader) {
  RequireMainAccount(call, reader);
  RequireNoHold(call, reader);
  const AssetInfo asset = ReadCoin(reader, state_.reference, "coin");
  const PaymentAddress address = ReadPaymentAddress(reader, ReadNetworkOf(reader, asset));
  CheckPatterns(reader, state_.reference.RulesOf(asset.id, address.network).addresses, address);
  const std::int64_t amount = ReadWalletAmount(reader, asset);
  const std::string client_id(
      ReadPaymentText(reader, "withdrawOrderId", limits::kMaxClientOrderIdBytes));
  if (reader.Integer("walletType").value_or(0) != 0) {
    reader.Fail(ErrorKind::kInvalidParameter, "walletType");  // there is no funding wallet
  }
  // Neither changes the payment. Addresses have no names, and the flag concerns only transfers
  // that bypass the network.
  reader.Ignore("name");
  static_cast<void>(reader.Boolean("transactionFeeFlag"));
  if (!ValidateParameters(call, reader)) {
    return;
  }
  Submit(call, CommandBytes::Of<sbe::RequestWithdrawal>(call.identity.request_id, [&](auto& codec) {
           codec.amount(amount).asset(asset.id.value());
           PutPaymentAddress(codec, address);
           codec.putClientId(client_id);
         }));
}

void CapitalEndpoints::Cancel(const ApiCall& call, ParameterReader& reader) {
  const auto id = static_cast<std::uint64_t>(reader.MandatoryInteger("id"));
  if (!ValidateParameters(call, reader)) {
    return;
  }
  Submit(call, CommandBytes::Of<sbe::AdvanceWithdrawal>(call.identity.request_id, [&](auto& codec) {
           codec.withdrawalId(id).state(sbe::PaymentState::CANCELED).putExternalId("", 0);
         }));
}

void CapitalEndpoints::Allowlist(const ApiCall& call, ParameterReader& reader) {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const auto respond = [this, call](const QueryResponse& response) {
    call.SendJson([&](JsonWriter& json) {
      json.List(response.custody.addresses,
                [&](const auto& row) { WriteListedAddress(json, state_.reference, row); });
    });
  };
  const bool is_sent = queries_.QueryCustody(QueryKind::kAddresses, call.identity.account, 0,
                                             call.received_ns, respond);
  if (!is_sent) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

void CapitalEndpoints::ChangeAllowlist(const ApiCall& call, ParameterReader& reader,
                                       bool is_removal) {
  RequireMainAccount(call, reader);
  if (!is_removal && !call.identity.by_token) {
    reader.Fail(SecondFactorError());
  } else if (!is_removal) {
    RequireNoHold(call, reader);
  }
  const PaymentAddress address = ReadPaymentAddress(reader, ReadNetwork(reader));
  if (!is_removal) {
    CheckWithdrawalAddress(reader, state_.reference.RulesOf({}, address.network).addresses,
                           address);
  }
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const auto fill = [&](auto& codec) {
    codec.targetAccount(call.identity.account.value()).isRemoval(is_removal ? 1 : 0);
    PutPaymentAddress(codec, address);
  };
  Submit(call, CommandBytes::Of<sbe::ListWithdrawalAddress>(call.identity.request_id, fill));
}

}  // namespace lockstep
