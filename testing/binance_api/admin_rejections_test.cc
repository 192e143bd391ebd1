// Rejected admin requests: the exact status, code and text. A rejection changes nothing.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/mount.h>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <ios>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "admin/api/admin_endpoint.h"
#include "gateway/api/shared_loop.h"
#include "gateway/audit_lines.h"
#include "net/http_request.h"
#include "testing/binance_api/gateway_fixture.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;

using enum HttpMethod;
constexpr std::string_view kAsset = "/admin/v1/asset";
constexpr std::string_view kSymbol = "/admin/v1/symbol";
constexpr std::string_view kStatus = "/admin/v1/symbol/status";
constexpr std::string_view kFilters = "/admin/v1/symbol/filters";
constexpr std::string_view kFees = "/admin/v1/symbol/fees";
constexpr std::string_view kAccount = "/admin/v1/account";
constexpr std::string_view kDeposit = "/admin/v1/deposit";
constexpr std::string_view kWithdrawal = "/admin/v1/withdrawal";

struct Case {
  HttpMethod method;
  std::string_view path;
  std::string query;
  unsigned status;
  int code;
  std::string text;
};

std::string Error(int code, const std::string& message) {
  return "{\"code\":" + std::to_string(code) + ",\"msg\":\"" + message + "\"}";
}

std::string Invalid(const std::string& name) {
  return "Data sent for parameter '" + name + "' is not valid.";
}

std::string Mandatory(const std::string& name) {
  return "Mandatory parameter '" + name + "' was not sent, was empty/null, or malformed.";
}

