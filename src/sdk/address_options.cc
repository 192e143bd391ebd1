#include "sdk/address_options.h"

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
std::string Normalise(std::string_view text, std::string& normalised) {
  if (text.empty()) {
    return {};
  }
  const auto address = ParseAddress(text);
  if (!address) {
    return address.error().message();
  }
  normalised = address->Url();
  return {};
}

}  // namespace

std::string NormaliseAddresses(sdk::ClientOptions& options) {
  std::string coordinators;
  for (const std::string& one : SplitAddresses(options.coordinator)) {
    std::string normalised;
    if (std::string error = Normalise(WithoutPath(one), normalised); !error.empty()) {
      return "coordinator: " + error;
    }
    coordinators += (coordinators.empty() ? "" : ",") + normalised;
  }
  options.coordinator = coordinators;
  for (sdk::NodeAddress& node : options.nodes) {
    std::string error = Normalise(node.sbe, node.sbe);
    if (error.empty()) {
      error = Normalise(WithoutPath(node.rest), node.rest);
    }
    if (!error.empty()) {
      return "nodes: " + error;
    }
  }
  return {};
}

}  // namespace lockstep
