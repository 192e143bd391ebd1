// The bytes that a FIX connection has yet to send.
//
// Cost: allocates only while the backlog grows beyond its earlier size.
// Threads: the loop thread.
#pragma once

#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>

namespace lockstep::fix {

class OutputBuffer {
 public:
  // Binance's Python connector reads this many bytes at a time, and drops a message that a read cuts.
  static constexpr std::size_t kMaxRecordBytes = 4'096;

  // Queues a copy of one whole message.
  void Append(std::string_view message);

  [[nodiscard]] std::size_t size() const { return end_ - begin_; }
  [[nodiscard]] bool empty() const { return end_ == begin_; }

  // Asks for one call of Session::OnDrained.
  void RequestDrained() { is_drained_requested_ = true; }

  // ---- for the connection ----

  // Makes Front return one TLS record at a time: whole messages of at most kMaxRecordBytes
  // together, or one longer message. Requires an empty buffer.
  void KeepRecords() { keeps_records_ = true; }
  // Discards all later messages.
  void Seal() { is_sealed_ = true; }

  // The bytes for the next write.
  [[nodiscard]] std::string_view Front() const;
  // Removes the first `bytes` of Front.
  void Consume(std::size_t bytes);
  // Whether Session::OnDrained is due. Returns true once for each request.
  [[nodiscard]] bool TakeDrained() {
    return empty() && std::exchange(is_drained_requested_, false);
  }

 private:
  void MakeRoom(std::size_t bytes);
  void AddToRecord(std::size_t bytes);

  std::vector<char> bytes_;
  std::size_t begin_ = 0;
  std::size_t end_ = 0;
  std::vector<std::size_t> records_;  // the unsent bytes of each, from first_record_ on
  std::size_t first_record_ = 0;
  bool is_last_record_open_ = false;  // no byte of it has been sent
  bool keeps_records_ = false;
  bool is_sealed_ = false;
  bool is_drained_requested_ = false;
};

}  // namespace lockstep::fix
