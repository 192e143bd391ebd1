// Writes the operator's directory of an exchange: a bundle for each host, the certificate authority,
// the first operator's API keys and the Prometheus configuration.
// Threads: the main thread.
#pragma once

#include <string>
#include <vector>

#include "apps/deploy/layout/layout.h"
#include "base/status.h"

namespace lockstep::setup {

struct NewExchange {
  std::string directory;
  std::string operator_name;
  std::string password;
  std::string layout_text;  // empty: the layout comes from options
};

// kInvalidArgument if the directory exists: it may hold the only copy of a cluster's keys.
[[nodiscard]] Status CheckUnused(const std::string& directory);

// The directory appears complete or not at all. kInvalidArgument: the Auth service rejects the
// operator's name or password; kIoError.
[[nodiscard]] Status WriteExchangeDirectory(const Layout& layout, const NewExchange& options);

// Writes the files outside the bundles that derive from the layout. `layout_text` may be empty.
[[nodiscard]] Status WriteLayoutFiles(const Layout& layout, const std::string& layout_text,
                                      const std::string& directory);

// Replaces the certificate in each bundle, and returns the paths of the certificates.
// kInvalidArgument, with nothing changed: there is no bundle, or one has another issuer.
[[nodiscard]] Result<std::vector<std::string>> RenewBundles(const std::string& directory);

}  // namespace lockstep::setup
