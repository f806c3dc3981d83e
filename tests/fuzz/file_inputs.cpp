#include "actors/chat/files/transfers/byte_range.hpp"
#include "actors/chat/files/transfers/transfer_address.hpp"
#include "actors/http/server/query.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/files/payload_keys.hpp"
#include "tests/fuzz/target.hpp"

#include <algorithm>
#include <set>
#include <string>

// The addresses and ranges of files on the disk, and the keys in payloads.

namespace jindou::fuzz {

namespace file_inputs_target {
namespace {

using namespace actors::http;

constexpr std::string_view secret = "secret";

/// The seeds have the only grants that the secret has signed.
std::vector<transfer_grant> signed_grants() {
  const auto key = std::string(32, 'a') + '/' + std::string(16, '0')
                   + std::string(16, 'b') + '/' + std::string(32, 'c');
  return {{transfer_kind::upload, key + ".png", 1'800'000'000, 5},
          {transfer_kind::download, key, 1'800'000'000, 0, "a b\r\n"}};
}

void check_address(std::string_view text) {
  const auto parts = split_target(text);
  for (const auto& known : signed_grants())
    if (const auto x = grant_of(known.kind, parts.path, parts.query, secret))
      require(*x == known);
  require(!is_file_key(text) || text.find("..") == std::string_view::npos);
  // Any text can be the name of a download.
  auto named = signed_grants().back();
  named.name = text;
  const auto target = signed_target_of(named, secret);
  const auto back = grant_of(named.kind, split_target(target).path,
                             split_target(target).query, secret);
  require(back && *back == named);
  require(disposition_of(named.key, text).find_first_of("\r\n\"")
          == std::string::npos);
}

void check_range(std::string_view text) {
  for (const std::uint64_t size : {0UL, 1UL, 1'000UL, UINT64_MAX}) {
    const auto x = range_of(text, size);
    require(x.first <= size && x.size <= size - x.first);
    require((x.status == 200 && x.size == size)
            || (x.status == 206 && x.size > 0)
            || (x.status == 416 && x.size == 0));
  }
}

void check_payload(std::string_view text) {
  auto keys = file_keys_in(text, SIZE_MAX);
  require(std::ranges::all_of(keys, is_file_key));
  require(std::set(keys.begin(), keys.end()).size() == keys.size());
  require(file_keys_in(text, 1).size()
          == std::min<std::size_t>(keys.size(), 1));
  std::erase_if(keys, [](const auto& x) { return !is_managed_key(x); });
  const auto list = managed_key_list_of(text);
  if (!list)
    return require(keys.size() > managed_keys_per_message_max);
  // The quick search for the zeros may miss a key, but must never invent one.
  const auto listed = split_key_list(*list);
  require(listed.empty() || listed == keys);
  require(key_list_of(listed) == *list);
  for (const auto& x : keys)
    require(!listed.empty() || text.find(x) == std::string_view::npos);
}

void run(byte_span input) {
  const auto text = as_text(input);
  check_address(text);
  check_range(text);
  check_payload(text);
  const auto keys = split_key_list(text);
  require(keys.size() <= managed_keys_per_message_max);
  require(std::ranges::all_of(keys, is_file_key));
}

inputs seeds() {
  inputs res{bytes_of("bytes=0-499"), bytes_of("bytes=-5"),
             bytes_of("bytes=999-"), bytes_of("bytes=0-0,-1"),
             bytes_of("bytes=18446744073709551614-18446744073709551616")};
  for (const auto& x : signed_grants()) {
    res.push_back(bytes_of(signed_target_of(x, secret)));
    res.push_back(bytes_of(x.key + ' ' + x.key + "/../x "));
    res.push_back(bytes_of(R"({"url":"https://a/)" + x.key.substr(0, 32)
                           + R"(\/\u0030)" + x.key.substr(34, 31) + "%2F"
                           + x.key.substr(66) + R"(.\u00"})"));
  }
  return res;
}

} // namespace
} // namespace file_inputs_target

const target file_inputs{"file_inputs", file_inputs_target::run,
                         file_inputs_target::seeds};

} // namespace jindou::fuzz
