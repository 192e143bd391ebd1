#include "services/store/record_handler.h"

#include <sodium.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/time_units.h"
#include "engine/state/record_table.h"
#include "engine/state/record_terms.h"
#include "services/store/record_reads.h"

namespace lockstep {
namespace {

// At most 500 batches and about a megabyte per second.
constexpr std::chrono::milliseconds kSubmitPause{2};
constexpr int kPiecesPerPause = 8;
// Only an operator's import adds this many records in one commit, and it waits for each.
constexpr std::size_t kMinBulkWrites = 64;
constexpr int kBulkPiecesPerPause = 64;
constexpr std::size_t kMaxUploads = 16;
constexpr std::size_t kMaxRecordCalls = 256;
constexpr std::uint64_t kTicketMs = 5'000;
// The engine still knows a batch for as long as a request with it can be replayed.
static_assert(kTicketMs / kSubmitPause.count() + kMaxUploads < RecordTable::kKeptOutcomes);
// A client takes a longer silence for a lost node.
constexpr std::int64_t kOutcomeWaitNs = 200 * kNsPerMs;
// After this time without progress, a batch's client is gone or an election has dropped its pieces.
constexpr std::int64_t kUploadIdleNs = kNsPerSecond;

int PiecesPerPause(std::string_view batch) {
  if (!batch.starts_with(BeginBatch(RecordPriority::kAddition))) {
    return kPiecesPerPause;
  }
  batch.remove_prefix(1);
  std::size_t writes = 0;
  while (TakeWrite(batch)) {
    ++writes;
  }
  return writes < kMinBulkWrites ? kPiecesPerPause : kBulkPiecesPerPause;
}

}  // namespace

RecordHandler::RecordHandler(Dependencies deps) : deps_(std::move(deps)) {
  randombytes_buf(&first_ticket_, sizeof(first_ticket_));
}

std::uint64_t RecordHandler::Ticket() const {
  return first_ticket_ + static_cast<std::uint64_t>(deps_.clock.MonotonicNs() / kNsPerMs);
}

void RecordHandler::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  Serve(request.body(), std::move(responder));
}

void RecordHandler::Serve(std::string_view sealed, std::shared_ptr<HttpResponder> responder) {
  auto request = UnsealRecordRequest(deps_.secret, sealed);
  if (!request) {
    return responder->Send(
        {.status = 403,
         .body = R"({"code":-9116,"msg":"The request is not sealed with the members' secret."})"});
  }
  Call call{.request = std::move(*request),
            .responder = std::move(responder),
            .received_ns = deps_.clock.MonotonicNs()};
  if (!deps_.leads() || calls_.size() >= kMaxRecordCalls) {
    return Respond(call, {.kind = RecordResponse::Kind::kNotLeading});
  }
  if (Ticket() - call.request.ticket > kTicketMs) {
    return Respond(call, {.kind = RecordResponse::Kind::kRepeat});
  }
  calls_.emplace(++last_call_, std::move(call));
  Ask(last_call_);
}

void RecordHandler::Respond(const Call& call, RecordResponse response) const {
  response.ticket = Ticket();
  response.server = first_ticket_;
  call.responder->Send({.body = SealRecordResponse(deps_.secret, call.request, response),
                        .content_type = "application/octet-stream"});
}

// The call stays in the map, unchanged, until OnRead.
void RecordHandler::Ask(std::uint64_t number) {
  const auto read = [this, number,
                     request = &calls_.at(number).request](const MatchingEngine& engine) {
    RecordResponse response{.kind = RecordResponse::Kind::kNotLeading};
    if (deps_.leads()) {
      response = ReadRecords(engine, *request, deps_.capacity_mib);
    }
    deps_.loop.Post([this, number, found = std::move(response)]() mutable {
      OnRead(number, std::move(found));
    });
  };
  if (!deps_.with_engine(read)) {
    OnRead(number, {.kind = RecordResponse::Kind::kNotLeading});
  }
}

void RecordHandler::OnRead(std::uint64_t number, RecordResponse response) {
  const Call& call = calls_.at(number);
  if (call.request.kind == RecordRequest::Kind::kCommit &&
      response.kind == RecordResponse::Kind::kServed) {
    if (response.outcome != BatchOutcome::kUnknown) {
      uploads_.remove_if(
          [&](const Upload& upload) { return upload.batch.commit == call.request.point.commit; });
    } else if (call.request.server != 0 && call.request.server != first_ticket_) {
      response.outcome = BatchOutcome::kConflict;
    } else {
      const bool has_room = Receive(call.request);
      response.next = has_room ? FindUpload(call.request)->batch.bytes.size() : 0;
      const std::int64_t waited_ns = deps_.clock.MonotonicNs() - call.received_ns;
      if ((!has_room || response.next == call.request.count) && waited_ns < kOutcomeWaitNs) {
        return deps_.loop.After(std::chrono::milliseconds(1 + waited_ns / kNsPerMs / 4),
                                [this, number] { Ask(number); });
      }
    }
  }
  Respond(call, std::move(response));
  calls_.erase(number);
}

std::list<RecordHandler::Upload>::iterator RecordHandler::FindUpload(const RecordRequest& request) {
  return std::ranges::find(uploads_, request.point.commit,
                           [](const Upload& upload) { return upload.batch.commit; });
}

bool RecordHandler::Receive(const RecordRequest& request) {
  const std::int64_t now_ns = deps_.clock.MonotonicNs();
  uploads_.remove_if([&](const Upload& upload) {
    return !upload.IsQueued() && now_ns - upload.progress_ns > kUploadIdleNs;
  });
  auto upload = FindUpload(request);
  if (upload == uploads_.end()) {
    if (uploads_.size() >= kMaxUploads || request.count > kMaxRecordBatchBytes) {
      return false;
    }
    upload = uploads_.insert(upload, {.batch = {.service = request.service,
                                                .commit = request.point.commit,
                                                .capacity_mib = deps_.capacity_mib},
                                      .total = request.count,
                                      .progress_ns = now_ns});
  }
  if (!request.bytes.empty() && request.start == upload->batch.bytes.size() &&
      request.start + request.bytes.size() <= upload->total) {
    upload->batch.bytes += request.bytes;
    upload->progress_ns = now_ns;
    uploads_.splice(uploads_.end(), uploads_, upload);
    SubmitPieces();
  }
  return true;
}

void RecordHandler::SubmitPieces() {
  const auto upload = std::ranges::find_if(uploads_, &Upload::IsQueued);
  if (is_pausing_ || upload == uploads_.end()) {
    return;
  }
  const int pieces = PiecesPerPause(upload->batch.bytes);
  for (int i = 0; i < pieces && upload->IsQueued() &&
                  deps_.submit(EncodePiece(upload->batch, upload->submitted));
       ++i) {
    upload->submitted += kRecordPieceBytes;
  }
  upload->progress_ns = deps_.clock.MonotonicNs();
  is_pausing_ = true;
  deps_.loop.After(kSubmitPause, [this] {
    is_pausing_ = false;
    if (!deps_.leads()) {
      uploads_.clear();
    }
    SubmitPieces();
  });
}

}  // namespace lockstep
