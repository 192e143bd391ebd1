// A node's node.toml: what follows from the layout, with its cluster's `settings` on top.
#pragma once

#include <toml++/toml.h>

#include <cstddef>
#include <string>
#include <string_view>

#include "apps/deploy/layout/layout.h"
#include "base/status.h"

namespace lockstep::setup {

[[nodiscard]] std::string NodeSettingsText(const Layout& layout, const PlannedHost& own);

// Both check a cluster's `settings`, and name the line of a mistake. CheckSettingNames refuses the
// settings that are derived from the layout.
[[nodiscard]] Status CheckSettingNames(const toml::node& settings);
[[nodiscard]] Status CheckSettingValues(const Layout& layout, const std::string& cluster,
                                        const toml::node& settings);

// Whether a node.toml sets both free_commands_per_day and max_position_per_cluster.
[[nodiscard]] bool HasLimitsOfRules10(std::string_view text);

[[nodiscard]] std::size_t MembersIn(std::string_view text);

// Returns the settings in `text` that are missing or different in `expected`, except those that are
// derived from a layout.
// kInvalidArgument: `text` is not TOML.
[[nodiscard]] Result<toml::table> EditedSettings(const std::string& text,
                                                 const std::string& expected);

}  // namespace lockstep::setup
