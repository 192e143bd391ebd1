#include "history/store/written_cursor.h"

#include <string>

#include "history/blocks/block_cursor.h"
#include "history/blocks/bounded_iterator.h"

namespace lockstep {

WrittenCursor::~WrittenCursor() = default;

WrittenCursor::WrittenCursor(const HistoryStore& store, const HistoryKey& prefix) : store_(store) {
  if (store.db_ == nullptr) {
    status_ = HistoryStore::Closed();
    return;
  }
  single_ = std::make_unique<BoundedIterator>(*store.db_, std::string(prefix.view()),
                                              KeyAfterPrefix(prefix.view()));
  if (HasBlocks(prefix.table())) {
    packed_ = std::make_unique<BlockCursor>(*store.db_, prefix.view(), SeriesOf(prefix.view()));
  }
}

bool WrittenCursor::Settle(bool is_forward, bool has_packed) {
  const bool has_single = (*single_)->Valid();
  if (!has_single) {
    status_ = store_.TrackRead((*single_)->status());
  }
  if (packed_ != nullptr && !has_packed && status_.ok()) {
    status_ = packed_->unpack_status().ok() ? store_.TrackRead(packed_->read_status())
                                            : packed_->unpack_status();
  }
  is_forward_ = is_forward;
  has_packed_ = has_packed;
  is_at_single_ = has_single;
  is_at_packed_ = has_packed;
  if (has_single && has_packed) {
    const int order = (*single_)->key().ToStringView().compare(packed_->row().key);
    is_at_single_ = is_forward ? order <= 0 : order >= 0;
    is_at_packed_ = order == 0 || !is_at_single_;
  }
  return status_.ok() && (has_single || has_packed);
}

bool WrittenCursor::Seek(const HistoryKey& key) {
  if (!status_.ok()) {
    return false;
  }
  // A seek visits every file. A search among packed rows would reach the same single row each time.
  const bool is_in_place = sought_ && sought_->view() <= key.view() &&
                           (!(*single_)->Valid() || key.view() <= (*single_)->key().ToStringView());
  if (!is_in_place) {
    (*single_)->Seek(SliceOf(key));
    sought_ = key;
  }
  return Settle(true, packed_ != nullptr && packed_->Seek(key.view()));
}

bool WrittenCursor::SeekForPrev(const HistoryKey& key) {
  if (!status_.ok()) {
    return false;
  }
  (*single_)->SeekForPrev(SliceOf(key));
  sought_.reset();
  return Settle(false, packed_ != nullptr && packed_->SeekForPrev(key.view()));
}

bool WrittenCursor::SeekToLast() {
  if (!status_.ok()) {
    return false;
  }
  (*single_)->SeekToLast();
  sought_.reset();
  return Settle(false, packed_ != nullptr && packed_->SeekToLast());
}

// After a change of direction, the source that waits is on the wrong side of the current row.
bool WrittenCursor::Next() {
  if (!is_forward_ && packed_ != nullptr && !Seek(HistoryKey::FromBytes(key()))) {
    return false;
  }
  if (is_at_single_) {
    (*single_)->Next();
    sought_.reset();
  }
  return Settle(true, is_at_packed_ ? packed_->Next() : has_packed_);
}

bool WrittenCursor::Prev() {
  if (is_forward_ && packed_ != nullptr && !SeekForPrev(HistoryKey::FromBytes(key()))) {
    return false;
  }
  if (is_at_single_) {
    (*single_)->Prev();
    sought_.reset();
  }
  return Settle(false, is_at_packed_ ? packed_->Prev() : has_packed_);
}

std::string_view WrittenCursor::key() const {
  return is_at_single_ ? (*single_)->key().ToStringView() : packed_->row().key;
}

std::string_view WrittenCursor::value() const {
  return is_at_single_ ? (*single_)->value().ToStringView() : packed_->row().value;
}

}  // namespace lockstep
