#include "recovery/backup/store/download_cache.h"

#include <utility>

#include "base/status.h"
#include "recovery/backup/store/directory_store.h"
#include "recovery/backup/store/forwarding_store.h"

namespace lockstep {
namespace {

class DownloadCache final : public ForwardingStore {
 public:
  DownloadCache(std::unique_ptr<ObjectStore> store, std::unique_ptr<ObjectStore> copies)
      : ForwardingStore(std::move(store)), copies_(std::move(copies)) {}

  Result<std::string> Get(const std::string& key) override {
    if (!IsDataKey(key)) {
      return inner().Get(key);
    }
    if (auto copy = copies_->Get(key)) {
      return copy;
    }
    LOCKSTEP_ASSIGN_OR_RETURN(auto bytes, inner().Get(key));
    LOCKSTEP_RETURN_IF_ERROR(copies_->Put(key, bytes));
    return bytes;
  }

  [[nodiscard]] std::unique_ptr<ObjectStore> Clone() const override {
    return std::make_unique<DownloadCache>(inner().Clone(), copies_->Clone());
  }

 private:
  const std::unique_ptr<ObjectStore> copies_;
};

}  // namespace

std::unique_ptr<ObjectStore> WithDownloadCache(std::unique_ptr<ObjectStore> store,
                                               const std::string& directory) {
  return std::make_unique<DownloadCache>(std::move(store), OpenDirectoryStore(directory));
}

}  // namespace lockstep
