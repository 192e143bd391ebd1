#include "auth/permission_names.h"

#include <algorithm>
#include <array>

#include "auth/key_store.h"

namespace lockstep {
namespace {

struct PermissionName {
  std::string_view name;
  std::uint32_t bit;
};
constexpr std::array kPermissionNames = {PermissionName{"READ", kPermissionRead},
                                         PermissionName{"TRADE", kPermissionTrade},
                                         PermissionName{"TRANSFER", kPermissionTransfer},
                                         PermissionName{"ADMIN", kPermissionAdmin},
                                         PermissionName{"FEED", kPermissionFeed},
                                         PermissionName{"WITHDRAW", kPermissionWithdraw},
                                         PermissionName{"SUPPORT", kPermissionSupport},
                                         PermissionName{"RISK", kPermissionRisk},
                                         PermissionName{"FINANCE", kPermissionFinance},
                                         PermissionName{"CUSTODY", kPermissionCustody},
                                         PermissionName{"EVENTS", kPermissionEvents},
                                         PermissionName{"RELAY", kPermissionRelay}};

}  // namespace

std::vector<std::string> PermissionNames(std::uint32_t permissions) {
  std::vector<std::string> names;
  for (const PermissionName& one : kPermissionNames) {
    if ((permissions & one.bit) != 0) {
      names.emplace_back(one.name);
    }
  }
  return names;
}

std::string PermissionText(std::uint32_t permissions, char separator) {
  std::string text;
  for (const std::string& name : PermissionNames(permissions)) {
    text.append(text.empty() ? 0 : 1, separator).append(name);
  }
  return text;
}

std::uint32_t PermissionNamed(std::string_view name) {
  const auto* const found = std::ranges::find(kPermissionNames, name, &PermissionName::name);
  return found == kPermissionNames.end() ? 0 : found->bit;
}

}  // namespace lockstep
