// A node's route for the services' records: kRecordsPath. It needs no API key and no partition map.
//
// Only a leader with a lease responds, from its applied state. Every commit was confirmed in that
// way, so reads are linearizable. Batches enter the log one after another, a few pieces at a time.
// That pace keeps a flood of logins from delaying orders. An idle handler has no timer.
//
// Lifetime: destroy it after the loop and the engine's thread have stopped.
// Threads: the loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <span>
#include <string_view>

#include "auth/crypto/master_key.h"
#include "base/clock.h"
#include "engine/state/record_batch.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "services/store/record_messages.h"

namespace lockstep {

class MatchingEngine;

class RecordHandler final : public HttpHandler {
 public:
  using EngineReader = std::function<void(const MatchingEngine&)>;
  struct Dependencies {
    const Clock& clock;
    IoThread& loop;
    MasterKey secret;  // from RecordSecret
    std::uint32_t capacity_mib;
    std::function<bool(std::span<const std::byte>)> submit;  // false: the ring is full
    std::function<bool()> leads;  // whether the node holds the lease; called on both threads
    // Runs its argument on the engine's thread. False: there is no room for it.
    std::function<bool(EngineReader)> with_engine;
  };

  explicit RecordHandler(Dependencies deps);

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;
  // Takes the body of a request.
  void Serve(std::string_view sealed, std::shared_ptr<HttpResponder> responder);

 private:
  struct Call {
    RecordRequest request;
    std::shared_ptr<HttpResponder> responder;
    std::int64_t received_ns = 0;
  };
  struct Upload {
    RecordBatch batch;
    std::size_t total = 0;
    std::size_t submitted = 0;
    std::int64_t progress_ns = 0;

    [[nodiscard]] bool IsQueued() const { return batch.bytes.size() == total && submitted < total; }
  };

  [[nodiscard]] std::uint64_t Ticket() const;
  void Respond(const Call& call, RecordResponse response) const;
  void Ask(std::uint64_t number);
  void OnRead(std::uint64_t number, RecordResponse response);
  [[nodiscard]] std::list<Upload>::iterator FindUpload(const RecordRequest& request);
  // Returns false if there is no room for another batch.
  [[nodiscard]] bool Receive(const RecordRequest& request);
  void SubmitPieces();

  const Dependencies deps_;
  std::uint64_t first_ticket_ = 0;
  std::uint64_t last_call_ = 0;
  std::map<std::uint64_t, Call> calls_;
  std::list<Upload> uploads_;  // the complete ones are in the order of submission
  bool is_pausing_ = false;
};

}  // namespace lockstep
