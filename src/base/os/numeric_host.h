// Distinguishes literal IP addresses from host names.
#pragma once

#include <arpa/inet.h>

#include <string>

namespace lockstep {

// True for an address such as "127.0.0.1" or "::1", which needs no DNS lookup.
[[nodiscard]] inline bool IsNumericHost(const std::string& host) {
  in6_addr address{};
  return inet_pton(AF_INET, host.c_str(), &address) == 1 ||
         inet_pton(AF_INET6, host.c_str(), &address) == 1;
}

}  // namespace lockstep
