#include "sequencer/skip/executed_mark.h"

#include <fcntl.h>
#include <sys/mman.h>

#include <array>
#include <cerrno>
#include <cstddef>
#include <utility>

#include "base/os/data_directory.h"
#include "base/os/posix_file.h"

namespace lockstep {

Status ExecutedMark::Open(const std::string& directory) {
  const std::string path = data_part::kExecutedTo.In(directory);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_RDWR | O_CREAT));
  // Zeros instead of a hole, because a store into a hole crashes on a full disk.
  if (std::cmp_less(FileBytes(file.get(), path).value_or(0), sizeof(Words))) {
    const std::array<std::byte, sizeof(Words)> zeros{};
    LOCKSTEP_RETURN_IF_ERROR(WriteAt(file.get(), path, zeros, 0));
  }
  void* const page =
      mmap(nullptr, sizeof(Words), PROT_READ | PROT_WRITE, MAP_SHARED, file.get(), 0);
  if (page == MAP_FAILED) {
    return IoError(path, "mmap", errno);
  }
  words_ = std::shared_ptr<Words>(static_cast<Words*>(page),
                                  [](Words* words) { munmap(words, sizeof(Words)); });
  return Status::Ok();
}

void ExecutedMark::NoteMount(std::uint64_t mount, std::int64_t log_end) {
  if (words_->mount != mount) {
    Begin(log_end);
    words_->mount = mount;
  }
}

}  // namespace lockstep
