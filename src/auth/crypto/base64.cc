#include "auth/crypto/base64.h"

#include <sodium.h>

namespace lockstep {
namespace {

int VariantOf(Base64Form form) {
  return form == Base64Form::kStandard ? sodium_base64_VARIANT_ORIGINAL
                                       : sodium_base64_VARIANT_URLSAFE_NO_PADDING;
}

}  // namespace

std::string Base64Encode(std::span<const std::byte> bytes, Base64Form form) {
  const int variant = VariantOf(form);
  std::string text(sodium_base64_encoded_len(bytes.size(), variant), '\0');
  sodium_bin2base64(text.data(), text.size(), reinterpret_cast<const unsigned char*>(bytes.data()),
                    bytes.size(), variant);
  text.pop_back();  // libsodium's length includes the terminator
  return text;
}

std::optional<std::vector<std::byte>> Base64Decode(std::string_view text, Base64Form form) {
  std::vector<std::byte> bytes(text.size() / 4 * 3 + 3);
  std::size_t size = 0;
  if (sodium_base642bin(reinterpret_cast<unsigned char*>(bytes.data()), bytes.size(), text.data(),
                        text.size(), nullptr, &size, nullptr, VariantOf(form)) != 0) {
    return std::nullopt;
  }
  bytes.resize(size);
  return bytes;
}

bool Base64DecodeInto(std::string_view text, Base64Form form, std::span<std::byte> to) {
  std::size_t size = 0;
  return sodium_base642bin(reinterpret_cast<unsigned char*>(to.data()), to.size(), text.data(),
                           text.size(), nullptr, &size, nullptr, VariantOf(form)) == 0 &&
         size == to.size();
}

}  // namespace lockstep
