// Builds the JSON array that responds to an OpenQuery, from the pieces that history delivers.
//
// History can read faster than the loop writes JSON. So pieces wait here, and the loop writes one
// in each iteration. Otherwise a large account's query would hold up everybody's orders.
// Lifetime: create it with std::make_shared.
// Threads: the loop's. Any thread may destroy the object once it has responded.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <string>

#include "gateway/api/api_call.h"
#include "history/api/history.h"
#include "net/io_thread.h"

namespace lockstep {

class OpenResponse : public std::enable_shared_from_this<OpenResponse> {
 public:
  // Writes the elements of one piece.
  using Write = std::function<void(JsonWriter&, const OpenPiece&)>;

  // Calls `on_sent` after it has responded to `call`.
  OpenResponse(IoThread& loop, const ApiCall& call, Write write, std::function<void()> on_sent);

  void Add(OpenPiece piece);

 private:
  void DeferNextPiece();
  void WritePiece(const OpenPiece& piece);

  IoThread& loop_;
  std::shared_ptr<ApiReply> reply_;
  Write write_;
  std::function<void()> on_sent_;
  std::deque<OpenPiece> waiting_;
  std::string body_;
  JsonWriter json_;
};

}  // namespace lockstep
