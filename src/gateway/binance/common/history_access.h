// Runs lookups on the history thread, and returns their results to the trading loop. Customers
// take turns: a main account with its sub-accounts, or the address of a public request.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "auth/key_store.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/order_submitter.h"
#include "gateway/binance/common/read_turns.h"
#include "history/api/books.h"
#include "history/api/history.h"
#include "net/io_thread.h"
#include "protocol/custody.h"

namespace lockstep {

class HistoryAccess final : public OutcomeRebuilder {
 public:
  // Prepares a long lookup on the history thread, and is called again while it returns true.
  // History writes, and serves other customers, between the calls.
  using Step = std::function<bool(const HistoryView&)>;

  // Without `keys`, each account counts as a customer.
  HistoryAccess(const GatewayState& state, History& history, IoThread& trading,
                const KeyStore* keys = nullptr)
      : state_(state), history_(history), trading_(trading), keys_(keys) {}

  // Calls `lookup(view)` on the history thread once the view includes everything the client may
  // have seen, and then `then(call, result)` on the loop. If history is incomplete, rejects `call`
  // instead, because a client would mistake a partial list for the whole.
  template <class Lookup, class Then>
  void Read(const ApiCall& original, Lookup lookup, Then then, Step step = {}) {
    auto read = [call = ApiCall(original), lookup = std::move(lookup), then = std::move(then),
                 step = std::move(step)](const HistoryView& view) mutable -> Completion {
      if (step && step(view) && view.status().ok()) {
        return nullptr;
      }
      auto result = lookup(view);
      // The captures are moved, so that the loop destroys them.
      return [complete = view.status().ok(), result = std::move(result), call = std::move(call),
              then = std::move(then)] {
        if (!complete) {
          return call.Reject(MakeError(ErrorKind::kDisconnected));
        }
        then(call, result);
      };
    };
    if (!AskInTurn(CustomerOf(original), state_.PositionToRead(), std::move(read))) {
      original.Reject(MakeError(ErrorKind::kBusy));
    }
  }

  // Responds with an array that the loop builds in pieces, between other requests.
  // `write(json, piece)` writes the elements of one piece.
  void RespondWithOpen(const ApiCall& call, const OpenQuery& query,
                       std::function<void(JsonWriter&, const OpenPiece&)> write);
  // The same for the caller's orders on `symbol`, or on all symbols if it is null.
  void RespondWithOpenOrders(const ApiCall& call, OpenSelection selection, const SymbolInfo* symbol,
                             std::function<void(JsonWriter&, const StoredOrder&)> write);

  // Responds with an array of the rows that `lookup` returns. `write(json, row)` writes one.
  template <class Lookup, class Write>
  void RespondWithRows(const ApiCall& original, Lookup lookup, Write write, Step step = {}) {
    Read(
        original, std::move(lookup),
        [write = std::move(write)](const ApiCall& call, const auto& rows) {
          call.SendJson([&](JsonWriter& json) {
            json.List(rows, [&](const auto& row) { write(json, row); });
          });
        },
        std::move(step));
  }

  // Like Read, for BooksView::Payments in steps.
  void ReadPayments(const ApiCall& call, const PaymentQuery& query,
                    std::function<void(const ApiCall&, const std::vector<Payment>&)> then);

  // Responds with the order or order list that `lookup` returns, or kNoSuchOrder if there is none.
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

  // The caller's key in ReadTurns. Call it before the handler returns.
  [[nodiscard]] std::string CustomerOf(const ApiCall& call) const;

 private:
  using Completion = std::function<void()>;
  // Returns null if it must run again.
  using Reading = std::function<Completion(const HistoryView&)>;

  [[nodiscard]] std::string CustomerOf(AccountId account) const;
  // Runs `read` on the history thread, and its result on the loop. Returns false if the customer
  // has too many reads waiting.
  [[nodiscard]] bool AskInTurn(const std::string& customer, std::int64_t log_position,
                               Reading read);
  void AskUntilComplete(const std::string& customer, std::int64_t log_position, Reading read);

  const GatewayState& state_;
  History& history_;
  IoThread& trading_;
  const KeyStore* const keys_;
  ReadTurns turns_;
};

}  // namespace lockstep
