#include "bench/gateway/auth_bench.h"

#include <fmt/format.h>
#include <sodium.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdio>
#include <ctime>
#include <fstream>
#include <memory>
#include <optional>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "auth/api_credentials.h"
#include "auth/crypto/base64.h"
#include "auth/key_table.h"
#include "auth/token.h"
#include "auth/token_table.h"
#include "base/hex.h"

namespace lockstep {
namespace {

// The typical length of a signed Binance API order. The target applies to this length.
constexpr std::size_t kRequestBytes = 120;
// Enough keys to overflow the L1 cache.
constexpr std::size_t kKeys = 256;
constexpr double kMaxNs = 500;
constexpr double kMaxRatio = 1.3;
constexpr char kOpensslCommand[] = "openssl speed -seconds 1 -hmac sha256 -bytes 120 2>/dev/null";

struct AuthArguments {
  int rounds = 3;
  std::size_t keys = 10'000'000;
  bool json = false;
};

// CPU time, as in `openssl speed`, so that other load on the machine does not skew the results.
double CpuSeconds() {
  timespec now{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
  return static_cast<double>(now.tv_sec) + static_cast<double>(now.tv_nsec) * 1e-9;
}

// Nanoseconds per call to `once(i)`, measured over one second of CPU time. `once` returns
// whether its result was correct.
template <class Once>
double NsPerCall(const Once& once) {
  constexpr std::uint64_t kCallsPerBatch = 256;
  std::uint64_t done = 0;
  std::uint64_t good = 0;
  const double start = CpuSeconds();
  double seconds = 0;
  while (seconds < 1.0) {
    for (const std::uint64_t end = done + kCallsPerBatch; done < end; ++done) {
      good += once(done) ? 1U : 0U;
    }
    seconds = CpuSeconds() - start;
  }
  if (good != done) {
    throw std::runtime_error("a valid signature was rejected");
  }
  return seconds * 1e9 / static_cast<double>(done);
}

struct SignedRequest {
  std::string api_key;
  std::string text;
  std::string signature;  // hexadecimal or base64
};

std::string RequestText(std::size_t number) {
  std::string text = fmt::format(
      "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=0.00{:03}&price=50000.00&"
      "recvWindow=5000&timestamp=1700000000000",
      number);
  text.resize(kRequestBytes, '0');
  return text;
}

std::span<const std::byte> Bytes(std::string_view text) { return std::as_bytes(std::span(text)); }

std::vector<SignedRequest> SignWithHmac(KeyTable& keys) {
  std::vector<SignedRequest> requests;
  for (std::size_t i = 0; i < kKeys; ++i) {
    const std::string secret = RandomCredential();
    SignedRequest request{
        .api_key = RandomCredential(), .text = RequestText(i), .signature = std::string()};
    request.signature = HexEncode(HmacSha256Key(Bytes(secret)).Sign({Bytes(request.text)}));
    keys.Put(request.api_key,
             std::make_shared<KeyRecord>(AccountId(i + 1), kPermissionTrade, true, secret));
    requests.push_back(std::move(request));
  }
  return requests;
}

bool VerifyHmac(const KeyStore& keys, const SignedRequest& request) {
  const auto key = keys.Find(request.api_key);
  Mac mac;
  return key != nullptr && HexDecode(request.signature, mac) &&
         key->hmac.Verify({Bytes(request.text)}, mac);
}

const unsigned char* Raw(std::span<const std::byte> bytes) {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}

std::vector<SignedRequest> SignWithEd25519(KeyTable& keys) {
  std::vector<SignedRequest> requests;
  for (std::size_t i = 0; i < kKeys; ++i) {
    Ed25519PublicKey public_key;
    std::array<unsigned char, crypto_sign_ed25519_SECRETKEYBYTES> secret{};
    crypto_sign_ed25519_keypair(reinterpret_cast<unsigned char*>(public_key.data()), secret.data());
    SignedRequest request{
        .api_key = RandomCredential(), .text = RequestText(i), .signature = std::string()};
    Ed25519Signature signature;
    crypto_sign_ed25519_detached(reinterpret_cast<unsigned char*>(signature.data()), nullptr,
                                 Raw(Bytes(request.text)), request.text.size(), secret.data());
    request.signature = Base64Encode(signature, Base64Form::kStandard);
    auto record = std::make_shared<KeyRecord>(AccountId(i + 1), kPermissionTrade, true, "");
    record->ed25519 = std::make_unique<const Ed25519PublicKey>(public_key);
    keys.Put(request.api_key, std::move(record));
    requests.push_back(std::move(request));
  }
  return requests;
}

bool VerifyWithEd25519(const KeyStore& keys, const SignedRequest& request) {
  const auto key = keys.Find(request.api_key);
  Ed25519Signature signature;
  return key != nullptr && Base64DecodeInto(request.signature, Base64Form::kStandard, signature) &&
         VerifyEd25519(*key->ed25519, Bytes(request.text), signature);
}

// Signs one token per session.
std::vector<std::string> SignTokens(TokenTable& table, std::int64_t now_s) {
  TokenKey key{.id = "bench", .key = {}};
  std::array<unsigned char, crypto_sign_ed25519_SECRETKEYBYTES> secret{};
  crypto_sign_ed25519_keypair(reinterpret_cast<unsigned char*>(key.key.data()), secret.data());
  table.PutKey(key);
  std::vector<std::string> tokens;
  for (std::size_t i = 0; i < kKeys; ++i) {
    std::string token = TokenText(key.id, {.user = "trader" + std::to_string(i),
                                           .session = fmt::format("{:016x}", i),
                                           .account = AccountId(i + 1),
                                           .permissions = kPermissionTrade,
                                           .issued_s = now_s,
                                           .expires_s = now_s + kTokenLifeS});
    Ed25519Signature signature;
    crypto_sign_ed25519_detached(reinterpret_cast<unsigned char*>(signature.data()), nullptr,
                                 Raw(Bytes(token)), token.size(), secret.data());
    tokens.push_back(token + "." + Base64Encode(signature, Base64Form::kUrl));
  }
  return tokens;
}

// The cost of a token that has been verified before.
double KnownTokenNs() {
  constexpr std::int64_t kNowS = 1'800'000'000;
  TokenTable table;
  const std::vector<std::string> tokens = SignTokens(table, kNowS);
  return NsPerCall([&](std::uint64_t i) {
    return table.FindBearer(tokens[i % kKeys], kNowS * 1'000'000'000).has_value();
  });
}

// The cost of the bare libsodium call.
double LibraryEd25519Ns(const KeyStore& keys, const SignedRequest& request) {
  const auto key = keys.Find(request.api_key);
  Ed25519Signature signature;
  static_cast<void>(Base64DecodeInto(request.signature, Base64Form::kStandard, signature));
  return NsPerCall([&](std::uint64_t) {
    return crypto_sign_ed25519_verify_detached(Raw(signature), Raw(Bytes(request.text)),
                                               request.text.size(), Raw(*key->ed25519)) == 0;
  });
}

// Returns nanoseconds per call, parsed from a line like "hmac(sha256)   384670.16k", which gives
// thousands of bytes per second.
std::optional<double> OpensslHmacNs() {
  // NOLINTNEXTLINE(bugprone-command-processor): runs a tool that the user installed
  const std::unique_ptr<FILE, int (*)(FILE*)> pipe(popen(kOpensslCommand, "r"), pclose);
  if (pipe == nullptr) {
    return std::nullopt;
  }
  std::array<char, 256> line{};
  std::optional<double> ns;
  while (fgets(line.data(), static_cast<int>(line.size()), pipe.get()) != nullptr) {
    constexpr std::string_view kRow = "hmac(sha256)";
    if (!std::string_view(line.data()).starts_with(kRow)) {
      continue;
    }
    const double thousand_bytes = std::strtod(line.data() + kRow.size(), nullptr);
    if (thousand_bytes > 0) {
      ns = static_cast<double>(kRequestBytes) * 1e6 / thousand_bytes;
    }
  }
  return ns;
}

double Median(std::vector<double> values) {
  std::ranges::sort(values);
  return values[values.size() / 2];
}

// This process's resident memory.
double ResidentBytes() {
  std::ifstream file("/proc/self/statm");
  double pages = 0;
  file >> pages >> pages;
  return pages * static_cast<double>(sysconf(_SC_PAGESIZE));
}

// 64 characters, like an API key.
std::string NumberedKey(std::uint64_t number) { return fmt::format("{:064}", number); }

struct LookUps {
  double ns = 0;
  double bytes_per_key = 0;
};

LookUps MeasureLookUps(std::size_t count) {
  KeyTable table;
  const HmacSha256Key::Values values{};
  const double before = ResidentBytes();
  for (std::size_t i = 0; i < count; ++i) {
    table.Put(NumberedKey(i),
              std::make_shared<KeyRecord>(AccountId(i + 1), kPermissionRead, values));
  }
  LookUps result;
  result.bytes_per_key = (ResidentBytes() - before) / static_cast<double>(count);
  // Enough keys to overflow every cache, in scattered order.
  std::vector<std::string> wanted(std::min<std::size_t>(count, 1'000'000));
  for (std::size_t i = 0; i < wanted.size(); ++i) {
    wanted[i] = NumberedKey(i * 2'654'435'761U % count);
  }
  result.ns = NsPerCall([&](std::uint64_t i) {
    const auto found = table.Find(wanted[i % wanted.size()]);
    return found != nullptr && found->permissions == kPermissionRead;
  });
  return result;
}

int Run(const AuthArguments& arguments) {
  KeyTable keys;
  const std::vector<SignedRequest> by_hmac = SignWithHmac(keys);
  const std::vector<SignedRequest> by_ed25519 = SignWithEd25519(keys);
  // The stride is coprime with the number of keys, so it visits every key, but never two neighbours
  // in a row.
  const auto at = [](std::uint64_t i) { return i * 97 % kKeys; };
  std::vector<double> ours;
  std::vector<double> openssl;
  for (int round = 0; round < arguments.rounds; ++round) {
    ours.push_back(NsPerCall([&](std::uint64_t i) { return VerifyHmac(keys, by_hmac[at(i)]); }));
    const auto theirs = OpensslHmacNs();
    if (!theirs) {
      fmt::print(stderr, "bench auth: openssl is not installed, or its output is not recognised\n");
      return 1;
    }
    openssl.push_back(*theirs);
  }
  const double hmac_ns = Median(ours);
  const double openssl_ns = Median(openssl);
  const double ratio = hmac_ns / openssl_ns;
  const bool met = ratio <= kMaxRatio && hmac_ns <= kMaxNs;
  const double ed25519_ns =
      NsPerCall([&](std::uint64_t i) { return VerifyWithEd25519(keys, by_ed25519[at(i)]); });
  const double library_ns = LibraryEd25519Ns(keys, by_ed25519[0]);
  const double token_ns = KnownTokenNs();
  const LookUps look_ups = MeasureLookUps(arguments.keys);
  if (arguments.json) {
    fmt::print(
        "{{\"bench\":\"auth\",\"request_bytes\":{},\"rounds\":{},\"hmac_ns\":{:.1f},"
        "\"openssl_hmac_ns\":{:.1f},\"ratio\":{:.3f},\"met\":{},\"ed25519_ns\":{:.0f},"
        "\"libsodium_ed25519_ns\":{:.0f},\"known_token_ns\":{:.1f},\"keys\":{},\"look_up_ns\":{:."
        "1f},"
        "\"bytes_per_key\":{:.0f}}}\n",
        kRequestBytes, arguments.rounds, hmac_ns, openssl_ns, ratio, met, ed25519_ns, library_ns,
        token_ns, arguments.keys, look_ups.ns, look_ups.bytes_per_key);
    return 0;
  }
  fmt::print("a request of {} bytes, CPU time; HMAC: median of {} alternating rounds\n",
             kRequestBytes, arguments.rounds);
  fmt::print("  HMAC-SHA256: key look-up, hex, HMAC, compare     {:9.1f} ns\n", hmac_ns);
  fmt::print("    openssl speed -hmac sha256 -bytes {}          {:9.1f} ns\n", kRequestBytes,
             openssl_ns);
  fmt::print("    ratio {:.3f} (target: at most {:.1f}, and {:.0f} ns: {})\n", ratio, kMaxRatio,
             kMaxNs, met ? "met" : "missed");
  fmt::print("  Ed25519: key look-up, base64, signature          {:9.0f} ns\n", ed25519_ns);
  fmt::print("    libsodium's own function alone                 {:9.0f} ns\n", library_ns);
  fmt::print("  access token that was verified before            {:9.1f} ns\n", token_ns);
  fmt::print("  look-up among {:>8} keys, none in a cache      {:9.1f} ns, {:.0f} bytes a key\n",
             arguments.keys, look_ups.ns, look_ups.bytes_per_key);
  return 0;
}

}  // namespace

void AddAuthBench(CLI::App& bench, int& exit_code) {
  auto arguments = std::make_shared<AuthArguments>();
  CLI::App& command =
      *bench.add_subcommand("auth", "Verify signed requests, and look up one key among millions");
  command
      .add_option("--rounds", arguments->rounds,
                  "HMAC rounds; each measures Lockstep and OpenSSL for a second")
      ->check(CLI::Range(1, 100));
  command
      .add_option("--keys", arguments->keys,
                  "Number of keys for the look-ups; about 200 bytes each")
      ->check(CLI::Range(std::size_t{1'000}, std::size_t{100'000'000}))
      ->capture_default_str();
  command.add_flag("--json", arguments->json, "Print one JSON object instead of a table");
  command.callback([arguments, &exit_code] { exit_code = Run(*arguments); });
}

}  // namespace lockstep
