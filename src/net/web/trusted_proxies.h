// The proxies and edges whose X-Forwarded-For header is trusted to identify the client.
//
// Each hop appends the address that it saw, so the client is the last address that is not a trusted
// proxy. Earlier addresses are ignored, because the client could have forged them. The whole header
// is ignored if the peer is not a trusted proxy.
// Threads: immutable.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "base/status.h"
#include "net/address_list.h"

namespace lockstep {

class TrustedProxies {
 public:
  TrustedProxies() = default;  // no proxy is trusted

  // Parses comma-separated addresses and networks: "10.0.0.5,192.0.2.0/24,2001:db8::/64".
  // kInvalidArgument names the invalid entry.
  [[nodiscard]] static Result<TrustedProxies> Parse(std::string_view list);

  [[nodiscard]] bool empty() const { return proxies_ == nullptr; }
  // `address` is numeric, without a port.
  [[nodiscard]] bool Trusts(std::string_view address) const {
    return proxies_ != nullptr && proxies_->Admits(address);
  }

  // Returns the client address for a request from `peer`. `forwarded` holds all values of the
  // header, joined with commas. A proxy that gives no valid address counts as the client.
  [[nodiscard]] std::string ClientOf(std::string_view peer, std::string_view forwarded) const;

 private:
  std::shared_ptr<const AddressList> proxies_;  // null: no proxy is trusted
};

}  // namespace lockstep
