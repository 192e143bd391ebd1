// The base of a store that changes some operations of another store.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"
#include "recovery/backup/store/object_store.h"

namespace lockstep {

class ForwardingStore : public ObjectStore {
 public:
  explicit ForwardingStore(std::unique_ptr<ObjectStore> inner) : inner_(std::move(inner)) {}

  Status Put(const std::string& key, std::string_view bytes) override {
    return inner_->Put(key, bytes);
  }
  Status PutIfAbsent(const std::string& key, std::string_view bytes) override {
    return inner_->PutIfAbsent(key, bytes);
  }
  Result<std::vector<std::string>> List() override { return inner_->List(); }
  Status Remove(const std::string& key) override { return inner_->Remove(key); }

 protected:
  [[nodiscard]] ObjectStore& inner() const { return *inner_; }

 private:
  const std::unique_ptr<ObjectStore> inner_;
};

}  // namespace lockstep
