#include "base/os/plain_text.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdio>
#include <fstream>
#include <random>
#include <string>

#include "base/os/text_encoding.h"

namespace lockstep {
namespace {

using namespace std::string_literals;

std::string EncodeUtf16(std::u16string_view text, bool big_endian) {
  std::string bytes;
  for (const char16_t unit : text) {
    const char high = static_cast<char>(unit >> 8U);
    const char low = static_cast<char>(unit & 0xFFU);
    bytes += big_endian ? std::string{high, low} : std::string{low, high};
  }
  return bytes;
}

TEST(PlainTextTest, NormalizesEncodingAndLineEndings) {
  const std::string plain = "a = 1\nb = \"\xC3\xA9\xF0\x9F\x98\x80\"\n";
  const std::u16string wide = u"a = 1\nb = \"\u00E9\U0001F600\"\n";
  EXPECT_EQ(PlainText(plain, "x").value(), plain);
  EXPECT_EQ(PlainText("\xEF\xBB\xBF" + plain, "x").value(), plain);
  EXPECT_EQ(PlainText("a\r\nb\rc\r\n", "x").value(), "a\nb\nc\n");
  for (const bool big_endian : {false, true}) {
    EXPECT_EQ(PlainText(EncodeUtf16(u"\uFEFF" + wide, big_endian), "x").value(), plain);
    // Without the byte-order mark.
    EXPECT_EQ(PlainText(EncodeUtf16(wide, big_endian), "x").value(), plain);
  }
}

TEST(PlainTextTest, PlainLineAcceptsAnyInput) {
  EXPECT_EQ(PlainLine("\xEF\xBB\xBFsecret \r"), "secret ");
  EXPECT_EQ(PlainLine(EncodeUtf16(u"\uFEFFsecret\r", false)), "secret");
  EXPECT_EQ(PlainLine("BZh91AY& is a password"), "BZh91AY& is a password");
  EXPECT_EQ(PlainLine(""), "");
}

TEST(PlainTextTest, ExplainsWhyInputIsNotText) {
  EXPECT_NE(PlainText("PK\x03\x04rest", "x.toml").error().message().find("x.toml is a ZIP"),
            std::string::npos);
  EXPECT_NE(PlainText("a\0b"s, "x").error().message().find("zero bytes"), std::string::npos);
  const auto folder = ReadTextFile(testing::TempDir());
  EXPECT_NE(folder.error().message().find("is a folder"), std::string::npos);
  const auto endless = ReadTextFile("/dev/zero");
  EXPECT_NE(endless.error().message().find("larger than 1 MiB"), std::string::npos);
}

TEST(PlainTextTest, SuggestsFileWithHiddenExtension) {
  const std::string path = testing::TempDir() + "exchange-" + std::to_string(getpid()) + ".toml";
  std::ofstream(path + ".txt") << "x";
  const auto missing = ReadTextFile(path);
  EXPECT_EQ(missing.error().code(), StatusCode::kNotFound);
  EXPECT_NE(missing.error().message().find("there is " + path + ".txt"), std::string::npos);
  EXPECT_EQ(ReadTextFile(path + ".txt").value(), "x");
  std::remove((path + ".txt").c_str());
}

// Any UTF-16 input becomes valid UTF-8, whether converted in one call or incrementally.
TEST(TextEncodingTest, AnyUtf16BecomesUtf8) {
  std::mt19937 random(18);
  for (int i = 0; i < 5'000; ++i) {
    std::string bytes(random() % 40, '\0');
    for (char& byte : bytes) {
      byte = static_cast<char>(random() % 4 == 0 ? 0xD8 + random() % 8 : random());
    }
    const auto encoding =
        i % 2 == 0 ? TextEncoding::kUtf16LittleEndian : TextEncoding::kUtf16BigEndian;
    std::string whole;
    AppendUtf16(bytes, encoding, whole);
    EXPECT_EQ(FindInvalidUtf8(whole), std::string::npos);
    std::string pieces;
    std::string pending;
    for (const char byte : bytes) {
      pending.push_back(byte);
      pending.erase(0, AppendUtf16(pending, encoding, pieces));
    }
    EXPECT_EQ(pieces, whole);
  }
}

TEST(TextEncodingTest, FindsInvalidUtf8) {
  EXPECT_EQ(FindInvalidUtf8("caf\xC3\xA9"), std::string::npos);
  EXPECT_EQ(FindInvalidUtf8("caf\xE9 x"), 3U);
  for (const char* bad : {"\xC0\x80", "\xED\xA0\x80", "\xF5\x80\x80\x80", "\xE2\x82", "\x80"}) {
    EXPECT_EQ(FindInvalidUtf8(bad), 0U) << bad;
  }
  EXPECT_EQ(PrintableText("a\x1B[2J\xE9"), "a?[2J?");
  EXPECT_EQ(PrintableText("\xC2\x9B\xC2\xA3\xC2"), "?£?");
  EXPECT_EQ(PrintableText(std::string(100, 'x')), std::string(60, 'x') + "…");
}

}  // namespace
}  // namespace lockstep
