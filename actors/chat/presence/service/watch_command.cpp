#include "actors/chat/presence/service/watch_command.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/limits.hpp"
#include "messages/system/numbers.hpp"
#include "messages/wire/json/json_reader.hpp"
#include "messages/wire/strict_payload.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::watching {

namespace {

/// Returns 0 unless `digits` is a whole number from 0 to 255.
std::uint8_t byte_in(std::string_view digits) {
  return parse_number<std::uint8_t>(digits).value_or(0);
}

bool is_watchable_name(std::string_view x) {
  return !x.empty() && x.size() <= limits::name_bytes_max
         && x.find('\0') == std::string_view::npos;
}

/// Reads `type`, `cmd` and `param.channels`, and ignores all other members.
class watch_listener final : public wire::json_listener {
public:
  result<watch_list> take(bool is_json) {
    if (!has_type_ || !has_cmd_)
      return errc::unsupported;
    // A misplaced list must not silently end all watches.
    if (!is_json || !has_list_ || malformed_)
      return errc::forbidden_payload;
    return std::move(list_);
  }

  bool null() override {
    return other_value();
  }

  bool truth(bool) override {
    return other_value();
  }

  bool number(std::string_view digits) override {
    if (is_at(place::root, "type"))
      has_type_ = byte_in(digits) == wire::command_payload_type;
    else if (is_at(place::entry, "channel_type"))
      channel_.type = byte_in(digits);
    return other_value();
  }

  bool text(std::string_view x) override {
    if (is_at(place::root, "cmd"))
      has_cmd_ = x == "watchPresence";
    else if (is_at(place::entry, "channel_id"))
      channel_.id = x;
    else if (is_at(place::entry, "uid"))
      uid_ = x;
    return other_value();
  }

  bool begin_object() override {
    auto next = place::other;
    if (open_.back() == place::outside)
      next = place::root;
    else if (open_.back() == place::list)
      next = place::entry;
    else if (is_at(place::root, "param"))
      next = place::param;
    open_.push_back(next);
    return true;
  }

  bool name(std::string_view x) override {
    name_ = x;
    return true;
  }

  bool begin_array() override {
    other_value();
    const auto is_list = is_at(place::param, "channels");
    has_list_ = has_list_ || is_list;
    open_.push_back(is_list ? place::list : place::other);
    return true;
  }

  bool end() override {
    if (open_.back() == place::entry)
      add(std::exchange(uid_, {}), std::exchange(channel_, {}));
    open_.pop_back();
    return true;
  }

private:
  enum class place : std::uint8_t { outside, root, param, list, entry, other };

  bool is_at(place in, std::string_view name) const {
    return open_.back() == in && name_ == name;
  }

  /// Notes a value that is not an object.
  bool other_value() {
    malformed_ = malformed_ || open_.back() == place::list;
    return true;
  }

  void add(std::string uid, channel_key channel) {
    if (++entries_ > watch_entries_max || channel.type == 0
        || !is_watchable_name(uid) || !is_watchable_name(channel.id)) {
      malformed_ = true;
      return;
    }
    auto& channels = list_[std::move(uid)];
    if (std::ranges::count(channels, channel) == 0)
      channels.push_back(std::move(channel));
  }

  std::vector<place> open_{place::outside};
  std::string name_;
  bool has_type_ = false;
  bool has_cmd_ = false;
  bool has_list_ = false;
  bool malformed_ = false;
  std::size_t entries_ = 0;
  std::string uid_;
  channel_key channel_ = {};
  watch_list list_;
};

} // namespace

result<watch_list> parse_watch_command(std::string_view payload) {
  watch_listener found;
  const auto read = wire::read_json(payload, found);
  return found.take(read.is == wire::json_extent::verdict::good);
}

std::size_t weight_of(const watch_list& x) {
  std::size_t res = 0;
  for (const auto& [uid, channels] : x)
    for (const auto& channel : channels)
      res += 1 + ((uid.size() + channel.id.size()) / 256);
  return res;
}

channel_key watched_channel(const channel_key& named,
                            std::string_view watcher) {
  // An agent can name its chat only with both uids.
  if (named.type == channel_type::agent && split_channel_id(named.id))
    return named;
  return {named.type, stored_channel_id(watcher, named.id, named.type)};
}

std::string online_status_payload(const channel_key& named,
                                  std::string_view uid,
                                  const user_presence& x) {
  wire::json_object param;
  param.text("channel_id", named.id).number("channel_type", named.type);
  add_presence(param, uid, x);
  return wire::json_object{}
    .number("type", wire::command_payload_type)
    .text("cmd", "onlineStatus")
    .json("param", param.end())
    .end();
}

} // namespace jindou::actors::watching
