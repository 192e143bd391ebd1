// The names of the bits of KeyRecord::permissions, such as READ and TRADE.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

[[nodiscard]] std::vector<std::string> PermissionNames(std::uint32_t permissions);
// "READ,TRADE"
[[nodiscard]] std::string PermissionText(std::uint32_t permissions, char separator);
// Returns 0 if no permission has this name.
[[nodiscard]] std::uint32_t PermissionNamed(std::string_view name);

}  // namespace lockstep
