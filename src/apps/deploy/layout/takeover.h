// Derives a layout file from the bundles that any release's `cluster init` made from options.
#pragma once

#include <string>

#include "apps/deploy/layout/exchange_directory.h"
#include "base/status.h"

namespace lockstep::setup {

// Edits of the bundles' node.toml become the cluster's `settings`.
// kInvalidArgument: a layout cannot express them, or a bundle is missing.
[[nodiscard]] Result<std::string> DescribeBundles(const BundlesByHost& bundles);

}  // namespace lockstep::setup
