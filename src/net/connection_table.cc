#include "net/connection_table.h"

#include <algorithm>
#include <functional>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "net/tcp_connection.h"

namespace lockstep {
namespace {

constexpr std::size_t kScratchBytes = std::size_t{64} << 10U;

}  // namespace

ConnectionTable::ConnectionTable(IoThread& thread, const Clock& clock,
                                 const TrafficCounters& traffic)
    : thread_(thread), clock_(clock), traffic_(traffic), scratch_(kScratchBytes) {}

ConnectionTable::~ConnectionTable() = default;

void ConnectionTable::CheckDeadlinesEvery(std::chrono::milliseconds interval) {
  thread_.Every(interval, [this] { CheckDeadlines(); });
}

void ConnectionTable::Add(const std::shared_ptr<TcpConnection>& connection) {
  connection->index_ = connections_.size();
  connections_.push_back(connection);
  deadlines_ns_.push_back(connection->deadline_ns_);
  connection->Attach();
}

void ConnectionTable::Remove(TcpConnection& connection) {
  const std::size_t index = std::exchange(connection.index_, TcpConnection::kNotInTable);
  // Keep it alive until this function returns: the table may hold the last reference.
  const std::shared_ptr<TcpConnection> removed =
      std::exchange(connections_[index], std::move(connections_.back()));
  connections_.pop_back();
  deadlines_ns_[index] = deadlines_ns_.back();
  deadlines_ns_.pop_back();
  if (index < connections_.size()) {
    connections_[index]->index_ = index;
  }
}

void ConnectionTable::CloseConnections() {
  while (!connections_.empty()) {
    const std::shared_ptr<TcpConnection> connection = connections_.back();
    connection->CloseOnShutdown();
  }
}

std::size_t ConnectionTable::ShedBacklog(std::size_t max_bytes) {
  struct Backlog {
    std::shared_ptr<TcpConnection> connection;
    std::size_t bytes;
    const std::size_t* address_bytes;
  };
  std::vector<Backlog> backlogs;
  std::unordered_map<std::string_view, std::size_t> by_address;
  std::size_t total = 0;
  std::size_t largest = 0;
  for (const auto& connection : connections_) {
    if (const std::size_t bytes = connection->BacklogBytes(); bytes != 0) {
      std::size_t& address_bytes = by_address[connection->peer()];
      address_bytes += bytes;
      backlogs.push_back(
          {.connection = connection, .bytes = bytes, .address_bytes = &address_bytes});
      total += bytes;
      largest = std::max(largest, bytes);
    }
  }
  if (total - largest <= max_bytes) {
    return 0;
  }
  std::ranges::sort(backlogs, std::greater(), [](const Backlog& backlog) {
    return std::pair(*backlog.address_bytes, backlog.bytes);
  });
  std::size_t closed = 0;
  for (; total > max_bytes + largest; ++closed) {
    total -= backlogs[closed].bytes;
    backlogs[closed].connection->Close();
  }
  return closed;
}

void ConnectionTable::CheckDeadlines() {
  const std::int64_t now_ns = NowNs();
  // Iterate backwards, because removing a connection moves the last one into its index.
  for (std::size_t i = connections_.size(); i-- > 0;) {
    if (i < connections_.size() && deadlines_ns_[i] <= now_ns) {
      const std::shared_ptr<TcpConnection> connection = connections_[i];
      connection->OnDeadline(now_ns);
    }
  }
}

}  // namespace lockstep
