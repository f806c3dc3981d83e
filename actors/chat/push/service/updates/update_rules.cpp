#include "actors/chat/push/service/updates/update_rules.hpp"

#include <functional>

namespace jindou::actors::device_push {

namespace {

bool may_still_see(const chat_push& x, const push_facts& facts) {
  return !objection_to_receiver(*x.all.front().message, facts,
                                facts.items.front());
}

} // namespace

std::uint64_t digest_of(std::string_view preview) {
  return preview.empty() ? 0 : std::hash<std::string_view>{}(preview) | 1U;
}

bool needs_replacement(const chat_push& x, const push_facts& facts,
                       const current_message& now, std::int64_t wall_ms) {
  const auto& message = *x.all.front().message;
  const auto shown = x.shown.value_or(shown_state{});
  if (wall_ms - shown.since_ms >= replace_age_ms_max)
    return false;
  const auto is_unread = !has_read(x.all.front(), facts);
  if (now.gone)
    return shown.preview != 0 && (is_unread || wall_ms < message.expires_ms);
  // New text shows a dismissed notification again.
  if (message.is_reaction || (facts.muted && !x.all.front().mentioned))
    return false;
  // A stream that was silent for a minute has rung before it had all its text.
  return (shown.preview != 0 || !message.streamed_as.empty()) && is_unread
         && may_still_see(x, facts) && digest_of(now.preview) != shown.preview;
}

providers::content update_content_of(const chat_push& x,
                                     const push_facts& facts,
                                     const current_message& now,
                                     push_texts texts) {
  auto message = *x.all.front().message;
  const auto may_see = may_still_see(x, facts);
  if (!may_see)
    texts = {};
  if (!may_see || now.from_uid.empty()) {
    message.from_uid.clear();
    texts.sender_name.clear();
  }
  auto res = content_of(message, x.uid, texts, x.all.front().is_mention());
  if (facts.erased)
    res.data = {{"uid", x.uid}};
  if (now.gone)
    res.data.emplace_back("recalled", "1");
  return res;
}

} // namespace jindou::actors::device_push
