#include "actors/services/push_notifications/push_mentions.hpp"

#include "messages/limits.hpp"
#include "messages/reactions/mentions.hpp"

#include <algorithm>

namespace jindou::actors::device_push {

namespace {

/// Follows the path to `reply.from_uid`.
class reply_author_reader final : public wire::text_reader<std::string> {
public:
  std::string finish(std::string_view, wire::json_extent read) override {
    return read.is == wire::json_extent::verdict::good ? author_ : "";
  }

  bool null() override {
    return true;
  }

  bool truth(bool) override {
    return true;
  }

  bool number(std::string_view) override {
    return true;
  }

  bool text(std::string_view x) override {
    if (at_author_ && depth_ == 2 && x.size() <= limits::name_bytes_max)
      author_ = x;
    return true;
  }

  bool begin_object() override {
    ++depth_;
    at_author_ = false;
    return true;
  }

  bool begin_array() override {
    return begin_object();
  }

  bool name(std::string_view x) override {
    if (depth_ == 1)
      in_reply_ = x == "reply";
    at_author_ = in_reply_ && depth_ == 2 && x == "from_uid";
    return true;
  }

  bool end() override {
    --depth_;
    return true;
  }

private:
  std::string author_;
  std::size_t depth_ = 0;
  bool in_reply_ = false;
  bool at_author_ = false;
};

} // namespace

push_mentions push_mentions_in(std::string_view payload, bool with_reply) {
  push_mentions res;
  const auto found = mentions_in(payload);
  for (const auto uid : split_mentions(found.list))
    if (uid.empty())
      res.all = true;
    else
      res.uids.emplace_back(uid);
  if (!with_reply || res.uids.size() >= mentioned_uids_max
      || payload.find(R"("reply")") == std::string_view::npos)
    return res;
  auto author = wire::read_with(reply_author_reader{}, payload);
  if (!author.empty() && std::ranges::count(res.uids, author) == 0)
    res.uids.push_back(std::move(author));
  return res;
}

} // namespace jindou::actors::device_push
