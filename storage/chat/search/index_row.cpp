#include "storage/chat/search/index_row.hpp"

#include "messages/basics/hash.hpp"
#include "messages/chat/search/search_payload.hpp"
#include "messages/chat/search/search_text.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

constexpr char key_text_end = 1;
constexpr char stream_text_end = 2;

} // namespace

std::uint64_t name_digest(std::string_view name) {
  if (name.empty())
    return 0;
  return std::max<std::uint64_t>(hash64{}.add(name).value() >> 17, 1);
}

std::optional<index_row> index_row_of(const stored_message& x,
                                      std::span<const std::string> keys,
                                      bool expire_on) {
  auto fields = x.deleted ? std::nullopt : search::fields_of(x.body, keys);
  if (!fields)
    return std::nullopt;
  index_row res;
  res.time = x.time;
  res.expires = x.body.end_of_life(x.time, expire_on);
  res.sender = name_digest(x.body.from_uid);
  res.topic = name_digest(x.body.topic);
  res.type = fields->type.value_or(no_payload_type);
  for (const auto& key : keys)
    res.text += search::searchable(fields->text(key)) + key_text_end;
  res.text.resize(res.text.find_last_not_of(key_text_end) + 1);
  if (search::has_streams(x.body))
    res.stream = x.body.client_msg_no;
  return res;
}

std::string with_stream_text(std::string_view text, std::string_view streamed) {
  text.remove_prefix(text.find(stream_text_end) + 1);
  if (streamed.empty())
    return std::string{text};
  return (search::searchable(streamed) + stream_text_end).append(text);
}

std::optional<bool>
text_matches(std::string_view text,
             std::span<const std::vector<std::string>> terms, term_place& at,
             const std::function<bool()>& pauses) {
  for (std::size_t key = 0; key < terms.size(); ++key) {
    const auto end = text.find(key_text_end);
    const std::span of_key{terms[key]};
    while (key == at.key) {
      if (of_key.empty()
          || !search::has_terms(text.substr(0, end),
                                of_key.subspan(at.term, 1)))
        at = {key + 1, 0};
      else if (++at.term == of_key.size())
        return true;
      else if (pauses())
        return std::nullopt;
    }
    if (end == std::string_view::npos)
      return false;
    text.remove_prefix(end + 1);
  }
  return terms.empty();
}

} // namespace jindou::storage
