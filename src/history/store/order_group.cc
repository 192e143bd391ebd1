#include "history/store/order_group.h"

#include <algorithm>
#include <span>

namespace lockstep {

// No order id begins with this byte.
std::string KeyAfterGroup(std::string_view order_key) {
  return std::string(
             KeyIn(HistoryTable::kOrderGroups, order_key.substr(0, kOrderKeyBytes)).view()) +
         '\xff';
}

void StoredGroup::Clear() {
  key_.clear();
  size_ = 0;
}

Status StoredGroup::Collect(const BoundedIterator& blocks, bool is_forward) {
  Clear();
  if (blocks->Valid()) {
    key_ = blocks->key().ToStringView().substr(0, kOrderKeyBytes);
  }
  for (; blocks->Valid() && blocks->key().starts_with(key_);
       is_forward ? blocks->Next() : blocks->Prev()) {
    Part& part = size_ < parts_.size() ? parts_[size_] : parts_.emplace_back();
    ++size_;
    part.first_id = blocks->key().ToStringView().substr(key_.size());
    part.value = blocks->value().ToStringView();
    part.is_unpacked = false;
  }
  return blocks.status();
}

Status StoredGroup::Unpack(Part& part) {
  if (!part.is_unpacked) {
    part.block.Clear();
    if (const auto reference = BlockReference::In(part.value)) {
      LOCKSTEP_ASSIGN_OR_RETURN(const bool is_kept, segments_.Read(*reference, read_));
      LOCKSTEP_RETURN_IF_ERROR(is_kept ? part.block.Unpack(read_) : Status::Ok());
    } else {
      LOCKSTEP_RETURN_IF_ERROR(part.block.Unpack(part.value));
    }
    part.is_unpacked = true;
  }
  return Status::Ok();
}

Result<std::optional<std::string_view>> StoredGroup::Find(std::string_view order_key) {
  for (std::size_t i = 0; i < size_; ++i) {
    if (Part& part = parts_[i]; part.first_id <= order_key.substr(kOrderIdOffset)) {
      LOCKSTEP_RETURN_IF_ERROR(Unpack(part));
      if (const auto record = part.block.Find(order_key)) {
        return record;
      }
    }
  }
  return std::nullopt;
}

Status StoredGroup::ReadAll(std::vector<RowBlock::Row>& rows) {
  rows.clear();
  for (std::size_t i = 0; i < size_; ++i) {
    LOCKSTEP_RETURN_IF_ERROR(Unpack(parts_[i]));
    const std::span own = parts_[i].block.rows();
    rows.insert(rows.end(), own.begin(), own.end());
  }
  if (size_ > 1) {
    std::ranges::sort(
        rows, {}, [](const RowBlock::Row& row) { return KeyNumber64(row.key, kOrderIdOffset); });
  }
  return Status::Ok();
}

}  // namespace lockstep
