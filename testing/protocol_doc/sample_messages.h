// One sample of each message that clients send or receive, encoded with the generated codecs. The
// samples appear in docs/reference/protocol-messages.md and seed the fuzzers.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace lockstep {

struct SampleMessage {
  std::string name;              // as in the schema
  std::vector<std::byte> bytes;  // including the message header
};

std::vector<SampleMessage> SampleCommands();         // also Query
std::vector<SampleMessage> SampleEvents();           // also query responses
std::vector<SampleMessage> SampleSessionMessages();  // also subscriptions
std::vector<SampleMessage> SampleMarketData();
// The others have version 1. These are the commands whose layout differs in version 2.
std::vector<SampleMessage> SampleVersionTwoCommands();

}  // namespace lockstep
