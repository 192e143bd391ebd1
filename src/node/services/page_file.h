// One file of the web UI, compiled into the program.
//
// Lifetime: static.
// Threads: any.
#pragma once

#include <span>
#include <string_view>

namespace lockstep {

struct PageFile {
  std::string_view path;  // request path: /, /ops, /assets/index-Bx1.js
  std::string_view content_type;
  std::string_view plain;
  std::string_view gzip;
};

// Returns the files of web/dist; empty if the program was built without them.
[[nodiscard]] std::span<const PageFile> BuiltPageFiles();

}  // namespace lockstep
