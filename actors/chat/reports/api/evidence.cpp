#include "actors/chat/reports/api/evidence.hpp"

#include "actors/chat/history/api/message_json.hpp"
#include "actors/chat/reports/report_rows.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/files/payload_keys.hpp"
#include "messages/chat/search/search_payload.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <string_view>
#include <utility>

namespace jindou::actors::http {

namespace {

/// Limits the reads for one message. It is above the number of managed keys
/// that a message can have.
constexpr std::size_t named_keys_max = 256;

std::string_view beginning_of_payload(std::string_view all, std::size_t most) {
  if (all.size() <= most)
    return all;
  // A character of UTF-8 has up to three bytes of the form 10xxxxxx.
  auto size = most;
  while (size + 3 > most && (static_cast<unsigned char>(all[size]) >> 6) == 2)
    --size;
  return all.substr(0, size);
}

/// Returns the members of a payload, or nothing if it is no JSON object.
search::text_members members_of_payload(std::string_view payload,
                                        std::span<const std::string> names) {
  auto fields = search::read_fields(payload, names);
  return fields ? std::move(fields->texts) : search::text_members{};
}

/// Without a text or a file name, a client may show any part of the payload.
std::string shown_text_of(std::string_view payload) {
  static const std::array<std::string, 2> names{"content", "name"};
  std::string res;
  for (const auto& [name, text] : members_of_payload(payload, names))
    res.append(res.empty() ? "" : "\n").append(text);
  return res.empty() ? std::string{payload} : res;
}

bool has_message(const evidence_copy& in, const copied_message& x) {
  const auto is_same = [&x](const copied_message& y) {
    return y.message_id == x.message_id && y.is_recalled == x.is_recalled
           && y.payload == x.payload && y.shown_text == x.shown_text
           && y.edited == x.edited;
  };
  return (in.message && is_same(*in.message))
         || std::ranges::any_of(in.earlier, is_same);
}

} // namespace

copied_message copy_as_evidence(const stored_message& x,
                                std::size_t payload_bytes_max,
                                std::size_t text_bytes_max) {
  const auto payload = x.deleted ? std::string_view{} : x.body.payload;
  copied_message res{
    std::string{shown_sender(x)},
    x.body.message_id,
    x.seq,
    x.time,
    std::string{beginning_of_payload(payload, payload_bytes_max)},
    x.deleted,
    payload.size() > payload_bytes_max};
  (x.deleted ? res.recalled_at : res.edited) = x.updated;
  if (res.is_cut)
    res.shown_text
      = beginning_of_payload(shown_text_of(payload), text_bytes_max);
  return res;
}

std::vector<std::string> named_file_keys(const stored_message& x) {
  static const std::array<std::string, 3> names{"cover", "thumbnail", "url"};
  const auto payload = x.deleted ? std::string_view{} : x.body.payload;
  auto others = file_keys_in(payload, named_keys_max);
  if (others.empty())
    return others;
  // Anybody can invent an older key of the chat, but not a hold.
  std::ranges::stable_partition(others, is_managed_key);
  std::vector<std::string> res;
  for (const auto& [name, text] : members_of_payload(payload, names))
    for (auto& key : file_keys_in(text, 1))
      if (std::ranges::count(res, key) == 0)
        res.insert(res.begin(), std::move(key));
  std::erase_if(others, [&res](const auto& key) {
    return std::ranges::count(res, key) != 0;
  });
  res.insert(res.end(), others.begin(), others.end());
  return res;
}

std::vector<std::string> evidence_keys(std::vector<std::string> named,
                                       const std::set<std::string>& known) {
  std::erase_if(named, [&known](const auto& x) { return !known.contains(x); });
  named.resize(std::min(named.size(), files_per_message_max));
  return named;
}

bool adds_evidence(const evidence_copy& copy, const report_evidence& old) {
  const auto all = copies_in(old);
  const auto is_new = [&all](const copied_message& x) {
    return std::ranges::none_of(
      all, [&x](const auto* one) { return has_message(*one, x); });
  };
  const auto has_profile = [&x = copy.profile](const evidence_copy* one) {
    const auto& y = one->profile;
    return x.name == y.name && x.logo == y.logo && x.extra == y.extra;
  };
  return (copy.message && is_new(*copy.message))
         || std::ranges::any_of(copy.earlier, is_new)
         || std::ranges::none_of(all, has_profile);
}

} // namespace jindou::actors::http
