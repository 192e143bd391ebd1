#include "bench/cluster/reference_readers.h"

#include <fmt/format.h>

#include <cstddef>

#include "base/ascii.h"
#include "base/clock.h"
#include "base/time_units.h"
#include "bench/common/bench_cluster.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "net/client/blocking_socket.h"
#include "net/client/websocket_client.h"

namespace lockstep {
namespace {

using ReadersTally = ReferenceReaders::Tally;

constexpr std::int64_t kQueryPauseNs = 100 * kNsPerMs;
// Reading in large pieces leaves the cores to the nodes.
constexpr std::int64_t kStreamPauseNs = 20 * kNsPerMs;
constexpr std::int64_t kReaderTimeoutMs = 30'000;

ReadersTally QueryTrades(const std::stop_token& stop, const std::string& address,
                         const std::string& symbol) {
  const SystemClock clock;
  const RestRequest request = MakePublicRequest(
      "/api/v3/aggTrades", RestParameters().Add("symbol", symbol).Add("limit", std::uint64_t{10}));
  RestClient client(address);
  ReadersTally tally;
  for (; !stop.stop_requested(); SleepNs(kQueryPauseNs)) {
    const std::int64_t start_ns = clock.MonotonicNs();
    if (const auto response = client.Send(request, kReaderTimeoutMs);
        response && response->status == 200) {
      tally.query_ns.Record(clock.MonotonicNs() - start_ns);
    } else {
      ++tally.failures;
    }
  }
  return tally;
}

Status ReadStreams(const std::stop_token& stop, const std::string& address, const std::string& path,
                   ReadersTally& tally) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto socket,
                            BlockingSocket::Connect(address, DeadlineAfter(kReaderTimeoutMs)));
  WebSocketClient client(socket.authority(), path, WebSocketClient::Messages::kText);
  std::vector<char> buffer(std::size_t{4} << 20U);
  for (; !stop.stop_requested() && client.end().ok(); SleepNs(kStreamPauseNs)) {
    LOCKSTEP_RETURN_IF_ERROR(socket.Write(client.unsent(), DeadlineAfter(kReaderTimeoutMs)));
    client.Sent(client.unsent().size());
    const Result<std::size_t> bytes = socket.Read(buffer, DeadlineAfter(0));
    if (!bytes && bytes.error().code() != StatusCode::kUnavailable) {
      return bytes.error();
    }
    client.Receive({buffer.data(), bytes.value_or(0)});
    while (client.Next()) {
      ++tally.stream_messages;
    }
  }
  return client.end();
}

ReadersTally Subscribe(const std::stop_token& stop, const std::string& address,
                       const std::string& path) {
  ReadersTally tally;
  while (!ReadStreams(stop, address, path, tally).ok() && !stop.stop_requested()) {
    ++tally.failures;
    SleepNs(kQueryPauseNs);
  }
  return tally;
}

std::string StreamsPath(const std::vector<std::string>& symbols) {
  std::string path = "/stream?streams=";
  for (const std::string& symbol : symbols) {
    path += fmt::format("{0}@depth@100ms/{0}@trade/", LowerCase(symbol));
  }
  path.pop_back();
  return path;
}

}  // namespace

ReferenceReaders::ReferenceReaders(const std::vector<std::string>& http_addresses,
                                   const std::vector<std::string>& symbols) {
  for (const std::string& address : http_addresses) {
    readers_.push_back(
        std::async(std::launch::async, QueryTrades, stop_.get_token(), address, symbols.front()));
    readers_.push_back(std::async(std::launch::async, Subscribe, stop_.get_token(), address,
                                  StreamsPath(symbols)));
  }
}

ReferenceReaders::Tally ReferenceReaders::Stop() {
  stop_.request_stop();
  Tally all;
  for (std::future<Tally>& reader : readers_) {
    const Tally one = reader.get();
    all.query_ns.Merge(one.query_ns);
    all.stream_messages += one.stream_messages;
    all.failures += one.failures;
  }
  return all;
}

}  // namespace lockstep
