// Reads the fields of an order request in the engine's units, and keeps the first reason to refuse
// the request. A field that is missing or refused reads as zero or empty.
//
// Lifetime: the request and the context outlive the reader.
// Threads: one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string_view>

#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/standard/order_requests.h"
#include "gateway/fix/standard/request_note.h"
#include "lockstep_sbe/OrderType.h"
#include "lockstep_sbe/SelfTradePrevention.h"
#include "lockstep_sbe/Side.h"
#include "lockstep_sbe/TimeInForce.h"
#include "protocol/reference_data.h"
#include "protocol/sessions.h"

namespace lockstep::fix::standard {

// An order, named by either id or by both.
struct NamedOrder {
  std::uint64_t order_id = 0;
  std::string_view client_id{};
};

class RequestReader {
 public:
  RequestReader(const Message& request, const RequestContext& context)
      : request_(request), context_(context) {}

  // The text starts with the reason's name, like the engine's reasons. Only the first call counts.
  void Refuse(RefusalCode code, std::initializer_list<std::string_view> text);
  void RefuseAsUnsupported(std::string_view why) {
    Refuse(RefusalCode::kUnsupported, {"UNSUPPORTED: ", why});
  }
  [[nodiscard]] bool IsRefused() const { return code_ != RefusalCode::kNone; }
  [[nodiscard]] RefusalCode code() const { return code_; }
  [[nodiscard]] std::string_view refusal() const { return {text_.data(), text_size_}; }

  // Returns false unless this cluster serves the symbol. This and ReadScope also check the account,
  // and the tags that no other method reads.
  bool ReadSymbol();
  // Null until ReadSymbol has succeeded.
  [[nodiscard]] const SymbolInfo* symbol() const { return symbol_; }
  // The symbol id of a mass request; 0: all symbols.
  std::uint32_t ReadScope(Tag scope_tag);

  // Whether ReadSymbol has failed for a symbol that may have orders somewhere.
  [[nodiscard]] bool may_be_elsewhere() const { return may_be_elsewhere_; }

  // The engine checks the characters.
  std::string_view ReadClientId(Tag id_tag);
  sbe::Side::Value ReadSide();
  sbe::OrderType::Value ReadOrderType();
  sbe::TimeInForce::Value ReadTimeInForce();
  bool ReadPostOnly();

  // The other methods require a symbol. Amounts must be positive and exact.
  std::int64_t ReadTicks(Tag price_tag);
  std::int64_t ReadLots(Tag quantity_tag);
  std::int64_t ReadQuoteQuantity();
  std::int64_t ReadExpirySecond();
  bool ReadReduceOnly();
  sbe::SelfTradePrevention::Value ReadSelfTradePrevention();
  NamedOrder ReadNamedOrder(Tag client_id_tag);

 private:
  struct AmountReasons;

  std::int64_t ReadAmount(Tag amount_tag, int scale, const AmountReasons& reasons);
  void CheckExtraTags();
  [[gnu::noinline]] void CheckEachExtraTag();
  bool IsServedHere(std::string_view name);
  void AppendText(std::initializer_list<std::string_view> parts);

  const Message& request_;
  const RequestContext& context_;
  const SymbolInfo* symbol_ = nullptr;
  bool may_be_elsewhere_ = false;
  RefusalCode code_ = RefusalCode::kNone;
  std::size_t text_size_ = 0;
  std::array<char, kMaxNoteBytes> text_;
};

}  // namespace lockstep::fix::standard
