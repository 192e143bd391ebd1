// The configured addresses at which clients reach the members of the cluster.
//
// Threads: any; immutable after construction.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

struct MemberAddress {
  std::int32_t member = 0;
  std::string scheme = "http";  // for REST: "http" or "https"
  std::string host;             // for REST; a name or a numeric address, IPv6 without brackets
  std::uint16_t rest_port = 0;
  std::string sbe_host = {};  // empty: same as `host`
  std::uint16_t sbe_port = 0;

  // "http://host:port", without a trailing '/'.
  [[nodiscard]] std::string RestUrl() const;
  [[nodiscard]] const std::string& SbeHost() const { return sbe_host.empty() ? host : sbe_host; }
  // "host:port".
  [[nodiscard]] std::string SbeAddress() const;
};

class ClusterAddresses {
 public:
  // The longest host name that fits in a Redirect of the binary protocol.
  static constexpr std::size_t kMaxHostBytes = 254;

  ClusterAddresses() = default;
  // Fails with kInvalidArgument, naming the member, if its id is negative or a duplicate, its
  // scheme is not http or https, its host is empty, too long or has invalid characters, or a port
  // is 0.
  static Result<ClusterAddresses> Make(std::vector<MemberAddress> members);

  // Returns null for an unknown member.
  [[nodiscard]] const MemberAddress* Find(std::int32_t member) const;
  [[nodiscard]] const std::vector<MemberAddress>& members() const { return members_; }

 private:
  std::vector<MemberAddress> members_;
};

}  // namespace lockstep
