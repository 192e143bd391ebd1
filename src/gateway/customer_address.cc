#include "gateway/customer_address.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <array>

namespace lockstep {

std::string CustomerKey(std::string_view address) {
  std::string text(address.substr(0, address.find('%')));
  constexpr std::string_view kMapped = "::ffff:";
  if (!text.contains(':') || text.starts_with(kMapped)) {
    return text;
  }
  std::array<char, sizeof(in6_addr)> bytes{};
  if (inet_pton(AF_INET6, text.c_str(), bytes.data()) == 1) {
    return {bytes.data(), bytes.size() / 2};
  }
  return text;
}

}  // namespace lockstep
