#include "actors/chat/push/service/receivers/push_mentions.hpp"

#include "messages/chat/conversations/mentions.hpp"
#include "messages/chat/threads/reply_claim.hpp"

#include <algorithm>

namespace jindou::actors::device_push {

push_mentions push_mentions_in(std::string_view payload, bool with_reply) {
  push_mentions res;
  const auto found = mentions_in(payload);
  for (const auto uid : split_mentions(found.list))
    if (uid.empty())
      res.all = true;
    else
      res.uids.emplace_back(uid);
  if (!with_reply || res.uids.size() >= mentioned_uids_max)
    return res;
  auto author = reply_in(payload).quoted_uid;
  if (!author.empty() && std::ranges::count(res.uids, author) == 0)
    res.uids.push_back(std::move(author));
  return res;
}

} // namespace jindou::actors::device_push