TEST(AdminRejections, InvalidParameters) {
  const std::string eth =
      "symbol=ETHUSDT&baseAsset=BTC&quoteAsset=USDT&priceScale=2&quantityScale=5";
  const std::string funds = "accountId=1&asset=USDT&source=3";
  const std::string name_range =
      "Illegal characters found in parameter 'asset'; legal range is '^[A-Z0-9-_.]{1,16}$'.";
  const std::vector<Case> cases = {
      {kPost, kAsset, "", 400, -1102, Mandatory("asset")},
      {kPost, kAsset, "asset=eth&scale=8", 400, -1100, name_range},
      {kPost, kAsset, "asset=ABCDEFGHIJKLMNOPQ&scale=8", 400, -1100, name_range},
      {kPost, kAsset, "asset=ETH", 400, -1102, Mandatory("scale")},
      {kPost, kAsset, "asset=ETH&scale=9", 400, -1130, Invalid("scale")},
      {kPost, kAsset, "asset=ETH&scale=x", 400, -1100,
       "Illegal characters found in parameter 'scale'; legal range is '^[0-9]{1,20}$'."},
      {kPost, kAsset, "asset=ETH&scale=8&assetId=0", 400, -1130, Invalid("assetId")},
      {kPost, kAsset, "asset=ETH&scale=8&assetId=4294967296", 400, -1130, Invalid("assetId")},
      {kPost, kAsset, "asset=BTC&scale=8", 409, -9003, "Already exists, by id or by name: BTC."},
      {kPost, kAsset, "asset=ETH&scale=8&assetId=1", 409, -9003,
       "Already exists, by id or by name: ETH."},
      {kPost, kAsset, "asset=ETH&scale=8&colour=red", 400, -1104,
       "Not all sent parameters were read; read '4' parameter(s) but was sent '5'."},
      {kPost, kSymbol, "symbol=ETHUSDT&baseAsset=ETH&quoteAsset=USDT", 404, -9002,
       "No such asset: ETH."},
      {kPost, kSymbol, "symbol=BTCBTC&baseAsset=BTC&quoteAsset=BTC", 400, -1130,
       Invalid("quoteAsset")},
      {kPost, kSymbol, "symbol=ETHUSDT&baseAsset=BTC&quoteAsset=USDT&priceScale=2", 400, -1102,
       Mandatory("quantityScale")},
      {kPost, kSymbol, "symbol=E&baseAsset=BTC&quoteAsset=USDT&priceScale=2&quantityScale=9", 400,
       -1130, Invalid("quantityScale")},
      {kPost, kSymbol, "symbol=E&baseAsset=BTC&quoteAsset=USDT&priceScale=11&quantityScale=5", 400,
       -1130, Invalid("priceScale")},
      {kPost, kSymbol, eth + "&status=OPEN", 400, -1130, Invalid("status")},
      {kPost, kSymbol, eth + "&tickSize=0.001", 400, -1111,
       "Parameter 'tickSize' has too much precision."},
      {kPost, kSymbol, eth + "&tickSize=-1", 400, -1130, Invalid("tickSize")},
      {kPost, kSymbol, eth + "&tickSize=1e5", 400, -1100,
       "Illegal characters found in parameter 'tickSize'; legal range is "
       "'^-?([0-9]{1,20})(\\\\.[0-9]{1,20})?$'."},
      {kPost, kSymbol, eth + "&minPrice=2&maxPrice=1", 400, -1130, Invalid("maxPrice")},
      {kPost, kSymbol, eth + "&minQty=2&maxQty=1", 400, -1130, Invalid("maxQty")},
      {kPost, kSymbol, eth + "&minNotional=2&maxNotional=1", 400, -1130, Invalid("maxNotional")},
      {kPost, kSymbol, eth + "&maxPrice=999999999999999999999999999999", 400, -1130,
       Invalid("maxPrice")},
      {kPost, kSymbol, eth + "&bidMultiplierUp=5000", 400, -1130, Invalid("bidMultiplierUp")},
      {kPost, kSymbol, eth + "&makerFee=1.1", 400, -1130, Invalid("makerFee")},
      {kPost, kSymbol, eth + "&takerFee=-1.1", 400, -1130, Invalid("takerFee")},
      {kPost, kSymbol, eth + "&takerFee=0.0000001", 400, -1111,
       "Parameter 'takerFee' has too much precision."},
      {kPost, kSymbol, "symbol=BTCUSDT&" + eth.substr(eth.find("base")), 409, -9003,
       "Already exists, by id or by name: BTCUSDT."},
      {kPut, kStatus, "status=HALT", 400, -1102, Mandatory("symbol")},
      {kPut, kStatus, "symbol=NOPE&status=HALT", 400, -1121, "Invalid symbol."},
      {kPut, kStatus, "symbol=BTCUSDT", 400, -1102, Mandatory("status")},
      {kPut, kStatus, "symbol=BTCUSDT&status=NONE", 400, -1130, Invalid("status")},
      {kPut, kStatus, "all=true&symbol=BTCUSDT&status=HALT", 400, -1106,
       "Parameter 'symbol' sent when not required."},
      {kPut, kStatus, "symbol=BTCUSDT&from=HALT&status=HALT", 400, -1106,
       "Parameter 'from' sent when not required."},
      {kPut, kStatus, "all=perhaps&status=HALT", 400, -1100,
       "Illegal characters found in parameter 'all'; legal range is 'true|false'."},
      {kPut, kFilters, "symbol=BTCUSDT", 400, -9011, "The request specifies nothing to change."},
      {kPut, kFilters, "symbol=BTCUSDT&makerFee=0.1", 400, -9011,
       "The request specifies nothing to change."},
      {kPut, kFilters, "symbol=BTCUSDT&maxNotional=1", 400, -1130, Invalid("maxNotional")},
      {kPut, kFees, "symbol=BTCUSDT", 400, -9011, "The request specifies nothing to change."},
      {kPut, kFees, "symbol=BTCUSDT&makerFee=x", 400, -1100,
       "Illegal characters found in parameter 'makerFee'; legal range is "
       "'^-?([0-9]{1,20})(\\\\.[0-9]{1,20})?$'."},
      {kPost, kAccount, "", 400, -1102, Mandatory("accountId")},
      {kPost, kAccount, "accountId=0", 400, -1130, Invalid("accountId")},
      {kPost, kAccount, "accountId=1", 409, -9003, "Already exists, by id or by name: account 1."},
      {kPut, "/admin/v1/account/status", "accountId=77&status=DISABLED", 404, -9001,
       "No such account."},
      {kPut, "/admin/v1/account/status", "accountId=1&status=GONE", 400, -1130, Invalid("status")},
      {kGet, kAccount, "accountId=77", 404, -9001, "No such account."},
      {kPost, kDeposit, "accountId=77&asset=USDT&amount=1&source=3&number=1", 404, -9001,
       "No such account."},
      {kPost, kDeposit, "accountId=1&asset=XRP&amount=1&source=3&number=1", 404, -9002,
       "No such asset: XRP."},
      {kPost, kDeposit, funds + "&number=1", 400, -1102, Mandatory("amount")},
      {kPost, kDeposit, funds + "&number=1&amount=0", 400, -1130, Invalid("amount")},
      {kPost, kDeposit, funds + "&number=1&amount=-1", 400, -1130, Invalid("amount")},
      {kPost, kDeposit, funds + "&number=1&amount=0.000000001", 400, -1111,
       "Parameter 'amount' has too much precision."},
      {kPost, kDeposit, funds + "&amount=1&number=0", 400, -1130, Invalid("number")},
      {kPost, kDeposit, "accountId=1&asset=USDT&source=0&amount=1&number=1", 400, -1130,
       Invalid("source")},
      {kPost, kDeposit, funds + "&number=1&amount=46116860184.27387904", 400, -9006,
       "This amount would take the asset's total deposits above the maximum."},
      {kPost, kWithdrawal, funds + "&number=1&amount=99999999", 400, -9007,
       "The account's free balance is smaller than the amount."},
      {kGet, "/admin/v1/symbols", "symbol=NOPE", 400, -1121, "Invalid symbol."},
      {kGet, "/admin/v1/audit", "limit=0", 400, -1130, Invalid("limit")},
      {kGet, "/admin/v1/audit", "from=-1", 400, -1100,
       "Illegal characters found in parameter 'from'; legal range is '^[0-9]{1,20}$'."},
  };
  BinanceFixture fixture;
  const std::string symbols = fixture.Signed(kGet, "/admin/v1/symbols", "", fixture.admin).body;
  const std::string assets = fixture.Signed(kGet, "/admin/v1/assets", "", fixture.admin).body;
  const std::string account = fixture.Signed(kGet, kAccount, "accountId=1", fixture.admin).body;
  for (const Case& one : cases) {
    fixture.clock.AdvanceNs(100'000'000);  // no two requests may have the same bytes
    const TestResponse response = fixture.Signed(one.method, one.path, one.query, fixture.admin);
    EXPECT_EQ(response.status, one.status) << one.path << "?" << one.query;
    EXPECT_EQ(response.body, Error(one.code, one.text)) << one.path << "?" << one.query;
  }
  EXPECT_EQ(fixture.Signed(kGet, "/admin/v1/symbols", "", fixture.admin).body, symbols);
  EXPECT_EQ(fixture.Signed(kGet, "/admin/v1/assets", "", fixture.admin).body, assets);
  EXPECT_EQ(fixture.Signed(kGet, kAccount, "accountId=1", fixture.admin).body, account);
}

