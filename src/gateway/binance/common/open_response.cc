#include "gateway/binance/common/open_response.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "gateway/api/api_error.h"

namespace lockstep {

OpenResponse::OpenResponse(IoThread& loop, const ApiCall& call, Write write,
                           std::function<void()> on_sent)
    : loop_(loop),
      reply_(call.reply),
      write_(std::move(write)),
      on_sent_(std::move(on_sent)),
      json_(body_, call.microseconds) {
  json_.BeginArray();
}

void OpenResponse::Add(OpenPiece piece) {
  if (waiting_.empty() && piece.max_remaining == 0) {
    return WritePiece(piece);  // most responses have only one piece
  }
  waiting_.push_back(std::move(piece));
  if (waiting_.size() == 1) {
    DeferNextPiece();
  }
}

void OpenResponse::DeferNextPiece() {
  loop_.Defer([self = shared_from_this()] {
    self->WritePiece(self->waiting_.front());
    self->waiting_.pop_front();
    if (!self->waiting_.empty()) {
      self->DeferNextPiece();
    }
  });
}

void OpenResponse::WritePiece(const OpenPiece& piece) {
  // Growing would copy the whole text in one turn. Reserved pages cost nothing until they are used.
  constexpr std::size_t kRowBytes = 1'024;
  constexpr std::size_t kMaxReservedRows = 1U << 20U;
  if (body_.size() == 1) {
    const std::size_t rows = piece.orders.size() + piece.lists.size() + piece.max_remaining;
    body_.reserve(kRowBytes * std::min(rows, kMaxReservedRows));
  }
  write_(json_, piece);
  if (piece.max_remaining == 0) {
    json_.EndArray();
    // The history thread may be the last owner of this object, but must not destroy the reply.
    std::exchange(reply_, nullptr)
        ->Send(piece.status.ok() ? ApiResponse{.body = std::move(body_)}
                                 : ErrorResponse(MakeError(ErrorKind::kDisconnected)));
    on_sent_();
  }
}

}  // namespace lockstep
