// A user's sub-accounts, and transfers between them. Only the main account may ask. Where Binance
// names an account by its email, these endpoints use its number.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>

#include "auth/key_store.h"
#include "gateway/binance/common/endpoint_group.h"

namespace lockstep {

class SubAccountEndpoints : public EndpointGroup {
 public:
  struct Request {
    AccountId to;
    AssetId asset;
    std::int64_t amount = 0;
  };

  SubAccountEndpoints(const EndpointContext& context, const KeyStore& keys)
      : EndpointGroup(context), keys_(keys) {}

  void List(const ApiCall& call, ParameterReader& reader);
  void Transfer(const ApiCall& call, ParameterReader& reader);
  void Transfers(const ApiCall& call, ParameterReader& reader);
  // Reads a transfer. If it is valid and no duplicate, calls `run` with a copy of `call` whose
  // identity is the paying account.
  void AsPayer(const ApiCall& call, ParameterReader& reader,
               const std::function<void(const ApiCall&, const Request&)>& run);

 private:
  // Reads one of the caller's accounts; none if the parameter is absent.
  [[nodiscard]] AccountId ReadOwnAccount(const ApiCall& call, ParameterReader& reader,
                                         std::string_view name) const;

  const KeyStore& keys_;
};

}  // namespace lockstep
