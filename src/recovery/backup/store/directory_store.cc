#include "recovery/backup/store/directory_store.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <random>
#include <string_view>
#include <system_error>
#include <vector>

#include "base/os/posix_file.h"
#include "base/os/text_file.h"
#include "base/status.h"
#include "base/strings.h"

namespace lockstep {
namespace {

Status MakeDurableDirectory(const std::filesystem::path& path) {
  std::error_code ignored;
  if (path.empty() || std::filesystem::is_directory(path, ignored)) {
    return Status::Ok();
  }
  LOCKSTEP_RETURN_IF_ERROR(MakeDurableDirectory(path.parent_path()));
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(path));
  return SyncDirectory(path / "..");
}

Status WriteNewFile(const std::string& path, std::string_view bytes) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_WRONLY | O_CREAT | O_EXCL));
  LOCKSTEP_RETURN_IF_ERROR(WriteAt(file.get(), path, AsBytes(bytes), 0));
  return SyncData(file.get(), path);
}

Status LinkIfAbsent(const std::string& from, const std::string& to) {
  return link(from.c_str(), to.c_str()) == 0 || errno == EEXIST ? Status::Ok()
                                                                : IoError(to, "link", errno);
}

class DirectoryStore final : public ObjectStore {
 public:
  explicit DirectoryStore(const std::string& directory) : root_(directory) {}

  Status Put(const std::string& key, std::string_view bytes) override {
    return Write(key, bytes, RenameFile);
  }
  Status PutIfAbsent(const std::string& key, std::string_view bytes) override {
    return Write(key, bytes, LinkIfAbsent);
  }
  Result<std::string> Get(const std::string& key) override {
    return ReadWholeTextFile(root_ / key);
  }

  Result<std::vector<std::string>> List() override {
    std::vector<std::string> keys;
    std::error_code error;
    std::filesystem::recursive_directory_iterator entry(root_, error);
    if (error == std::errc::no_such_file_or_directory) {
      return keys;
    }
    for (; !error && entry != std::filesystem::end(entry); entry.increment(error)) {
      if (entry->path().filename() == "lost+found") {
        entry.disable_recursion_pending();
      } else if (std::error_code ignored; entry->is_regular_file(ignored)) {
        keys.push_back(entry->path().lexically_relative(root_));
      }
    }
    if (error) {
      return Error(StatusCode::kIoError, root_.string() + ": " + error.message());
    }
    return keys;
  }

  Status Remove(const std::string& key) override {
    const std::string path = root_ / key;
    return unlink(path.c_str()) == 0 || errno == ENOENT ? Status::Ok()
                                                        : IoError(path, "unlink", errno);
  }

  [[nodiscard]] std::unique_ptr<ObjectStore> Clone() const override {
    return std::make_unique<DirectoryStore>(root_);
  }

 private:
  Status Write(const std::string& key, std::string_view bytes,
               Status (*publish)(const std::string&, const std::string&)) const {
    const std::filesystem::path path = root_ / key;
    LOCKSTEP_RETURN_IF_ERROR(MakeDurableDirectory(path.parent_path()));
    // Another process may be writing the same key.
    const std::string temporary =
        path.string() + "." + std::to_string(std::random_device()()) + ".tmp";
    Status status = WriteNewFile(temporary, bytes);
    if (status.ok()) {
      status = publish(temporary, path);
    }
    unlink(temporary.c_str());
    return status.ok() ? SyncDirectory(path.parent_path()) : status;
  }

  const std::filesystem::path root_;
};

}  // namespace

std::unique_ptr<ObjectStore> OpenDirectoryStore(const std::string& directory) {
  return std::make_unique<DirectoryStore>(directory);
}

}  // namespace lockstep
