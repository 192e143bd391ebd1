// A customer's deposit address, withdrawals and allowlist.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include "auth/key_store.h"
#include "gateway/binance/common/endpoint_group.h"
#include "gateway/ledger/offsite_replies.h"
#include "protocol/custody.h"

namespace lockstep {

class CapitalEndpoints : public EndpointGroup {
 public:
  using IsWitnessed = std::function<bool(std::int64_t position, std::int64_t wall_ns)>;

  CapitalEndpoints(const EndpointContext& context, const KeyStore& keys, ClusterMembership* cluster,
                   IoThread& loop, IsWitnessed is_witnessed)
      : EndpointGroup(context),
        keys_(keys),
        offsite_(cluster, context.state.clock, loop),
        loop_(loop),
        is_witnessed_(std::move(is_witnessed)) {}

  // The first request on a network assigns the address. Each response waits until the second site
  // has the assignment, and the custody connector that holds the AddressLease has seen it.
  void ShowDepositAddress(const ApiCall& original, ParameterReader& reader);
  void Withdraw(const ApiCall& call, ParameterReader& reader);
  void Cancel(const ApiCall& call, ParameterReader& reader);
  void Allowlist(const ApiCall& call, ParameterReader& reader);
  // Adding an address needs a login token, so a stolen API key cannot withdraw to a new address.
  void ChangeAllowlist(const ApiCall& call, ParameterReader& reader, bool is_removal);

 private:
  class AddressReply;

  // Reads the optional `network`, which must offer the asset.
  [[nodiscard]] NetworkName ReadNetworkOf(ParameterReader& reader, const AssetInfo& asset) const;
  // Sub-accounts would multiply a user's daily limits.
  void RequireMainAccount(const ApiCall& call, ParameterReader& reader) const;
  void RequireNoHold(const ApiCall& call, ParameterReader& reader) const;
  void AssignAddress(const ApiCall& call, const std::string& coin, const NetworkName& network);
  // Responds with the payment's id, if the command has one.
  void Submit(const ApiCall& call, const CommandBytes& command);

  const KeyStore& keys_;
  OffsiteReplies offsite_;
  IoThread& loop_;
  const IsWitnessed is_witnessed_;
};

}  // namespace lockstep
