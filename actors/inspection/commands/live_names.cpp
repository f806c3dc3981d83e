#include "actors/inspection/commands/live_names.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// True if `text` has no white space or quotes. Other names would need quoting,
/// so tab completion does not offer them.
bool is_plain(std::string_view text) {
  return text.find_first_of(" \t\r\n\"'") == text.npos;
}

class collector {
public:
  collector(std::string_view begin, std::size_t limit)
      : begin_(begin), limit_(limit) {
    // nop
  }

  bool wants(std::string_view kind) const {
    return begin_.starts_with(kind) && found.size() < limit_;
  }

  void offer(std::string name) {
    if (found.size() < limit_ && name.starts_with(begin_) && is_plain(name))
      found.push_back(std::move(name));
  }

  std::vector<std::string> found;

private:
  std::string_view begin_;
  std::size_t limit_;
};

} // namespace

std::vector<std::string> live_names(const node_parts& of,
                                    std::string_view begin, std::size_t limit) {
  collector all{begin, limit};
  if (begin.find(':') == begin.npos)
    for (auto* kind : {"user:", "channel:", "session:"})
      all.offer(kind);
  if (all.wants("user:"))
    of.users->for_each(
      [&](const std::string& uid, auto&) { all.offer("user:" + uid); });
  if (all.wants("user:")) {
    const std::string uid{begin.substr(begin.find(':') + 1)};
    for (auto& x : of.online.page_of_others({uid, {}}, limit))
      if (std::ranges::count(all.found, "user:" + x.uid) == 0)
        all.offer("user:" + x.uid);
  }
  if (all.wants("channel:"))
    of.channels->for_each([&](const std::string& key, auto&) {
      auto channel = channel_key_of(key);
      all.offer("channel:" + channel.id + "/" + std::to_string(channel.type));
    });
  if (all.wants("session:"))
    of.sessions->for_each([&](const session_ptr& x) {
      all.offer("session:" + std::to_string(x->id()));
    });
  return std::move(all.found);
}

void complete_live_names(registry& all, const node_parts& of) {
  for (auto& x : all.all())
    if (!x.complete && x.usage.find("user:") != x.usage.npos)
      x.complete = [of](std::string_view begin, std::size_t limit) {
        return live_names(of, begin, limit);
      };
}

} // namespace jindou::actors::inspection
