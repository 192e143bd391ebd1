#include "client_sdk/address_options.h"

#include <cstddef>
#include <string_view>

#include "net/address.h"

namespace lockstep {
namespace {

std::string_view WithoutPath(std::string_view url) {
  const std::size_t scheme = url.find("://");
  return url.substr(0, url.find('/', scheme == std::string_view::npos ? 0 : scheme + 3));
}

// An empty address stays empty.
std::string MakePlain(std::string_view text, std::string& plain) {
  if (text.empty()) {
    return {};
  }
  const auto address = ParseAddress(text);
  if (!address) {
    return address.error().message();
  }
  plain = address->Url();
  return {};
}

}  // namespace

std::string MakeAddressesPlain(sdk::ClientOptions& options) {
  std::string coordinators;
  for (const std::string& one : SplitAddresses(options.coordinator)) {
    std::string plain;
    if (std::string wrong = MakePlain(WithoutPath(one), plain); !wrong.empty()) {
      return "coordinator: " + wrong;
    }
    coordinators += (coordinators.empty() ? "" : ",") + plain;
  }
  options.coordinator = coordinators;
  for (sdk::NodeAddress& node : options.nodes) {
    std::string wrong = MakePlain(node.sbe, node.sbe);
    if (wrong.empty()) {
      wrong = MakePlain(WithoutPath(node.rest), node.rest);
    }
    if (!wrong.empty()) {
      return "nodes: " + wrong;
    }
  }
  return {};
}

}  // namespace lockstep
