// Shows and carries out the change from an exchange's installed bundles to a layout file.
//
// A host's bundle in the operator's directory is replaced once the host has it. So a rollout that
// fails or is interrupted can be repeated, with the same file or another.
// Errors: kInvalidArgument for a refused file, with nothing changed; kUnavailable; kIoError.
// Threads: the main thread.
#pragma once

#include <string>

#include "apps/deploy/layout/layout.h"
#include "base/status.h"

namespace lockstep::setup {

struct RolloutOptions {
  std::string file;
  std::string directory;
  std::string ssh = "ssh -o BatchMode=yes -o ConnectTimeout=10";
  bool is_behind_nat = false;
  int wait_s = 0;
};

struct AppliedLayout {
  std::string text;
  Layout layout;
};

// Returns the last applied layout. If there is none, derives one from the bundles.
[[nodiscard]] Result<AppliedLayout> ReadAppliedLayout(const std::string& directory);

[[nodiscard]] Status ShowChange(const RolloutOptions& options);
[[nodiscard]] Status ApplyChange(const RolloutOptions& options);

}  // namespace lockstep::setup
