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

// Both check a cluster's `settings`, and name the line. The first refuses what the layout decides.
[[nodiscard]] Status CheckSettingNames(const toml::node& settings);
[[nodiscard]] Status CheckSettingValues(const Layout& layout, const std::string& cluster,
                                        const toml::node& settings);

// Whether a node's settings name both of the customers' limits that Layout may leave out.
[[nodiscard]] bool HasLimitsOfRules10(std::string_view text);

// How many members a node's settings name.
[[nodiscard]] std::size_t MembersIn(std::string_view text);

// The settings in `text` that `expected` lacks or has otherwise, except those that a layout decides.
// kInvalidArgument: `text` is not TOML.
[[nodiscard]] Result<toml::table> EditedSettings(const std::string& text,
                                                 const std::string& expected);

}  // namespace lockstep::setup
