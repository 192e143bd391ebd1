// Makes the reads, writes or syncs of some files fail with EIO, in every process that starts while this
// object exists (testing/support/failing_disk.c).
//
// Threads: no other thread may use the environment during the constructor or the destructor.
#pragma once

#include <string>

#include "base/status.h"

namespace lockstep::testing_system {

class FailingCalls {
 public:
  static constexpr char kReads[] = "reads";
  static constexpr char kWrites[] = "writes";
  static constexpr char kSyncs[] = "syncs";
  static constexpr char kBoth[] = "writes and syncs";

  // Keeps its own files in `directory`.
  explicit FailingCalls(const std::string& directory);
  ~FailingCalls();
  FailingCalls(const FailingCalls&) = delete;
  FailingCalls& operator=(const FailingCalls&) = delete;

  // `files` is a shell pattern for the whole path.
  [[nodiscard]] Status Begin(const std::string& calls, const std::string& files) const;
  void End() const;
  [[nodiscard]] int failures() const;

 private:
  const std::string link_;
};

}  // namespace lockstep::testing_system