TEST(AdminRejections, NonAdminCredentials) {
  BinanceFixture fixture;
  const std::string rejected = Error(-2015, "Invalid API-key, IP, or permissions for action.");
  for (const AdminEndpoint& endpoint : AdminEndpoints()) {
    const TestResponse trader =
        fixture.Signed(endpoint.method, endpoint.path, "a=1", fixture.maker);
    EXPECT_EQ(trader.status, 401U) << endpoint.path;
    EXPECT_EQ(trader.body, rejected);
    EXPECT_EQ(fixture.Signed(endpoint.method, endpoint.path, "a=1", fixture.unknown).body,
              rejected);
    EXPECT_EQ(fixture.Signed(endpoint.method, endpoint.path, "a=1", fixture.disabled).body,
              rejected);
    TestKey wrong = fixture.admin;
    wrong.secret += "x";
    const TestResponse unsigned_one = fixture.Signed(endpoint.method, endpoint.path, "a=1", wrong);
    EXPECT_EQ(unsigned_one.status, 400U);
    EXPECT_EQ(unsigned_one.body, Error(-1022, "Signature for this request is not valid."));
    EXPECT_EQ(fixture.Send(endpoint.method, endpoint.path, "a=1").body,
              Error(-2014, "API-key format invalid."));
    EXPECT_EQ(fixture.Send(endpoint.method, endpoint.path, "a=1", {}, fixture.admin.api_key).body,
              Error(-1102, Mandatory("signature")));
    fixture.clock.AdvanceNs(1'000'000'000);  // until all lines are written
  }
  std::size_t by_traders = 0;
  std::size_t by_operators = 0;
  for (const std::string& line : fixture.AuditLines()) {
    EXPECT_THAT(line, HasSubstr(R"("kind":"ATTEMPT")"));
    by_traders += line.contains("-2015") ? 1U : 0U;
    by_operators += line.contains(fixture.admin.api_key) ? 1U : 0U;
  }
  EXPECT_EQ(by_traders, 2 * AdminEndpoints().size()) << "trader's and disabled key";
  EXPECT_EQ(by_operators, 2 * AdminEndpoints().size()) << "wrong and missing signature";
}

TEST(AdminRejections, TimestampOutsideTheWindow) {
  BinanceFixture fixture;
  const std::string stale = BinanceFixture::SignAt(fixture.clock.WallNs() / 1'000'000 - 5'001,
                                                   "accountId=50", fixture.admin);
  EXPECT_EQ(fixture.Send(kPost, kAccount, {}, stale, fixture.admin.api_key).body,
            Error(-1021, "Timestamp for this request is outside of the recvWindow."));
  const std::string early = BinanceFixture::SignAt(fixture.clock.WallNs() / 1'000'000 + 6'000,
                                                   "accountId=50", fixture.admin);
  EXPECT_EQ(fixture.Send(kPost, kAccount, {}, early, fixture.admin.api_key).body,
            Error(-1021, "Timestamp for this request was 6000ms ahead of the server's time."));
}

TEST(AdminRejections, UnknownPathsAndMethods) {
  BinanceFixture fixture;
  EXPECT_EQ(fixture.Signed(kGet, "/admin/v1/nothing", "", fixture.admin).status, 404U);
  EXPECT_EQ(fixture.Signed(kGet, kDeposit, "", fixture.admin).status, 405U);
  EXPECT_EQ(fixture.Signed(HttpMethod::kDelete, kAccount, "", fixture.admin).status, 405U);
  EXPECT_EQ(fixture.Signed(kGet, kDeposit, "", fixture.admin).Header("Allow"), "POST");
  EXPECT_EQ(fixture.Signed(HttpMethod::kPut, "/api/v3/order", "", fixture.maker).Header("Allow"),
            "POST, DELETE, GET");
  EXPECT_TRUE(fixture.AuditLines().empty());
}

TEST(AdminRejections, ParametersCannotForgeAnAuditLine) {
  BinanceFixture fixture;
  const std::string forged = "%22%7D%0A%7B%22number%22%3A2%2C%22kind%22%3A%22DONE%22%7D%0A%00";
  EXPECT_EQ(fixture.Signed(kPost, kAccount, "accountId=" + forged, fixture.admin).status, 400U);
  EXPECT_EQ(fixture.Signed(kPost, kAccount, forged + "=1", fixture.maker).status, 401U);
  const std::vector<std::string> lines = fixture.AuditLines();
  ASSERT_EQ(lines.size(), 2U);
  EXPECT_THAT(lines[0], HasSubstr(R"("parameters":{"accountId":"\"}\u000a{\"number\")"));
  EXPECT_THAT(lines[1], HasSubstr(R"("parameters":{"\"}\u000a{\"number\")"));
  fixture.RestartGateway();  // the file is opened and its chain checked again
  EXPECT_EQ(fixture.AuditLines(), lines);
}

TEST(AdminRejections, AuditLinesAreRateLimited) {
  BinanceFixture fixture;
  constexpr int kSent = 500;
  for (int i = 0; i < kSent; ++i) {
    fixture.Signed(kPost, kAccount, "accountId=" + std::to_string(i), fixture.maker);
  }
  EXPECT_EQ(fixture.AuditLines().size(), RejectionLines::kLinesPerSecond);
  fixture.clock.AdvanceNs(1'000'000'000);
  fixture.Signed(kPost, kAccount, "accountId=1000", fixture.maker);
  EXPECT_THAT(fixture.AuditLines().back(),
              HasSubstr("\"notWritten\":" +
                        std::to_string(kSent - static_cast<int>(RejectionLines::kLinesPerSecond))));
}

TEST(AdminRejections, AStorageFailureRejectsNewActionsAndResolvesThoseInFlight) {
  BinanceFixture fixture;
  fixture.HoldCommands(true);
  const std::string text = fixture.Sign("accountId=50", fixture.admin);
  const auto in_flight = fixture.Start(kPost, kAccount, {}, text, fixture.admin.api_key);
  while (fixture.AuditLines().empty()) {
    fixture.Run();
  }
  fixture.WaitForTimer();
  fixture.Run();
  fixture.admin_gateway->SetRefusal(TradingRefusal::kStorageFailed);
  fixture.Run();
  const TestResponse rejected = fixture.Signed(kPost, kAccount, "accountId=51", fixture.admin);
  EXPECT_EQ(rejected.status, 503U);
  EXPECT_THAT(rejected.body, HasSubstr("-1008"));
  EXPECT_EQ(in_flight->status, 0U) << "held until the result is known";
  fixture.clock.AdvanceNs(901'000'000);
  fixture.RunUntilResponse(*in_flight);
  EXPECT_EQ(in_flight->status, 503U);
  EXPECT_THAT(in_flight->body, HasSubstr("-1007"));
  EXPECT_THAT(fixture.AuditLines().back(), HasSubstr(R"("kind":"UNKNOWN","intent":1,)"));
  // The command executed after all. The client resends the request and gets the result.
  fixture.HoldCommands(false);
  fixture.admin_gateway->SetRefusal(TradingRefusal::kNone);
  fixture.Run();
  EXPECT_EQ(fixture.Send(kPost, kAccount, {}, text, fixture.admin.api_key).status, 200U);
  EXPECT_EQ(fixture.Signed(kGet, kAccount, "accountId=50", fixture.admin).status, 200U);
}

// A gateway whose commands stay in the ring until it is full.
class AdminFullRing {
 public:
  AdminFullRing() {
    EXPECT_EQ(Action(kPost, kAsset, "asset=ETH&scale=8").status, 200U);
    EXPECT_EQ(Action(kPost, kSymbol,
                     "symbol=ETHUSDT&baseAsset=ETH&quoteAsset=USDT&priceScale=2&quantityScale=4")
                  .status,
              200U);
    fixture.HoldCommands(true);
  }
  // Puts one command into the ring. Returns false if it was rejected.
  bool FillOne() {
    const std::uint64_t before = Accepted();
    const auto response = Start("symbol=BTCUSDT&status=TRADING");
    while (Accepted() == before && response->status == 0) {
      Wait();
    }
    return response->status == 0;
  }
  std::shared_ptr<TestResponse> Start(const std::string& query) {
    fixture.clock.AdvanceNs(1'000'000);
    return fixture.Start(kPut, kStatus, {}, fixture.Sign(query, fixture.admin),
                         fixture.admin.api_key);
  }
  TestResponse Action(HttpMethod method, std::string_view path, const std::string& query) {
    fixture.clock.AdvanceNs(1'000'000);
    return fixture.Signed(method, path, query, fixture.admin);
  }
  void Wait() {
    fixture.WaitForTimer();
    fixture.Run();
  }
  [[nodiscard]] std::uint64_t Accepted() const {
    return fixture.admin_gateway->counters().commands_accepted.load();
  }

  BinanceFixture fixture;
};

TEST(AdminRejections, AFullRingRejectsANewActionButFinishesAStartedOne) {
  int capacity = 0;
  {
    AdminFullRing full;
    while (full.FillOne()) {
      ++capacity;
    }
    EXPECT_THAT(full.fixture.AuditLines().back(), HasSubstr(R"("kind":"REFUSED")"));
    EXPECT_THAT(full.fixture.AuditLines().back(), HasSubstr("-1008"));
  }
  AdminFullRing full;
  for (int i = 0; i + 1 < capacity; ++i) {
    ASSERT_TRUE(full.FillOne());
  }
  // Two markets, but room for only one command.
  const std::uint64_t before = full.Accepted();
  const auto halted = full.Start("all=true&status=HALT");
  while (full.Accepted() == before) {
    full.Wait();
  }
  EXPECT_EQ(full.Accepted(), before + 1);
  EXPECT_EQ(halted->status, 0U);
  full.fixture.HoldCommands(false);
  full.fixture.RunUntilResponse(*halted);
  EXPECT_EQ(halted->status, 200U);
  EXPECT_EQ(full.Accepted(), before + 2);
  for (const char* symbol : {"BTCUSDT", "ETHUSDT"}) {
    EXPECT_THAT(full.Action(kGet, "/admin/v1/symbols", std::string("symbol=") + symbol).body,
                HasSubstr(R"("status":"HALT")"));
  }
}

class AdminFullDisk : public ::testing::Test {
 protected:
  ~AdminFullDisk() override {
    if (mounted_) {
      umount2(directory_.path().c_str(), MNT_DETACH);
    }
  }

  const TemporaryDirectory directory_;
  const bool mounted_ = mount("tmpfs", directory_.path().c_str(), "tmpfs", 0, "size=256k") == 0;
};

TEST_F(AdminFullDisk, RejectsAnActionBeforeExecutingIt) {
  if (!mounted_) {
    GTEST_SKIP() << "mounting the small file system requires root";
  }
  BinanceFixture fixture({}, directory_.path());
  {
    std::ofstream file(directory_.Path("filler"), std::ios::binary);
    const std::vector<char> block(4'096);
    while (file.write(block.data(), static_cast<std::streamsize>(block.size())).flush()) {
    }
  }
  std::uint64_t account = 100;
  TestResponse response;
  do {
    response =
        fixture.Signed(kPost, kAccount, "accountId=" + std::to_string(++account), fixture.admin);
  } while (response.status == 200 && account < 10'000);
  EXPECT_EQ(response.status, 503U);
  EXPECT_THAT(response.body,
              HasSubstr(R"({"code":-9010,"msg":"Nothing was done, because the audit )"
                        "log cannot be written: "));
  EXPECT_THAT(response.body, HasSubstr("No space left on device"));
  EXPECT_EQ(fixture
                .Signed(kGet, kAccount, "recvWindow=9000&accountId=" + std::to_string(account),
                        fixture.admin)
                .status,
            404U);
  std::filesystem::remove(directory_.Path("filler"));
  EXPECT_EQ(
      fixture.Signed(kPost, kAccount, "accountId=" + std::to_string(account), fixture.admin).status,
      200U);
}

}  // namespace
}  // namespace lockstep
