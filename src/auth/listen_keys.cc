#include "auth/listen_keys.h"

#include <algorithm>
#include <utility>

#include "auth/api_credentials.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

constexpr const char* kOldRulesRow = "";

bool HasExpired(const ListenKeys::Row& row, std::int64_t wall_ns) {
  return wall_ns - ListenKeys::kLifeNs >= row.version_ns;
}

}  // namespace

std::string ListenKeys::Open(const std::string& api_key, std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  const Row* const live = FindLive(api_key, wall_ns);
  std::string listen_key =
      live != nullptr && live->listen_key != api_key ? live->listen_key : RandomCredential();
  Write(api_key, listen_key, wall_ns);
  return listen_key;
}

std::optional<std::string> ListenKeys::Renew(const std::string& api_key, std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  const Row* const live = FindLive(api_key, wall_ns);
  if (live == nullptr) {
    const auto noted = entries_.find(kOldRulesRow);
    if (noted == entries_.end() || HasExpired(noted->second.row, wall_ns) ||
        entries_.contains(api_key)) {
      return std::nullopt;
    }
  }
  std::string listen_key = live == nullptr ? api_key : live->listen_key;
  Write(api_key, listen_key, wall_ns);
  return listen_key;
}

void ListenKeys::Close(const std::string& api_key, std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  Write(api_key, {}, wall_ns);
}

void ListenKeys::NoteDirectUse(const std::string& api_key, std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  if (FindLive(api_key, wall_ns) == nullptr) {
    Write(api_key, api_key, wall_ns);
  }
}

bool ListenKeys::PredatesTokens(std::uint32_t rules) {
  return rules >= kRulesOfContracts && rules < kRulesOfContractOrders;
}

void ListenKeys::NoteRules(std::uint32_t rules, std::int64_t wall_ns) {
  if (!PredatesTokens(rules)) {
    return;
  }
  const std::lock_guard lock(mutex_);
  // The row is dated ahead, so it changes only once a minute.
  const auto noted = entries_.find(kOldRulesRow);
  if (noted == entries_.end() || noted->second.row.version_ns < wall_ns) {
    Write(kOldRulesRow, {}, wall_ns + kNsPerMinute);
  }
}

std::optional<std::string> ListenKeys::ApiKeyOf(std::string_view listen_key,
                                                std::int64_t wall_ns) const {
  const std::lock_guard lock(mutex_);
  const auto found = by_listen_key_.find(listen_key);
  return found == by_listen_key_.end() || HasExpired(*found->second, wall_ns)
             ? std::nullopt
             : std::optional(found->second->api_key);
}

void ListenKeys::Merge(const std::vector<Row>& rows) {
  const std::lock_guard lock(mutex_);
  for (const Row& row : rows) {
    const auto known = entries_.find(row.api_key);
    if (known == entries_.end() || known->second.row.version_ns < row.version_ns) {
      Put(row);
    }
  }
}

ListenKeys::Changes ListenKeys::ChangesAfter(std::uint64_t after, std::size_t max_rows) const {
  const std::lock_guard lock(mutex_);
  Changes changes;
  auto next = by_change_.upper_bound(after);
  for (; next != by_change_.end() && changes.rows.size() < max_rows; ++next) {
    changes.rows.push_back(*next->second);
  }
  changes.last = next == by_change_.end() ? last_change() : next->first - 1;
  return changes;
}

void ListenKeys::Forget(std::int64_t wall_ns) {
  const std::lock_guard lock(mutex_);
  // Rows change roughly in the order of their versions. One that is out of order goes later.
  while (!by_change_.empty() && HasExpired(*by_change_.begin()->second, wall_ns)) {
    const Row& row = *by_change_.begin()->second;
    by_change_.erase(by_change_.begin());
    by_listen_key_.erase(row.listen_key);
    entries_.erase(entries_.find(row.api_key));
  }
}

void ListenKeys::SetPeers(std::function<void()> changed,
                          std::function<bool(std::uint64_t)> is_shared) {
  const std::lock_guard lock(mutex_);
  changed_ = std::move(changed);
  is_shared_ = std::move(is_shared);
}

bool ListenKeys::IsShared(std::uint64_t change) const {
  const std::lock_guard lock(mutex_);
  return !is_shared_ || is_shared_(change);
}

const ListenKeys::Row* ListenKeys::FindLive(const std::string& api_key,
                                            std::int64_t wall_ns) const {
  const auto found = entries_.find(api_key);
  return found == entries_.end() || found->second.row.listen_key.empty() ||
                 HasExpired(found->second.row, wall_ns)
             ? nullptr
             : &found->second.row;
}

void ListenKeys::Write(const std::string& api_key, std::string listen_key, std::int64_t wall_ns) {
  const auto known = entries_.find(api_key);
  Put({.api_key = api_key,
       .listen_key = std::move(listen_key),
       .version_ns = known == entries_.end()
                         ? wall_ns
                         : std::max(wall_ns, known->second.row.version_ns + 1)});
}

void ListenKeys::Put(Row row) {
  Entry& entry = entries_[row.api_key];
  by_listen_key_.erase(entry.row.listen_key);
  by_change_.erase(entry.change);
  entry = {.row = std::move(row), .change = ++last_change_};
  by_change_[entry.change] = &entry.row;
  if (!entry.row.listen_key.empty()) {
    by_listen_key_[entry.row.listen_key] = &entry.row;
  }
  if (changed_) {
    changed_();
  }
}

}  // namespace lockstep
