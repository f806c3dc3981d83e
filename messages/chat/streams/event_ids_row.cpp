#include "messages/chat/streams/event_ids_row.hpp"

#include "messages/basics/hash.hpp"
#include "messages/text/hex.hpp"

#include <bit>
#include <cstdint>
#include <span>

namespace jindou::keyed {

namespace {

std::string event_id_hash(std::string_view event_id) {
  // The bytes of the row must not depend on the machine.
  static_assert(std::endian::native == std::endian::little);
  const std::uint64_t hash = hash64{}.add(event_id).value();
  return hex_of(std::as_bytes(std::span{&hash, 1}));
}

} // namespace

bool event_ids_row::contains(std::string_view event_id) const {
  const auto hash = event_id_hash(event_id);
  for (std::size_t i = 0; i < hashes.size(); i += hash_digits)
    if (std::string_view{hashes}.substr(i, hash_digits) == hash)
      return true;
  return false;
}

void event_ids_row::add(std::string_view event_id) {
  if (hashes.size() >= bytes_max)
    hashes.erase(0, hash_digits);
  hashes += event_id_hash(event_id);
}

} // namespace jindou::keyed
