// The snapshots in one directory: DIR/<position, 20 digits>.snapshot. A file gets this name only
// after it has been read back and verified. Until then it is named `….snapshot.tmp`.
//
// Threads: any; the owner ensures that only one thread removes files.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "base/state_machine.h"
#include "base/status.h"
#include "sequencer/snapshot_file.h"

namespace lockstep {

using WarningHandler = std::function<void(std::string_view)>;

class SnapshotStore {
 public:
  SnapshotStore(std::string directory, WarningHandler warn);

  // Creates the directory and removes unfinished files.
  Status Prepare();

  [[nodiscard]] const std::string& directory() const { return directory_; }
  [[nodiscard]] std::string PathOf(std::int64_t position) const;
  [[nodiscard]] std::string TemporaryPathOf(std::int64_t position) const;

  // Positions of all snapshots, newest first.
  [[nodiscard]] Result<std::vector<std::int64_t>> Positions() const;

  // Loads the newest valid snapshot into `state` and returns its metadata. Position 0 means that
  // there is none, and the state is unchanged. Skips a bad snapshot with a warning. Fails if a file
  // with correct checksums could not be loaded and there is no older one.
  Result<SnapshotMetadata> LoadNewest(StateMachine& state) const;

  // Loads the snapshot at this position. After an error the state is undefined.
  Result<SnapshotMetadata> LoadOne(std::int64_t position, StateMachine& state) const;

  // Verify reads back and checks the finished temporary file for `position`. Accept gives the file
  // its final name.
  Status Verify(std::int64_t position) const;
  Status Accept(std::int64_t position) const;

  // Keeps the two newest valid snapshots and removes the older ones. Returns the position of the
  // older of the two: the log before it is no longer needed. 0: there are fewer than two, so the
  // whole log is needed.
  Result<std::int64_t> RemoveOld() const;

 private:
  Status VerifyOne(std::int64_t position) const;
  Status Load(const std::string& path, StateMachine& state, SnapshotMetadata& metadata) const;

  std::string directory_;
  WarningHandler warn_;
};

// The file name for a position: 20 digits and a suffix.
[[nodiscard]] std::string PositionFileName(std::int64_t position, std::string_view suffix);
// The position in such a name; -1: the name does not match.
[[nodiscard]] std::int64_t ParsePositionFileName(std::string_view name, std::string_view suffix);
// Removes the files with such names from a directory.
Status RemovePositionFiles(const std::string& directory, std::string_view suffix);

}  // namespace lockstep
