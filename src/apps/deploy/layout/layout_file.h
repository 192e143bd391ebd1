// Reads a layout file: docs/operate/layout.md.
#pragma once

#include <toml++/toml.h>

#include <string>

#include "apps/deploy/layout/layout.h"
#include "base/status.h"

namespace lockstep::setup {

// Both return kInvalidArgument with the line of the first mistake. Paths in the file are relative
// to its directory, and are not opened.
[[nodiscard]] Result<Layout> ReadLayout(const std::string& path);
[[nodiscard]] Result<Layout> ParseLayout(const toml::table& document);

}  // namespace lockstep::setup
