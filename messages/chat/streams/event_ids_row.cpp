#include "messages/chat/streams/event_ids_row.hpp"

#include "messages/basics/hash.hpp"

namespace jindou::keyed {

namespace {

std::string event_id_hash(std::string_view event_id) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string res(event_ids_row::hash_digits, '0');
  auto hash = hash64{}.add(event_id).value();
  for (auto& x : res) {
    x = digits[hash % digits.size()];
    hash /= digits.size();
  }
  return res;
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
