// An inventory of the files in a service's directory, so that the service detects a lost file
// instead of starting with an empty one.
//
// Shape: DIR/contents, docs/reference/formats/contents.md. Several processes may add to it.
// Threads: any.
#pragma once

#include <string>
#include <string_view>

#include "base/status.h"

namespace lockstep {

// Whether the inventory lists `name`. Returns false if DIR/contents cannot be read; AddToContents
// then reports the error.
[[nodiscard]] bool IsListedInContents(const std::string& directory, std::string_view name);

// Adds `name` durably, unless it is already listed. Errors: kIoError.
[[nodiscard]] Status AddToContents(const std::string& directory, const std::string& name);

}  // namespace lockstep
