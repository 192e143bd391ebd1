// The addresses that may read metrics and internal status without a key.
//
// Threads: immutable.
#pragma once

#include <optional>
#include <string_view>
#include <utility>

#include "base/status.h"
#include "net/web/trusted_proxies.h"
#include "net/web_handler.h"

namespace lockstep {

class InternalAddresses {
 public:
  InternalAddresses() = default;  // everybody

  // Parses "*", or a list as TrustedProxies::Parse does, which may be empty.
  [[nodiscard]] static Result<InternalAddresses> Parse(std::string_view list) {
    InternalAddresses addresses;
    if (list != "*") {
      LOCKSTEP_ASSIGN_OR_RETURN(addresses.listed_, TrustedProxies::Parse(list));
    }
    return addresses;
  }

  [[nodiscard]] bool is_restricted() const { return listed_.has_value(); }

  // The last X-Forwarded-For hop must be listed too, or a listed proxy would admit all its clients.
  [[nodiscard]] bool Admits(const HttpRequest& request) const {
    const std::string_view forwarded = request.Header("X-Forwarded-For");
    return !listed_ || (listed_->Trusts(request.peer_address()) &&
                        (forwarded.empty() || listed_->Trusts(LastHopOf(forwarded))));
  }

 private:
  static std::string_view LastHopOf(std::string_view forwarded) {
    return forwarded.substr(forwarded.find_last_of(", ") + 1);
  }

  std::optional<TrustedProxies> listed_;
};

}  // namespace lockstep
