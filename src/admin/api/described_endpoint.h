// The whole rows of the table in admin_endpoint.cc, from which testing/admin_doc writes the paths
// of docs/reference/openapi-admin.yaml and the list in docs/operate/admin.md. Descriptions may have
// Markdown links that are relative to a folder of docs/.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "admin/api/admin_endpoint.h"

namespace lockstep {

// One parameter, or a group of parameters that several endpoints share.
struct AdminParameter {
  std::string_view name = {};    // empty: a group, or an unused element
  std::string_view schema = {};  // the members of a JSON Schema, in YAML: "type: string"
  std::string_view description = {};
  bool is_required = false;
  const AdminParameter* group = nullptr;
  std::size_t group_size = 0;
};

// Every endpoint can also respond with 400, 401 and 503.
struct AdminResponses {
  static constexpr std::uint8_t kOr404 = 1;
  static constexpr std::uint8_t kOr409 = 2;  // the scope or the second operator may add it too
  static constexpr std::uint8_t kOrCsv = 4;

  std::string_view schema;  // of a success, in the components of docs/reference/openapi-admin.yaml
  std::uint8_t others = 0;
};

struct DescribedEndpoint {
  AdminEndpoint endpoint;
  std::string_view description;
  AdminResponses responses;
  // Omits the parameters of all signed requests, and the `cluster` of AdminScope::kCluster.
  AdminParameter parameters[16] = {};
};

[[nodiscard]] std::span<const DescribedEndpoint> DescribedEndpoints();

}  // namespace lockstep
