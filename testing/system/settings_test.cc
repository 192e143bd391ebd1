// Settings and other small files as editors, Windows and word processors save them.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;

class SettingsTest : public SystemTest {
 protected:
  [[nodiscard]] std::string WriteSettings(const std::string& text) const {
    std::ofstream(path_, std::ios::binary) << text;
    return path_;
  }
  // Starts and stops an exchange with these settings. Returns the error; empty: success.
  [[nodiscard]] std::string StartWith(const std::string& text) const {
    const auto exchange = StartExchange(
        {"--config", WriteSettings(text), "--listen", "127.0.0.1:0", "--sbe", "127.0.0.1:0"});
    return exchange != nullptr && exchange->Terminate().value_or(-1) == 0
               ? ""
               : "the exchange did not start";
  }
  [[nodiscard]] std::string StartupError(const std::string& text) const {
    const Finished refused =
        RunLockstep({"exchange", "--data", data(), "--config", WriteSettings(text)});
    EXPECT_EQ(refused.exit_code, 2) << refused.output;
    return refused.output;
  }

  const std::string path_ = directory() + "/exchange.toml";
};

std::string Utf16(const std::string& ascii) {
  std::string bytes = "\xFF\xFE";
  for (const char c : ascii) {
    bytes += {c, '\0'};
  }
  return bytes;
}

TEST_F(SettingsTest, EncodingLineEndingsAndCaseDoNotMatter) {
  const std::string plain = "[journal]\nsync = \"none\"\n";
  EXPECT_EQ(StartWith("\xEF\xBB\xBF" + plain), "");
  EXPECT_EQ(StartWith(Utf16("[journal]\r\nsync = \"none\"\r\n")), "");
  EXPECT_EQ(StartWith("[journal]\rsync = \"none\"\r"), "");
  EXPECT_EQ(StartWith("[journal]\nsync\xC2\xA0= “none” # “as it was”\n"), "");
  EXPECT_EQ(StartWith("[Journal]\nSync = \"none\"\nsegment-mib = 64\n"), "");
}

TEST_F(SettingsTest, MisspelledNameGetsASuggestion) {
  EXPECT_THAT(StartupError("[journal]\nsnyc = \"none\"\n"),
              HasSubstr("there is no setting journal.snyc; did you mean 'sync'?"));
  EXPECT_THAT(StartupError("[exchnage]\nlisten = \"1\"\n"),
              HasSubstr("there is no section [exchnage]; did you mean 'exchange'?"));
  EXPECT_THAT(StartupError("[journal]\nlisten = \"1\"\n"), HasSubstr("it belongs to [exchange]"));
  EXPECT_THAT(StartupError("listen = \"1\"\n"), HasSubstr("write [exchange] above it"));
  EXPECT_THAT(StartupError("[journal]\nsync = \"none\"\nSync = \"always\"\n"),
              HasSubstr("journal.sync appears twice"));
  EXPECT_THAT(StartupError("[journal]\n\nsync = always\n"), HasSubstr("exchange.toml:3: "));
  EXPECT_THAT(StartupError("[journal]\n# gr\xFC\xDF\x65\n"),
              HasSubstr("exchange.toml:2: the file contains a character in an old encoding"));
  EXPECT_THAT(StartupError("[exchange]\nlisten = \"localhost\"\n"),
              HasSubstr("'localhost' is not an address: it names no port"));
}

TEST_F(SettingsTest, HiddenFileExtensionIsDetected) {
  static_cast<void>(WriteSettings("[journal]\n"));
  std::filesystem::rename(path_, path_ + ".txt");
  const Finished refused = RunLockstep({"exchange", "--data", data(), "--config", path_});
  EXPECT_EQ(refused.exit_code, 2);
  EXPECT_THAT(refused.output, HasSubstr("but there is " + path_ + ".txt"));
}

// A key file that was opened in an editor and saved again.
TEST_F(SettingsTest, KeysAreReadInAnyEncoding) {
  const auto exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  const auto keys = ReadKeysFile(exchange->keys_path());
  ASSERT_TRUE(keys);
  const std::string text = KeysFileText(*keys);
  for (const std::string& bytes : {"\xEF\xBB\xBF" + text, Utf16(text)}) {
    const std::string copy = directory() + "/keys.json";
    std::ofstream(copy, std::ios::binary) << bytes;
    const Finished listed = RunLockstep(
        {"admin", "--http", exchange->http_address(), "--keys", copy, "symbol", "list"});
    EXPECT_EQ(listed.exit_code, 0) << listed.output;
  }
}

}  // namespace
}  // namespace lockstep::testing_system
