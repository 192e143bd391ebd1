// A RecordStore in etcd. Several processes may share it, and it survives the loss of a minority of
// etcd members.
//
// Shape: each store has its own prefix, with the keys `records/<name>` and `last`. Every commit
// writes `last`: its revision is the store's version, and its value is the commit id. Changes come
// from etcd's history if that reaches back far enough, and otherwise from a scan of all records.
// This suits a few hundred thousand keys, which is close to etcd's capacity anyway.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "services/store/etcd/etcd_client.h"
#include "services/store/record_store.h"

namespace lockstep {

struct EtcdLocation {
  std::vector<std::string> members = {};  // host:port; empty: etcd is not used
  std::string prefix = {};                // prefix of all keys; each service has its own
};

class EtcdStore final : public RecordStore {
 public:
  // Does not connect yet.
  EtcdStore(const EtcdLocation& place, const Clock& clock);

  [[nodiscard]] Result<std::optional<StoredRecord>> Read(const std::string& name) override;
  [[nodiscard]] Result<std::vector<StoredRecord>> List(const std::string& prefix,
                                                       const std::string& after,
                                                       std::size_t limit) override;
  [[nodiscard]] Result<ChangedRecords> ListChanged(const std::string& prefix, std::uint64_t version,
                                                   std::size_t limit) override;
  [[nodiscard]] Result<StorePoint> Last() override;
  [[nodiscard]] Result<bool> WasAt(const StorePoint& point) override;
  [[nodiscard]] Result<bool> HasForgotten(std::uint64_t version) override;
  [[nodiscard]] Status Commit(std::span<const RecordWrite> writes) override;

 private:
  [[nodiscard]] Result<StorePoint> LastAt(std::int64_t revision);
  [[nodiscard]] StoredRecord ToStoredRecord(EtcdRecord& record) const;
  // Returns nullopt if etcd has compacted this part of its history.
  [[nodiscard]] Result<std::optional<ChangedRecords>> ReadHistory(const std::string& prefix,
                                                                  std::uint64_t version,
                                                                  std::uint64_t last);

  const std::string prefix_;
  const std::string records_;  // prefix_ + "records/"
  const std::string last_;
  EtcdClient client_;
};

}  // namespace lockstep
