#include "messages/basics/channel_id.hpp"

#include "messages/limits.hpp"
#include "messages/system/numbers.hpp"
#include "messages/wire/json/json_text.hpp"

#include <array>

namespace jindou {

namespace {

using crc_table = std::array<std::uint32_t, 256>;

constexpr crc_table make_crc_table() {
  crc_table t{};
  for (std::uint32_t i = 0; i < t.size(); ++i) {
    auto x = i;
    for (int bit = 0; bit < 8; ++bit)
      x = (x & 1) != 0 ? x >> 1 ^ 0xedb88320U : x >> 1;
    t[i] = x;
  }
  return t;
}

constexpr auto crc_steps = make_crc_table();

std::string joined(std::string_view first, std::string_view second) {
  std::string id;
  id.reserve(first.size() + 1 + second.size());
  id += first;
  id += '@';
  id += second;
  return id;
}

/// Plain FNV-1a, without the finaliser of `hash64`: clients' backends compute
/// it too.
class fnv1a {
public:
  void add(std::string_view bytes) {
    for (auto c : bytes)
      state_ = (state_ ^ static_cast<std::uint8_t>(c)) * 0x100000001b3ULL;
  }

  std::uint64_t value() const {
    return state_;
  }

private:
  std::uint64_t state_ = 0xcbf29ce484222325ULL;
};

std::optional<channel_key> channel_named(std::string_view id,
                                         std::string_view digits) {
  const auto type = parse_number<std::uint8_t>(digits).value_or(0);
  if (type == 0 || id.empty())
    return std::nullopt;
  return in_stored_order({type, std::string{id}});
}

} // namespace

std::uint32_t crc32_of(std::string_view bytes) {
  auto x = ~0U;
  for (auto c : bytes)
    x = crc_steps[(x ^ static_cast<std::uint8_t>(c)) & 0xff] ^ x >> 8;
  return ~x;
}

std::string person_channel_id(std::string_view a, std::string_view b) {
  auto ahead = crc32_of(a);
  auto behind = crc32_of(b);
  if (ahead > behind || (ahead == behind && a > b))
    return joined(a, b);
  return joined(b, a);
}

std::string agent_channel_id(std::string_view uid, std::string_view agent) {
  return joined(uid, agent);
}

std::string stored_channel_id(std::string_view from_uid, std::string_view id,
                              std::uint8_t type) {
  if (type == channel_type::person)
    return person_channel_id(from_uid, id);
  if (type == channel_type::agent)
    return agent_channel_id(from_uid, id);
  return std::string{id};
}

std::optional<std::pair<std::string_view, std::string_view>>
split_channel_id(std::string_view id) {
  auto at = id.find('@');
  if (at == std::string_view::npos || id.find('@', at + 1) != id.npos)
    return std::nullopt;
  return std::pair{id.substr(0, at), id.substr(at + 1)};
}

channel_key in_stored_order(channel_key x) {
  const auto ends = split_channel_id(without_command_suffix(x.id));
  if (!ends || x.type != channel_type::person)
    return x;
  const auto chat = person_channel_id(ends->first, ends->second);
  return {x.type, is_command_channel(x.id) ? command_channel_id(chat) : chat};
}

std::optional<channel_key> parse_channel_name(std::string_view text,
                                              channel_notation usual) {
  const auto first = text.find('/');
  if (first == text.npos)
    return std::nullopt;
  const auto last = text.rfind('/');
  auto id_first = channel_named(text.substr(0, last), text.substr(last + 1));
  if (id_first && usual == channel_notation::id_first)
    return id_first;
  auto other = channel_named(text.substr(first + 1), text.substr(0, first));
  return other ? other : id_first;
}

std::string command_channel_id(std::string_view id) {
  std::string command{id};
  command += well_known::command_suffix;
  return command;
}

bool is_command_channel(std::string_view id) {
  return id.ends_with(well_known::command_suffix);
}

std::string_view without_command_suffix(std::string_view id) {
  if (is_command_channel(id))
    id.remove_suffix(well_known::command_suffix.size());
  return id;
}

std::string peer_channel_id(const channel_key& channel,
                            std::string_view reader) {
  if (reader.empty() || channel.type != channel_type::person)
    return {};
  auto ends = split_channel_id(without_command_suffix(channel.id));
  if (!ends || (ends->first != reader && ends->second != reader))
    return {};
  auto peer = ends->first == reader ? ends->second : ends->first;
  return is_command_channel(channel.id) ? command_channel_id(peer)
                                        : std::string{peer};
}

std::string temp_channel_id(std::span<const std::string> receivers) {
  fnv1a hash;
  std::string_view separator;
  for (const auto& uid : receivers) {
    hash.add(separator);
    hash.add(uid);
    separator = ",";
  }
  return command_channel_id(std::to_string(hash.value()));
}

std::string_view visitor_of(std::string_view id) {
  return id.substr(0, id.find('|'));
}

bool has_special_characters(std::string_view text) {
  return text.find_first_of("@#&") != std::string_view::npos;
}

bool is_nameable(std::uint8_t type, std::string_view id) {
  const auto names_peer
    = type == channel_type::person || type == channel_type::agent;
  if (names_peer && id.find('@') != std::string_view::npos)
    return false;
  if ((names_peer || type == channel_type::customer_service
       || type == channel_type::info)
      && id.find_first_not_of(" \t\r\n\v\f") == std::string_view::npos)
    return false;
  return id.find('\0') == std::string_view::npos && wire::is_valid_utf8(id);
}

bool is_login_uid(std::string_view uid) {
  return uid.find_first_not_of(' ') != std::string_view::npos
         && uid.size() <= limits::name_bytes_max && !has_special_characters(uid)
         && is_speakable(uid);
}

bool is_speakable(std::string_view uid) {
  if (is_command_channel(uid))
    return false;
  while (!uid.empty()) {
    auto size = wire::utf8_size(uid);
    auto lead = static_cast<unsigned char>(uid[0]);
    auto next = size == 2 ? static_cast<unsigned char>(uid[1]) : 0;
    auto is_control = lead < 0x20 || lead == 0x7f
                      || (lead == 0xc2 && next < 0xa0); // U+0080 to U+009F
    if (size == 0 || is_control)
      return false;
    uid.remove_prefix(size);
  }
  return true;
}

} // namespace jindou
