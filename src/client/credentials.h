// API keys, and the file with the three keys that `lockstep exchange --dev` creates.
#pragma once

#include <optional>
#include <string>

#include "base/status.h"

namespace lockstep {

struct Credentials {
  std::string api_key;
  std::string api_secret;  // ASCII; the bytes as written are the HMAC key
  // Replaces the secret for a key that signs with Ed25519: PKCS #8 as PEM. Only SbeClient uses it.
  std::string private_key = {};
};

// The key in LOCKSTEP_API_KEY and LOCKSTEP_API_SECRET; nullopt: one of them is not set.
[[nodiscard]] std::optional<Credentials> EnvironmentKey();

struct KeysFile {
  Credentials maker;
  Credentials taker;
  Credentials admin;
};

// Reads {"maker":{"apiKey":…,"apiSecret":…},"taker":{…},"admin":{…}}.
// Errors: as for ReadTextFile, and kInvalidArgument if the file is malformed.
[[nodiscard]] Result<KeysFile> ReadKeysFile(const std::string& path);

[[nodiscard]] std::string KeysFileText(const KeysFile& keys);

}  // namespace lockstep
