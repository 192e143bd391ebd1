// Runs lookups on the history thread, and returns their results to the trading loop.
#pragma once

#include <functional>
#include <utility>

#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/order_submitter.h"
#include "history/api/history.h"
#include "net/io_thread.h"

namespace lockstep {

class HistoryAccess final : public OutcomeRebuilder {
 public:
  HistoryAccess(const GatewayState& state, History& history, IoThread& trading)
      : state_(state), history_(history), trading_(trading) {}

  // Calls `lookup(view)` on the history thread once the view includes everything the client may
  // have seen, and then `then(call, result)` on the loop. If history is incomplete, rejects `call`
  // instead, because a client would mistake a partial list for the whole.
  template <class Lookup, class Then>
  void Read(const ApiCall& original, Lookup lookup, Then then) {
    history_.Ask(state_.PositionToRead(),
                 [&trading = trading_, call = ApiCall(original), lookup = std::move(lookup),
                  then = std::move(then)](const HistoryView& view) mutable {
                   auto result = lookup(view);
                   // The captures are moved, so that the loop destroys them.
                   trading.Post([complete = view.status().ok(), result = std::move(result),
                                 call = std::move(call), then = std::move(then)] {
                     if (!complete) {
                       return call.Reject(MakeError(ErrorKind::kDisconnected));
                     }
                     then(call, result);
                   });
                 });
  }

  // Responds with an array of the rows that `lookup` returns. `write(json, row)` writes one.
  template <class Lookup, class Write>
  void RespondWithRows(const ApiCall& original, Lookup lookup, Write write) {
    Read(original, std::move(lookup),
         [write = std::move(write)](const ApiCall& call, const auto& rows) {
           call.SendJson([&](JsonWriter& json) {
             json.List(rows, [&](const auto& row) { write(json, row); });
           });
         });
  }

  // The same for a lookup that returns an optional order or order list. Empty is kNoSuchOrder.
  template <class Lookup, class Write>
  void RespondWithOrder(const ApiCall& original, Lookup lookup, Write write) {
    Read(original, std::move(lookup),
         [write = std::move(write)](const ApiCall& call, const auto& order) {
           if (!order) {
             return call.Reject(MakeError(ErrorKind::kNoSuchOrder));
           }
           call.SendJson([&](JsonWriter& json) { write(json, *order); });
         });
  }

  void Rebuild(AccountId account, SymbolId symbol, const ReplayedRequest& replayed,
               std::function<void(CommandOutcome)> done) override;

 private:
  const GatewayState& state_;
  History& history_;
  IoThread& trading_;
};

}  // namespace lockstep
