// Describes the scales and ceilings of an asset or a symbol that is about to be created.
// Threads: pure functions.
#pragma once

#include <rapidjson/document.h>

#include <string>

namespace lockstep {

// `preview` is a response of /admin/v1/preview/asset or /admin/v1/preview/symbol.
[[nodiscard]] std::string PreviewText(const rapidjson::Value& preview);

}  // namespace lockstep
