#include "apps/setup/host_bundle.h"

#include <sodium.h>
#include <sys/stat.h>

#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <span>
#include <string>
#include <string_view>

#include "auth/crypto/master_key.h"
#include "auth/crypto/private_file.h"
#include "base/hex.h"
#include "base/os/plain_text.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/strings.h"

namespace lockstep::setup {
namespace {

constexpr char kBundleFormat[] = "2";

// An empty `checksum` marks a text file, which an editor may have saved in another encoding.
Status ReadIntoBundle(const std::string& directory, const std::string& name,
                      const std::string& checksum, HostBundle& bundle) {
  const std::string path = directory + "/" + name;
  const auto bytes = checksum.empty() ? ReadTextFile(path) : ReadExactly(path);
  if (!bytes || bytes->empty() || (!checksum.empty() && ChecksumOf(*bytes) != checksum)) {
    return {StatusCode::kInvalidArgument,
            (bytes ? path + " is damaged" : bytes.error().message()) + ": copy the bundle again"};
  }
  bundle.files[name] = *bytes;
  return Status::Ok();
}

}  // namespace

Status WriteBundle(const HostBundle& bundle, const std::string& directory) {
  if (mkdir(directory.c_str(), 0700) != 0) {
    return IoError(directory, "mkdir", errno);
  }
  TextsByName manifest = {{"format", kBundleFormat},
                          {"cluster", bundle.cluster_id},
                          {"role", bundle.role},
                          {"address", bundle.site_address},
                          {"tunnel", bundle.tunnel_network}};
  for (const char* name : kChecksummedFiles) {
    if (bundle.files.contains(name)) {
      manifest[name] = ChecksumOf(bundle.files.at(name));
    }
  }
  for (const auto& [name, bytes] : bundle.files) {
    LOCKSTEP_RETURN_IF_ERROR(WritePrivateFile(directory + "/" + name, AsBytes(bytes)));
  }
  return WritePrivateFile(directory + "/" + kBundleManifest, AsBytes(FieldsText(manifest)));
}

Result<HostBundle> ReadBundle(const std::string& directory) {
  const auto text = ReadTextFile(directory + "/" + kBundleManifest);
  if (!text) {
    return Error(StatusCode::kInvalidArgument,
                 directory + " is not a host's bundle: " + text.error().message());
  }
  TextsByName manifest = ParseFields(*text);
  const bool is_in_log = manifest.contains(kBundledFirstRecords);
  if (manifest["format"] != (is_in_log ? kBundleFormat : "1") ||
      manifest.contains("auth.db") != manifest.contains(kBundledMasterKey)) {
    return Error(StatusCode::kInvalidArgument,
                 directory + " is damaged, or needs a newer version of this program");
  }
  HostBundle bundle{.cluster_id = manifest["cluster"],
                    .role = manifest["role"],
                    .site_address = manifest["address"],
                    .tunnel_network = manifest["tunnel"],
                    .files = {}};
  if (is_in_log) {
    // The key has no checksum, because the operator replaces it after a rotation.
    const std::string path = directory + "/" + kBundledMasterKey;
    bundle.files[kBundledMasterKey] = ReadExactly(path).value_or("");
    if (bundle.files[kBundledMasterKey].size() != MasterKey::kBytes) {
      return Error(StatusCode::kInvalidArgument, path + " is damaged: copy the bundle again");
    }
  } else if (manifest.contains("auth.db")) {
    bundle.auth = BundledAuth::kInFile;
    LOCKSTEP_RETURN_IF_ERROR(
        ReadIntoBundle(directory, kBundledMasterKey, manifest[kBundledMasterKey], bundle));
  } else {
    bundle.auth = BundledAuth::kNone;
  }
  for (const char* name : kChecksummedFiles) {
    if (manifest.contains(name)) {
      LOCKSTEP_RETURN_IF_ERROR(ReadIntoBundle(directory, name, manifest[name], bundle));
    }
  }
  for (const BundleFile& file : kBundleFiles) {
    if (!bundle.files.contains(file.name) && bundle.Has(file)) {
      LOCKSTEP_RETURN_IF_ERROR(ReadIntoBundle(directory, file.name, "", bundle));
    }
  }
  return bundle;
}

std::string FieldsText(const TextsByName& fields) {
  std::string text;
  for (const auto& [name, value] : fields) {
    text += name + "=" + value + "\n";
  }
  return text;
}

TextsByName ParseFields(std::string_view text) {
  TextsByName fields;
  for (const std::string_view line : SplitAt(text, '\n')) {
    if (const std::size_t equals = line.find('='); equals != std::string_view::npos) {
      fields.emplace(line.substr(0, equals), line.substr(equals + 1));
    }
  }
  return fields;
}

Result<std::string> ReadExactly(const std::string& path) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto bytes, ReadWholeFile(path, std::int64_t{16} << 20U));
  return std::string(reinterpret_cast<const char*>(bytes.data()), bytes.size());
}

std::string ChecksumOf(std::string_view bytes) {
  std::array<unsigned char, crypto_hash_sha256_BYTES> hash{};
  crypto_hash_sha256(hash.data(), reinterpret_cast<const unsigned char*>(bytes.data()),
                     bytes.size());
  return HexEncode(std::as_bytes(std::span(hash)));
}

}  // namespace lockstep::setup
