#include "messages/wire/sha256.hpp"

#include <openssl/sha.h>

namespace jindou::wire {

std::array<std::byte, 32> sha256(byte_span bytes) {
  std::array<std::byte, SHA256_DIGEST_LENGTH> res{};
  SHA256(reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(),
         reinterpret_cast<unsigned char*>(res.data()));
  return res;
}

} // namespace jindou::wire
