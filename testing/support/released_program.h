// The program of an earlier release, from ../shared/released, for upgrade tests.
#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <string>

#include "base/status.h"
#include "testing/support/shared_file.h"

namespace lockstep::testing_system {

// Unpacks the release into `directory`, and returns the program's path. An error is a reason to skip
// the test.
inline Result<std::string> UnpackRelease(const std::string& commit, const std::string& directory) {
  const std::string archive = SharedFile("released/" + commit + "/program.tar.zst");
  if (archive.empty()) {
    return Error(
        StatusCode::kNotFound,
        "the released binary is missing: put it at ../shared/released or set LOCKSTEP_SHARED_DIR");
  }
  const auto succeeds = [](const std::string& command) {
    return std::system(command.c_str()) == 0;
  };
  EXPECT_TRUE(succeeds("tar --zstd -xf '" + archive + "' -C '" + directory + "'"));
  std::string program = directory + "/program/lockstep";
  if (!succeeds("'" + program + "' --help >/dev/null")) {
    return Error(StatusCode::kUnavailable, "the released program needs the libraries of Debian 12");
  }
  return program;
}

}  // namespace lockstep::testing_system
