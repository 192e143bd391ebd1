// The FIX codec finds the same messages however a stream is split, reads only inside a message, and
// echoes any value as one field. The input serves as a stream, and as the fields between 9 and 10.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/assert.h"
#include "gateway/fix/codec/field_values.h"
#include "gateway/fix/codec/framer.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"

namespace lockstep::fix {
namespace {

constexpr std::size_t kSmallLimit = 256;

// An empty message stands for the end of the connection.
std::vector<std::string_view> Split(std::string_view stream, std::size_t read_size) {
  std::vector<std::string_view> messages;
  for (std::size_t at = 0, end = 0;;) {
    const Framed framed = FrameMessage(stream.substr(at, end - at), kSmallLimit);
    if (framed.result == Framing::kTooLarge) {
      messages.emplace_back();
      return messages;
    }
    if (framed.result == Framing::kIncomplete) {
      LOCKSTEP_ASSERT(end - at < kSmallLimit);
      if (end == stream.size()) {
        return messages;
      }
      end = std::min(stream.size(), end + read_size);
      continue;
    }
    LOCKSTEP_ASSERT(framed.size > 0 && framed.size <= end - at);
    if (framed.result == Framing::kMessage) {
      messages.push_back(stream.substr(at, framed.size));
    }
    at += framed.size;
  }
}

void Read(std::string_view bytes) {
  const std::vector<char> exact(bytes.begin(), bytes.end());  // the sanitizer guards both ends
  Message message;
  const bool parsed = message.Parse({exact.data(), exact.size()});
  LOCKSTEP_ASSERT(Validate(message, Dialect::kStandard) || parsed);
  const bool valid = !Validate(message, Dialect::kBinance);
  for (const Field& field : message.fields()) {
    const Field& first = *std::ranges::find(message.fields(), field.tag, &Field::tag);
    LOCKSTEP_ASSERT(message.Text(field.tag).data() == message.ValueOf(first).data());
    LOCKSTEP_ASSERT(ParseTimestamp(message.ValueOf(field)).value_or(0) >= 0);
  }
  for (const Fields order : message.Group(tag::kNoOrders)) {
    LOCKSTEP_ASSERT(order.Has(tag::kSymbol) || !valid);
    for (const Fields trigger : order.Group(tag::kNoListTriggeringInstructions)) {
      LOCKSTEP_ASSERT(trigger.Has(tag::kListTriggerAction) || !valid);
    }
  }
}

void Echo(std::string_view text) {
  MessageWriter writer(Dialect::kStandard);
  const std::string_view bytes =
      writer.Begin(MsgType::kLogout).Text(tag::kText, text).Finish({text, text, 1, 1, 1});
  Message message;
  LOCKSTEP_ASSERT(FrameMessage(bytes, bytes.size()).result == Framing::kMessage);
  LOCKSTEP_ASSERT(message.Parse(bytes) && !Validate(message, Dialect::kStandard));
  LOCKSTEP_ASSERT(message.Text(tag::kText).size() == text.size());
}

void Fuzz(const std::string& input) {
  std::string sealed = std::string(kUsualStart) + std::to_string(input.size()) + kSoh + input;
  sealed += "10=" + std::to_string(1000 + CheckSumOf(sealed)).substr(1) + kSoh;
  const std::string stream = input + sealed;
  LOCKSTEP_ASSERT(Split(stream, stream.size()) == Split(stream, 1 + input.size() % 16));
  Read(input);
  Read(sealed);
  Echo(input);
}

}  // namespace
}  // namespace lockstep::fix

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (size > 0 && size <= lockstep::fix::kMaxIncomingBytes) {
    lockstep::fix::Fuzz({reinterpret_cast<const char*>(data), size});
  }
  return 0;
}
