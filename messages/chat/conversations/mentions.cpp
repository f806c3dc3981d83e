#include "messages/chat/conversations/mentions.hpp"

#include "messages/limits.hpp"
#include "messages/text/has_bytes.hpp"
#include "messages/wire/json/json_reader.hpp"

#include <algorithm>
#include <cstdint>

namespace jindou {

namespace {

/// Follows the path to `mention.uids` and `mention.all`.
class mention_listener final : public wire::text_reader<payload_mentions> {
public:
  payload_mentions finish(std::string_view, wire::json_extent read) override {
    if (read.is != wire::json_extent::verdict::good)
      return {};
    payload_mentions res{all_ ? std::string(1, '\0') : "", is_shortened_};
    for (const auto& uid : uids_)
      res.list.append(uid).push_back('\0');
    return res;
  }

  bool truth(bool x) override {
    all_ = all_ || (x && is_at(member::all, 2));
    return true;
  }

  bool number(std::string_view digits) override {
    return truth(digits == "1");
  }

  bool text(std::string_view x) override {
    if (is_at(member::uid_list, 3))
      add(x);
    return true;
  }

  bool begin_object() override {
    ++depth_;
    return true;
  }

  bool begin_array() override {
    if (is_at(member::uids, 2))
      member_ = member::uid_list;
    return begin_object();
  }

  bool name(std::string_view x) override {
    if (depth_ == 1)
      in_mention_ = x == "mention";
    if (depth_ > 2)
      return true;
    member_ = member::other;
    if (depth_ == 2 && x == "all")
      member_ = member::all;
    else if (depth_ == 2 && x == "uids")
      member_ = member::uids;
    return true;
  }

  bool end() override {
    --depth_;
    return true;
  }

private:
  /// `uid_list` is `uids` with an array as its value.
  enum class member : std::uint8_t { other, all, uids, uid_list };

  bool is_at(member x, std::size_t depth) const {
    return in_mention_ && member_ == x && depth_ == depth;
  }

  void add(std::string_view uid) {
    if (is_shortened_ || uid.empty() || uid.size() > limits::name_bytes_max
        || uid.find('\0') != std::string_view::npos
        || std::ranges::find(uids_, uid) != uids_.end())
      return;
    is_shortened_ = uids_.size() == mentioned_uids_max;
    if (!is_shortened_)
      uids_.emplace_back(uid);
  }

  std::vector<std::string> uids_;
  bool all_ = false;
  bool is_shortened_ = false;
  std::size_t depth_ = 0;
  bool in_mention_ = false;
  member member_ = member::other;
};

} // namespace

bool may_mention(std::string_view payload) {
  return has_bytes(payload, R"("mention")");
}

payload_mentions mentions_in(std::string_view payload) {
  return may_mention(payload) ? wire::read_with(mention_listener{}, payload)
                              : payload_mentions{};
}

std::unique_ptr<wire::text_reader<payload_mentions>> mention_reader() {
  return std::make_unique<mention_listener>();
}

std::vector<std::string_view> split_mentions(std::string_view list) {
  std::vector<std::string_view> res;
  while (res.size() <= mentioned_uids_max) {
    const auto end = list.find('\0');
    if (end > limits::name_bytes_max)
      break;
    res.push_back(list.substr(0, end));
    list.remove_prefix(end + 1);
  }
  return res;
}

} // namespace jindou
