#include "actors/chat/conversations/api/catch_up/changed_chats.hpp"

#include "actors/chat/conversations/api/conversation_list.hpp"
#include "actors/chat/conversations/unread.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "messages/basics/channel_id.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <utility>

namespace jindou::actors::http {

changed_chats::changed_chats(const sync_cursor& from, std::size_t page_size,
                             std::vector<channel_key> left)
    : is_full_list_(from.known.empty()),
      page_size_(page_size),
      left_(std::move(left)) {
  std::erase_if(left_, [&from](const auto& x) { return x <= from.passed; });
  std::ranges::sort(left_, std::greater{});
}

/// A conversation can outlive the membership. Its user must not learn of other
/// activity in the channel than removals.
void changed_chats::add(changed_chat x, bool readable) {
  if (!readable && !x.news.removal && !x.news.conversation)
    return;
  if (!readable)
    x.fate = chat_fate::left;
  else if (!reading_of(x.of, x.end).is_listed)
    x.fate = chat_fate::deleted;
  if (x.fate != chat_fate::listed && is_full_list_)
    return;
  // A one-to-one chat has no list of members that a client could read.
  x.news.members = x.news.members && x.of.channel.type != channel_type::person;
  auto key = x.of.channel;
  chats_.emplace(std::move(key), std::move(x));
}

/// If the user has returned meanwhile, the conversation takes precedence.
void changed_chats::add_next_left() {
  chats_.emplace(left_.back(),
                 changed_chat{.of = {left_.back()}, .fate = chat_fate::left});
  left_.pop_back();
}

void changed_chats::pass(const channel_key& key) {
  while (!left_.empty() && left_.back() <= key)
    add_next_left();
}

void changed_chats::finish() {
  while (!left_.empty())
    add_next_left();
}

std::vector<changed_chat> changed_chats::take() {
  std::vector<changed_chat> res;
  for (auto& [key, x] : chats_)
    if (res.size() < page_size_)
      res.push_back(std::move(x));
  return res;
}

std::vector<changed_chat> cut_after_rows(std::vector<changed_chat> page,
                                         std::size_t listed) {
  std::size_t size = 0;
  for (; size < page.size(); ++size)
    if (page[size].fate == chat_fate::listed && listed-- == 0)
      break;
  page.resize(size);
  return page;
}

std::string change_members_json(const chat_news& x) {
  const std::array<std::pair<bool, std::string_view>, 8> all{
    {{x.messages, "messages"},
     {x.extras, "extras"},
     {x.reactions, "reactions"},
     {x.pins, "pins"},
     {x.profile, "profile"},
     {x.members, "members"},
     {x.receipts, "receipts"},
     {x.conversation, "conversation"}}};
  std::vector<std::string_view> names;
  for (const auto& [changed, name] : all)
    if (changed)
      names.push_back(name);
  json_object res;
  res.array("changes", names, json_text)
    .number("extra_version", x.extra_version);
  if (x.pin_version != 0)
    res.number("pin_version", x.pin_version);
  if (x.generation != 0)
    res.number("generation", x.generation);
  return res.end();
}

void add_removed(json_object& to, std::string_view uid,
                 const std::vector<changed_chat>& page) {
  std::vector<std::string> removed;
  for (const auto& x : page)
    if (x.fate != chat_fate::listed)
      removed.push_back(
        json_object{}
          .text("channel_id", shown_to(uid, x.of.channel))
          .number("channel_type", x.of.channel.type)
          .text("reason", x.fate == chat_fate::left ? "left" : "deleted")
          .end());
  to.array("removed", removed, std::identity{});
}

std::string catch_up_json(std::string_view uid, std::string_view rows,
                          const std::vector<changed_chat>& page,
                          const next_cursor& next,
                          std::optional<reset_reason> reset) {
  json_object res;
  res.json("conversations", rows);
  add_removed(res, uid, page);
  res.text("cursor", next.text)
    .number("more", next.more ? 1 : 0)
    .number("reset", reset ? 1 : 0);
  if (reset && *reset != reset_reason::none)
    res.text("reset_reason", name_of(*reset));
  return res.end();
}

} // namespace jindou::actors::http
