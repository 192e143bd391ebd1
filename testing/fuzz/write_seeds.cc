// Writes the seed corpus. `write_fuzz_seeds DIR` creates DIR/frame_parser and DIR/session with a
// file for each sample message, alone and after a logon, and the other fuzzers' folders.
#include <algorithm>
#include <cstdio>
#include <exception>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "protocol/entry.h"
#include "protocol/frame.h"
#include "testing/protocol_doc/sample_messages.h"

namespace lockstep {
namespace {

// Operations of session_fuzz.cc.
constexpr char kLogon = 1;
constexpr char kFramed = 2;
constexpr char kEngine = 3;
constexpr char kEmit = 4;
constexpr char kRead = 6;

std::string Step(char operation, const std::string& data) {
  return std::string{operation, static_cast<char>(data.size())} + data;
}

void Write(const std::filesystem::path& folder, const std::string& name, const std::string& data) {
  std::filesystem::create_directories(folder);
  std::ofstream(folder / name, std::ios::binary | std::ios::trunc) << data;
}

void WriteBinanceSeeds(const std::filesystem::path& folder) {
  const std::string order =
      "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=0.5&price=100.25"
      "&newClientOrderId=x-1&recvWindow=5000.125&timestamp=1700000000000";
  const std::string signature = "&signature=" + std::string(64, 'a');
  Write(folder / "rest_request", "in_query", order + signature + "&apiKey=k");
  Write(folder / "rest_request", "in_body", std::string(1, '\0') + order + signature);
  Write(folder / "rest_request", "lists", "symbols=%5B%22A%22%2C%22B%22%5D&limit=5&orderId=1");
  Write(folder / "rest_request", "cancel_replace",
        order + "&cancelReplaceMode=ALLOW_FAILURE&cancelOrderId=1&cancelRestrictions=ONLY_NEW");
  Write(folder / "signature", "in_query", order);
  Write(folder / "signature", "in_both", "symbol=A" + std::string(1, '\0') + order + "&nonce=a-1");
  Write(folder / "token", "claims",
        R"({"iss":"lockstep","aud":"lockstep","sub":"alice","sid":"0123456789abcdef","account":1,)"
        R"("scope":"READ TRADE","iat":1800000000,"nbf":1800000000,"exp":1800000900})");
  Write(folder / "websocket_request", "order",
        R"({"id":"a-1","method":"order.place","params":{"symbol":"BTCUSDT","quantity":0.50,)"
        R"("flag":false,"none":null,"timestamp":1700000000000,"signature":"ab"}})");
  Write(folder / "websocket_request", "symbols",
        R"({"id":1,"method":"v3/ticker.price","params":{"symbols":["A","\u00e9"]}})");
}

void WriteFixSeeds(const std::filesystem::path& folder) {
  const auto write = [&](const std::string& type, const std::string& body) {
    std::string fields = "35=" + type + "|34=2|49=A|52=20240229-23:59:59.123|56=B|" + body;
    std::ranges::replace(fields, '|', '\x01');
    Write(folder / "fix_codec", type, fields);
  };
  write("A", "95=3|96=a|b|98=0|108=30|141=Y|553=key|");
  write("D", "11=a|55=S|54=1|60=20240229-00:00:00|38=0.5|40=2|44=100.25|18=6 G|");
  write("V", "262=a|263=1|264=0|146=1|55=S|267=2|269=0|269=1|");
  write("E", "73=1|11=a|55=S|54=1|40=1|25010=1|25011=1|25012=0|25013=1|1385=2|25014=b|");
  write("0", "8=FIX.4.4|9=5|35=0|10=163|8=FIX.4.2|9=4|35=0|10=000|");
}

void WriteSeeds(const std::filesystem::path& folder) {
  WriteFixSeeds(folder);
  WriteBinanceSeeds(folder);
  std::vector<SampleMessage> samples = SampleCommands();
  const std::vector<SampleMessage> session = SampleSessionMessages();
  samples.insert(samples.end(), session.begin(), session.end());
  for (const SampleMessage& sample : SampleVersionTwoCommands()) {
    samples.push_back({sample.name + "_2", sample.bytes});
  }
  const auto logged_on = [](char version) {
    return Step(kEmit, "12345") + Step(kLogon, std::string{2, 1, 1, version}) + Step(kEngine, "") +
           Step(kRead, std::string(64, 'r'));
  };
  std::string all;
  std::string all_steps;
  for (const SampleMessage& sample : samples) {
    const std::string message(reinterpret_cast<const char*>(sample.bytes.data()),
                              sample.bytes.size());
    std::string frame(kFrameHeaderBytes, '\0');
    WriteFrameHeader(reinterpret_cast<std::byte*>(frame.data()), message.size());
    frame += message;
    all += frame;
    all_steps += Step(kFramed, message) + Step(kEngine, "");
    Write(folder / "frame_parser", sample.name, "\x05" + frame);
    Write(folder / "session", sample.name, Step(kFramed, message));
    Write(folder / "session", sample.name + "_logged_on",
          logged_on(static_cast<char>(ReadMessageHeader(sample.bytes).version)) +
              Step(kFramed, message) + Step(kEngine, "") + Step(kRead, "0123456789"));
  }
  Write(folder / "frame_parser", "all", "\x03" + all);
  Write(folder / "session", "all", logged_on(1) + all_steps);
  Write(folder / "session", "all_2", logged_on(2) + all_steps);
}

std::string Frame(unsigned char first, const std::string& payload) {
  std::string frame{
      static_cast<char>(first), static_cast<char>(0x80U | payload.size()), 1, 2, 3, 4};
  for (std::size_t i = 0; i < payload.size(); ++i) {
    frame += static_cast<char>(payload[i] ^ static_cast<char>(i % 4 + 1));
  }
  return frame;
}

void WriteWebSeeds(const std::filesystem::path& folder) {
  const std::string get = "GET /api/v3/depth?symbol=BTCUSDT&limit=5 HTTP/1.1\r\nHost: x\r\n\r\n";
  const std::string post =
      "POST /api/v3/order HTTP/1.1\r\nHost: x\r\nX-MBX-APIKEY: k\r\nExpect: 100-continue\r\n"
      "Content-Length: 3\r\n\r\na=b";
  const std::string chunked =
      "POST /api HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n3;x=1\r\nabc\r\n0\r\nT: t\r\n\r\n";
  const std::string upgrade =
      "GET /stream?streams=a@trade/%21b HTTP/1.1\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
      "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n";
  Write(folder / "http", "all", "\x07" + get + post + chunked + upgrade);
  for (const std::string& one : {get, post, chunked, upgrade}) {
    Write(folder / "http", std::to_string(one.size()), "\x01" + one);
  }
  const std::string subscribe = R"({"method":"SUBSCRIBE","params":["a@trade","b"],"id":1})";
  const std::string property = R"({"method":"SET_PROPERTY","params":["combined",true],"id":"x"})";
  const std::string list = R"({"method":"LIST_SUBSCRIPTIONS","id":null})";
  const std::string unsubscribe = R"({"id":2,"method":"UNSUBSCRIBE","params":["b"]})";
  std::string all = "\x05";
  for (const std::string& text : {subscribe, property, list, unsubscribe}) {
    all += Frame(0x81, text);
    Write(folder / "websocket", std::to_string(text.size()), "\x02" + text);
  }
  all += Frame(0x01, "{") + Frame(0x89, "ping") + Frame(0x80, "}") + Frame(0x88, "\x03\xE8");
  Write(folder / "websocket", "all", all);
}

// fix_session_fuzz.cc describes the format.
void WriteFixSessionSeeds(const std::filesystem::path& folder) {
  const auto seed = [&](const std::string& name, const std::string& data) {
    Write(folder / "fix_session", name, data);
  };
  const std::string time = "19700102-00:00:00|";
  const std::string buy = "55=S|54=1|60=" + time;
  const std::string bid = "11=a|" + buy + "38=1.5|40=2|44=99|59=1|\n";
  const std::string resend = "2|7=1|16=0|\n";
  seed("replace", "0D|" + bid + "G|11=b|41=a|" + buy + "38=2|40=2|44=100|\n" + resend);
  seed("cancel", "0+D|" + bid + "F|11=b|41=a|37=1-3|" + buy + "\nq|11=c|530=1|" + buy);
  seed("status", "8D|" + bid + "H|11=a|790=x|55=S|54=1|\nAF|584=x|585=7|\n" + resend);
  seed("types", "0D|11=a|" + buy + "152=50|40=1|\nD|11=b|" + buy + "38=2|40=4|44=99|99=101|111=1|");
  seed("repeats", "0D|97=Y|" + bid + "D|43=Y|122=" + time + bid + "j|45=1|372=8|380=0|");
  const std::string gap = "1|34=4|112=x|\n4|43=Y|122=" + time + "123=Y|36=4|\n\n\n4|36=9|\n5|34=9|";
  seed("gap", "0" + gap);
  seed("market_gap", "2" + resend + gap);
  seed("drop_copy", "4D|" + bid + "3|45=1|\nA|34=1|98=0|108=30|95=1|96=x|141=Y|553=key|");

  const std::string order = "55=S|54=1|38=1.5|40=2|44=99|59=1|";
  const std::string open = "1D|25000=5000|11=a|" + order + "\n";
  seed("binance_amend", open + "+XAK|11=b|41=a|55=S|38=1|\nF|11=c|37=3|55=S|\nXLQ|6136=x|\n5|");
  seed("binance_replace", open + "XCN|25033=1|25034=c|41=a|11=b|" + order + "\nq|11=d|55=S|530=1|");
  seed("binance_types",
       "9D|11=a|55=S|54=1|152=50|40=1|\nD|11=b|55=S|54=2|38=1|40=P|1094=5|835=1|\n"
       "D|11=c|55=S|54=2|38=1|40=3|1100=4|1101=1|1107=2|1109=D|1102=90|");
  seed("binance_list", "1E|73=2|11=a|" + order + "11=b|" + order +
                           "25010=1|25011=3|25012=0|25013=1|1385=2|25014=l|\nF|11=c|55=S|25015=l|");

  for (const std::string session : {"2", "3"}) {
    seed("market" + session, session +
                                 "V|262=a|263=1|264=5|266=Y|267=2|269=0|269=1|146=1|55=S|\n"
                                 "V|262=b|263=1|264=1|265=1|267=2|269=0|269=1|146=1|55=S|\n\n"
                                 "V|262=b|263=2|264=1|267=1|269=2|146=1|55=S|");
    seed("symbols" + session, session + "x|320=a|559=4|\nx|320=b|559=0|55=S|\n1|112=x|\n5|");
  }
}

}  // namespace
}  // namespace lockstep

int main(int argc, char** argv) {
  if (argc != 2) {
    std::fprintf(stderr, "usage: write_fuzz_seeds DIR\n");
    return 2;
  }
  try {
    lockstep::WriteSeeds(argv[1]);
    lockstep::WriteWebSeeds(argv[1]);
    lockstep::WriteFixSessionSeeds(argv[1]);
  } catch (const std::exception& error) {
    std::fprintf(stderr, "write_fuzz_seeds: %s\n", error.what());
    return 1;
  }
  return 0;
}
