// Turns an engine's events into those of the stream: names instead of ids, decimals instead of
// units, and one trade for the reports of its two sides.
//
// Shape: Begin, then any other calls, then Finish. Only what this class lists reaches a reader, so
// the services' records and the FIX sessions' notes never do.
// Threads: one.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/engine_view.h"
#include "lockstep/events.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/events/event_sbe.h"
#include "protocol/reference_data.h"

namespace lockstep {

class EventTranslator {
 public:
  // Whether Translate or Learn has a use for this template.
  [[nodiscard]] static bool Reads(std::uint16_t template_id);
  // Whether the stream shows this command as an action.
  [[nodiscard]] static bool IsAction(std::span<const std::byte> command);

  // Learns assets, symbols and migrations from an event of StateMachine::WriteImage.
  void Learn(std::span<const std::byte> event);

  // Later calls append their events to `frames`, with the position and the time of `view`.
  void Begin(const EngineView& view, std::string& frames);
  void Translate(std::span<const std::byte> event);
  void WriteAction(std::span<const std::byte> command, std::string_view result);
  // Writes the definitions of all assets and symbols.
  void WriteDefinitions();
  // Writes the account and each of its balances that is not 0.
  void WriteFunds(const EngineView::AccountRow& account);
  template <class Body>
  void Write(Body body) {
    event_.body = std::move(body);
    AppendEventFrame(event_, *frames_);
  }
  // The symbols that have migrated here since the last call.
  [[nodiscard]] std::vector<std::uint32_t> TakeArrivals() { return std::exchange(arrivals_, {}); }
  // Writes the balances that the events may have changed.
  void Finish();

 private:
  struct BalanceKey {
    std::uint64_t account;
    std::uint32_t asset;  // 0: the futures wallet

    friend auto operator<=>(const BalanceKey&, const BalanceKey&) = default;
  };

  void OnReport(std::span<const std::byte> event);
  void OnFill(sbe::ExecutionReport& report, const SymbolInfo& symbol);
  void OnPosition(std::span<const std::byte> event);
  void OnPayment(std::span<const std::byte> event);
  void OnPosting(std::span<const std::byte> event);
  void OnMigration(std::span<const std::byte> event);
  void WriteAsset(const AssetInfo& asset);
  void WriteSymbol(const SymbolInfo& symbol);
  void WriteBalance(const BalanceKey& key, bool omits_zero);
  // An unknown id gives an asset without a name.
  [[nodiscard]] const AssetInfo& AssetOf(std::uint32_t id) const;

  ReferenceData reference_;
  std::map<std::uint32_t, bool> has_symbol_;  // for the symbols that have been part of a migration
  const EngineView* view_ = nullptr;
  std::string* frames_ = nullptr;
  sdk::events::Event event_;
  sdk::events::Trade trade_;  // the maker's side waits here for the taker's
  std::vector<BalanceKey> touched_;
  std::vector<std::uint32_t> arrivals_;
};

}  // namespace lockstep
